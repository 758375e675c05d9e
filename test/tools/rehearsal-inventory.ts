/** Prints a MOVEOUT_INVENTORY file for a rehearsal: `npm run --silent inventory -- 40`. */
import { buildRehearsalInventory } from '../fixtures/large-inventory.ts';

const count = Number(process.argv[2] ?? 40);
// A cluster's index is one byte of its hosts' addresses.
if (!Number.isInteger(count) || count < 1 || count > 256)
  throw new Error('Pass a cluster count from 1 to 256.');
console.log(JSON.stringify(buildRehearsalInventory(count), undefined, 2));

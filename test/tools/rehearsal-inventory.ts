/** Prints a MOVEOUT_INVENTORY file: `npm run --silent inventory -- [count] [first cluster with an unreachable storage]`. */
import { buildRehearsalInventory } from '../fixtures/large-inventory.ts';

const numbers = process.argv.slice(2).map(Number);
// A cluster's index is one byte of its hosts' addresses.
if (!numbers.every((number) => Number.isInteger(number) && number >= 1 && number <= 256))
  throw new Error(
    'Pass a cluster count from 1 to 256, and optionally the position of the first unreachable storage.',
  );
const [count = 40, unmountedFrom] = numbers;
console.log(JSON.stringify(buildRehearsalInventory(count, unmountedFrom), undefined, 2));

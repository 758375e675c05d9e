/**
 * Prints a MOVEOUT_INVENTORY file for one of the tutorial's rehearsals:
 * `npm run --silent inventory -- [count] [first cluster with an unreachable storage] [--proxy-first]`.
 */
import { parseArgs } from 'node:util';
import { buildProxyFirstInventory, buildRehearsalInventory } from '../support/ocp/large-inventory.ts';

const { values, positionals } = parseArgs({
  options: { 'proxy-first': { type: 'boolean' } },
  allowPositionals: true,
});
const numbers = positionals.map(Number);

// A cluster's index is one byte of its hosts' addresses.
if (!numbers.every((number) => Number.isInteger(number) && number >= 1 && number <= 256)) {
  throw new Error(
    'Pass a cluster count from 1 to 256, and optionally the position of the first unreachable storage.',
  );
}

const [count = 40, unmountedFrom] = numbers;
const build = values['proxy-first'] ? buildProxyFirstInventory : buildRehearsalInventory;
console.log(JSON.stringify(build(count, unmountedFrom), undefined, 2));

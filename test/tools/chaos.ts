/** Runs the chaos test from the command line: `npm run chaos -- --kills 500 --seed 7`. */
import { parseArgs } from 'node:util';
import { runChaosTest } from '../guarantees/chaos/kill-runner.ts';
import { createSeed } from '../support/system/random.ts';

const { values } = parseArgs({ options: { kills: { type: 'string' }, seed: { type: 'string' } } });
const [kills, seed] = [Number(values.kills ?? 500), Number(values.seed ?? createSeed())];
console.log(`${kills} kills, seed ${seed}`);
const violations = await runChaosTest(kills, { seed, report: console.log });
console.log(violations.length === 0 ? 'No violations.' : `${violations.length} violations.`);
process.exitCode = violations.length === 0 ? 0 : 1;

/** `npm run chaos -- --kills 500 --seed 7` */
import { parseArgs } from 'node:util';
import { newSeed } from '../support/random.ts';
import { runKills } from './kills.ts';

const { values } = parseArgs({ options: { kills: { type: 'string' }, seed: { type: 'string' } } });
const [kills, seed] = [Number(values.kills ?? 500), Number(values.seed ?? newSeed())];
console.log(`${kills} kills, seed ${seed}`);
const violations = await runKills(kills, { seed, say: console.log });
console.log(violations.length === 0 ? 'Every claim held.' : `${violations.length} claims did not hold.`);
process.exitCode = violations.length === 0 ? 0 : 1;

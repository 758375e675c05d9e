/** Runs the chaos test from the command line. `npm run chaos -- --help` lists the options. */
import { Command, InvalidArgumentError } from 'commander';
import { runChaosTest } from '../guarantees/chaos/kill-runner.ts';
import { createSeed } from '../support/system/random.ts';

function parseCount(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Give a positive whole number.');
  return Number(text);
}

const { kills, seed, realWaits } = new Command('npm run chaos --')
  .description('Kills the bot during migrations, and checks that each cluster is migrated exactly once.')
  .option('--kills <count>', 'how often to kill the bot', parseCount, 40)
  .option('--seed <seed>', 'repeats the timing of an earlier run', parseCount)
  .option(
    '--real-waits',
    "keeps the bot's waits, of up to five minutes after a kill, instead of shortening them",
  )
  .parse()
  .opts<{ kills: number; seed?: number; realWaits?: true }>();

const options = { seed: seed ?? createSeed(), hasShortWaits: !realWaits, report: console.log };
console.log(`${kills} kills, seed ${options.seed}`);

const violations = await runChaosTest(kills, options);
console.log(violations.length === 0 ? 'No violations.' : `${violations.length} violations.`);
process.exitCode = violations.length === 0 ? 0 : 1;

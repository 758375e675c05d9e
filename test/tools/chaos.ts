/** Runs the chaos test from the command line. `npm run chaos -- --help` lists the options. */
import { Command, InvalidArgumentError } from 'commander';
import { runChaosTest } from '../guarantees/chaos/kill-runner.ts';
import { createSeed } from '../support/system/random.ts';

/**
 * A longer run starts over with new clusters and an empty store. Nobody closes the follow-ups, so each round is slower
 * than the last, and an inventory has addresses for only 256 clusters.
 */
const KILLS_PER_STORE = 50;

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

const firstSeed = seed ?? createSeed();
const violations: string[] = [];

for (let done = 0; done < kills; done += KILLS_PER_STORE) {
  const count = Math.min(KILLS_PER_STORE, kills - done);
  const options = { seed: firstSeed + done, hasShortWaits: !realWaits, report: console.log };
  console.log(`Kills ${done + 1} to ${done + count} of ${kills}, seed ${options.seed}`);
  violations.push(...(await runChaosTest(count, options)));
}

console.log(violations.length === 0 ? 'No violations.' : `${violations.length} violations.`);
process.exitCode = violations.length === 0 ? 0 : 1;

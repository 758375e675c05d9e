/** Plants each bug in turn, and expects a regression scenario or a fixed seed to catch it. */
import { expect, it } from 'vitest';
import { sortBy } from '../../src/lib/sorting.ts';
import { FIXED_SEEDS } from './generator.ts';
import { MUTATIONS, type PlantedBug, REVERTED_FIXES } from './mutations.ts';
import { REGRESSIONS } from './regressions.ts';
import type { Scenario } from './scenario.ts';
import { isFailure, type Result, sweep } from './sweep.ts';

const TIMEOUT = { timeout: 3_600_000 };

/** A mutant that merely crashes the simulation does not count as caught. */
async function isCaught(mutation: PlantedBug, inputs: readonly (number | Scenario)[]): Promise<boolean> {
  const onResult = (result: Result) => (isFailure(result) ? 'stop' : undefined);
  const results = await sweep(inputs, { mutation, threads: 1, onResult });
  return results.some((result) => isFailure(result) && result.error === undefined);
}

it.each(REVERTED_FIXES)(
  'has a regression scenario that fails if Moveout $title',
  TIMEOUT,
  async (mutation) => {
    const scenarios = Object.values(REGRESSIONS);
    const likely = scenarios[mutation.regression ?? 0];
    const likelyFirst = sortBy(scenarios, (scenario) => Number(scenario !== likely));
    expect(await isCaught(mutation, likelyFirst)).toBe(true);
  },
);

it.each(MUTATIONS)('has a fixed seed that fails if Moveout $title', TIMEOUT, async (mutation) => {
  const likelyFirst = FIXED_SEEDS.toSorted(
    (a, b) => Number(b === mutation.seed) - Number(a === mutation.seed),
  );
  expect(await isCaught(mutation, likelyFirst)).toBe(true);
});

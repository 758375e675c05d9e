/** Runs fixed seeds against Moveout, and then against each mutation. `npm run simulate` runs new ones. */
import { expect, it } from 'vitest';
import { KNOWN_DEFECTS } from './known-violations.ts';
import { MUTATIONS, type PlantedBug, REVERTED_FIXES } from './mutations.ts';
import { REGRESSIONS } from './regressions.ts';
import type { Scenario } from './scenario.ts';
import { isFailure, type Result, sweep } from './sweep.ts';

const SEEDS = Array.from({ length: 1_000 }, (_, index) => index + 1);
const TIMEOUT = { timeout: 3_600_000 };

/** A mutant that merely crashes the simulation does not count as caught. */
async function isCaught(mutation: PlantedBug, inputs: readonly (number | Scenario)[]): Promise<boolean> {
  const onResult = (result: Result) => (isFailure(result) ? 'stop' : undefined);
  const results = await sweep(inputs, { mutation, threads: 1, onResult });
  return results.some((result) => isFailure(result) && result.error === undefined);
}

it('finds only known violations in the fixed seeds', TIMEOUT, async () => {
  const failures = (await sweep(SEEDS)).filter(isFailure);
  expect(failures, 'Examine a seed with: npm run simulate -- shrink <seed>').toEqual([]);
});

it('lists only defects that their examples still show', TIMEOUT, async () => {
  const defects = Object.entries(KNOWN_DEFECTS);
  const results = await sweep(
    defects.map(([, { example }]) => example),
    { threads: 1 },
  );
  const missing = defects.filter(
    ([name], index) => !results[index]?.violations.some(({ knownAs }) => knownAs === name),
  );
  expect(missing.map(([name]) => name)).toEqual([]);
});

it.each(REVERTED_FIXES)(
  'has a regression scenario that fails if Moveout $title',
  TIMEOUT,
  async (mutation) => {
    expect(await isCaught(mutation, Object.values(REGRESSIONS))).toBe(true);
  },
);

it.each(MUTATIONS)('has a fixed seed that fails if Moveout $title', TIMEOUT, async (mutation) => {
  const likelyFirst = SEEDS.toSorted((a, b) => Number(b === mutation.seed) - Number(a === mutation.seed));
  expect(await isCaught(mutation, likelyFirst)).toBe(true);
});

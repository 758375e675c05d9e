/** Runs the fixed seeds against Moveout. `npm run simulate` runs new ones. */
import { expect, it } from 'vitest';
import { FIXED_SEEDS } from './generator.ts';
import { REGRESSIONS } from './regressions.ts';
import { isFailure, sweep } from './sweep.ts';

const TIMEOUT = { timeout: 3_600_000 };

it('finds no violation in the fixed seeds', TIMEOUT, async () => {
  const failures = (await sweep(FIXED_SEEDS)).filter(isFailure);
  expect(failures, 'Examine a seed with: npm run simulate -- shrink <seed>').toEqual([]);
});

it('finds no violation in the regression scenarios', TIMEOUT, async () => {
  expect((await sweep(Object.values(REGRESSIONS))).filter(isFailure)).toEqual([]);
});

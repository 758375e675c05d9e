/** Runs the fixed seeds against Moveout. `npm run simulate` runs new ones. */
import { expect, it } from 'vitest';
import { formatTrace } from '../../support/world/trace.ts';
import { FIXED_SEEDS, generateScenario } from './generator.ts';
import { simulate } from './simulation.ts';
import { isFailure, sweep } from './sweep.ts';

const TIMEOUT = { timeout: 3_600_000 };

it('finds no violation in the fixed seeds', TIMEOUT, async () => {
  const failures = (await sweep(FIXED_SEEDS)).filter(isFailure);
  expect(failures, 'Examine a seed with: npm run simulate -- shrink <seed>').toEqual([]);
});

it('gives the same run for the same seed', async () => {
  const trace = async () => formatTrace(await simulate(generateScenario(7)));
  expect(await trace()).toBe(await trace());
});

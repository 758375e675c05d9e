import { expect, it } from 'vitest';
import { generateScenario } from './generator.ts';
import { REGRESSIONS } from './regressions.ts';
import { simulate } from './simulation.ts';
import { formatTrace } from './trace.ts';

it.each(Object.entries(REGRESSIONS))('%s', async (_, scenario) => {
  const run = await simulate(scenario);
  expect(run.violations, run.violations.length === 0 ? undefined : formatTrace(run)).toEqual([]);
});

it('gives the same run for the same seed', async () => {
  const trace = async () => formatTrace(await simulate(generateScenario(7)));
  expect(await trace()).toBe(await trace());
});

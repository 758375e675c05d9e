import { beforeAll, expect, it } from 'vitest';
import { formatTrace } from '../../support/world/trace.ts';
import { REGRESSIONS } from './regressions.ts';
import { simulate } from './simulation.ts';
import { SITUATIONS } from './situations.ts';
import { type Result, sweep } from './sweep.ts';

const SCENARIOS = { ...SITUATIONS, ...REGRESSIONS };

let results: readonly Result[];

// A sweep runs bundled code, which is faster than code that Vitest has loaded.
beforeAll(async () => {
  results = await sweep(Object.values(SCENARIOS), { threads: 1 });
});

it.each(Object.entries(SCENARIOS).map(([name, scenario], index) => [name, scenario, index] as const))(
  '%s',
  async (_, scenario, index) => {
    const { violations, error, stepCount } = results[index] ?? {};
    const trace = violations?.length || error ? formatTrace(await simulate(scenario)) : undefined;
    expect({ violations, error, stepCount }, trace).toEqual({
      violations: [],
      stepCount: scenario.steps.length,
    });
  },
);

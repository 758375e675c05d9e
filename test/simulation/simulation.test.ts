import { beforeAll, expect, it } from 'vitest';
import { REGRESSIONS } from './regressions.ts';
import { simulate } from './simulation.ts';
import { type Result, sweep } from './sweep.ts';
import { formatTrace } from './trace.ts';

/** `seeds.long.test.ts` runs all of them, which would take too long here. */
const NEWEST = Object.entries(REGRESSIONS).slice(-2);

let results: readonly Result[];

// A sweep runs bundled code, which is three times as fast as code that Vitest has loaded.
beforeAll(async () => {
  results = await sweep(
    NEWEST.map(([, scenario]) => scenario),
    { threads: 1 },
  );
});

it.each(NEWEST.map(([name, scenario], index) => [name, scenario, index] as const))(
  '%s',
  async (_, scenario, index) => {
    const { violations, error } = results[index] ?? {};
    const trace = violations?.length || error ? formatTrace(await simulate(scenario)) : undefined;
    expect({ violations, error }, trace).toEqual({ violations: [] });
  },
);

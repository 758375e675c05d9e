/**
 * Runs each handwritten scenario against the real Moveout. A scenario has no expectations of its own: every run must
 * keep all the guarantees, which `invariants/catalog.ts` checks against the simulated OCPs' true state. The comment
 * above it, in `situations.ts` or `regressions.ts`, says what Moveout must do, and which invariant checks that.
 */

import { partition } from 'es-toolkit';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MIGRATIONS, type Scenario } from '../../support/world/scenario.ts';
import { formatTrace } from '../../support/world/trace.ts';
import { REGRESSIONS } from './regressions.ts';
import { simulate } from './simulation.ts';
import { SITUATIONS } from './situations.ts';
import { isFailure, type Runner, SCENARIO_TIMEOUT_MS, startRunner } from './sweep.ts';

/** The runner gives up first, so that a scenario that hangs leaves it ready for the next one. */
const TIMEOUT = { timeout: 2 * SCENARIO_TIMEOUT_MS };

export const [SAMPLED_SCENARIOS, REMAINING_SCENARIOS] = partition(
  Object.entries<Scenario>({ ...SITUATIONS, ...REGRESSIONS }),
  ([, scenario], index) => index % getSamplingInterval(scenario) === 0,
);

/** The sample takes about one in this many scenarios. It favors those in which requests or clusters could be mixed up. */
function getSamplingInterval({ setup }: Scenario): number {
  if (setup.requests.length > 1) return 1;

  const migrations = setup.requests.flatMap((request) => request.migrations);
  const clusters = migrations.flatMap((name) => MIGRATIONS[name]);
  return clusters.length > 1 ? 4 : 20;
}

export function testScenarios(scenarios: readonly [title: string, scenario: Scenario][]): void {
  // A runner uses bundled code, which is faster than code that Vitest has loaded.
  let runner: Runner;
  beforeAll(async () => {
    runner = await startRunner();
  });
  afterAll(() => runner.stop());

  it.each(scenarios)('%s', TIMEOUT, async (_title, scenario) => {
    const result = await runner.run(scenario);

    const trace = isFailure(result) ? formatTrace(await simulate(scenario)) : undefined;
    expect(result.error, trace).toBeUndefined();
    expect(result.violations, trace).toEqual([]);
    // A step without an effect, such as a click that finds no button, does not count.
    expect(result.stepCount, 'Every step must happen, or the run proves nothing.').toBe(
      scenario.steps.length,
    );
  });
}

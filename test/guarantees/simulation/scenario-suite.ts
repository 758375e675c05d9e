/**
 * Runs each handwritten scenario against the real Moveout. A scenario has no expectations of its own: every run must
 * keep all the guarantees, which `invariants/catalog.ts` checks against the simulated OCPs' true state. The comment
 * above it, in `situations.ts` or `regressions.ts`, says what Moveout must do, and which invariant checks that.
 */

import { partition } from 'es-toolkit';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Scenario } from '../../support/world/scenario.ts';
import { formatTrace } from '../../support/world/trace.ts';
import { REGRESSIONS } from './regressions.ts';
import { simulate } from './simulation.ts';
import { SITUATIONS } from './situations.ts';
import { isFailure, type Runner, SCENARIO_TIMEOUT_MS, startRunner } from './sweep.ts';

/** The runner gives up first, so that a scenario that hangs leaves it ready for the next one. */
const TIMEOUT = { timeout: 2 * SCENARIO_TIMEOUT_MS };

const SCENARIOS = { ...SITUATIONS, ...REGRESSIONS };

/** The scenarios that `npm test` runs. The sample favors those in which requests or clusters could be mixed up. */
const SAMPLED_TITLES: readonly string[] = [
  'does not repeat an operation whose response is lost',
  'confirms no takeover while the target shows the cluster as busy',
  'prepares the move-out of a primary whose standby was moved out in the console',
  'alerts and reminds everyone about a failed takeover',
  'recreates the backup strategies after a takeover in the console',
  'does not start while a third OCP may be using the hosts',
  'reminds of an OBProxy that two requests need in different orders',
  'deletes the host of an OBProxy only after it has left, without a target',
  'reminds of an OBProxy that moves out after a cancellation',
  'asks again if the source takes an OBProxy back between two migrations',
  'pauses after the canary',
  'pauses if the heartbeat is missing',
] satisfies (keyof typeof SCENARIOS)[];

export const [SAMPLED_SCENARIOS, REMAINING_SCENARIOS] = partition(
  Object.entries<Scenario>(SCENARIOS),
  ([title]) => SAMPLED_TITLES.includes(title),
);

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

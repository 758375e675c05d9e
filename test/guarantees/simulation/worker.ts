/** The entry point of a sweep's worker thread. It answers each seed or scenario with a {@link Result}. */

import { parentPort } from 'node:worker_threads';
import type { Scenario } from '../../support/world/scenario.ts';
import type { World } from '../../support/world/world.ts';
import { listReceivedConfirmations } from './confirmations.ts';
import { generateScenario } from './generator.ts';
import { simulate } from './simulation.ts';
import type { Result } from './sweep.ts';

// Recording the stack of each expected error is slow. Replaying the seed shows the stack of an unexpected one.
Error.stackTraceLimit = 0;

/** Counts the steps that happened, except for a click without its button, or a console action that nothing allowed. */
function countEffectiveSteps({ journal }: World): number {
  return journal.list('step').filter(({ action, at }) => {
    if (action.do === 'click') {
      return listReceivedConfirmations(journal).some(({ clickedAt }) => clickedAt === at);
    }
    if (action.do !== 'console' && action.do !== 'proxy') return true;
    return journal.list(action.do).some((entry) => entry.action === action.action && entry.at >= at);
  }).length;
}

parentPort?.on('message', (input: number | Scenario) => {
  void simulate(typeof input === 'number' ? generateScenario(input) : input)
    .then(
      ({ violations, world }): Result => ({
        input,
        violations,
        stepCount: countEffectiveSteps(world),
      }),
      (error: unknown): Result => ({ input, violations: [], error: String(error) }),
    )
    .then((result) => parentPort?.postMessage(result));
});

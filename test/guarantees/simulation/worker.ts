/** The entry point of a sweep's worker thread. It answers each seed or scenario with a {@link Result}. */
import { parentPort } from 'node:worker_threads';
import type { Scenario } from '../../support/world/scenario.ts';
import { generateScenario } from './generator.ts';
import { simulate } from './simulation.ts';
import type { Result } from './sweep.ts';

// Recording the stack of each expected error is slow. Replaying the seed shows the stack of an unexpected one.
Error.stackTraceLimit = 0;

parentPort?.on('message', (input: number | Scenario) => {
  void simulate(typeof input === 'number' ? generateScenario(input) : input)
    .then(
      ({ violations, world }): Result => ({
        input,
        violations,
        stepCount: world.journal.list('step').length,
      }),
      (error: unknown): Result => ({ input, violations: [], error: String(error) }),
    )
    .then((result) => parentPort?.postMessage(result));
});

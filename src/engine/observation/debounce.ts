/** Guards against stale OCP listings: an unexpected observation counts only if it is repeated a minute later. */

import type { EngineContext } from '../context.ts';
import { hasElapsed, type TimedCondition } from '../time.ts';

/**
 * Whether an unexpected observation is still too recent to act on.
 *
 * @param unconfirmed The unexpected observation and when it was first made; `undefined` if there is none.
 * @param isListEmpty Whether an OCP lists no clusters at all, which extends the wait.
 */
export function needsSecondObservation(
  engine: Pick<EngineContext, 'monotonicClock' | 'timeouts'>,
  unconfirmed: TimedCondition | undefined,
  isListEmpty = false,
): boolean {
  // An OCP that lists no clusters may still be starting, or may have revoked the role of Moveout's user.
  const waitMs = isListEmpty ? engine.timeouts.stallAfterMs : engine.timeouts.debounceMs;
  return unconfirmed !== undefined && !hasElapsed(engine, unconfirmed.since, waitMs);
}

/** An old list of an OCP is not believed: what Moveout does not expect must be seen twice, a minute apart. */

import type { EngineContext } from '../context.ts';
import { hasElapsed, type TimedCondition } from '../time.ts';

/** `surprise`: what is not expected, and since when it is seen. `isEmpty`: an OCP lists no cluster at all. */
export function needsSecondObservation(
  world: Pick<EngineContext, 'monotonicClock' | 'timeouts'>,
  surprise: TimedCondition | undefined,
  isEmpty = false,
): boolean {
  // An OCP without any cluster may not be ready, or has taken our user's role away.
  const waitMs = isEmpty ? world.timeouts.stallAfterMs : world.timeouts.debounceMs;
  return surprise !== undefined && !hasElapsed(world, surprise.since, waitMs);
}

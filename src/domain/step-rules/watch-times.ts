import { isPending } from '../migration/migration.ts';
import { isUnderControl, isWatched } from '../migration/watchdog.ts';
import type { DetailedObservation } from './detailed-observation.ts';
import type { StepContext } from './step-context.ts';

/** Returns the monotonic time from which the watchdog counts; `undefined` if it does not cover the migration. */
export function getWatchStart({ migration, memory, monotonicMs }: StepContext): number | undefined {
  // The watchdog ignores a stalled migration, but an operator may end the stall while a slow read holds up the next
  // step. Without a start time, the watchdog would be off until that read has finished.
  if (migration.stallReason !== undefined) return monotonicMs;
  if (!isWatched(migration, memory.locations)) return undefined;
  return memory.watchedSince ?? monotonicMs;
}

/** Returns when the migration was last seen making progress, or with all its clusters managed. */
export function getUnderControlTime(
  { migration, memory, readAt }: StepContext,
  observation: DetailedObservation,
): number | undefined {
  if (isUnderControl(migration, observation)) return readAt;
  if (memory.underControlAt !== undefined) return memory.underControlAt;

  // A waiting migration has no stored progress, so after a restart the watchdog counts from the first look at it.
  return isPending(migration) ? readAt : undefined;
}

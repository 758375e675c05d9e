/**
 * The watchdog notices a cluster that may be unmanaged while nothing is happening, whatever step its migration is in.
 * It only alerts: the migration continues, and stalls by its own rules.
 */

import type { ClusterLocations } from '../events/events.ts';
import type { ClusterObservation } from './location.ts';
import type { Migration, MigrationState } from './migration.ts';
import { isPending } from './migration.ts';

const MAX_IDLE_MS = 2 * 60_000;
/** Lets a stall that is due at the same time come first, and gives Moveout time to continue after a restart or a stall. */
const GRACE_MS = 15_000;

/**
 * What the watchdog needs to know about a migration. Unlike a {@link ClusterObservation}, which describes one moment,
 * it tells what this process has seen over time. Times are ISO 8601.
 */
export interface WatchdogObservation {
  readonly locations?: ClusterLocations | undefined;
  /** Since when {@link isWatched} has held, or when the migration was last seen stalled. */
  readonly watchedSince?: string | undefined;
  /** When this process last saw progress; see {@link isUnderControl}. OCP's acceptance of an operation counts too. */
  readonly underControlAt?: string | undefined;
}

/** Whether OCP is working on one of a migration's clusters or hosts, or all of its clusters are managed. */
export function isUnderControl(
  migration: MigrationState,
  { task, hosts, locations, areAllInSource }: ClusterObservation,
): boolean {
  const isTaskRunning = task?.kind === 'running' || task?.kind === 'rolling-back';
  const isDeletingHost = hosts?.remaining.some(({ status }) => status === 'deleting') === true;
  if (isTaskRunning || isDeletingHost) return true;

  // An unreachable target makes the location unknown, which would raise an alert for a cluster that never left.
  if (isPending(migration) && areAllInSource === true) return true;

  return migration.clusters.every((key) => {
    const location = locations[key] ?? 'unknown';
    return location !== 'none' && location !== 'unknown';
  });
}

/**
 * Decides whether the watchdog alerts about a migration, which it does after two minutes without progress.
 *
 * @returns When the migration last made progress, in ISO 8601; `undefined` if there is no reason to alert.
 */
export function findIdleSince(
  migration: Migration,
  { locations, watchedSince, underControlAt }: WatchdogObservation,
  now: Date,
): string | undefined {
  if (watchedSince === undefined || !isWatched(migration, locations)) return undefined;

  // After a restart or a stall, the migration first gets a moment to continue.
  const getAgeMs = (time: string) => now.getTime() - Date.parse(time);
  if (getAgeMs(watchedSince) < GRACE_MS) return undefined;

  // The idle time counts from the last progress that this process has seen. Without any, it counts from the start of
  // the watch, or from stored progress before that. A later event does not count, because it may have been stored long
  // after its cause, and would then postpone the alert.
  const { progressAt, decidedAt } = migration.history;
  const hasEarlierProgress = progressAt !== undefined && progressAt < watchedSince;
  let idleSince = underControlAt ?? (hasEarlierProgress ? progressAt : watchedSince);

  // An operator's decision restarts the count, unless it lies in the future because the clock has been set back.
  if (decidedAt !== undefined && decidedAt > idleSince && getAgeMs(decidedAt) >= 0) idleSince = decidedAt;

  return getAgeMs(idleSince) >= MAX_IDLE_MS + GRACE_MS ? idleSince : undefined;
}

/** Whether the watchdog covers a migration: a cluster was recorded or seen in no OCP, or its move-out was sent. */
export function isWatched(
  { approvedDestination, operation, knownLocations, stallReason }: MigrationState,
  observed: ClusterLocations = {},
): boolean {
  // Without a target, the clusters are meant to be unmanaged. A stall has its own alert.
  if (approvedDestination !== 'target' || stallReason !== undefined) return false;

  const isMovingOut = operation.intent?.kind === 'move-out';
  const isGone = [knownLocations, observed].some((locations) => Object.values(locations).includes('none'));
  return isMovingOut || isGone;
}

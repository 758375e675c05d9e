/**
 * The watchdog notices a cluster that may be unmanaged while nothing is happening, whatever step its migration is in.
 * It only alerts: the migration continues, and stalls by its own rules.
 */

import type { ClusterLocations } from '../events/events.ts';
import type { ClusterObservation } from './location.ts';
import type { Migration, MigrationState } from './migration.ts';
import { isPending } from './migration.ts';

const MAX_IDLE_MS = 2 * 60_000;
/**
 * Lets a stall that is due at the same time come first, and gives Moveout time to continue after a restart or a stall.
 */
const GRACE_MS = 15_000;

/**
 * What the watchdog needs to know about a migration. Unlike a {@link ClusterObservation}, which describes one moment,
 * it tells what this process has seen over time. Times are ISO 8601.
 */
export interface WatchTimes {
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

  // An unknown location counts as possibly unmanaged below, and an unreachable target is enough to cause one. A
  // migration that has not started is safe nevertheless, as long as the source lists all of its clusters.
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
  { locations, watchedSince, underControlAt }: WatchTimes,
  now: Date,
): string | undefined {
  if (watchedSince === undefined || !isWatched(migration, locations)) return undefined;

  // `watchedSince` starts over after a restart or a stall, and the migration then first gets a moment to continue.
  const getAgeMs = (time: string) => now.getTime() - Date.parse(time);
  if (getAgeMs(watchedSince) < GRACE_MS) return undefined;

  // After a restart, the idle time counts from the earlier of `watchedSince` and `progressAt`. If a task succeeded
  // while Moveout was down, its event is stored after the restart, and counting from then would postpone the alert.
  const { progressAt, decidedAt } = migration.history;
  const hasEarlierProgress = progressAt !== undefined && progressAt < watchedSince;
  let idleSince = underControlAt ?? (hasEarlierProgress ? progressAt : watchedSince);

  // An operator's decision restarts the count, unless it lies in the future because the clock has been set back.
  if (decidedAt !== undefined && decidedAt > idleSince && getAgeMs(decidedAt) >= 0) idleSince = decidedAt;

  // A delay becomes a stall after the same two minutes. The grace lets that stall, which has its own alert, come first.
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

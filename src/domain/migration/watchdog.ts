/**
 * The watchdog notices a cluster that may be unmanaged while nothing is happening, whatever step its migration is in.
 * It only alerts: the migration continues, and stalls by its own rules.
 */

import type { ClusterLocations } from '../events/events.ts';
import type { Observation } from './location.ts';
import type { Migration, MigrationState } from './migration.ts';
import { isPending } from './migration.ts';

const MAX_IDLE_MS = 2 * 60_000;
/** Lets a stall that is due at the same time come first, and gives Moveout time to continue after a restart or a stall. */
const GRACE_MS = 15_000;

/** What this process has seen of a migration. Times are ISO 8601. */
export interface WatchdogObservation {
  readonly locations?: ClusterLocations | undefined;
  /** Since when {@link isWatched} has held, or when the migration was last seen stalled. */
  readonly watchedSince?: string | undefined;
  /** When it last saw progress; see {@link isUnderControl}. OCP's acceptance of an operation counts too. */
  readonly underControlAt?: string | undefined;
}

/** Whether OCP is working on one of a migration's clusters or hosts, or all of its clusters are managed. */
export function isUnderControl(
  migration: MigrationState,
  { task, hosts, locations, areAllInSource }: Observation,
): boolean {
  const isManaged = (key: string) => !['none', 'unknown'].includes(locations[key] ?? 'unknown');
  const isTaskRunning = task?.kind === 'running' || task?.kind === 'rolling-back';
  const isDeletingHost = hosts?.remaining.some(({ status }) => status === 'deleting') === true;
  // An unreachable target makes the location unknown, which would raise an alert for a cluster that never left.
  const isWaitingInSource = isPending(migration) && areAllInSource === true;
  return isTaskRunning || isDeletingHost || isWaitingInSource || migration.clusters.every(isManaged);
}

/** Returns when a migration last made progress, if it is watched and that was over two minutes ago. */
export function findIdleSince(
  migration: Migration,
  { locations, watchedSince, underControlAt }: WatchdogObservation,
  now: Date,
): string | undefined {
  if (watchedSince === undefined || !isWatched(migration, locations)) return undefined;
  const getAgeMs = (time: string) => now.getTime() - Date.parse(time);
  const { progressAt = watchedSince, decidedAt = '' } = migration.history;
  // An event may be stored long after its cause, and would then postpone the alert. Its time therefore counts only
  // if it is older than this process's first look.
  const seenAt = underControlAt ?? (progressAt < watchedSince ? progressAt : watchedSince);
  // If the clock has been set back since a decision, its time is in the future and would postpone the alert.
  const since = decidedAt > seenAt && getAgeMs(decidedAt) >= 0 ? decidedAt : seenAt;
  return getAgeMs(since) >= MAX_IDLE_MS + GRACE_MS && getAgeMs(watchedSince) >= GRACE_MS ? since : undefined;
}

/** Whether a cluster that should be taken over was seen gone, or its move-out was sent. A stall has its own alert. */
export function isWatched(
  { approvedDestination, operation, knownLocations, stallReason }: MigrationState,
  observed: ClusterLocations = {},
): boolean {
  const isMovingOut = operation.intent?.kind === 'move-out';
  const isGone = [knownLocations, observed].some((locations) => Object.values(locations).includes('none'));
  return approvedDestination === 'target' && stallReason === undefined && (isMovingOut || isGone);
}

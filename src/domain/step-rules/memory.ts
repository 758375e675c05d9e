/**
 * What the engine remembers between steps. Losing it may repeat a read or restart a timer, but causes no unsafe
 * action, unless it holds a sighting that could not be stored. Everything else is an event.
 * Times are milliseconds on the monotonic clock.
 */

import type { Task } from '../cluster/task.ts';
import type { ClusterLocations, Sighting } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import type { Migration } from '../migration/migration.ts';
import type { LastSeen } from '../status/last-seen.ts';
import type { Timeouts } from './timeouts.ts';

/** A condition, and since when it has held. */
export interface Timer {
  readonly condition: string;
  readonly since: number;
}

/** A failure that keeps a migration from its next step, and since when it has been held up. */
export interface Delay {
  readonly failure: Failure;
  readonly since: number;
  /** Set if it is Moveout's own storage that fails, and not an OCP. */
  readonly isStorage?: boolean;
}

/**
 * What the engine keeps of its last observation between runs. These fields become part of the
 * {@link LastSeen} that the status shows.
 */
type RememberedFacts = Pick<
  LastSeen,
  'thirdOcps' | 'databaseStates' | 'inconclusiveOcps' | 'missingClusters' | 'consoleTask'
>;

/** The last observation and the timers of one migration. Only the engine's `MemoryKeeper` changes them. */
export interface MigrationMemory extends RememberedFacts {
  readonly locations?: ClusterLocations | undefined;
  readonly task?: Task | undefined;
  /** The migration as the engine last saw it. */
  readonly migration?: Migration;
  /** When the cluster lists were last read for it. */
  readonly locatedAt?: number;
  /** The sightings after the last observation, which may not be stored yet. */
  readonly sightings?: readonly Sighting[] | undefined;
  /** How many clicks have observed the migration and left it with a sighting. Each outdates a running step's reads. */
  readonly sightingClicks?: number;
  /** One for each surprise in the last observation, which counts only once it has lasted. */
  readonly surprises?: readonly Timer[] | undefined;
  /** How long the current step had lasted when this process first saw it. Progress resets it. */
  readonly waitBeforeRestartMs?: number;
  /** Runs while hosts in the source delay the migration, and starts again with each request to delete them. */
  readonly hostWait?: Timer | undefined;
  readonly delay?: Delay | undefined;
  /** Set after a write that was not sent. It is not repeated before `until`. */
  readonly backoff?: (Delay & { readonly intervalMs: number; readonly until: number }) | undefined;
  /** The rejection of the open move-out, until a read confirms it or finds a task. */
  readonly doubtedRejection?: Failure | undefined;
  /** When a recovery action was last sent to OCP. */
  readonly recoverySentAt?: number | undefined;
  /** When the wait for a blocked migration's next preflight check began. */
  readonly recheckTimerStartedAt?: number | undefined;
  /** Since when the watchdog has covered the migration, and when it was last seen under control; see watchdog.ts. */
  readonly watchedSince?: number | undefined;
  readonly underControlAt?: number | undefined;
  /** The last transition, unless that was a wait. It is logged only when it changes. */
  readonly transition?: string | undefined;
  /** When a waiting or blocked migration is to be observed again. */
  readonly dueAt?: number | undefined;
}

/** The memory of a request, by migration index. */
export type Memory = Record<number, MigrationMemory>;

/** Returns `previous` if it times the same condition, and otherwise starts a new timer. */
export function trackCondition(condition: string, monotonicMs: number, previous?: Timer): Timer {
  return previous?.condition === condition ? previous : { condition, since: monotonicMs };
}

/**
 * Whether an observation can be believed. An unexpected one must have lasted, because OCP's lists can be stale.
 *
 * @param unconfirmed Since when the unexpected observation has been made; `undefined` if it was expected.
 * @param readAt When the latest read of it began.
 */
export function isConfirmed(
  unconfirmed: Timer | undefined,
  readAt: number,
  { timeouts, isListEmpty }: { readonly timeouts: Timeouts; readonly isListEmpty: boolean },
): boolean {
  if (unconfirmed === undefined) return true;
  return readAt - unconfirmed.since >= getConfirmationMs(timeouts, isListEmpty);
}

/** Returns how long an unexpected observation must last before it is believed. */
export function getConfirmationMs(timeouts: Timeouts, isListEmpty: boolean): number {
  // An OCP that lists no clusters may still be starting, or may have revoked the role of Moveout's user.
  return isListEmpty ? timeouts.stallAfterMs : timeouts.debounceMs;
}

/** The same moment on both clocks, and the limits against which a delay is measured. */
interface StatusTiming {
  readonly monotonicMs: number;
  readonly wallClock: Date;
  readonly timeouts: Timeouts;
}

/** Converts a migration's memory into what its status is derived from. */
export function toLastSeen(memory: MigrationMemory, timing: StatusTiming): LastSeen {
  const { surprises = [], watchedSince, underControlAt, delay } = memory;

  function toTimestamp(monotonicTime: number): string {
    const ageMs = timing.monotonicMs - monotonicTime;
    return new Date(timing.wallClock.getTime() - ageMs).toISOString();
  }

  return {
    locations: memory.locations,
    thirdOcps: memory.thirdOcps,
    databaseStates: memory.databaseStates,
    inconclusiveOcps: memory.inconclusiveOcps,
    missingClusters: memory.missingClusters,
    isUnconfirmed: surprises.length > 0,
    task: memory.task,
    watchedSince: watchedSince === undefined ? undefined : toTimestamp(watchedSince),
    underControlAt: underControlAt === undefined ? undefined : toTimestamp(underControlAt),
    delay: delay && { ...delay, since: toTimestamp(delay.since), isLasting: isLasting(delay, timing) },
    consoleTask: memory.consoleTask,
  };
}

/** Whether a delay has lasted long enough for users to be told about it. */
function isLasting({ failure, since, isStorage }: Delay, { monotonicMs, timeouts }: StatusTiming): boolean {
  const durationMs = monotonicMs - since;
  if (isStorage) return durationMs >= timeouts.stallAfterMs;

  // An unexpected observation must be confirmed before users are warned.
  if (failure.cause?.code === 'unexpected-location') return false;
  return durationMs >= timeouts.warnAfterMs;
}

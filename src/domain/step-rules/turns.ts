/** Decides which migrations of a request each queue works on, and when a waiting one starts or gives up. */

import { isInProgress, isPending, isUnfinished, type Migration } from '../migration/migration.ts';
import { getMigration } from '../request/request.ts';
import { selectNextMigration } from '../request/sequencing.ts';
import { isPastStartDeadline } from '../schedule/deadlines.ts';
import { getNextStartTime } from '../schedule/start-time.ts';
import type { DetailedObservation } from './detailed-observation.ts';
import type { Memory } from './memory.ts';
import type { StepContext } from './step-context.ts';

/**
 * The groups of migrations. Each has its own queue, so that none delays another.
 *
 * - `active`: those that have left the source, and the one whose turn it is
 * - `blocked`: those that could not start, whose checks are repeated
 * - `waiting`: the other migrations of an approved request, which are only observed
 */
export type Lane = 'active' | 'blocked' | 'waiting';

type Schedule = Pick<StepContext, 'request' | 'index' | 'wallClock' | 'calendar'>;

/**
 * Returns when a migration may start, if it is the next one; `undefined` for any other. `never` means that it has
 * missed its start.
 */
export function findStartTime({ request, index, wallClock, calendar }: Schedule): Date | 'never' | undefined {
  const isNext = isPending(getMigration(request, index)) && selectNextMigration(request) === index;
  return isNext ? getNextStartTime(request, wallClock, calendar) : undefined;
}

/** Returns the lane that works on a migration; `undefined` before the approval and after the migration's end. */
export function findLane(context: Schedule): Lane | undefined {
  const { request, index, wallClock } = context;
  const migration = getMigration(request, index);
  if (!isUnfinished(migration) || !request.isApproved) return undefined;

  // A migration that has missed its start gets its turn too, in which it is ended.
  const startTime = findStartTime(context);
  const hasTurn = startTime === 'never' || (startTime !== undefined && startTime <= wallClock);
  if (hasTurn || isInProgress(migration)) return 'active';

  return migration.stallReason === undefined ? 'waiting' : 'blocked';
}

/**
 * Returns the milliseconds until the first of a lane's migrations is due, or infinity if the lane has none. All of them
 * are then observed together, so that they share the reads.
 */
export function getTimeUntilWatch(
  context: Omit<Schedule, 'index'> & { readonly monotonicMs: number },
  lane: Lane,
  memory: Memory,
): number {
  const { request, monotonicMs } = context;
  const indexes = [...request.migrations.keys()].filter((index) => findLane({ ...context, index }) === lane);

  const dueTimes = indexes.map((index) => memory[index]?.dueAt ?? monotonicMs);
  return Math.min(...dueTimes) - monotonicMs;
}

/**
 * Everything outside a pending migration that decides whether it may go on. The request and the clock can change it.
 */
export interface Turn {
  readonly lane: Lane | undefined;
  readonly isNext: boolean;
  readonly isTooLate: boolean;
  readonly isAwaitingSecondRead: boolean;
}

/** Returns a migration's {@link Turn}. A pause or the start of a freeze changes its lane, for example. */
export function getTurn(context: StepContext): Turn {
  const startTime = findStartTime(context);
  return {
    lane: findLane(context),
    isNext: startTime !== undefined,
    isTooLate: startTime === 'never' || isPastStartDeadline(context.migration, context.wallClock),
    isAwaitingSecondRead: context.isAwaitingSecondRead === true,
  };
}

/** Whether a migration is bound by its turn and its deadlines, which it is until a cluster has left the source. */
export function isYetToStart(migration: Migration, { locations }: DetailedObservation): boolean {
  // Someone may have moved a cluster in a console, which the events do not say yet.
  const hasMoved = Object.values(locations).some(
    (location) => location !== 'source' && location !== 'unknown',
  );
  return isPending(migration) && !hasMoved;
}

/** Whether a migration that is yet to start is only observed, so that an outage does not stall it before its turn. */
export function isWaitingForTurn(context: StepContext, { reports }: DetailedObservation): boolean {
  // A source with an empty cluster list may be restarting, but someone may also have moved its last cluster out. That
  // cluster would stay unmanaged without an alert, so the table must handle this case.
  const isSourceEmpty = reports.some(
    ({ role, presence }) =>
      role === 'source' && presence.kind === 'unknown' && presence.reason === 'empty-list',
  );
  return findLane(context) === 'waiting' && !isSourceEmpty;
}

/** Decides which migrations of a request the planner works on, and when a waiting one starts or gives up. */

import { canEndUnmigrated } from '../migration/location.ts';
import { isInProgress, isPending, isUnfinished } from '../migration/migration.ts';
import { getMigration } from '../request/request.ts';
import { selectNextMigration } from '../request/sequencing.ts';
import { isPastStartDeadline } from '../schedule/deadlines.ts';
import { getNextStartTime } from '../schedule/start-time.ts';
import type { DetailedObservation } from './detailed-observation.ts';
import type { Memory } from './memory.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { store } from './plan.ts';
import { planProxyDeadline } from './proxies.ts';

/**
 * The groups of migrations. Each has its own queue, so that none delays another.
 *
 * - `active`: those that have left the source, and the one whose turn it is
 * - `blocked`: those that could not start, whose checks are repeated
 * - `waiting`: the other migrations of an approved request, which are only observed
 */
export type Lane = 'active' | 'blocked' | 'waiting';

type Schedule = Pick<PlannerContext, 'request' | 'index' | 'wallClock' | 'calendar'>;

/**
 * Returns when a migration may start, if it is the next one; `undefined` for any other. `never` means that it has
 * missed its start.
 */
function findStartTime({ request, index, wallClock, calendar }: Schedule): Date | 'never' | undefined {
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

  // A migration that has not been observed yet is due at once.
  const dueTimes = indexes.map((index) => memory[index]?.dueAt ?? monotonicMs);
  return Math.min(...dueTimes) - monotonicMs;
}

/** Announces the start time of the next migration and waits for it. For any other migration, nothing is due. */
export function planSchedule(context: PlannerContext): Plan {
  const startTime = findStartTime(context);
  if (startTime === undefined || startTime === 'never') return {};
  const until = startTime.toISOString();
  return until === context.migration.history.scheduledFor
    ? { waitMs: startTime.getTime() - context.wallClock.getTime() }
    : store({ type: 'scheduled', until });
}

/**
 * Ends a migration that can no longer start, and keeps one waiting whose turn has not come.
 *
 * @returns `undefined` if the transition table decides instead.
 */
export function planWaiting(context: PlannerContext, observation: DetailedObservation): Plan | undefined {
  const { migration, memory, timeouts } = context;

  // Once a cluster has left the source, the migration does not wait for its turn. Either the events say so, and it is
  // no longer pending, or this observation shows that someone has moved a cluster in a console.
  const hasMoved = Object.values(observation.locations).some(
    (location) => location !== 'source' && location !== 'unknown',
  );
  if (!isPending(migration) || hasMoved) return undefined;

  // A deadline ends the migration as `not-migrated`, which says that all clusters are in the source. So it applies only
  // while the source confirms that.
  if (canEndUnmigrated(migration, observation)) {
    const deadlinePlan = planDeadline(context);
    if (deadlinePlan !== undefined) return deadlinePlan;
  }

  // A follow-up check has just found something wrong with a cluster that was migrated earlier. If a second read agrees,
  // the request pauses, so this migration must not start before that read.
  if (context.isAwaitingSecondRead) return { waitMs: timeouts.stalledPollMs };

  // The table handles the migration whose turn it is, and the blocked ones.
  if (findLane(context) !== 'waiting') return undefined;

  // A waiting migration is kept from the table, so that an OCP's outage does not stall it before its turn. The
  // exception is a source with an empty cluster list. It may be restarting, but someone may also have moved its last
  // cluster out. That cluster would stay unmanaged without an alert, so the table must handle this case.
  const isSourceEmpty = observation.reports.some(
    ({ role, presence }) =>
      role === 'source' && presence.kind === 'unknown' && presence.reason === 'empty-list',
  );
  if (isSourceEmpty) return undefined;

  // The migration keeps waiting. While a surprise awaits the read that confirms it, the shorter interval of a stalled
  // migration applies. A waiting migration has no step that could be held up, so any earlier delay or backoff is over.
  const { surprises = [] } = memory;
  const waitMs = surprises.length > 0 ? timeouts.stalledPollMs : timeouts.waitingPollMs;
  return { waitMs, memory: { delay: undefined, backoff: undefined } };
}

/** Handles a deadline that has passed before a migration's start; `undefined` if none has. */
function planDeadline(context: PlannerContext): Plan | undefined {
  const { migration, wallClock } = context;

  // It has been blocked for too long, so it ends with its blocker as the reason.
  if (isPastStartDeadline(migration, wallClock)) {
    return store({ type: 'ended', outcome: 'not-migrated', reason: migration.history.stall?.failure });
  }

  // It has waited too long for a user to move its OBProxies out.
  const proxyPlan = planProxyDeadline(context);
  if (proxyPlan !== undefined) return proxyPlan;

  // Its scheduled start has passed, and the schedule allows no later one.
  if (findStartTime(context) === 'never') {
    return store({ type: 'ended', outcome: 'not-migrated', reason: { cause: { code: 'start-missed' } } });
  }
  return undefined;
}

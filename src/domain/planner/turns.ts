/** Decides which migrations of a request the planner works on, and when a waiting one starts or gives up. */

import { canEndUnmigrated } from '../migration/location.ts';
import { isInProgress, isPending, isUnfinished } from '../migration/migration.ts';
import { getMigration } from '../request/request.ts';
import { selectNextMigration } from '../request/sequencing.ts';
import { isPastStartDeadline } from '../schedule/deadlines.ts';
import { getNextStartTime } from '../schedule/start-time.ts';
import type { Memory } from './memory.ts';
import type { DetailedObservation } from './observation.ts';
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

/** Returns the start time of the next migration to start; `undefined` for any other. */
function findStartTime({ request, index, wallClock, calendar }: Schedule): Date | 'never' | undefined {
  const isNext = isPending(getMigration(request, index)) && selectNextMigration(request) === index;
  return isNext ? getNextStartTime(request, wallClock, calendar) : undefined;
}

/** Returns who works on a migration; `undefined` before the approval and after its end. */
export function findLane(context: Schedule): Lane | undefined {
  const { request, index, wallClock } = context;
  const migration = getMigration(request, index);
  if (!isUnfinished(migration) || !request.isApproved) return undefined;
  const startTime = findStartTime(context);
  const hasTurn = startTime === 'never' || (startTime !== undefined && startTime <= wallClock);
  if (hasTurn || isInProgress(migration)) return 'active';
  return migration.stallReason === undefined ? 'waiting' : 'blocked';
}

/** Returns how long until one of a lane's migrations is due. All are then observed together, so that they share the reads. */
export function getTimeUntilWatch(
  context: Omit<Schedule, 'index'> & { readonly monotonicMs: number },
  lane: Lane,
  memory: Memory,
): number {
  const { monotonicMs } = context;
  const waitTimes = context.request.migrations.flatMap((_, index) =>
    findLane({ ...context, index }) === lane ? (memory[index]?.dueAt ?? monotonicMs) - monotonicMs : [],
  );
  return Math.min(...waitTimes);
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
 * @returns `undefined` if the table decides. It always does once someone has moved a cluster in a console.
 */
export function planWaiting(context: PlannerContext, observation: DetailedObservation): Plan | undefined {
  const { migration, memory, timeouts, wallClock } = context;
  const hasMoved = Object.values(observation.locations).some(
    (location) => !['source', 'unknown'].includes(location),
  );
  if (!isPending(migration) || hasMoved) return undefined;
  if (canEndUnmigrated(migration, observation)) {
    const ended = { type: 'ended', outcome: 'not-migrated' } as const;
    if (isPastStartDeadline(migration, wallClock)) {
      return store({ ...ended, reason: migration.history.stall?.failure });
    }
    const proxyDeadline = planProxyDeadline(context);
    if (proxyDeadline !== undefined) return proxyDeadline;
    if (findStartTime(context) === 'never') {
      return store({ ...ended, reason: { cause: { code: 'start-missed' } } });
    }
  }
  if (context.isAwaitingSecondRead) return { waitMs: timeouts.stalledPollMs };
  // An outage does not stall a migration before its turn. But a source that lists nothing may have lost its last
  // cluster, which would stay unmanaged without an alert.
  const isSourceBlank = observation.reports.some(
    ({ role, presence }) =>
      role === 'source' && presence.kind === 'unknown' && presence.reason === 'empty-list',
  );
  if (findLane(context) !== 'waiting' || isSourceBlank) return undefined;
  const waitMs = memory.surprises?.length ? timeouts.stalledPollMs : timeouts.waitingPollMs;
  return { waitMs, memory: { delay: undefined, backoff: undefined } };
}

import type { MigrationEvent } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import { isPending, type Migration } from '../migration/migration.ts';
import { findProxyGroup, type ProxyGroup } from '../preflight/proxy-plan.ts';
import { MAX_START_DELAY_MS } from '../schedule/deadlines.ts';
import { estimateDurationMs } from '../schedule/estimate.ts';
import { findOffPeakEnd, getLatestStartTime } from '../schedule/start-time.ts';
import type { StepContext } from './step-context.ts';

/** Whether no one has moved this migration's OBProxies out in time. The limit is that for a blocked migration. */
export function isProxyWaitOverdue({ request: { proxyWait }, index, wallClock }: StepContext): boolean {
  if (proxyWait?.migrationIndex !== index) return false;
  return wallClock.getTime() - Date.parse(proxyWait.since) >= MAX_START_DELAY_MS;
}

export function getProxyGroup({ request: { migrations, spec }, index }: StepContext): ProxyGroup {
  return findProxyGroup(
    migrations.map(({ clusters }) => clusters),
    spec.proxies,
    index,
  );
}

/**
 * Builds the event for the group's OBProxies that have left the source; `undefined` if there is nothing new to record.
 */
export function toProxyDepartureEvent(
  context: StepContext,
  namesInSource: readonly string[],
): MigrationEvent | undefined {
  const { request, index } = context;

  // An OBProxy that someone has moved out unasked needs its follow-up, even if none of its clusters ever leaves.
  const foundGone = getProxyGroup(context)
    .proxies.map(({ name }) => name)
    .filter((name) => !namesInSource.includes(name) && !request.departingProxies.includes(name));
  if (foundGone.length > 0) return { type: 'proxies-found-gone', proxies: foundGone };

  const isWaitOver = request.proxyWait?.migrationIndex === index && namesInSource.length === 0;
  return isWaitOver ? { type: 'proxies-left' } : undefined;
}

/** Builds the event that asks a user to move these OBProxies out. */
export function toMoveOutRequestEvent(context: StepContext, proxies: readonly string[]): MigrationEvent {
  const { request, wallClock, calendar } = context;
  const { migrationIndexes } = getProxyGroup(context);
  return {
    type: 'proxy-move-out-requested',
    proxies,
    migrationIndexes,
    until: getLatestStartTime(request, wallClock, calendar).toISOString(),
    groupDurationMs: estimateDurationMs(request, migrationIndexes),
    offPeakEndsAt: findOffPeakEnd(request, wallClock, calendar)?.toISOString(),
  };
}

/** Finds another migration that keeps Moveout from asking for the move-out of this group's OBProxies. */
export function findObstacle(context: StepContext): Migration | undefined {
  const { request, index } = context;
  const group = getProxyGroup(context);

  return request.migrations.find((other, otherIndex) => {
    if (otherIndex === index) return false;

    // A migration that itself only waits for another one does not count, or the two would block each other forever.
    const isBlocked = isPending(other) && other.stallReason !== undefined && !isBlockedByGroup(other);

    // Within the group, every migration must be able to follow the OBProxies.
    if (group.migrationIndexes.includes(otherIndex)) return isBlocked || other.outcome === 'not-migrated';

    // The previous group's OBProxies may be in no OCP, so no more move out while that group is blocked.
    return isBlocked && request.currentGroup?.includes(otherIndex);
  });
}

export function isBlockedByGroup({ stallReason, history }: Migration): boolean {
  return stallReason === 'blocked' && history.stall?.failure?.cause?.code === 'proxy-group-blocked';
}

/** Builds the event that blocks or ends a migration whose OBProxies cannot move out because of the `obstacle`. */
export function toGroupObstacleEvent(
  migration: Migration,
  obstacle: Migration,
  proxies: readonly string[],
): MigrationEvent {
  // If the obstacle has ended because no one moved the OBProxies out in time, the whole group ends, instead of asking
  // once for each migration. But a migration that is no longer pending cannot end as `not-migrated`: someone has moved
  // one of its clusters out in the console.
  const { reason } = obstacle.history;
  if (reason?.cause?.code === 'proxy-not-moved' && isPending(migration)) {
    return { type: 'ended', outcome: 'not-migrated', reason };
  }

  // The reason names the other migration by its primary, which is its last cluster.
  const primary = obstacle.clusters.at(-1) ?? '';
  const failure: Failure = { cause: { code: 'proxy-group-blocked', cluster: primary, proxies } };
  return { type: 'stalled', reason: 'blocked', failure };
}

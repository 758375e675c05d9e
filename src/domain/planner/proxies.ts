/** Has a user move OBProxies out before their clusters. OCP has no API for that, so Moveout asks and waits. */

import type { Failure } from '../failure/failure.ts';
import { isPending, type Migration } from '../migration/migration.ts';
import { isProxyInSource } from '../observation/proxy-check.ts';
import { findProxyGroup, listProxiesMovingFirst, type ProxyGroup } from '../preflight/proxy-plan.ts';
import { getMigration } from '../request/request.ts';
import { selectNextMigration } from '../request/sequencing.ts';
import { MAX_START_DELAY_MS } from '../schedule/deadlines.ts';
import { getLatestStartTime } from '../schedule/start-time.ts';
import { type Plan, type PlannerContext, planNewAttempt, store } from './plan.ts';
import { runPreparationChecks } from './preparation.ts';

/**
 * Asks a user to move out the OBProxies that must leave the source before this migration starts, and waits for that.
 *
 * @returns `undefined` once the source has none of them.
 * @throws {UnknownFactError} If the source's lists, or something that a check needs, cannot be read.
 */
export function planProxyMoveOut(context: PlannerContext): Plan | undefined {
  const { request, index, timeouts, wallClock, calendar } = context;
  const group = getGroup(context);
  const proxies = listProxiesInSource(context, group);

  // Waiting for a user or for another migration is no delay, so it clears an earlier one.
  const keepWaiting: Plan = { waitMs: timeouts.stalledPollMs, memory: { delay: undefined } };

  // If Moveout has already asked, it only polls the source's lists until the OBProxies have left. The request records
  // this wait as `proxyWait`, so it takes an event to end it. `planProxyDeadline` gives a pending migration up after
  // two hours. If a standby has already left the source, the watchdog alerts instead.
  if (request.proxyWait?.migration === index) {
    if (proxies.length === 0) return store({ type: 'proxies-left' });
    return keepWaiting;
  }

  if (proxies.length === 0) return undefined;

  // A request has only one such wait, which belongs to the migration whose turn it is. Another one gets here if someone
  // has moved its standby out in a console, and must wait for its turn.
  if (selectNextMigration(request) !== index) return keepWaiting;

  // An OBProxy can be taken over only after all of its clusters, so Moveout asks only if every one of them can follow:
  // no other migration may be in the way, and all those of the group must pass their checks now.
  const obstacle = findObstacle(context, group);
  if (obstacle !== undefined) return planAfterObstacle(context, obstacle, proxies);
  const blockingPlan = planGroupChecks(context, group);
  if (blockingPlan !== undefined) return blockingPlan;

  // Ask for the move-out, and say until when the migration can still start.
  const until = getLatestStartTime(request, wallClock, calendar).toISOString();
  return store({ type: 'proxy-move-out-requested', proxies, migrations: group.migrations, until });
}

/**
 * Stalls a migration that has already moved a standby out, if the source has an OBProxy that must leave before the
 * next cluster. Someone may have taken that OBProxy back, for example. Moveout does not simply ask and wait as it does
 * before the first move-out, because the standby is unmanaged by now.
 *
 * @param cluster The key of the cluster that is to move out next.
 * @returns `undefined` if the source has no such OBProxy.
 * @throws {UnknownFactError} If the source's lists cannot be read.
 */
export function planProxyStall(
  { request: { spec }, snapshot }: PlannerContext,
  cluster: string,
): Plan | undefined {
  const proxy = listProxiesMovingFirst(spec.proxies)
    .filter(({ requestedClusters }) => requestedClusters.includes(cluster))
    .find((candidate) => isProxyInSource(snapshot, spec.source, candidate));
  if (proxy === undefined) return undefined;

  const failure: Failure = {
    cause: { code: 'proxy-in-source', ocp: spec.source, cluster, proxy: proxy.name },
  };
  return store({ type: 'stalled', reason: 'rejected', failure });
}

/**
 * Gives up a migration whose OBProxies no one has moved out in time. The limit is that for a blocked migration.
 *
 * @returns `undefined` if this migration is not waiting for OBProxies, or still has time.
 * @throws {UnknownFactError} If the source's lists cannot be read.
 */
export function planProxyDeadline(context: PlannerContext): Plan | undefined {
  const { proxyWait, spec } = context.request;
  if (proxyWait?.migration !== context.index) return undefined;
  const waitedMs = context.wallClock.getTime() - Date.parse(proxyWait.since);
  if (waitedMs < MAX_START_DELAY_MS) return undefined;

  // The OBProxies may have left since the last poll. Giving up then would leave them in no OCP, and their cluster in
  // the source.
  const proxies = listProxiesInSource(context, getGroup(context));
  if (proxies.length === 0) return store({ type: 'proxies-left' });

  const reason: Failure = { cause: { code: 'proxy-not-moved', ocp: spec.source, proxies } };
  return store({ type: 'ended', outcome: 'not-migrated', reason });
}

/**
 * Releases a migration that is blocked only because of another one, as soon as that one can start.
 *
 * @returns `undefined` if the migration is stalled for another reason.
 */
export function planGroupRecheck(context: PlannerContext): Plan | undefined {
  if (!isBlockedByGroup(context.migration)) return undefined;
  const obstacle = findObstacle(context, getGroup(context));
  return obstacle === undefined ? planNewAttempt() : { waitMs: context.timeouts.stalledPollMs };
}

function listProxiesInSource({ request, snapshot }: PlannerContext, { proxies }: ProxyGroup): string[] {
  return proxies
    .filter((proxy) => isProxyInSource(snapshot, request.spec.source, proxy))
    .map(({ name }) => name);
}

function getGroup({ request: { migrations, spec }, index }: PlannerContext): ProxyGroup {
  return findProxyGroup(
    migrations.map(({ clusters }) => clusters),
    spec.proxies,
    index,
  );
}

/** Finds another migration that keeps Moveout from asking for the move-out of this group's OBProxies. */
function findObstacle({ request, index }: PlannerContext, group: ProxyGroup): Migration | undefined {
  return request.migrations.find((other, otherIndex) => {
    if (otherIndex === index) return false;

    // A migration that itself only waits for another one does not count, or the two would block each other forever.
    const isBlocked = isPending(other) && other.stallReason !== undefined && !isBlockedByGroup(other);

    // Within the group, every migration must be able to follow the OBProxies.
    if (group.migrations.includes(otherIndex)) return isBlocked || other.outcome === 'not-migrated';

    // The previous group's OBProxies may be in no OCP, so no more move out while that group is blocked.
    return isBlocked && request.currentGroup?.includes(otherIndex);
  });
}

function isBlockedByGroup({ stallReason, history }: Migration): boolean {
  return stallReason === 'blocked' && history.stall?.failure?.cause?.code === 'proxy-group-blocked';
}

/** Blocks or ends a migration whose OBProxies cannot move out because of another migration, the `obstacle`. */
function planAfterObstacle(
  { migration }: PlannerContext,
  obstacle: Migration,
  proxies: readonly string[],
): Plan {
  // If the obstacle has ended because no one moved the OBProxies out in time, the whole group ends, instead of asking
  // once for each migration. But a migration that is no longer pending cannot end as `not-migrated`: someone has moved
  // one of its clusters out in the console.
  const { reason } = obstacle.history;
  if (reason?.cause?.code === 'proxy-not-moved' && isPending(migration)) {
    return store({ type: 'ended', outcome: 'not-migrated', reason });
  }

  // Otherwise this migration is blocked. The reason names the other one by its primary, which is its last cluster.
  const primary = obstacle.clusters.at(-1) ?? '';
  const failure: Failure = { cause: { code: 'proxy-group-blocked', cluster: primary, proxies } };
  return store({ type: 'stalled', reason: 'blocked', failure });
}

/** Blocks the first migration of a group that fails its checks; `undefined` if all of them pass. */
function planGroupChecks(context: PlannerContext, group: ProxyGroup): Plan | undefined {
  for (const index of group.migrations) {
    const migration = getMigration(context.request, index);

    // The migration being planned is about to move out, so it is always checked. Of the others, only those that have
    // yet to start need the checks.
    if (index !== context.index && !isPending(migration)) continue;

    const checks = runPreparationChecks({ ...context, index, migration });
    if (checks.kind === 'passed') continue;

    // The migration whose check has failed is blocked, even if another one is being planned. If it were not, it would
    // repeat the checks in its own turn, and repeating a wrong password could lock the account.
    const event = { type: 'stalled', reason: 'blocked', failure: checks.failure } as const;
    return { commands: [{ kind: 'store', events: [event], migration: index }] };
  }
  return undefined;
}

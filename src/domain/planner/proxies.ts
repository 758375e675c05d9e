/** Has a user move OBProxies out before their clusters. OCP has no API for that, so Moveout asks and waits. */

import type { Failure } from '../failure/failure.ts';
import { isPending, type Migration } from '../migration/migration.ts';
import { isProxyInSource } from '../observation/proxy-check.ts';
import { findProxyGroup, listProxiesMovingFirst, type ProxyGroup } from '../preflight/proxy-plan.ts';
import { getMigration } from '../request/request.ts';
import { MAX_START_DELAY_MS } from '../schedule/deadlines.ts';
import { getLatestStartTime } from '../schedule/start-time.ts';
import { type Plan, type PlannerContext, planNewAttempt, store } from './plan.ts';
import { runPreparationChecks } from './preparation.ts';

/**
 * Plans the move-out of the OBProxies that must leave before a migration that is due.
 *
 * @returns `undefined` once the source has none of them.
 * @throws {UnknownFactError} If the source's lists, or something that a check needs, cannot be read.
 */
export function planProxyMoveOut(context: PlannerContext): Plan | undefined {
  const { request, index, timeouts, wallClock, calendar } = context;
  const group = getGroup(context);
  const proxies = listProxiesInSource(context, group);

  // Waiting reads only lists. `planProxyDeadline` limits it.
  if (request.proxyWait?.migration === index) {
    if (proxies.length === 0) return store({ type: 'proxies-left' });
    return { waitMs: timeouts.stalledPollMs, memory: { delay: undefined } };
  }
  if (proxies.length === 0) return undefined;

  // An OBProxy can be taken over only after all of its clusters, so Moveout asks only if every one of them can follow.
  const obstacle = findObstacle(context, group);
  if (obstacle !== undefined) return planAfterObstacle(context, obstacle, proxies);
  const blocking = planGroupChecks(context, group);
  if (blocking !== undefined) return blocking;

  const until = getLatestStartTime(request, wallClock, calendar).toISOString();
  return store({ type: 'proxy-move-out-requested', proxies, migrations: group.migrations, until });
}

/**
 * Stalls a migration that has already moved a standby out, if the source has an OBProxy that must leave before the
 * next cluster. Someone may have taken it back, for example. With the standby in no OCP, this is not a planned wait.
 *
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
 * Ends a wait for OBProxies that has lasted as long as a migration can be blocked.
 *
 * @returns `undefined` if this migration has no such wait.
 * @throws {UnknownFactError} If the source's lists cannot be read.
 */
export function planProxyDeadline(context: PlannerContext): Plan | undefined {
  const { proxyWait, spec } = context.request;
  if (proxyWait?.migration !== context.index) return undefined;
  if (context.wallClock.getTime() - Date.parse(proxyWait.since) < MAX_START_DELAY_MS) return undefined;

  // They may have left since the last poll. Giving up then would keep them out, with a cluster still in the source.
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

/** Finds another migration that keeps Moveout from asking for this group's move-out. */
function findObstacle({ request, index }: PlannerContext, group: ProxyGroup): Migration | undefined {
  return request.migrations.find((other, otherIndex) => {
    if (otherIndex === index) return false;

    const isBlocked = isPending(other) && other.stallReason !== undefined && !isBlockedByGroup(other);
    if (group.migrations.includes(otherIndex)) return isBlocked || other.outcome === 'not-migrated';

    // The previous group's OBProxies may be in no OCP, so no more move out while that group is blocked.
    return isBlocked && request.currentGroup?.includes(otherIndex);
  });
}

function isBlockedByGroup({ stallReason, history }: Migration): boolean {
  return stallReason === 'blocked' && history.stall?.failure?.cause?.code === 'proxy-group-blocked';
}

function planAfterObstacle(
  { migration }: PlannerContext,
  obstacle: Migration,
  proxies: readonly string[],
): Plan {
  // If no one has moved the OBProxies out in time, the whole group ends, instead of asking once for each migration.
  const { reason } = obstacle.history;
  if (reason?.cause?.code === 'proxy-not-moved' && isPending(migration)) {
    return store({ type: 'ended', outcome: 'not-migrated', reason });
  }

  const primary = obstacle.clusters.at(-1) ?? '';
  const failure: Failure = { cause: { code: 'proxy-group-blocked', cluster: primary, proxies } };
  return store({ type: 'stalled', reason: 'blocked', failure });
}

/** Blocks the first migration of a group that fails its checks; `undefined` if all of them pass. */
function planGroupChecks(context: PlannerContext, group: ProxyGroup): Plan | undefined {
  for (const index of group.migrations) {
    const migration = getMigration(context.request, index);
    if (index !== context.index && !isPending(migration)) continue;

    const checked = runPreparationChecks({ ...context, index, migration });
    if (!('failure' in checked)) continue;

    // The failure is stored with the migration that has it, so that its turn does not repeat a failed login.
    const event = { type: 'stalled', reason: 'blocked', failure: checked.failure } as const;
    return { commands: [{ kind: 'store', events: [event], migration: index }] };
  }
  return undefined;
}

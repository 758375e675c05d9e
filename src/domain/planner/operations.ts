/** Plans a move-out or a takeover. Each is sent at most once: its intent is stored before the call. */

import { mergeStrategies } from '../backup/previous-strategy.ts';
import type { ClusterSummary } from '../cluster/cluster.ts';
import { getClusterKey, isOffline } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { Operation } from '../events/events.ts';
import { omitUnreadableThirdOcps } from '../hosts/classification.ts';
import { toDeletionRequests } from '../hosts/deletion.ts';
import { listRemainingHosts, retainHostsInUse } from '../migration/approved-hosts.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import { listSpecsInSource, needsPreparation } from '../migration/migration.ts';
import { readClusterFacts } from '../observation/cluster-facts.ts';
import { findEntry } from '../observation/presence.ts';
import type { Snapshot } from '../observation/snapshot.ts';
import { read, UnknownFactError } from '../observation/snapshot.ts';
import { shouldKeepClusterInfo } from '../preflight/cluster-plan.ts';
import { getClusterSpec, getOcpName } from '../request/request.ts';
import { isWholeInventory } from './host-deletion.ts';
import type { Command, Plan, PlannerContext } from './plan.ts';
import { isOutdated, REFRESH, sendOnce, store } from './plan.ts';
import { planPreparation, readPrecheck } from './preparation.ts';
import { planProxyMoveOut, planProxyStall } from './proxies.ts';
import { toReadSource } from './reports.ts';

const DEFERRAL = { type: 'operation-deferred' } as const;

/** Plans the move-out of one cluster. A migration's first move-out is prepared first, which may block it. */
export function planMoveOut(context: PlannerContext, operation: Operation): Plan {
  const { request, migration, snapshot } = context;
  const { source: ocp, target } = request.spec;
  const proxyPlan = needsPreparation(migration)
    ? planProxyMoveOut(context)
    : planProxyStall(context, operation.cluster);
  if (proxyPlan !== undefined) return proxyPlan;

  // All strategies are saved now, because an operator may move the remaining clusters manually. They are read first,
  // because that can be slow, and the hosts must be current.
  const saves = listSpecsInSource(migration).flatMap((member) => saveStrategies(context, member));
  const preparation = needsPreparation(migration) ? planPreparation(context) : undefined;
  if (preparation !== undefined) return preparation;

  const clusterSpec = getClusterSpec(migration, operation.cluster);
  // The ID is looked up again, because OCP may have assigned the stored one to another cluster.
  const listed = requireEntry(snapshot, ocp, clusterSpec);
  const sources = context.ocpNames.map((name) => toReadSource(context, name, [ocp, target].includes(name)));
  const facts = readClusterFacts(snapshot, sources, listed);
  if (facts === undefined) throw createNotListedError(ocp, clusterSpec);
  const { cluster } = facts;
  const listings = omitUnreadableThirdOcps(facts.listings, target);
  const hosts = listRemainingHosts(migration, clusterSpec, cluster.hosts, { cluster, listings });
  const retention = retainHostsInUse(hosts);
  if (retention !== undefined) return store(retention);

  const deletable = hosts.filter(({ disposition }) => disposition.kind === 'delete');
  const intent = {
    ...describeIntent(snapshot, operation, cluster),
    clusterId: cluster.id,
    status: cluster.status,
    hostsToDelete: facts.hasMoveOutOptions ? toDeletionRequests(deletable) : undefined,
    hasOnlyTheseHosts: isWholeInventory(context, deletable),
  };
  const params = {
    deleteHostIds: deletable.map(({ id }) => id),
    skipHostIds: cluster.hosts.filter(isOffline).map(({ id }) => id),
    keepClusterInfo: shouldKeepClusterInfo(request.spec, clusterSpec, cluster),
  };
  return {
    commands: [
      ...saves,
      ...sendOnce(intent, { kind: 'move-out', ocp, clusterId: cluster.id, params }, DEFERRAL),
    ],
  };
}

function saveStrategies(
  { request, migration: { history }, snapshot }: PlannerContext,
  clusterSpec: ClusterSpec,
): Command[] {
  const { ocp, id } = requireEntry(snapshot, request.spec.source, clusterSpec);
  const cluster = getClusterKey(clusterSpec);
  const report = read(snapshot, { kind: 'backups', ocp, id });
  const known = listPreviousStrategies(history, clusterSpec);
  const strategies = mergeStrategies(known, report, history.departed.includes(cluster));
  const save: Command = { kind: 'save-backups', cluster, strategies: report.strategies };
  if (JSON.stringify(strategies) === JSON.stringify(known)) return [save];
  return [save, { kind: 'store', events: [{ type: 'strategies-read', cluster, strategies }] }];
}

/** Plans the takeover of one cluster, if the OCP's precheck passes. */
export function planTakeover(context: PlannerContext, operation: Operation): Plan {
  const { request, migration, snapshot } = context;
  const ocp = getOcpName(request.spec, operation.ocp);
  const params = readPrecheck(context, operation.ocp, getClusterSpec(migration, operation.cluster), {
    kind: 'before-takeover',
  });
  // During a slow precheck, someone may have taken the cluster over in a console.
  if (isOutdated(context)) return REFRESH;
  if ('failure' in params) return store({ type: 'stalled', reason: 'rejected', failure: params.failure });
  // An earlier takeover may have left a record behind, whose task could be mistaken for that of this takeover.
  const leftover = read(snapshot, { kind: 'clusters', ocp }).find(
    (listed) => getClusterKey(listed) === operation.cluster,
  );
  const intent = describeIntent(snapshot, operation, leftover);
  return { commands: sendOnce(intent, { kind: 'takeover', ocp, params }, DEFERRAL) };
}

/** The tasks are read last, so that any task with a higher ID is known to be new. */
function describeIntent(snapshot: Snapshot, intent: Operation, listed: ClusterSummary | undefined) {
  const [newest] =
    listed === undefined ? [] : read(snapshot, { kind: 'tasks', ocp: listed.ocp, id: listed.id });
  return { type: 'operation-intended', intent, lastTaskId: newest?.id ?? 0 } as const;
}

function requireEntry(snapshot: Snapshot, ocp: string, clusterSpec: ClusterSpec): ClusterSummary {
  const listed = findEntry(snapshot, { ocp }, clusterSpec);
  if (listed === undefined) throw createNotListedError(ocp, clusterSpec);
  return listed;
}

function createNotListedError(ocp: string, clusterSpec: ClusterSpec): UnknownFactError {
  return new UnknownFactError({ cause: { code: 'not-listed', ocp, cluster: getClusterKey(clusterSpec) } });
}

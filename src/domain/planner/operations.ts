/** Plans a move-out or a takeover. Each is sent at most once: its intent is stored before the call. */

import { mergeStrategies } from '../backup/previous-strategy.ts';
import type { ClusterSummary } from '../cluster/cluster.ts';
import { getClusterKey, isOffline } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { MigrationEvent, Operation } from '../events/events.ts';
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
import type { ClusterFacts } from '../preflight/preflight.ts';
import { getClusterSpec, getOcpName } from '../request/request.ts';
import { isWholeInventory } from './host-deletion.ts';
import type { Command, Plan, PlannerContext } from './plan.ts';
import { isOutdated, REFRESH, sendOnce, store } from './plan.ts';
import { planPreparation, readPrecheck } from './preparation.ts';
import { planProxyMoveOut, planProxyStall } from './proxies.ts';
import { toReadSource } from './reports.ts';
import type { Write } from './write.ts';

const DEFERRAL = { type: 'operation-deferred' } as const;

/**
 * Plans the move-out of one cluster, or the next thing that must happen before it.
 *
 * @throws {UnknownFactError} If a read has failed, or the source does not list the cluster.
 */
export function planMoveOut(context: PlannerContext, operation: Operation): Plan {
  const { request, migration } = context;

  // `needsPreparation` holds until Moveout itself has moved one of the migration's clusters out. A standby that someone
  // has moved out in the console does not count.
  const isFirstMoveOut = needsPreparation(migration);

  // Some OBProxies must leave the source before their clusters. Before the first move-out, Moveout asks a user to move
  // them and waits. Before a later move-out, a standby is already unmanaged, so the migration stalls instead.
  const proxyPlan = isFirstMoveOut ? planProxyMoveOut(context) : planProxyStall(context, operation.cluster);
  if (proxyPlan !== undefined) return proxyPlan;

  // A move-out deletes the backup strategies. Those of all clusters are saved at once, because an operator may move the
  // other clusters manually. Reading them can be slow, so it comes before the hosts, which must be current. The
  // commands run only together with the move-out; after an early return, a later pass plans them again.
  const saveCommands = listSpecsInSource(migration).flatMap((member) => planStrategySave(context, member));

  // The checks must pass and the credentials be delivered before the first cluster leaves.
  if (isFirstMoveOut) {
    const preparationPlan = planPreparation(context);
    if (preparationPlan !== undefined) return preparationPlan;
  }

  // The remaining hosts are those that were approved for deletion, are still in the source, and are not recorded as
  // retained yet. One that has begun to run something else since the approval is recorded as retained before anything
  // is sent. The lists of the other OCPs show such a use too, but a third OCP that is down does not hold up the
  // move-out.
  const clusterSpec = getClusterSpec(migration, operation.cluster);
  const facts = readCurrentFacts(context, clusterSpec);
  const { cluster } = facts;
  const listings = omitUnreadableThirdOcps(facts.listings, request.spec.target);
  const hosts = listRemainingHosts(migration, clusterSpec, cluster.hosts, { cluster, listings });
  const retention = retainHostsInUse(hosts);
  if (retention !== undefined) return store(retention);

  // Store the intent, and send the move-out. An old OCP has no move-out options and cannot delete hosts with the call.
  // The client then omits `params`, so the intent must not record that the deletion was requested.
  const deletable = hosts.filter(({ disposition }) => disposition.kind === 'delete');
  const intent: MigrationEvent = {
    type: 'operation-intended',
    intent: operation,
    // If the response is lost, a task with a higher ID is recognized as this move-out.
    lastTaskId: readLastTaskId(context.snapshot, cluster),
    clusterId: cluster.id,
    // While the cluster is unmanaged, no OCP reports its status, so users are shown this one.
    status: cluster.status,
    hostsToDelete: facts.hasMoveOutOptions ? toDeletionRequests(deletable) : undefined,
    // An empty host list is normally doubted. This says that it is to be expected after the deletion.
    hasOnlyTheseHosts: isWholeInventory(context, deletable) ? true : undefined,
  };
  const params = {
    deleteHostIds: deletable.map(({ id }) => id),
    // OCP cannot run the task's steps on an offline host.
    skipHostIds: cluster.hosts.filter(isOffline).map(({ id }) => id),
    // An OBProxy that stays in the source may still ask it for the cluster's address.
    keepClusterInfo: shouldKeepClusterInfo(request.spec, clusterSpec, cluster),
  };
  const write: Write = { kind: 'move-out', ocp: request.spec.source, clusterId: cluster.id, params };
  return { commands: [...saveCommands, ...sendOnce(intent, write, DEFERRAL)] };
}

/**
 * Returns what the OCPs now report about a cluster in the source and about its hosts.
 *
 * @throws {UnknownFactError} If a read has failed, or the source does not have the cluster.
 */
function readCurrentFacts(context: PlannerContext, clusterSpec: ClusterSpec): ClusterFacts {
  const { request, snapshot, ocpNames } = context;
  const { source, target } = request.spec;

  // The ID is looked up again, because OCP may have assigned the stored one to another cluster.
  const entry = requireEntry(snapshot, source, clusterSpec);

  const readSources = ocpNames.map((ocpName) =>
    toReadSource(context, ocpName, { isRequired: ocpName === source || ocpName === target }),
  );
  const facts = readClusterFacts(snapshot, readSources, entry);
  if (facts === undefined) throw createNotListedError(source, clusterSpec);
  return facts;
}

/** Plans to save a cluster's backup strategies as the source has them now, so that they can be recreated later. */
function planStrategySave(
  { request, migration: { history }, snapshot }: PlannerContext,
  clusterSpec: ClusterSpec,
): Command[] {
  const entry = requireEntry(snapshot, request.spec.source, clusterSpec);
  const report = read(snapshot, { kind: 'backups', ocp: entry.ocp, id: entry.id });
  const cluster = getClusterKey(clusterSpec);

  // The full settings can contain storage keys, so they are saved with the secrets. That replaces the saved settings of
  // the same scopes and keeps all others, so an empty report erases nothing.
  const commands: Command[] = [{ kind: 'save-backups', cluster, strategies: report.strategies }];

  // The events have a summary of each strategy, and those summaries say which ones are to be recreated. Normally, a
  // recorded strategy that the source no longer has was deleted by a user, so `mergeStrategies` drops it. But if the
  // cluster has left the source before (`departed`) and returned, that move-out has deleted its strategies. They are
  // still wanted, so the merge keeps them.
  const recorded = listPreviousStrategies(history, clusterSpec);
  const hasReturned = history.departed.includes(cluster);
  const strategies = mergeStrategies(recorded, report, hasReturned);

  // An event is needed only if the summaries have changed.
  if (JSON.stringify(strategies) !== JSON.stringify(recorded)) {
    commands.push({ kind: 'store', events: [{ type: 'strategies-read', cluster, strategies }] });
  }
  return commands;
}

/** Plans the takeover of one cluster, if the OCP's precheck passes. In a rollback, that OCP is the source. */
export function planTakeover(context: PlannerContext, operation: Operation): Plan {
  const { request, migration, snapshot } = context;
  const { ocp: role, cluster: key } = operation;
  const ocpName = getOcpName(request.spec, role);

  // The precheck returns the takeover's parameters. If it was slow, the other reads are repeated, because someone may
  // have taken the cluster over in a console in the meantime.
  const precheck = readPrecheck(context, role, getClusterSpec(migration, key), { kind: 'before-takeover' });
  if (isOutdated(context)) return REFRESH;
  if (precheck.kind === 'failed') {
    return store({ type: 'stalled', reason: 'rejected', failure: precheck.failure });
  }

  // If the response is lost, Moveout recognizes this takeover's task by an ID above `lastTaskId`. Normally this OCP has
  // no task for the cluster yet, so 0 will do. But an earlier takeover may have left a record behind, whose task must
  // not be mistaken for the new one.
  const entries = read(snapshot, { kind: 'clusters', ocp: ocpName });
  const leftover = entries.find((entry) => getClusterKey(entry) === key);
  const lastTaskId = leftover === undefined ? 0 : readLastTaskId(snapshot, leftover);

  const intent: MigrationEvent = { type: 'operation-intended', intent: operation, lastTaskId };
  return {
    commands: sendOnce(intent, { kind: 'takeover', ocp: ocpName, params: precheck.params }, DEFERRAL),
  };
}

/**
 * Returns the ID of a cluster's newest task, or 0. If an operation's response is lost, Moveout takes a task with a
 * higher ID for its own, so this is read shortly before the call.
 */
function readLastTaskId(snapshot: Snapshot, { ocp, id }: ClusterSummary): number {
  const [newestTask] = read(snapshot, { kind: 'tasks', ocp, id });
  return newestTask?.id ?? 0;
}

function requireEntry(snapshot: Snapshot, ocpName: string, clusterSpec: ClusterSpec): ClusterSummary {
  const entry = findEntry(snapshot, { ocp: ocpName }, clusterSpec);
  if (entry === undefined) throw createNotListedError(ocpName, clusterSpec);
  return entry;
}

function createNotListedError(ocpName: string, clusterSpec: ClusterSpec): UnknownFactError {
  const cluster = getClusterKey(clusterSpec);
  return new UnknownFactError({ cause: { code: 'not-listed', ocp: ocpName, cluster } });
}

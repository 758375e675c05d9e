/** Observes the hosts of clusters that have moved out, and plans their deletion. The table decides when. */

import type { OcpListing } from '../cluster/cluster.ts';
import { isOffline, runsCluster } from '../cluster/cluster.ts';
import { omitUnreadableThirdOcps } from '../hosts/classification.ts';
import type { HostObservation, RemainingHost } from '../hosts/deletion.ts';
import { isBlockingHost, toDeletionRequests } from '../hosts/deletion.ts';
import { listApprovedHosts, listRemainingHosts } from '../migration/approved-hosts.ts';
import type { Migration } from '../migration/migration.ts';
import { isPending, isUnfinished, listClustersForHostCheck } from '../migration/migration.ts';
import { readListingsWithHosts } from '../observation/cluster-facts.ts';
import { hasEmptyList } from '../observation/presence.ts';
import { attempt, read, UnknownFactError } from '../observation/snapshot.ts';
import { getClusterSpec } from '../request/request.ts';
import { isOverdue } from './delays.ts';
import type { Timer } from './memory.ts';
import { trackCondition } from './memory.ts';
import type { DetailedObservation } from './observation.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { sendOnce } from './plan.ts';
import { toReadSource } from './reports.ts';

/** Returns the hosts that may still delay the migration, if a cluster is waiting for them, and the timer of that wait. */
export function observeHosts(
  context: PlannerContext,
  observation: DetailedObservation,
): { readonly hosts?: HostObservation; readonly hostWait?: Timer | undefined } {
  const { request, migration, snapshot, memory, timeouts, monotonicMs } = context;
  const { source, target } = request.spec;
  const clusters = listClustersForHostCheck(migration);
  if (clusters.length === 0) return { hostWait: memory.hostWait };
  const clusterSpecs = clusters.map((key) => getClusterSpec(migration, key));
  if (clusterSpecs.flatMap(listApprovedHosts).length === 0) return { hosts: { remaining: [] } };

  const inventory = attempt(() => readInventory(context, observation));
  const classify = (listings: readonly OcpListing[]) =>
    clusterSpecs.flatMap((clusterSpec) =>
      listRemainingHosts(migration, clusterSpec, 'value' in inventory ? inventory.value : undefined, {
        cluster: { ...clusterSpec, ocp: source },
        listings,
      }),
    );
  // The other OCPs are read only if, going by the source alone, a host would be deleted.
  const needsOtherOcps = classify([]).some(({ disposition }) => disposition.kind === 'delete');
  const others = context.ocpNames
    .filter((ocp) => needsOtherOcps && ocp !== source)
    .map((ocp) => toReadSource(context, ocp, false));
  const remaining = classify(omitUnreadableThirdOcps(readListingsWithHosts(snapshot, others), target));

  const condition = JSON.stringify([clusters, migration.hostDeletion.requests.length]);
  const hostWait = remaining.some(isBlockingHost)
    ? trackCondition(condition, monotonicMs, memory.hostWait)
    : undefined;
  const waitedMs = hostWait === undefined ? 0 : snapshot.startedAt - hostWait.since;
  const hosts = {
    remaining,
    isRepeatDue: waitedMs >= timeouts.hostDeletionRepeatMs,
    isOverdue: isOverdue(context, waitedMs, timeouts.hostDeletionMs),
    failure: 'failure' in inventory ? { ...inventory.failure, ocp: source } : undefined,
  };
  return { hosts, hostWait };
}

/** Plans the request to delete hosts from the source's inventory. */
export function planHostDeletion(context: PlannerContext, hosts: readonly RemainingHost[]): Plan {
  const requests = toDeletionRequests(hosts);
  return {
    commands: sendOnce(
      {
        type: 'host-deletion-requested',
        hosts: requests,
        hasOnlyTheseHosts: isWholeInventory(context, hosts),
      },
      { kind: 'delete-hosts', ocp: context.request.spec.source, hosts },
      { type: 'host-deletion-deferred', hosts: requests },
    ),
  };
}

/** Whether the source has no hosts other than these, and those that other open requests will delete. */
export function isWholeInventory(context: PlannerContext, hosts: readonly RemainingHost[]): true | undefined {
  const inventory = read(context.snapshot, { kind: 'hosts', ocp: context.request.spec.source });
  const others = listConcurrentMigrations(context).flatMap(({ clusterSpecs }) =>
    clusterSpecs.flatMap(listApprovedHosts),
  );
  const ids = [...hosts, ...others].map(({ id }) => id);
  return (inventory.length > 0 && inventory.every(({ id }) => ids.includes(id))) || undefined;
}

/** @throws {UnknownFactError} If the source's host list cannot be read, or cannot be believed. */
function readInventory(
  context: PlannerContext,
  { reports, inconclusiveOcps, explanation = {} }: DetailedObservation,
) {
  const { request, migration, snapshot } = context;
  const { source: ocp } = request.spec;
  // Hosts are deleted only while the source confirms that it has released their cluster.
  if (inconclusiveOcps?.includes(ocp)) throw new UnknownFactError(explanation);
  const hosts = read(snapshot, { kind: 'hosts', ocp });
  // Once a cluster's hosts were seen gone, an unknown inventory no longer delays its takeover. Doubting the list
  // because of such a host would therefore hide that it has reappeared.
  const awaited = listClustersForHostCheck(migration).filter(
    (key) => migration.hostDeletion.cleared[key] !== 'confirmed',
  );
  const hasNoClusters = reports.some(({ role, presence }) => role === 'source' && hasEmptyList(presence));
  if (
    hasNoClusters &&
    hosts.some((host) => !isOffline(host) && awaited.some((key) => runsCluster(host, key)))
  ) {
    throw new UnknownFactError({ cause: { code: 'empty-cluster-list', ocp } });
  }
  // An OCP that is restarting, or has revoked our role, also returns an empty list.
  if (hosts.length === 0 && !isEmptyInventoryExpected(context)) {
    throw new UnknownFactError({ cause: { code: 'empty-host-list', ocp } });
  }
  return hosts;
}

/** Whether the source may have no hosts left, because this migration and concurrent ones have deleted them all. */
function isEmptyInventoryExpected(context: PlannerContext): boolean {
  const { migration } = context;
  const { mayInventoryBeEmpty = false, requests } = migration.hostDeletion;
  const isRequested = (key: string) => requests.some(({ cluster }) => cluster === key);
  if (!mayInventoryBeEmpty || !listClustersForHostCheck(migration).every(isRequested)) return false;
  return !listConcurrentMigrations(context).some(isPending);
}

/** Lists the unfinished migrations of other open requests with the same source. They delete hosts from it too. */
function listConcurrentMigrations({ request, snapshot }: PlannerContext): Migration[] {
  return read(snapshot, { kind: 'active-requests' })
    .filter((other) => other.id !== request.id && other.spec.source === request.spec.source)
    .flatMap((other) => other.migrations.filter(isUnfinished));
}

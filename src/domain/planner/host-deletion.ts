/** Observes the hosts of clusters that have moved out, and plans their deletion. The table decides when. */

import { type InventoryHost, isOffline, type OcpListing, runsCluster } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { MigrationEvent } from '../events/events.ts';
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
import type { DetailedObservation } from './detailed-observation.ts';
import type { Timer } from './memory.ts';
import { trackCondition } from './memory.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { sendOnce } from './plan.ts';
import { toReadSource } from './reports.ts';
import type { Write } from './write.ts';

/**
 * Finds out which of the hosts that were approved for deletion the source still has, and for how long they have
 * delayed the migration.
 *
 * @returns No `hosts` unless a cluster has moved out and awaits this check. `hostWait` is the timer for the memory.
 */
export function observeHosts(
  context: PlannerContext,
  observation: DetailedObservation,
): { readonly hosts?: HostObservation; readonly hostWait?: Timer | undefined } {
  const { request, migration, snapshot, memory, timeouts, monotonicMs } = context;

  // Hosts are checked only for clusters that have moved out, and not during an operation, a rollback or a stall with
  // another reason. Without a check, nothing shows that the hosts are gone, so a running timer is kept.
  const clusterKeys = listClustersForHostCheck(migration);
  if (clusterKeys.length === 0) return { hostWait: memory.hostWait };

  // If no host was approved for deletion, there is nothing to wait for or to time, and the source need not respond.
  const clusterSpecs = clusterKeys.map((key) => getClusterSpec(migration, key));
  if (clusterSpecs.flatMap(listApprovedHosts).length === 0) return { hosts: { remaining: [] } };

  // If the source's host list is unknown, the approved hosts count as remaining, with an unknown status.
  const result = attempt(() => readInventory(context, observation));
  const inventory = result.kind === 'known' ? result.value : undefined;
  const failure = result.kind === 'failed' ? { ...result.failure, ocp: request.spec.source } : undefined;
  const remaining = readRemainingHosts(context, clusterSpecs, inventory);

  // Time the wait for the hosts that block: all remaining ones, except those that are offline or turn out to be
  // retained, for example because they run something else. The timer restarts whenever its condition changes. The
  // number of deletion requests is part of that condition, so each request restarts it.
  let hostWait: Timer | undefined;
  let waitedMs = 0;
  if (remaining.some(isBlockingHost)) {
    const condition = JSON.stringify([clusterKeys, migration.hostDeletion.requests.length]);
    hostWait = trackCondition(condition, monotonicMs, memory.hostWait);
    waitedMs = snapshot.startedAt - hostWait.since;
  }

  // The transition table repeats the deletion request after a short wait, and gives up on the hosts after a long one.
  // `isOverdue` can also count the time that the migration had waited before Moveout restarted.
  const hosts = {
    remaining,
    isRepeatDue: waitedMs >= timeouts.hostDeletionRepeatMs,
    isOverdue: isOverdue(context, waitedMs, timeouts.hostDeletionMs),
    failure,
  };
  return { hosts, hostWait };
}

/**
 * Lists the remaining hosts: those that were approved for deletion, may still be in the source, and are not recorded as
 * retained. Each comes with whether it may be deleted.
 *
 * @param inventory The source's hosts; `undefined` if they are unknown.
 */
function readRemainingHosts(
  context: PlannerContext,
  clusterSpecs: readonly ClusterSpec[],
  inventory: readonly InventoryHost[] | undefined,
): RemainingHost[] {
  const { request, migration, snapshot, ocpNames } = context;
  const { source, target } = request.spec;

  function classifyHosts(listings: readonly OcpListing[]): RemainingHost[] {
    return clusterSpecs.flatMap((clusterSpec) => {
      const facts = { cluster: { ...clusterSpec, ocp: source }, listings };
      return listRemainingHosts(migration, clusterSpec, inventory, facts);
    });
  }

  // Another OCP may use one of the hosts, which must then not be deleted. The first classification has no other OCP's
  // lists, so it goes by the source alone. Only if it would delete a host are the others read.
  const needsOtherOcps = classifyHosts([]).some(({ disposition }) => disposition.kind === 'delete');
  const otherOcps = ocpNames
    .filter((ocpName) => needsOtherOcps && ocpName !== source)
    .map((ocpName) => toReadSource(context, ocpName, { isRequired: false }));
  const listings = readListingsWithHosts(snapshot, otherOcps);

  // An OCP in `listings` that is unreadable makes it unknown whether a host is in use, which holds up its deletion.
  // That is accepted for the target, but an unreadable third OCP is left out. The cluster would otherwise stay
  // unmanaged because of an OCP that has no part in the migration.
  return classifyHosts(omitUnreadableThirdOcps(listings, target));
}

/** Plans the request to delete hosts from the source's inventory. */
export function planHostDeletion(context: PlannerContext, hosts: readonly RemainingHost[]): Plan {
  const requests = toDeletionRequests(hosts);
  const intent: MigrationEvent = {
    type: 'host-deletion-requested',
    hosts: requests,
    hasOnlyTheseHosts: isWholeInventory(context, hosts) ? true : undefined,
  };
  const write: Write = { kind: 'delete-hosts', ocp: context.request.spec.source, hosts };
  return { commands: sendOnce(intent, write, { type: 'host-deletion-deferred', hosts: requests }) };
}

/**
 * Whether the source has no hosts other than these, and those that other open requests will delete. Only then is an
 * empty host list believed after the deletion.
 */
export function isWholeInventory(context: PlannerContext, hosts: readonly RemainingHost[]): boolean {
  const inventory = read(context.snapshot, { kind: 'hosts', ocp: context.request.spec.source });
  const hostsOfOtherRequests = listConcurrentMigrations(context).flatMap(({ clusterSpecs }) =>
    clusterSpecs.flatMap(listApprovedHosts),
  );
  const idsToDelete = [...hosts, ...hostsOfOtherRequests].map(({ id }) => id);
  return inventory.length > 0 && inventory.every(({ id }) => idsToDelete.includes(id));
}

/**
 * Returns the source's host list, if it can be trusted to show which hosts are left to delete.
 *
 * @throws {UnknownFactError} If the list cannot be read, or cannot be believed.
 */
function readInventory(
  context: PlannerContext,
  { reports, inconclusiveOcps, explanation = {} }: DetailedObservation,
): readonly InventoryHost[] {
  const { request, migration, snapshot } = context;
  const { source } = request.spec;

  // Hosts are deleted only while the source confirms that it has released their cluster. `inconclusiveOcps` are the
  // OCPs that have given no clear answer about the clusters, and `explanation` says why.
  if (inconclusiveOcps?.includes(source)) throw new UnknownFactError(explanation);
  const hosts = read(snapshot, { kind: 'hosts', ocp: source });

  // A source that lists no clusters at all may only be restarting. So its empty list does not confirm the release while
  // a host that is not offline still runs the cluster.
  // This doubt does not apply to a cluster that is cleared as `confirmed`: an earlier read showed that its hosts were
  // gone, and it is checked again only in case one has come back. Its takeover goes ahead even if the inventory is
  // unknown, so throwing would not stop it, and would only hide the returned host.
  const awaitedKeys = listClustersForHostCheck(migration).filter(
    (key) => migration.hostDeletion.cleared[key] !== 'confirmed',
  );
  const runsAwaitedCluster = (host: InventoryHost) =>
    !isOffline(host) && awaitedKeys.some((key) => runsCluster(host, key));
  const listsNoClusters = reports.some(({ role, presence }) => role === 'source' && hasEmptyList(presence));
  if (listsNoClusters && hosts.some(runsAwaitedCluster)) {
    throw new UnknownFactError({ cause: { code: 'empty-cluster-list', ocp: source } });
  }

  // An empty host list need not mean that the hosts were deleted. An OCP that is restarting, or has revoked the role
  // of Moveout's user, returns one too.
  if (hosts.length === 0 && !isEmptyInventoryExpected(context)) {
    throw new UnknownFactError({ cause: { code: 'empty-host-list', ocp: source } });
  }
  return hosts;
}

/** Whether the source may have no hosts left, because this migration and concurrent ones have deleted them all. */
function isEmptyInventoryExpected(context: PlannerContext): boolean {
  const { migration } = context;
  const { mayInventoryBeEmpty = false, requests } = migration.hostDeletion;
  const isRequested = (key: string) => requests.some(({ cluster }) => cluster === key);
  if (!mayInventoryBeEmpty || !listClustersForHostCheck(migration).every(isRequested)) return false;

  // A migration of another request that has not started yet must still have its hosts in the source.
  return !listConcurrentMigrations(context).some(isPending);
}

/** Lists the unfinished migrations of other open requests with the same source. They delete hosts from it too. */
function listConcurrentMigrations({ request, snapshot }: PlannerContext): Migration[] {
  return read(snapshot, { kind: 'active-requests' })
    .filter((other) => other.id !== request.id && other.spec.source === request.spec.source)
    .flatMap((other) => other.migrations.filter(isUnfinished));
}

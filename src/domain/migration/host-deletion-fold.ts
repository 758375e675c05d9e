import type { MigrationEvent, RecoveryChosenEvent } from '../events/events.ts';
import {
  addDeletionRequests,
  clearClusters,
  type HostDeletion,
  NO_HOST_DELETION,
  resetClusters,
  revokeClearance,
} from '../hosts/deletion.ts';
import { listClustersForHostCheck, type MigrationState, mayHaveLeftSource } from './migration.ts';

/** Applies an event to the progress of deleting the migration's hosts from the source. */
export function foldHostDeletion(migration: MigrationState, event: MigrationEvent): HostDeletion {
  const { hostDeletion } = migration;
  switch (event.type) {
    case 'started':
      // A migration can start more than once, and each start decides anew which hosts are retained. But a start looks
      // only at the clusters in the source. So the progress is kept if a cluster, such as the standby, has already
      // left.
      return mayHaveLeftSource(migration) ? hostDeletion : NO_HOST_DELETION;
    case 'hosts-retained':
      return { ...hostDeletion, retained: [...hostDeletion.retained, ...event.hosts] };
    case 'operation-intended': {
      // A takeover deletes no hosts.
      if (event.operation.kind !== 'move-out') return hostDeletion;

      // Deletion requests are counted, to limit how often they are repeated. The move-out itself deletes hosts, so it
      // is the first request, and any from before a rollback are dropped. `hasOnlyTheseHosts` says that the source has
      // no other hosts, so that an empty inventory will be plausible afterward.
      const { operation: intent, hostsToDelete = [], hasOnlyTheseHosts } = event;
      const withoutEarlierRequests = resetClusters(hostDeletion, [intent.cluster]);
      return addDeletionRequests(withoutEarlierRequests, { hosts: hostsToDelete, hasOnlyTheseHosts });
    }
    case 'host-deletion-requested':
      return addDeletionRequests(hostDeletion, event);
    case 'host-deletion-answered':
      // An answer without a rejection means that the source has accepted the request.
      return { ...hostDeletion, rejection: event.rejection };
    case 'host-deletion-deferred':
      // The call was never sent, so the requests that were just appended for it are removed again.
      return { ...hostDeletion, requests: hostDeletion.requests.slice(0, -event.hosts.length) };
    case 'stalled':
      // Remember whether the stall could only say that the inventory was unreadable. Unlike other stalls on the hosts,
      // it is stored again once the inventory can be read, so that it names the hosts that remain.
      if (event.reason !== 'hosts-not-deleted') return hostDeletion;
      return { ...hostDeletion, wasInventoryUnreadable: event.isInventoryUnreadable };
    case 'hosts-deleted':
      // The takeover may go ahead. That is provisional if an offline host is left, which must still be deleted if it
      // comes back online before the takeover.
      return clearClusters(hostDeletion, event.clusters, event.isProvisional ? 'provisional' : 'confirmed');
    case 'hosts-reappeared':
      // The hosts were seen gone, but the source has since listed one of them, or the whole cluster. The takeover
      // therefore waits until they are seen gone again.
      return revokeClearance(hostDeletion, event.clusters);
    case 'recovery-chosen':
      // Some decisions let the takeover go ahead whether or not the hosts are gone.
      return clearClusters(hostDeletion, listOverriddenClusters(migration, event), 'overridden');

    // The other events say nothing about the hosts.
    case 'scheduled':
    case 'proxy-move-out-requested':
    case 'proxies-left':
    case 'proxies-found-gone':
    case 'credentials-delivered':
    case 'operation-accepted':
    case 'operation-deferred':
    case 'operation-rejected':
    case 'operation-succeeded':
    case 'operation-confirmed':
    case 'operation-rolled-back':
    case 'task-recovery-sent':
    case 'stall-cleared':
    case 'sightings-changed':
    case 'cluster-returned':
    case 'strategies-read':
    case 'strategy-states-changed':
    case 'backups-awaited':
    case 'backups-recreated':
    case 'ended':
      return hostDeletion;
  }
}

/** Lists the clusters for whose host deletion an operator's decision stops waiting. */
function listOverriddenClusters(
  migration: MigrationState,
  { action, isOcpAbandoned }: RecoveryChosenEvent,
): string[] {
  const { operation, hostDeletion } = migration;

  // A takeover normally waits until the source confirms that the hosts are gone. `isOcpAbandoned` means that the
  // operator goes on without the unreachable OCP of the open operation. If that is the source, the confirmation cannot
  // come for the operation's cluster.
  if (operation.kind !== 'none') {
    const abandonsSource = isOcpAbandoned && operation.intent.role === 'source';
    return abandonsSource ? [operation.intent.cluster] : [];
  }

  // Take Over Anyway is offered for a stall on the hosts, when no operation is open. It ends the wait for every cluster
  // that has moved out, and whose hosts were not seen gone.
  if (action !== 'take-over-anyway') return [];
  return listClustersForHostCheck(migration).filter((key) => hostDeletion.cleared[key] !== 'confirmed');
}

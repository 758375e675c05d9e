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
      if (event.operation.kind !== 'move-out') return hostDeletion;

      // Deletion requests are counted, to limit how often they are repeated. The move-out itself deletes hosts, so it
      // is the first request, and any from before a rollback are dropped.
      const { operation: intent, hostsToDelete = [], hasOnlyTheseHosts } = event;
      const withoutEarlierRequests = resetClusters(hostDeletion, [intent.cluster]);
      return addDeletionRequests(withoutEarlierRequests, { hosts: hostsToDelete, hasOnlyTheseHosts });
    }
    case 'host-deletion-requested':
      return addDeletionRequests(hostDeletion, event);
    case 'host-deletion-answered':
      return { ...hostDeletion, rejection: event.rejection };
    case 'host-deletion-deferred':
      // The call was never sent, so the requests that were just appended for it are removed again.
      return { ...hostDeletion, requests: hostDeletion.requests.slice(0, -event.hosts.length) };
    case 'stalled':
      if (event.reason !== 'hosts-not-deleted') return hostDeletion;
      return { ...hostDeletion, wasInventoryUnreadable: event.isInventoryUnreadable };
    case 'hosts-deleted':
      return clearClusters(hostDeletion, event.clusters, event.isProvisional ? 'provisional' : 'confirmed');
    case 'hosts-reappeared':
      return revokeClearance(hostDeletion, event.clusters);
    case 'recovery-chosen':
      return clearClusters(hostDeletion, listOverriddenClusters(migration, event), 'overridden');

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

  // An abandoned source cannot confirm that the hosts of the operation's cluster are gone.
  if (operation.kind !== 'none') {
    const abandonsSource = isOcpAbandoned && operation.intent.role === 'source';
    return abandonsSource ? [operation.intent.cluster] : [];
  }

  if (action !== 'take-over-anyway') return [];
  return listClustersForHostCheck(migration).filter((key) => hostDeletion.cleared[key] !== 'confirmed');
}

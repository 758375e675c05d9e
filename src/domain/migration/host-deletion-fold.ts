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
      // A new start forgets the earlier attempt, unless a cluster, such as the standby, has already left the source.
      return mayHaveLeftSource(migration) ? hostDeletion : NO_HOST_DELETION;
    case 'hosts-retained':
      return { ...hostDeletion, retained: [...hostDeletion.retained, ...event.hosts] };
    case 'operation-intended': {
      if (event.intent.kind !== 'move-out') return hostDeletion;

      // The move-out itself deletes hosts, so it counts as the first request for them.
      const { intent, hostsToDelete = [], hasOnlyTheseHosts } = event;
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

    // The other events say nothing about the hosts.
    case 'scheduled':
    case 'proxy-move-out-requested':
    case 'proxies-left':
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

  // If the operator goes on without the source during an operation there, the source cannot confirm any deletion.
  if (operation.kind !== 'none') {
    const abandonsSource = isOcpAbandoned && operation.intent.ocp === 'source';
    return abandonsSource ? [operation.intent.cluster] : [];
  }

  // Take Over Anyway covers every cluster whose hosts have not been seen gone.
  if (action !== 'take-over-anyway') return [];
  return listClustersForHostCheck(migration).filter((key) => hostDeletion.cleared[key] !== 'confirmed');
}

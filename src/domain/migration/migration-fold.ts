/** Applies events to the state of a migration. */

import type { ClusterLocation, MigrationEvent, Operation } from '../events/events.ts';
import {
  addDeletionRequests,
  clearClusters,
  type HostDeletion,
  NO_HOST_DELETION,
  resetClusters,
  revokeClearance,
} from '../hosts/deletion.ts';
import { isTakenOverByOther } from './location.ts';
import {
  getRecoveryDestination,
  isEveryClusterIn,
  leadsToDestination,
  listClustersForHostCheck,
  type MigrationState,
  mayHaveLeftSource,
  type OperationState,
  type TaskOperation,
} from './migration.ts';

const NO_OPERATION = { kind: 'none' } as const;

/**
 * Applies an event to the state of a migration.
 *
 * @throws If the event is impossible in this state.
 */
export function foldMigration(migration: MigrationState, event: MigrationEvent): MigrationState {
  return { ...foldOperation(migration, event), hostDeletion: foldHostDeletion(migration, event) };
}

function foldHostDeletion(migration: MigrationState, event: MigrationEvent): HostDeletion {
  const { hostDeletion } = migration;
  if (event.type === 'started' && !mayHaveLeftSource(migration)) return NO_HOST_DELETION;
  if (event.type === 'hosts-retained') {
    return { ...hostDeletion, retained: [...hostDeletion.retained, ...event.hosts] };
  }
  if (event.type === 'operation-intended' && event.intent.kind === 'move-out') {
    const reset = resetClusters(hostDeletion, [event.intent.cluster]);
    return addDeletionRequests(reset, { ...event, hosts: event.hostsToDelete ?? [] });
  }
  if (event.type === 'host-deletion-requested') return addDeletionRequests(hostDeletion, event);
  if (event.type === 'host-deletion-answered') return { ...hostDeletion, rejection: event.rejection };
  if (event.type === 'host-deletion-deferred') {
    return { ...hostDeletion, requests: hostDeletion.requests.slice(0, -event.hosts.length) };
  }
  if (event.type === 'stalled' && event.reason === 'hosts-not-deleted') {
    return { ...hostDeletion, wasInventoryUnreadable: event.isInventoryUnreadable };
  }
  if (event.type === 'hosts-deleted') {
    return clearClusters(hostDeletion, event.clusters, event.isProvisional ? 'provisional' : 'confirmed');
  }
  if (event.type === 'hosts-reappeared') return revokeClearance(hostDeletion, event.clusters);
  if (event.type === 'recovery-chosen') {
    return clearClusters(hostDeletion, listOverriddenClusters(migration, event), 'overridden');
  }
  return hostDeletion;
}

/** An operator overrides the wait with Take Over Anyway, or by continuing without a source that is unreachable. */
function listOverriddenClusters(
  migration: MigrationState,
  { action, isOcpAbandoned }: Extract<MigrationEvent, { type: 'recovery-chosen' }>,
): string[] {
  const { operation } = migration;
  const isOverride = action === 'take-over-anyway';
  if (operation.kind === 'none') {
    return isOverride
      ? listClustersForHostCheck(migration).filter(
          (key) => migration.hostDeletion.cleared[key] !== 'confirmed',
        )
      : [];
  }
  return isOcpAbandoned && operation.intent.ocp === 'source' ? [operation.intent.cluster] : [];
}

function foldOperation(migration: MigrationState, event: MigrationEvent): MigrationState {
  const { stallReason: _, ...unstalled } = migration;
  const { operation } = migration;
  switch (event.type) {
    case 'started':
      // The event has the current order, because primary and standby may have switched roles since the
      // approval.
      return { ...unstalled, clusters: event.clusters };
    case 'operation-intended': {
      const { areBackupsRecreated: _reset, ...withoutBackups } = unstalled;
      return { ...withoutBackups, operation: { kind: 'sent', intent: event.intent } };
    }
    case 'operation-accepted':
      if (operation.kind !== 'sent') throw new Error('no operation was sent');
      return { ...unstalled, operation: { kind: 'task', intent: operation.intent, id: event.taskId } };
    case 'operation-deferred': {
      const { pendingAction, skip } = event;
      if (operation.kind !== 'task' || pendingAction === undefined) {
        return { ...unstalled, operation: NO_OPERATION };
      }
      return { ...unstalled, operation: { ...operation, pendingAction, ...(skip && { skip }) } };
    }
    case 'operation-rejected':
      return { ...unstalled, operation: NO_OPERATION, stallReason: 'rejected' };
    case 'operation-succeeded':
      if (operation.kind === 'none') throw new Error('no operation was sent');
      return { ...unstalled, operation: { kind: 'succeeded', intent: operation.intent } };
    case 'task-recovery-sent':
      if (operation.kind !== 'task' || operation.pendingAction === undefined) {
        throw new Error('no recovery action is pending');
      }
      return { ...unstalled, operation: dropPendingAction(operation, operation.pendingAction) };
    case 'operation-rolled-back':
      return foldRolledBackOperation(unstalled, event.location);
    case 'hosts-deleted':
      return unstalled;
    case 'sightings-changed':
      return { ...migration, sightings: event.sightings };
    case 'backups-recreated':
      return { ...migration, areBackupsRecreated: true };
    case 'operation-confirmed': {
      if (operation.kind !== 'succeeded') throw new Error('no task has succeeded');
      const { intent } = operation;
      return {
        ...unstalled,
        operation: NO_OPERATION,
        knownLocations: {
          ...migration.knownLocations,
          [intent.cluster]: getLocationAfter(intent, migration),
        },
      };
    }
    case 'stalled':
      return {
        ...migration,
        // If `isResend` stayed set, a blocked resend could be sent later, even while the request is paused.
        operation: operation.kind === 'none' ? NO_OPERATION : operation,
        stallReason: event.reason,
        // The locations of a `managed-twice` stall are only for the status. As known locations, they would make
        // the cluster's return to one OCP look like another move in a console.
        knownLocations: {
          ...migration.knownLocations,
          ...(event.reason !== 'managed-twice' && event.locations),
        },
      };
    case 'stall-cleared':
      // A pending retry applied to an earlier failure, and a later one needs a new decision.
      return { ...unstalled, operation: dropPendingAction(operation, 'retry') };
    case 'recovery-chosen':
      return foldRecoveryDecision(migration, event);
    case 'ended':
      return { ...unstalled, outcome: event.outcome };
    case 'scheduled':
    case 'credentials-delivered':
    case 'hosts-retained':
    case 'proxy-move-out-requested':
    case 'proxies-left':
    case 'hosts-reappeared':
    case 'host-deletion-requested':
    case 'host-deletion-answered':
    case 'host-deletion-deferred':
    case 'backups-awaited':
    case 'strategies-read':
    case 'strategy-states-changed':
    case 'cluster-returned':
      return migration;
  }
}

/** Returns where a confirmed operation leaves its cluster. */
function getLocationAfter(
  { kind, ocp, cluster }: Operation,
  { knownLocations }: MigrationState,
): ClusterLocation {
  if (kind === 'takeover') return ocp;

  // A move-out that an operator went on without can finish after the takeover. It says nothing about the new OCP, and
  // recording the cluster as unmanaged would allow a second takeover without a decision.
  const before = knownLocations[cluster];
  return before === 'target' || before === 'other' ? before : 'none';
}

function dropPendingAction(operation: OperationState, action: 'retry' | 'roll-back'): OperationState {
  return operation.kind === 'task' && operation.pendingAction === action
    ? { kind: 'task', intent: operation.intent, id: operation.id }
    : operation;
}

function foldRolledBackOperation(migration: MigrationState, location: ClusterLocation): MigrationState {
  const { operation, destination } = migration;
  if (operation.kind === 'none') throw new Error('no operation was sent');
  const knownLocations = { ...migration.knownLocations, [operation.intent.cluster]: location };
  if (isEveryClusterIn('source', knownLocations)) {
    return { ...migration, operation: NO_OPERATION, knownLocations, destination: 'source' };
  }
  const stallReason = isTakenOverByOther(operation.intent, knownLocations)
    ? 'moved-externally'
    : 'task-rolled-back';
  // If an operator asked for the rollback, it is expected and does not stall the migration.
  return {
    ...migration,
    operation: NO_OPERATION,
    knownLocations,
    ...(leadsToDestination(destination, operation.intent) && { stallReason }),
  };
}

function foldRecoveryDecision(
  { stallReason, ...migration }: MigrationState,
  event: Extract<MigrationEvent, { type: 'recovery-chosen' }>,
): MigrationState {
  const { action, locations, clusters, skip, waivedOcps, isOcpAbandoned } = event;
  const { operation } = migration;
  const destination = getRecoveryDestination(migration, action);
  // While an operation is open, only its result decides where its cluster is.
  const isReliable = ([cluster, location]: [string, ClusterLocation]) =>
    location !== 'unknown' && operation.intent?.cluster !== cluster;
  const knownLocations = {
    ...migration.knownLocations,
    ...Object.fromEntries(Object.entries(locations).filter(isReliable)),
  };
  const sightings = migration.sightings?.filter(({ ocp }) => !waivedOcps?.includes(ocp));
  const next = { ...migration, clusters, destination, knownLocations, sightings, waivedOcps };
  // With a new destination, the next operation is a different one, so it must not count as a resend.
  const isSameDestination = destination === migration.destination;
  if (operation.kind === 'none') return isSameDestination ? next : { ...next, operation: NO_OPERATION };
  if (isOcpAbandoned && operation.intent.ocp !== destination) {
    return {
      ...next,
      knownLocations: { ...knownLocations, [operation.intent.cluster]: 'none' },
      operation: NO_OPERATION,
    };
  }
  if (operation.kind === 'task') {
    // The OCP has accepted this task, so it is retried or rolled back there first.
    const pendingAction: NonNullable<TaskOperation['pendingAction']> =
      action !== 'roll-back' && leadsToDestination(destination, operation.intent) ? 'retry' : 'roll-back';
    // Only a task that was seen to fail is retried. If its OCP was unreachable, Moveout keeps observing.
    if (pendingAction === 'retry' && stallReason !== 'task-failed') {
      return { ...next, operation: dropPendingAction(operation, 'roll-back') };
    }
    return { ...next, operation: { ...operation, pendingAction, ...(skip && { skip }) } };
  }
  // An unreachable OCP may have accepted the operation, so Moveout keeps observing. In every other case the
  // operator has checked that it was not accepted.
  if (stallReason === 'unreachable') return next;
  const isResend = isSameDestination && operation.intent.kind === 'move-out';
  return { ...next, operation: isResend ? { kind: 'none', isResend } : NO_OPERATION };
}

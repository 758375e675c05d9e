/** The state of one part of a request (a cluster, or a primary with its standbys), and how each event changes it. */

import {
  addDeletionRequests,
  clearClusters,
  type HostDeletion,
  NO_HOST_DELETION,
  resetClusters,
  revokeClearance,
} from '../hosts/deletion.ts';
import type {
  ClusterLocation,
  ClusterLocations,
  MigrationEvent,
  MigrationOutcome,
  OcpRole,
  Operation,
  RecoveryAction,
  StallReason,
} from '../request/events.ts';

export type OperationState =
  /** `isAgain`: people want it sent again, whatever was paused or cancelled meanwhile. */
  | { readonly kind: 'none'; readonly isResend?: true }
  /** Stored before the call is sent. Until Moveout finds OCP's task, it does not know whether OCP accepted the call. */
  | { readonly kind: 'sent'; readonly intent: Operation }
  /** `wish`: what people want done with a task that has failed; `skip`: the subtasks to leave out. */
  | {
      readonly kind: 'task';
      readonly intent: Operation;
      readonly id: number;
      readonly pendingAction?: 'retry' | 'roll-back';
      readonly skip?: readonly number[];
    }
  /** OCP's task has succeeded. Moveout still has to check that in the list of clusters. */
  | { readonly kind: 'succeeded'; readonly intent: Operation };

export interface MigrationState {
  /** `name:obClusterId`, standbys first. They leave in this order, and arrive in the reverse order. */
  readonly clusters: readonly string[];
  readonly approvedDestination: 'target' | 'none';
  /** Where it goes now: as approved, or back to the old OCP. */
  readonly destination: 'source' | 'target' | 'none';
  /** Where our calls, or somebody in a console, have moved each cluster. */
  readonly knownLocations: ClusterLocations;
  readonly operation: OperationState;
  readonly hostDeletion: HostDeletion;
  /** The backup strategies of its clusters were set in the OCP where they arrived. */
  readonly areBackupsRecreated?: true;
  /** Why it has stopped. It continues when a person decides, or when the OCPs show that the reason is gone. */
  readonly stallReason?: StallReason;
  readonly outcome?: MigrationOutcome;
}

export function createMigrationState(
  clusters: readonly string[],
  approvedDestination: MigrationState['approvedDestination'],
): MigrationState {
  const knownLocations = Object.fromEntries(clusters.map((cluster) => [cluster, 'source' as const]));
  return {
    clusters,
    approvedDestination,
    destination: approvedDestination,
    knownLocations,
    operation: { kind: 'none' },
    hostDeletion: NO_HOST_DELETION,
  };
}

/** Whether one of its clusters has begun to move, or may have. */
export function mayHaveLeftSource({
  knownLocations,
  operation,
  destination,
  stallReason,
}: MigrationState): boolean {
  if (stallReason === 'managed-twice') return true;
  const isCalled = operation.kind !== 'none' || operation.isResend === true;
  // A part on its way back counts as having left until it ends.
  return (
    isCalled || destination === 'source' || Object.values(knownLocations).some((place) => place !== 'source')
  );
}

export function isInProgress(part: MigrationState): boolean {
  return part.outcome === undefined && mayHaveLeftSource(part);
}

/** It is still where it was, and may go. */
export function isPending(part: MigrationState): boolean {
  return part.outcome === undefined && !mayHaveLeftSource(part);
}

/** It waits, and nothing that is known keeps it from beginning. */
export function isReadyToStart(part: MigrationState): boolean {
  return isPending(part) && part.stallReason === undefined;
}

/** It is where it was to go. */
export function hasSucceeded({ outcome }: Pick<MigrationState, 'outcome'>): boolean {
  return outcome === 'migrated' || outcome === 'moved-out';
}

/** One of its clusters is in no OCP, on its way into one. */
export function hasUnmanagedCluster({
  knownLocations,
  destination,
}: Pick<MigrationState, 'knownLocations' | 'destination'>): boolean {
  return destination !== 'none' && Object.values(knownLocations).includes('none');
}

/**
 * Lists the clusters that have moved out and whose hosts must be checked before the migration continues.
 * A rollback needs no such check, and nothing is deleted while the migration is stalled for another reason.
 */
export function listClustersForHostCheck({
  clusters,
  knownLocations,
  destination,
  operation,
  stallReason,
  hostDeletion,
}: MigrationState): string[] {
  if (
    destination === 'source' ||
    operation.kind !== 'none' ||
    (stallReason !== undefined && stallReason !== 'hosts-not-deleted')
  )
    return [];
  const { cleared } = hostDeletion;
  const needsCheck = (key: string) =>
    destination === 'target' ? cleared[key] !== 'overridden' : !(key in cleared);
  return clusters.filter((key) => knownLocations[key] === 'none' && needsCheck(key));
}

/** Whether Retry would override the wait for host deletion. Its button is then labeled Take Over Anyway. */
export function isStalledOnHosts(part: MigrationState | undefined): boolean {
  return part?.stallReason === 'hosts-not-deleted';
}

/** Where a button takes the clusters of a part. */
function getRecoveryDestination(
  { destination, approvedDestination }: MigrationState,
  way: RecoveryAction,
): MigrationState['destination'] {
  return { retry: destination, 'roll-back': 'source' as const, 'roll-forward': approvedDestination }[way];
}

/**
 * The OCP that may already have one of the clusters, although this button sends them to the other one.
 * If it does not answer, the question behind the button names it.
 */
export function findCompetingOcp(part: MigrationState, way: RecoveryAction): OcpRole | undefined {
  const { operation, stallReason } = part;
  if (stallReason === undefined) return undefined;
  // The old OCP may still have the cluster.
  if (way === 'roll-forward') return 'source';
  const destination = getRecoveryDestination(part, way);
  // Retry of a move-out takes nothing over, and the old OCP must answer before it ends.
  const isLeaving =
    way === 'retry' &&
    (operation.kind === 'sent' || operation.kind === 'task') &&
    operation.intent.kind === 'move-out';
  if (destination === 'none' || isLeaving || !mayHaveLeftSource(part)) return undefined;
  return destination === 'source' ? 'target' : 'source';
}

/** Until a part has ended, an OCP may still have to take its clusters over, and needs their passwords. */
export function needsPasswords({ outcome }: MigrationState): boolean {
  return outcome === undefined;
}

const NO_OPERATION = { kind: 'none' } as const;

/** Throws when the event cannot follow. */
export function foldMigration(part: MigrationState, event: MigrationEvent): MigrationState {
  return { ...foldOperation(part, event), hostDeletion: foldHostDeletion(part, event) };
}

function foldHostDeletion(part: MigrationState, event: MigrationEvent): HostDeletion {
  const { hostDeletion } = part;
  if (event.type === 'started') return { ...NO_HOST_DELETION, retained: event.remainingHosts ?? [] };
  if (event.type === 'hosts-retained')
    return { ...hostDeletion, retained: [...hostDeletion.retained, ...event.hosts] };
  if (event.type === 'operation-intended' && event.intent.kind === 'move-out') {
    const reset = resetClusters(hostDeletion, [event.intent.cluster]);
    const requested = addDeletionRequests(reset, { hosts: event.hostsToDelete ?? [] });
    return { ...requested, mayInventoryBeEmpty: event.hasOnlyTheseHosts };
  }
  if (event.type === 'host-deletion-requested') return addDeletionRequests(hostDeletion, event);
  if (event.type === 'hosts-deleted')
    return clearClusters(
      hostDeletion,
      getClearedClusters(part, event),
      event.isProvisional ? 'provisional' : 'confirmed',
    );
  if (event.type === 'hosts-reappeared') return revokeClearance(hostDeletion, event.clusters);
  if (event.type === 'recovery-chosen')
    return clearClusters(hostDeletion, listOverriddenClusters(part, event), 'overridden');
  return hostDeletion;
}

/** The clusters that a `hosts deleted` event is about. `part` is the state before the event. */
export function getClearedClusters(
  { operation }: MigrationState,
  event: { readonly clusters?: string[] | undefined },
): string[] {
  if (event.clusters !== undefined) return event.clusters;
  if (operation.kind !== 'succeeded') throw new Error('no cluster has left');
  return [operation.intent.cluster];
}

/** An operator overrides the wait with Take Over Anyway, or by continuing without a source that is unreachable. */
function listOverriddenClusters(
  part: MigrationState,
  { action, isOcpAbandoned }: Extract<MigrationEvent, { type: 'recovery-chosen' }>,
): string[] {
  const { operation } = part;
  const isOverride = action === 'retry' && isStalledOnHosts(part);
  if (operation.kind === 'none')
    return isOverride
      ? listClustersForHostCheck(part).filter((key) => part.hostDeletion.cleared[key] !== 'confirmed')
      : [];
  // Version 1.0.0 stalled for hosts while the move-out was still open.
  return isOverride || (isOcpAbandoned && operation.intent.ocp === 'source')
    ? [operation.intent.cluster]
    : [];
}

function foldOperation(part: MigrationState, event: MigrationEvent): MigrationState {
  const { stallReason: _, ...going } = part;
  const { operation } = part;
  switch (event.type) {
    case 'started':
      // In today's order: primary and standby may have changed roles since the approval.
      return { ...going, clusters: event.clusters };
    case 'operation-intended': {
      const { areBackupsRecreated: _old, ...moving } = going;
      return { ...moving, operation: { kind: 'sent', intent: event.intent } };
    }
    case 'operation-accepted':
      if (operation.kind !== 'sent') throw new Error('no call was sent');
      return { ...going, operation: { kind: 'task', intent: operation.intent, id: event.taskId } };
    case 'operation-deferred': {
      const { pendingAction, skip } = event;
      if (operation.kind !== 'task' || pendingAction === undefined)
        return { ...going, operation: NO_OPERATION };
      return {
        ...going,
        operation: { ...operation, pendingAction, ...(skip === undefined ? {} : { skip }) },
      };
    }
    case 'operation-rejected':
      return { ...going, operation: NO_OPERATION, stallReason: 'rejected' };
    case 'operation-succeeded':
      if (operation.kind === 'none') throw new Error('no call was sent');
      return { ...going, operation: { kind: 'succeeded', intent: operation.intent } };
    case 'task-recovery-sent':
      if (operation.kind !== 'task' || operation.pendingAction === undefined)
        throw new Error('nobody wished it');
      return { ...going, operation: { kind: 'task', intent: operation.intent, id: operation.id } };
    case 'operation-rolled-back':
      return foldUndoneOperation(going, event.location);
    case 'hosts-deleted':
      return going;
    case 'backups-recreated':
      return { ...part, areBackupsRecreated: true };
    case 'operation-confirmed': {
      if (operation.kind !== 'succeeded') throw new Error('no task has succeeded');
      const { kind, ocp, cluster } = operation.intent;
      return {
        ...going,
        operation: NO_OPERATION,
        knownLocations: { ...part.knownLocations, [cluster]: kind === 'move-out' ? 'none' : ocp },
      };
    }
    case 'stalled':
      return {
        ...part,
        stallReason: event.reason,
        knownLocations: { ...part.knownLocations, ...event.locations },
      };
    case 'stall-cleared':
      return { ...going, operation: dropPendingRetry(operation) };
    case 'recovery-chosen':
      return foldRecoveryDecision(part, event);
    case 'ended':
      return { ...going, outcome: event.outcome };
    case 'scheduled':
    case 'credentials-delivered':
    case 'hosts-retained':
    case 'hosts-reappeared':
    case 'host-deletion-requested':
      return part;
  }
}

/** Drops a wish to retry: it was about an earlier failure, and a later one needs a new decision. */
function dropPendingRetry(call: OperationState): OperationState {
  return call.kind === 'task' && call.pendingAction === 'retry'
    ? { kind: 'task', intent: call.intent, id: call.id }
    : call;
}

function foldUndoneOperation(part: MigrationState, place: ClusterLocation): MigrationState {
  const { operation, destination } = part;
  if (operation.kind === 'none') throw new Error('no call was sent');
  const knownLocations = { ...part.knownLocations, [operation.intent.cluster]: place };
  if (Object.values(knownLocations).every((one) => one === 'source'))
    return { ...part, operation: NO_OPERATION, knownLocations, destination: 'source' };
  // After Back to the old OCP the task was undone on purpose, so the part does not stop.
  return {
    ...part,
    operation: NO_OPERATION,
    knownLocations,
    ...(leadsToDestination(destination, operation.intent) ? { stallReason: 'task-rolled-back' } : {}),
  };
}

/** Whether this call takes its cluster where it should go. */
export function leadsToDestination(
  destination: MigrationState['destination'],
  { kind, ocp }: Operation,
): boolean {
  return kind === 'move-out' ? destination !== 'source' : ocp === destination;
}

function foldRecoveryDecision(
  { stallReason, ...part }: MigrationState,
  { action, locations, clusters, skip, isOcpAbandoned }: Extract<MigrationEvent, { type: 'recovery-chosen' }>,
): MigrationState {
  const { operation } = part;
  const destination = getRecoveryDestination(part, action);
  // While a call is open, its outcome decides where its cluster is.
  const isSure = ([cluster, place]: [string, ClusterLocation]) =>
    place !== 'unknown' && !(operation.kind !== 'none' && operation.intent.cluster === cluster);
  // Version 1.0.0 stalled for hosts before it confirmed the move-out.
  const isOut = stallReason === 'hosts-not-deleted' && operation.kind === 'succeeded';
  const gone = isOut ? { [operation.intent.cluster]: 'none' as const } : {};
  const knownLocations = {
    ...part.knownLocations,
    ...Object.fromEntries(Object.entries(locations).filter(isSure)),
    ...gone,
  };
  const next = { ...part, clusters, destination, knownLocations };
  if (operation.kind === 'none') return next;
  if (isOcpAbandoned && operation.intent.ocp !== destination)
    return {
      ...next,
      knownLocations: { ...knownLocations, [operation.intent.cluster]: 'none' },
      operation: NO_OPERATION,
    };
  if (operation.kind === 'task') {
    // The OCP has accepted this task, so it is retried or rolled back there first.
    const pendingAction =
      action !== 'roll-back' && leadsToDestination(destination, operation.intent) ? 'retry' : 'roll-back';
    // Retry only a task that was seen to fail. If its OCP did not answer, Moveout keeps looking.
    if (pendingAction === 'retry' && stallReason !== 'task-failed') return next;
    return { ...next, operation: { ...operation, pendingAction, ...(skip === undefined ? {} : { skip }) } };
  }
  // An OCP that did not answer may have accepted the call: keep looking. Otherwise the person has checked that it did not.
  return stallReason === 'unreachable' ? next : { ...next, operation: { kind: 'none', isResend: true } };
}

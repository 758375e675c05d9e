import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type {
  ActionKind,
  ClusterLocations,
  MigrationOutcome,
  OcpRole,
  Operation,
  Sighting,
  StallReason,
} from '../events/events.ts';
import { type HostDeletion, NO_HOST_DELETION } from '../hosts/deletion.ts';
import type { MigrationHistory } from './history.ts';

/** The progress of the move-out or takeover that Moveout has started and not yet confirmed. */
export type OperationState =
  /**
   * `isResend`: an operator asked to send the last move-out again, even if the request is paused or
   * canceled.
   */
  | { readonly kind: 'none'; readonly intent?: undefined; readonly isResend?: true }
  /**
   * Stored before the request is sent. Until Moveout finds the task, it does not know whether OCP accepted
   * it.
   */
  | { readonly kind: 'sent'; readonly intent: Operation }
  /**
   * OCP has started a task. `pendingAction` is what an operator chose to do after it failed, and `skip` lists
   * the subtasks to skip.
   */
  | {
      readonly kind: 'task';
      readonly intent: Operation;
      readonly id: number;
      readonly pendingAction?: 'retry' | 'roll-back';
      readonly skip?: readonly number[];
    }
  /** OCP's task has succeeded, but the cluster list has not confirmed the result yet. */
  | { readonly kind: 'succeeded'; readonly intent: Operation };

/** An open operation for which OCP has started a task. */
export type TaskOperation = Extract<OperationState, { kind: 'task' }>;

/** Everything that the state machine needs to know about a migration. It is folded from events. */
export interface MigrationState {
  /** Cluster keys, standbys first. They move out in this order and are taken over in reverse. */
  readonly clusters: readonly string[];
  /** `none` if the request only moves the clusters out. */
  readonly approvedDestination: 'target' | 'none';
  /** The current destination: the approved one, or `source` during a rollback or after a return in the console. */
  readonly destination: 'source' | 'target' | 'none';
  /** The last recorded location of each cluster, whether Moveout or someone in a console moved it. */
  readonly knownLocations: ClusterLocations;
  readonly operation: OperationState;
  readonly hostDeletion: HostDeletion;
  /** The OCPs that must be seen without a cluster before its takeover; see sightings.ts. */
  readonly sightings?: readonly Sighting[] | undefined;
  /** The OCPs without which an operator has last decided to continue. */
  readonly waivedOcps?: readonly string[] | undefined;
  /** Set once the backup strategies have been recreated in the OCP that took the clusters over. */
  readonly areBackupsRecreated?: true;
  /**
   * Set while the migration is blocked or stalled. It continues when an operator decides or the cause
   * disappears.
   */
  readonly stallReason?: StallReason;
  /** Set once the migration has ended. */
  readonly outcome?: MigrationOutcome;
}

/** The transfer of one cluster, or of a primary together with its standbys: its state, specs and history. */
export interface Migration extends MigrationState {
  readonly clusterSpecs: readonly ClusterSpec[];
  readonly history: MigrationHistory;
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

/** Whether any cluster of the migration has started to move, or may have. */
export function mayHaveLeftSource({
  knownLocations,
  operation,
  destination,
  stallReason,
}: MigrationState): boolean {
  // A second OCP has a cluster. The known locations may all still say `source`, because this stall does not change
  // them.
  if (stallReason === 'managed-twice') return true;

  // A resend counts too, or a pause or a cancellation would keep the call from being sent.
  if (operation.kind !== 'none' || operation.isResend === true) return true;

  // A rollback counts as having left until it ends. Once its clusters are back, it would otherwise look like a
  // migration that has yet to start.
  if (destination === 'source') return true;

  return !isEveryClusterIn('source', knownLocations);
}

export function isEveryClusterIn(role: OcpRole, locations: ClusterLocations): boolean {
  return Object.values(locations).every((location) => location === role);
}

export function isUnfinished({ outcome }: MigrationState): boolean {
  return outcome === undefined;
}

/** Whether the migration has started to move its clusters and has not ended. It may be stalled. */
export function isInProgress(migration: MigrationState): boolean {
  return isUnfinished(migration) && mayHaveLeftSource(migration);
}

/** Whether the migration has neither ended nor started to move its clusters. It may be blocked. */
export function isPending(migration: MigrationState): boolean {
  return isUnfinished(migration) && !mayHaveLeftSource(migration);
}

/** Whether the migration is pending and not blocked. */
export function isReadyToStart(migration: MigrationState): boolean {
  return isPending(migration) && migration.stallReason === undefined;
}

/** Whether the migration has ended in the source because someone aborted a move-out, which rolls nothing back. */
export function hasEndedByAbort({ outcome, history }: Migration): boolean {
  return outcome === 'rolled-back' && history.reason?.cause?.code === 'move-out-aborted';
}

/** Whether the migration reached its approved destination. */
export function hasSucceeded({ outcome }: Pick<MigrationState, 'outcome'>): boolean {
  return outcome === 'migrated' || outcome === 'moved-out';
}

/** Whether a cluster has moved out and is still waiting for its takeover. */
export function hasUnmanagedCluster({
  knownLocations,
  destination,
}: Pick<MigrationState, 'knownLocations' | 'destination'>): boolean {
  return destination !== 'none' && Object.values(knownLocations).includes('none');
}

/**
 * Lists the keys of the moved-out clusters for which Moveout must check that the source has deleted their hosts, before
 * the migration continues.
 */
export function listClustersForHostCheck(migration: MigrationState): string[] {
  const { clusters, knownLocations, destination, operation, stallReason, hostDeletion } = migration;

  // A rollback returns the clusters to the source, so it does not wait for their hosts to go.
  if (destination === 'source') return [];

  // A check can lead to a deletion, and nothing is deleted during an operation or a stall that has another reason.
  const isStalledOtherwise = stallReason !== undefined && stallReason !== 'hosts-not-deleted';
  if (operation.kind !== 'none' || isStalledOtherwise) return [];

  // A host may reappear in the source, so even a cleared cluster is checked before each attempt at its takeover.
  const movedOut = clusters.filter((key) => knownLocations[key] === 'none');
  if (destination === 'target') return movedOut.filter((key) => hostDeletion.cleared[key] !== 'overridden');

  // Without a target, no takeover follows, so a cluster is checked only until it is first cleared.
  return movedOut.filter((key) => !(key in hostDeletion.cleared));
}

/** Whether an action sets the migration's destination. Any other action, such as a retry, keeps the current one. */
export function choosesDestination(action: ActionKind): boolean {
  return action === 'roll-back' || action === 'roll-forward';
}

/** Returns where the clusters go after an action: back to the source, on as approved, or where they were going. */
export function getRecoveryDestination(
  { destination, approvedDestination }: MigrationState,
  action: ActionKind,
): MigrationState['destination'] {
  if (action === 'roll-back') return 'source';
  return action === 'roll-forward' ? approvedDestination : destination;
}

/**
 * Finds the OCP that may already manage a cluster that a recovery action would give to the other OCP.
 *
 * For example, a rollback has hz take `payments` over, so sh competes. If sh is unreachable, the confirmation dialog
 * names it, and an operator who confirms goes on without it.
 *
 * @returns The OCP's role, or `undefined` if the action cannot leave a cluster managed by both OCPs.
 */
export function findCompetingOcp(migration: MigrationState, action: ActionKind): OcpRole | undefined {
  const { operation, stallReason } = migration;

  if (stallReason === undefined) return undefined;

  // Rolling forward has the target take the cluster over, even during an unfinished move-out, so the source may still
  // manage it.
  if (action === 'roll-forward' && migration.approvedDestination === 'target') return 'source';

  // No OCP competes if no cluster has moved yet, or if there is no target and so no takeover. In the latter case, only
  // the source can confirm the move-out, so the operator must not be offered to go on without it.
  const destination = getRecoveryDestination(migration, action);
  if (destination === 'none' || !mayHaveLeftSource(migration)) return undefined;

  // An action that keeps the destination during a move-out, such as a retry, only continues that move-out. It takes
  // nothing over either, and cannot finish until the source responds.
  const isOperationUnfinished = operation.kind === 'sent' || operation.kind === 'task';
  const isMovingOut = isOperationUnfinished && operation.intent.kind === 'move-out';
  if (isMovingOut && !choosesDestination(action)) return undefined;

  return destination === 'source' ? 'target' : 'source';
}

/** Whether an operation brings its cluster closer to the destination. */
export function leadsToDestination(
  destination: MigrationState['destination'],
  { kind, role }: Operation,
): boolean {
  return kind === 'move-out' ? destination !== 'source' : role === destination;
}

/**
 * Whether the preflight checks and the precheck must pass before the next move-out. They must until Moveout has moved
 * a cluster out, even if someone else already has.
 */
export function awaitsFirstOwnMoveOut({
  history,
  knownLocations,
  destination,
  operation,
}: Migration): boolean {
  if (operation.kind !== 'none' || destination === 'source') return false;
  return !history.hasMovedOut && Object.values(knownLocations).includes('source');
}

export function listSpecsInSource({ clusterSpecs, knownLocations }: Migration): readonly ClusterSpec[] {
  return clusterSpecs.filter((clusterSpec) => knownLocations[getClusterKey(clusterSpec)] === 'source');
}

/**
 * Returns the open operation of a migration for which OCP has started a task.
 *
 * @throws If there is no such operation.
 */
export function requireTaskOperation({ operation }: MigrationState): TaskOperation {
  if (operation.kind !== 'task') throw new Error('the operation has no task');
  return operation;
}

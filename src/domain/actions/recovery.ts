/** Decides which actions a request currently offers. `permissions.ts` decides who may use them. */

import { getClusterKey } from '../cluster/cluster.ts';
import { type FailedSubtask, isCredentialFailure } from '../migration/failure.ts';
import type { Migration } from '../migration/history.ts';
import { isTakenOverByOther } from '../migration/location.ts';
import {
  isPending,
  isStalledOnHosts,
  leadsToDestination,
  type MigrationState,
  mayHaveLeftSource,
} from '../migration/migration.ts';
import { isCanaryPending } from '../request/canary.ts';
import type { ClusterLocation, ClusterLocations, RecoveryAction } from '../request/events.ts';
import { findActiveMigration, hasEnded, type MigrationRequest } from '../request/request.ts';

/** All actions, in the order of their buttons on the card. */
export const ACTION_KINDS = [
  'approve',
  'reject',
  'retry',
  'roll-back',
  'roll-forward',
  /** Skips the failed subtasks. */
  'skip',
  /** Retries the blocked migrations. */
  'retry-blocked',
  'resume',
  'pause',
  /** Cancels the migrations that have not started. */
  'cancel',
  'hand-off',
] as const;
/** Something that a user can do with a request. */
export type ActionKind = (typeof ACTION_KINDS)[number];

/**
 * Lists the actions that a request currently offers.
 *
 * @param locations Where the clusters of the active migration were last observed.
 */
export function getAvailableActions(
  request: MigrationRequest,
  locations?: ClusterLocations,
): readonly ActionKind[] {
  const { migrations, isApproved, isClosed, isPaused } = request;
  const migration = findActiveMigration(request);
  const recoveryActions = migration === undefined ? [] : listRecoveryActions(migration, locations);
  const isAwaitingApproval = !isApproved && !isClosed;
  const hasPendingMigration = migrations.some(isPending);
  const isAvailable: Readonly<Record<ActionKind, boolean>> = {
    approve: isAwaitingApproval,
    reject: isAwaitingApproval,
    retry: recoveryActions.includes('retry'),
    'roll-back': recoveryActions.includes('roll-back') && !isMoveOutIrreversible(migration),
    'roll-forward': recoveryActions.includes('roll-forward'),
    skip: migration !== undefined && listSkippableSubtasks(migration).length > 0,
    'retry-blocked': listBlockedIndexes(request).length > 0,
    resume: hasPendingMigration && isPaused && migration === undefined,
    pause: hasPendingMigration && !isPaused && !isCanaryPending(request) && migration !== undefined,
    cancel: hasPendingMigration,
    'hand-off': migration !== undefined,
  };
  return hasEnded(request) ? [] : ACTION_KINDS.filter((kind) => isAvailable[kind]);
}

/**
 * Lists the recovery actions for a stalled migration. A hand-off is always possible and is not included.
 *
 * @param locations Observed locations, which override the recorded ones unless they are `unknown`.
 */
export function listRecoveryActions(
  migration: MigrationState,
  locations: ClusterLocations = {},
): readonly RecoveryAction[] {
  const { operation, stallReason, destination, clusters, knownLocations } = migration;
  const observed = Object.entries(locations).filter(([, location]) => location !== 'unknown');
  const currentLocations = { ...knownLocations, ...Object.fromEntries(observed) };
  const hasClusterLocated = (location: ClusterLocation) =>
    clusters.some((cluster) => currentLocations[cluster] === location);
  if (
    stallReason === undefined ||
    stallReason === 'managed-twice' ||
    hasClusterLocated('both') ||
    hasClusterLocated('other')
  )
    return [];
  const isMovingOut = operation.kind !== 'none' && operation.intent.kind === 'move-out';
  const isSuperseded = operation.kind !== 'none' && isTakenOverByOther(operation.intent, currentLocations);
  const isAvailable: Readonly<Record<RecoveryAction, boolean>> = {
    // A cluster that is still listed after a successful move-out is not retried, because the list may be stale.
    retry: !isSuperseded && !(operation.kind === 'succeeded' && isMovingOut),
    // If a cluster may have reached the target, a rollback would leave it managed by both OCPs.
    'roll-back':
      destination !== 'source' &&
      mayHaveLeftSource(migration) &&
      !hasClusterLocated('target') &&
      operation.kind !== 'succeeded',
    // An operator may also continue without a source that became unreachable during the move-out.
    'roll-forward':
      (destination === 'source' && operation.kind !== 'succeeded') ||
      (isMovingOut && stallReason === 'unreachable'),
  };
  return (['retry', 'roll-back', 'roll-forward'] as const).filter((action) => isAvailable[action]);
}

/** Whether OCP prohibits rolling back the failed move-out. A takeover can be aborted instead. */
function isMoveOutIrreversible(migration?: Migration): boolean {
  const isRollbackProhibited = migration?.history.stall?.task?.prohibitRollback === true;
  return (
    isRollbackProhibited &&
    migration.operation.kind === 'task' &&
    migration.operation.intent.kind === 'move-out'
  );
}

/** Lists the indexes of the migrations that could not start. The others continue without them. */
export function listBlockedIndexes({ migrations }: Pick<MigrationRequest, 'migrations'>): readonly number[] {
  return migrations.flatMap((migration, index) =>
    isPending(migration) && migration.stallReason !== undefined ? [index] : [],
  );
}

/**
 * Lists the failed subtasks that OCP allows to be skipped. Empty unless the migration stalled on a task that it
 * still wants to finish: any other task is rolled back or aborted.
 */
export function listSkippableSubtasks(migration: Migration): readonly FailedSubtask[] {
  const { stallReason, history, operation, destination } = migration;
  const isWanted = operation.kind !== 'none' && leadsToDestination(destination, operation.intent);
  const subtasks = stallReason === 'task-failed' && isWanted ? (history.stall?.task?.subtasks ?? []) : [];
  return subtasks.filter(({ prohibitSkip }) => prohibitSkip !== true);
}

/**
 * Finds the takeover that an action leads to, if the user may have to enter credentials for it again.
 *
 * @returns The OCP's role and the clusters that it would take over; `undefined` if no input can be needed.
 */
export function findTakeoverNeedingInput(kind: ActionKind, request: MigrationRequest) {
  if (kind === 'retry-blocked') {
    const blocked = listBlockedIndexes(request).flatMap((index) => request.migrations[index] ?? []);
    const withBadCredentials = blocked.filter(({ history }) => isCredentialFailure(history.stall?.failure));
    if (withBadCredentials.length === 0) return undefined;
    return {
      role: 'target' as const,
      clusterSpecs: withBadCredentials.flatMap(({ clusterSpecs }) => clusterSpecs),
    };
  }
  const migration = findActiveMigration(request);
  if (migration === undefined || !Object.values(migration.knownLocations).includes('none')) return undefined;
  const destinationByAction: Partial<Record<ActionKind, Migration['destination']>> = {
    // Retry continues a failed task, which needs no passwords, and Take Over Anyway follows no rejection.
    ...(migration.operation.kind === 'task' || isStalledOnHosts(migration)
      ? {}
      : { retry: migration.destination }),
    'roll-back': 'source',
    'roll-forward': migration.approvedDestination,
  };
  const destination = destinationByAction[kind] ?? 'none';
  if (destination === 'none') return undefined;
  return {
    role: destination,
    clusterSpecs: migration.clusterSpecs.filter(
      (cluster) => migration.knownLocations[getClusterKey(cluster)] !== destination,
    ),
  };
}

/** What an operator can do with a migration that is stalled or blocked. */

import { getClusterKey } from '../cluster/cluster.ts';
import type {
  ActionKind,
  ClusterLocation,
  ClusterLocations,
  RecoveryAction,
  StallReason,
} from '../events/events.ts';
import { type FailedSubtask, isCredentialFailure } from '../failure/failure.ts';
import { isTakenOverByOther } from '../migration/location.ts';
import type { Migration } from '../migration/migration.ts';
import {
  choosesDestination,
  getRecoveryDestination,
  isPending,
  leadsToDestination,
  type MigrationState,
  mayHaveLeftSource,
} from '../migration/migration.ts';
import { findActiveMigration, type MigrationRequest } from '../request/request.ts';

/** The actions that replace Retry where repeating the step has a risk that the operator must accept. */
const RETRY_BY_STALL: Partial<Record<StallReason, RecoveryAction>> = {
  'outcome-unknown': 'resend',
  'hosts-not-deleted': 'take-over-anyway',
};

/**
 * Lists the recovery actions for a stalled migration. Skipping and handing off have rules of their own.
 *
 * @param locations Observed locations, which override the recorded ones unless they are `unknown`.
 */
export function listRecoveryActions(
  migration: MigrationState,
  locations: ClusterLocations = {},
): readonly RecoveryAction[] {
  const { operation, stallReason, destination, clusters, knownLocations } = migration;
  if (stallReason === 'backups-failed') return ['retry-backups', 'skip-backups'];
  const observed = Object.entries(locations).filter(([, location]) => location !== 'unknown');
  const currentLocations = { ...knownLocations, ...Object.fromEntries(observed) };
  const hasClusterLocated = (location: ClusterLocation) =>
    clusters.some((cluster) => currentLocations[cluster] === location);
  // Once all clusters have returned to the source, the migration ends as rolled back.
  const hasReturned =
    operation.kind === 'none' &&
    clusters.some((cluster) => knownLocations[cluster] !== 'source') &&
    clusters.every((cluster) => currentLocations[cluster] === 'source');
  if (
    hasReturned ||
    stallReason === undefined ||
    stallReason === 'managed-twice' ||
    hasClusterLocated('both') ||
    hasClusterLocated('other')
  ) {
    return [];
  }
  const isMovingOut = operation.intent?.kind === 'move-out';
  const isSuperseded = operation.kind !== 'none' && isTakenOverByOther(operation.intent, currentLocations);
  const actions: RecoveryAction[] = [];
  // A successful operation is repeated only if it was a takeover, and its OCP does not have the cluster after all.
  const isDone =
    operation.kind === 'succeeded' &&
    (isMovingOut || currentLocations[operation.intent.cluster] === operation.intent.ocp);
  if (!isSuperseded && !isDone) actions.push(RETRY_BY_STALL[stallReason] ?? 'retry');
  // If a cluster may have reached the target, a rollback would leave it managed by both OCPs.
  if (
    destination !== 'source' &&
    mayHaveLeftSource(migration) &&
    !hasClusterLocated('target') &&
    operation.kind !== 'succeeded'
  ) {
    actions.push('roll-back');
  }
  // An operator may also go on to the takeover without a source that became unreachable during the move-out.
  if (
    (destination === 'source' && operation.kind !== 'succeeded') ||
    (isMovingOut && stallReason === 'unreachable' && destination === 'target')
  ) {
    actions.push('roll-forward');
  }
  return actions;
}

/** Whether OCP prohibits rolling back the failed move-out. A takeover can be aborted instead. */
export function isMoveOutIrreversible(migration?: Migration): boolean {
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
  // A failed task continues without passwords, and Take Over Anyway follows no rejection.
  const startsTakeover =
    choosesDestination(kind) ||
    kind === 'resend' ||
    (kind === 'retry' && migration.operation.kind !== 'task');
  const destination = getRecoveryDestination(migration, kind);
  if (!startsTakeover || destination === 'none') return undefined;
  return {
    role: destination,
    clusterSpecs: migration.clusterSpecs.filter(
      (cluster) => migration.knownLocations[getClusterKey(cluster)] !== destination,
    ),
  };
}

/** What an operator can do with a migration that is stalled or blocked. */

import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { ActionKind, ClusterLocations, OcpRole, RecoveryAction, StallReason } from '../events/events.ts';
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
import { findActiveMigration, getMigration, type MigrationRequest } from '../request/request.ts';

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
  const { stallReason, clusters, knownLocations } = migration;
  if (stallReason === undefined) return [];

  // Backups are recreated last, when the clusters have arrived, so only they are left to decide about.
  if (stallReason === 'backups-failed') return ['retry-backups', 'skip-backups'];

  const observed = Object.entries(locations).filter(([, location]) => location !== 'unknown');
  const currentLocations = { ...knownLocations, ...Object.fromEntries(observed) };

  // A cluster in both OCPs must be fixed in a console. So must one in a third OCP, which a takeover would compete with.
  // The recorded locations do not show that both OCPs have a cluster, so the stall's reason is tested too.
  const isInBothOrThirdOcp = clusters.some(
    (key) => currentLocations[key] === 'both' || currentLocations[key] === 'other',
  );
  if (stallReason === 'managed-twice' || isInBothOrThirdOcp) return [];

  // If the events say that a cluster has left, but all are now seen in the source, someone has brought it back in a
  // console. The migration then ends as rolled back by itself, unless an open operation must be settled first.
  const hadLeft = clusters.some((key) => knownLocations[key] !== 'source');
  const areAllInSource = clusters.every((key) => currentLocations[key] === 'source');
  if (migration.operation.kind === 'none' && hadLeft && areAllInSource) return [];

  const actions: RecoveryAction[] = [];
  if (canRepeatStep(migration, currentLocations)) actions.push(RETRY_BY_STALL[stallReason] ?? 'retry');
  if (canRollBack(migration, currentLocations)) actions.push('roll-back');
  if (canRollForward(migration)) actions.push('roll-forward');
  return actions;
}

function canRepeatStep({ operation }: MigrationState, locations: ClusterLocations): boolean {
  if (operation.kind === 'none') return true;

  // Repeating a takeover would give a second manager to a cluster that another OCP already has.
  const { intent } = operation;
  if (isTakenOverByOther(intent, locations)) return false;
  if (operation.kind !== 'succeeded') return true;

  // A successful operation is repeated only if it was a takeover, and its OCP does not have the cluster after all.
  return intent.kind === 'takeover' && locations[intent.cluster] !== intent.role;
}

function canRollBack(migration: MigrationState, locations: ClusterLocations): boolean {
  const { destination, clusters, operation } = migration;

  // There is nothing to roll back during a rollback, or before a cluster has left.
  if (destination === 'source' || !mayHaveLeftSource(migration)) return false;

  // A task that has succeeded cannot be rolled back, and its result must be confirmed first.
  if (operation.kind === 'succeeded') return false;

  // If a cluster has reached the target, a rollback would leave it managed by both OCPs.
  return !clusters.some((key) => locations[key] === 'target');
}

/** Whether an operator may send the clusters of a stalled migration on to their approved destination. */
function canRollForward({ destination, operation, stallReason }: MigrationState): boolean {
  // A stalled rollback can be given up, unless one of its tasks has succeeded and awaits its confirmation.
  if (destination === 'source') return operation.kind !== 'succeeded';

  // An operator may also go on to the takeover without a source that became unreachable during the move-out.
  return destination === 'target' && operation.intent?.kind === 'move-out' && stallReason === 'unreachable';
}

/** Whether OCP prohibits rolling back the failed move-out. A takeover can be aborted instead. */
export function isMoveOutIrreversible(migration?: Migration): boolean {
  if (migration === undefined) return false;

  const { operation, history } = migration;
  const hasMoveOutTask = operation.kind === 'task' && operation.intent.kind === 'move-out';
  return hasMoveOutTask && history.stall?.task?.prohibitRollback === true;
}

/** Lists the indexes of the migrations that could not start. The others continue without them. */
export function listBlockedIndexes({ migrations }: Pick<MigrationRequest, 'migrations'>): readonly number[] {
  return migrations.flatMap((migration, index) =>
    isPending(migration) && migration.stallReason !== undefined ? [index] : [],
  );
}

/** Lists the failed subtasks that OCP allows to be skipped. It is empty unless the migration has stalled on a task. */
export function listSkippableSubtasks(migration: Migration): readonly FailedSubtask[] {
  const { stallReason, history, operation, destination } = migration;
  if (stallReason !== 'task-failed' || operation.kind === 'none') return [];

  // Skipping helps a task to finish. One that leads away from the destination is rolled back or aborted instead.
  if (!leadsToDestination(destination, operation.intent)) return [];

  const failedSubtasks = history.stall?.task?.subtasks ?? [];
  return failedSubtasks.filter(({ prohibitSkip }) => prohibitSkip !== true);
}

/** A takeover that a recovery action leads to: the OCP that would perform it, and the clusters that it would get. */
export interface UpcomingTakeover {
  readonly role: OcpRole;
  readonly clusterSpecs: readonly ClusterSpec[];
}

/**
 * Finds the takeover that an action leads to, if the user may have to enter credentials for it again.
 *
 * The action's dialog then asks for what the receiving OCP needs, and lets the operator replace the stored passwords.
 * For Roll Back, for example, that OCP is the source.
 *
 * @returns `undefined` if no input can be needed.
 */
export function findTakeoverNeedingInput(
  kind: ActionKind,
  request: MigrationRequest,
): UpcomingTakeover | undefined {
  if (kind === 'retry-blocked') return findTakeoverBlockedByCredentials(request);

  // Credentials are for a takeover, which only an unmanaged cluster awaits.
  const migration = findActiveMigration(request);
  if (migration === undefined || !Object.values(migration.knownLocations).includes('none')) return undefined;

  // Only a new takeover call carries credentials. It follows a change of destination, a resend, or a retry without a
  // task, provided that an OCP is to take over at all. A failed task is retried inside OCP, without passwords. Take
  // Over Anyway only ends the wait for the hosts, so the takeover goes ahead with the credentials already stored.
  const retriesWithNewCall = kind === 'retry' && migration.operation.kind !== 'task';
  const startsTakeover = choosesDestination(kind) || kind === 'resend' || retriesWithNewCall;
  const destination = getRecoveryDestination(migration, kind);
  if (!startsTakeover || destination === 'none') return undefined;

  // The input covers every cluster that has yet to arrive, even a primary that is still in the source.
  const clusterSpecs = migration.clusterSpecs.filter(
    (clusterSpec) => migration.knownLocations[getClusterKey(clusterSpec)] !== destination,
  );
  return { role: destination, clusterSpecs };
}

/** Finds the clusters of all migrations that could not start because the target lacks the right credentials. */
function findTakeoverBlockedByCredentials(request: MigrationRequest): UpcomingTakeover | undefined {
  const blocked = listBlockedIndexes(request).map((index) => getMigration(request, index));
  const withBadCredentials = blocked.filter(({ history }) => isCredentialFailure(history.stall?.failure));
  if (withBadCredentials.length === 0) return undefined;

  return { role: 'target', clusterSpecs: withBadCredentials.flatMap(({ clusterSpecs }) => clusterSpecs) };
}

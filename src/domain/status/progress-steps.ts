/** The steps of a migration. A step counts as done only once its result was observed. */

import { getClusterKey } from '../cluster/cluster.ts';
import { getUniqueHostName } from '../cluster/spec-hosts.ts';
import type { Task } from '../cluster/task.ts';
import type { RequestSpec } from '../events/events.ts';
import { listApprovedHosts } from '../migration/approved-hosts.ts';
import type { Migration } from '../migration/migration.ts';
import {
  hasEndedByAbort,
  hasSucceeded,
  isEveryClusterIn,
  listSpecsInSource,
  mayHaveLeftSource,
  needsPreparation,
} from '../migration/migration.ts';
import { getClusterSpec } from '../request/request.ts';
import type { MigrationObservation } from './observations.ts';

/** The steps that a migration can have, in order. A rollback replaces the four before it. */
const STEP_KINDS = [
  'preflight',
  'credentials',
  'move-out',
  'host-deletion',
  'takeover',
  'backups',
  'rollback',
] as const;

export interface ProgressStep {
  readonly kind: (typeof STEP_KINDS)[number];
  readonly state: 'done' | 'current' | 'pending';
  /** The names of the deleted hosts, once the host deletion is done. */
  readonly hosts?: readonly string[] | undefined;
  /** The running or failed subtask of the current step. `position` counts from 1. */
  readonly subtask?:
    | {
        readonly position: number;
        readonly total: number;
        readonly name: string;
        readonly host?: string | undefined;
      }
    | undefined;
}

type ProgressStepState = Pick<ProgressStep, 'kind' | 'hosts'> & { readonly isDone: boolean };

/** Lists the steps of a migration. Empty if it has not started, or is blocked. */
export function listProgressSteps(
  spec: RequestSpec,
  migration: Migration,
  { task }: MigrationObservation,
): ProgressStep[] {
  const { history, outcome, operation, stallReason } = migration;
  const isWaiting = history.startedAt === undefined || stallReason !== undefined;
  if (outcome === 'not-migrated' || (outcome === undefined && isWaiting && !mayHaveLeftSource(migration))) {
    return [];
  }
  const results = listStepResults(spec, migration);
  const open = outcome === undefined ? results.filter(({ isDone }) => !isDone) : [];
  // A standby's hosts are deleted before its primary has moved out.
  const current =
    open.find(({ kind }) => kind === 'host-deletion' && migration.stallReason === 'hosts-not-deleted') ??
    open[0];
  const subtask = operation.kind === 'task' && task?.id === operation.id ? findSubtask(task) : undefined;
  return results.map(({ isDone, ...step }) =>
    step.kind === current?.kind
      ? { ...step, state: 'current', subtask }
      : { ...step, state: isDone ? 'done' : 'pending' },
  );
}

function listStepResults(spec: RequestSpec, migration: Migration): ProgressStepState[] {
  const { destination, knownLocations, outcome, history } = migration;
  const results = listPreparationResults(spec, migration);
  if (hasEndedByAbort(migration)) return results;
  if (destination === 'source' || outcome === 'rolled-back') {
    return [...results, { kind: 'rollback', isDone: outcome === 'rolled-back' }];
  }
  if (!history.isMoveOutUnconfirmed) results.push(...listSourceResults(migration));
  if (destination === 'none') return results;
  const hasArrived = outcome === 'migrated' || isEveryClusterIn('target', knownLocations);
  results.push({ kind: 'takeover', isDone: hasArrived });
  // Once the migration has ended, its checks tell what has become of the backups.
  const hasBackups = migration.clusterSpecs.some(({ backups }) => backups.recreated.length > 0);
  return hasArrived && hasBackups && outcome === undefined
    ? [...results, { kind: 'backups', isDone: false }]
    : results;
}

/** Lists the steps before the move-out, except those that will never happen because someone used a console. */
function listPreparationResults(
  { exportedInConsole }: RequestSpec,
  migration: Migration,
): ProgressStepState[] {
  const { startedAt, credentialFiles } = migration.history;
  const isPreparing = migration.outcome === undefined && needsPreparation(migration);
  const lacksFile =
    isPreparing && listSpecsInSource(migration).some((spec) => !(getClusterKey(spec) in credentialFiles));
  const results: ProgressStepState[] = [{ kind: 'preflight', isDone: startedAt !== undefined }];
  if (!exportedInConsole) {
    results.push({ kind: 'credentials', isDone: Object.keys(credentialFiles).length > 0 && !lacksFile });
  }
  return results.filter(({ isDone }) => isDone || isPreparing);
}

/** Lists the steps in the source OCP: the move-out, and then the deletion of hosts, if there are any. */
function listSourceResults(migration: Migration): ProgressStepState[] {
  const { clusters, knownLocations, operation, clusterSpecs, hostDeletion, history } = migration;
  const hasMovedOut = clusters.every(
    (key) => history.departed.includes(key) && knownLocations[key] !== 'source',
  );
  // Someone has taken a cluster over in a console, and no event shows that it has left the source.
  if (hasSucceeded(migration) && !hasMovedOut) return [];
  const isCleared = (key: string) => key in hostDeletion.cleared || knownLocations[key] === 'target';
  const isTakingOver = operation.intent?.kind === 'takeover';
  const isDone =
    hasMovedOut &&
    migration.stallReason !== 'hosts-not-deleted' &&
    (hasSucceeded(migration) || isTakingOver || clusters.every(isCleared));
  const hosts = isDone ? listDeletedHostNames(migration) : undefined;
  const hasHosts = (hosts ?? clusterSpecs.flatMap(listApprovedHosts)).length > 0;
  const moveOut: ProgressStepState = { kind: 'move-out', isDone: hasMovedOut };
  return hasHosts ? [moveOut, { kind: 'host-deletion', isDone, hosts }] : [moveOut];
}

function listDeletedHostNames(migration: Migration): string[] {
  const { clustersWithDeletedHosts, remainingHosts } = migration.history;
  const approvedHosts = clustersWithDeletedHosts.flatMap((key) =>
    listApprovedHosts(getClusterSpec(migration, key)),
  );
  const names = new Set(approvedHosts.map((host) => getUniqueHostName(migration, host)));
  return [...names].filter((name) => !remainingHosts.includes(name)).sort();
}

function findSubtask({ subtasks }: Task): ProgressStep['subtask'] {
  const subtask =
    subtasks.find(({ status }) => status === 'FAILED') ?? subtasks.find(({ status }) => status === 'RUNNING');
  if (subtask === undefined) return undefined;
  const { name, host } = subtask;
  return { position: subtasks.indexOf(subtask) + 1, total: subtasks.length, name, host };
}

import { formatHostName } from '../cluster/cluster.ts';
import { listSpecHosts } from '../cluster/spec-hosts.ts';
import { mayBelongToCluster, type Task } from '../cluster/task.ts';
import type { ClusterLocations, Operation } from '../events/events.ts';
import { findRelevantTask, type ObservedTask } from '../migration/location.ts';
import { type Migration, mayHaveLeftSource, type TaskOperation } from '../migration/migration.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { getClusterSpec } from '../request/request.ts';
import type { LastSeen } from '../status/last-seen.ts';
import type { StepContext } from './step-context.ts';

/**
 * Returns an operation's task with host names in place of its subtasks' addresses.
 *
 * @returns `undefined` if the task belongs to another cluster, which happens because a reinstalled OCP reuses its IDs.
 */
export function toOperationTask(
  migration: Migration,
  { cluster, role }: Operation,
  task: Task,
): Task | undefined {
  const clusterId = migration.history.ids[cluster]?.[role];
  if (clusterId !== undefined && !mayBelongToCluster(task, clusterId)) return undefined;

  const hosts = listSpecHosts(getClusterSpec(migration, cluster));
  const subtasks = task.subtasks.map((subtask) => {
    const host = hosts.find(({ address }) => address === subtask.host);
    return host === undefined ? subtask : { ...subtask, host: formatHostName(host, hosts) };
  });
  return { ...task, subtasks };
}

/** Converts the task of an open operation for the transition table; `undefined` if OCP reports an unknown state. */
export function toObservedTask(
  { memory: { recoverySentAt }, timeouts, readAt }: StepContext,
  { id, intent, pendingAction }: TaskOperation,
  { state, isRollback }: Task,
): ObservedTask | undefined {
  if (state === 'unknown') return undefined;

  // The table treats an abort like a rollback, because both end the task for good. OCP reports a rollback that is under
  // way as a running task.
  if (state === 'aborted') return { id, intent, kind: 'rolled-back' };
  if (state === 'running' && isRollback) return { id, intent, kind: 'rolling-back' };

  // Right after Moveout has asked OCP to retry or roll back a task, OCP may still report it as failed, which would
  // stall the migration again. So it counts as running for a while. The exception is a pending action, which the table
  // sends only for a failed task.
  const wasJustRecovered = recoverySentAt !== undefined && readAt - recoverySentAt < timeouts.recoveryGraceMs;
  if (state === 'failed' && wasJustRecovered && pendingAction === undefined) {
    return { id, intent, kind: 'running' };
  }

  return { id, intent, kind: state };
}

/** Finds a task that someone is running in a console. One in the OCP of the open operation may be Moveout's own. */
export function findConsoleTask(
  { operation }: Migration,
  reports: readonly PresenceReport[],
): LastSeen['consoleTask'] {
  for (const { ocp, role, presence } of reports) {
    if (role === operation.intent?.role) continue;
    if ('task' in presence && presence.task.state === 'running') return { ...presence.task, ocp };
  }
  return undefined;
}

/**
 * Returns the task with which a cluster is leaving or arriving in the source or the target; `undefined` if it is not.
 */
export function toListedTask({ key, role, presence }: PresenceReport): ObservedTask | undefined {
  if (role === undefined || !('task' in presence)) return undefined;
  const { task, entry } = presence;
  const operationKind = presence.kind === 'leaving' ? 'move-out' : 'takeover';
  const intent: Operation = { kind: operationKind, cluster: key, role };

  let kind: ObservedTask['kind'] = task.isRollback ? 'rolling-back' : 'running';
  if (task.state === 'failed') kind = 'failed';
  return { id: task.id, clusterId: entry.id, intent, kind };
}

/** Selects the task that the migration follows, from those that the source and the target show for its clusters. */
export function selectTask(
  migration: Migration,
  locations: ClusterLocations,
  tasks: readonly ObservedTask[],
): ObservedTask | undefined {
  const { operation, history } = migration;

  // Without an open operation, a task is someone else's. It is adopted only once a cluster may have left the source.
  // Before that, adopting it would bypass the preflight checks, which block on such a task.
  if (operation.kind === 'none') {
    return mayHaveLeftSource(migration) ? findRelevantTask(migration, locations, tasks) : undefined;
  }

  if (operation.kind === 'succeeded') return undefined;

  const { kind, cluster, role } = operation.intent;
  return tasks.find(
    ({ id, intent }) =>
      id > history.lastTaskId && intent.kind === kind && intent.cluster === cluster && intent.role === role,
  );
}

/** Whether someone is running a task in the other OCP while Moveout's own task is still open. */
export function hasCompetingTask({ operation }: Migration, tasks: readonly ObservedTask[]): boolean {
  if (operation.kind !== 'task') return false;
  return tasks.some(({ kind, intent }) => kind === 'running' && intent.role !== operation.intent.role);
}

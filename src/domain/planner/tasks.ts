/** Observes the OCP tasks on a migration's clusters. */

import { formatHostName } from '../cluster/cluster.ts';
import { listSpecHosts } from '../cluster/spec-hosts.ts';
import type { Task } from '../cluster/task.ts';
import { mayBelongToCluster } from '../cluster/task.ts';
import type { ClusterLocations, Operation } from '../events/events.ts';
import type { ObservedTask } from '../migration/location.ts';
import { findRelevantTask } from '../migration/location.ts';
import type { Migration, TaskOperation } from '../migration/migration.ts';
import { mayHaveLeftSource } from '../migration/migration.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { read } from '../observation/snapshot.ts';
import { getClusterSpec } from '../request/request.ts';
import type { MigrationObservation } from '../status/observations.ts';
import { getResponsibleOcp } from './delays.ts';
import type { PlannerContext } from './plan.ts';
import { toReadSource } from './reports.ts';

/**
 * Returns an operation's task, with host names in place of its subtasks' addresses; `undefined` if OCP does not show it.
 *
 * @throws {UnknownFactError} If OCP has not responded.
 */
export function readOperationTask(context: PlannerContext, { intent, id }: TaskOperation): Task | undefined {
  const { migration, snapshot } = context;
  const source = toReadSource(context, getResponsibleOcp(context), true);
  const task = read(snapshot, { kind: 'task', ...source, id });
  return task && toOperationTask(migration, intent, task);
}

/** Names the hosts of a task's subtasks. Returns `undefined` for another cluster's task: OCP reuses IDs after a reinstall. */
export function toOperationTask(
  migration: Migration,
  { cluster, ocp }: Operation,
  task: Task,
): Task | undefined {
  const clusterId = migration.history.ids[cluster]?.[ocp];
  if (clusterId !== undefined && !mayBelongToCluster(task, clusterId)) return undefined;
  const hosts = listSpecHosts(getClusterSpec(migration, cluster));
  const subtasks = task.subtasks.map((subtask) => {
    const host = hosts.find(({ address }) => address === subtask.host);
    return host === undefined ? subtask : { ...subtask, host: formatHostName(host, hosts) };
  });
  return { ...task, subtasks };
}

/** Converts the task of an open operation for the table; `undefined` if OCP reports an unknown state. */
export function toObservedTask(
  { memory, timeouts, snapshot }: PlannerContext,
  { id, intent, pendingAction }: TaskOperation,
  task: Task,
): ObservedTask | undefined {
  const state = task.state === 'aborted' ? 'rolled-back' : task.state;
  if (state === 'unknown') return undefined;
  // Right after a recovery action, OCP may still report the task as failed, which would stall the migration again.
  const { recoverySentAt = Number.NEGATIVE_INFINITY } = memory;
  const isLagging =
    pendingAction === undefined && snapshot.startedAt - recoverySentAt < timeouts.recoveryGraceMs;
  if (state === 'failed' && isLagging) return { id, intent, kind: 'running' };
  return { id, intent, kind: state === 'running' && task.isRollback ? 'rolling-back' : state };
}

/** Finds a running task that cannot be that of the open operation. */
export function findConsoleTask(
  { operation }: Migration,
  reports: readonly PresenceReport[],
): MigrationObservation['consoleTask'] {
  return reports
    .filter(({ role }) => role !== operation.intent?.ocp)
    .flatMap(({ ocp, presence }) => ('task' in presence ? { ...presence.task, ocp } : []))
    .find(({ state }) => state === 'running');
}

/** Returns the task with which a cluster is leaving or arriving in the source or the target. */
export function toListedTask({ key, role, presence }: PresenceReport): ObservedTask | undefined {
  if (role === undefined || !('task' in presence)) return undefined;
  const { task, entry } = presence;
  const intent = {
    kind: presence.kind === 'leaving' ? 'move-out' : 'takeover',
    cluster: key,
    ocp: role,
  } as const;
  const activeKind = task.isRollback ? 'rolling-back' : 'running';
  return { id: task.id, clusterId: entry.id, intent, kind: task.state === 'failed' ? 'failed' : activeKind };
}

/** Selects the task that matters to the migration. During an operation, only a newer task for that operation counts. */
export function selectTask(
  migration: Migration,
  locations: ClusterLocations,
  tasks: readonly ObservedTask[],
): ObservedTask | undefined {
  const { operation, history } = migration;
  // Before the first move-out, adopting someone else's task would bypass the preflight checks, which block on it.
  if (operation.kind === 'none') {
    return mayHaveLeftSource(migration) ? findRelevantTask(migration, locations, tasks) : undefined;
  }
  if (operation.kind === 'succeeded') return undefined;
  const { kind, cluster, ocp } = operation.intent;
  return tasks.find(
    ({ id, intent }) =>
      id > history.lastTaskId && intent.kind === kind && intent.cluster === cluster && intent.ocp === ocp,
  );
}

/** Whether someone is running a task in the other OCP while Moveout's own task is still open. */
export function hasCompetingTask({ operation }: Migration, tasks: readonly ObservedTask[]): boolean {
  if (operation.kind !== 'task') return false;
  return tasks.some(({ kind, intent }) => kind === 'running' && intent.ocp !== operation.intent.ocp);
}

/** Reads the OCP task that one of Moveout's operations has started. */
import { formatHostName } from '../../domain/cluster/cluster.ts';
import { listSpecHosts } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { mayBelongToCluster, type Subtask, type Task } from '../../domain/cluster/task.ts';
import type { ObservedTask } from '../../domain/migration/location.ts';
import type { Operation } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { findActiveMigrationIndex, getClusterSpec } from '../../domain/request/request.ts';
import type { EngineContext, ObservationContext } from '../context.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { hasElapsed } from '../time.ts';

/**
 * Observes an operation's task, and caches it in the runtime state.
 *
 * @returns `undefined` if the task is missing or its state is unknown.
 * @throws {OcpError} If the task cannot be read.
 */
export async function observeOperationTask(
  context: ObservationContext,
  intent: Operation,
  id: number,
): Promise<ObservedTask | undefined> {
  const { engine, runtime } = context;
  const task = await fetchOperationTask(context, { intent, id });
  if (task === undefined) return undefined;
  runtime.task = task;
  const state = task.state === 'aborted' ? 'rolled-back' : task.state;
  if (state === 'unknown') return undefined;
  // Right after a recovery action, OCP may still report the task as failed.
  if (
    state === 'failed' &&
    runtime.recoverySentAt &&
    !hasElapsed(engine, runtime.recoverySentAt, engine.timeouts.recoveryGraceMs)
  )
    return { id, intent, kind: 'running' };
  return { id, intent, kind: state === 'running' && task.isRollback ? 'rolling-back' : state };
}

/** Fetches the OCP task of the active or latest migration. If OCP cannot be read, reports its last observed state. */
export async function fetchTaskReport(engine: EngineContext, request: MigrationRequest) {
  const { id, spec, migrations } = request;
  const lastStartedIndex = migrations.findLastIndex(({ history }) => history.startedAt !== undefined);
  const migrationIndex = findActiveMigrationIndex(request) ?? Math.max(0, lastStartedIndex);
  const migration = migrations[migrationIndex];
  const operation = migration?.history.task;
  if (migration === undefined || operation === undefined) return { migrationIndex };
  const ocp = spec[operation.intent.ocp];
  try {
    return { migrationIndex, ocp, task: await fetchOperationTask({ engine, request, migration }, operation) };
  } catch (error) {
    const { task } = engine.runtimeStates.get(id, migrationIndex);
    return { migrationIndex, ocp, task, error };
  }
}

/**
 * Fetches an operation's task, with host names in place of its subtasks' addresses.
 *
 * @returns `undefined` if the OCP has no such task, or if the task belongs to another cluster.
 */
export async function fetchOperationTask(
  { engine, request, migration }: Pick<ObservationContext, 'engine' | 'request' | 'migration'>,
  { intent, id }: { readonly intent: Operation; readonly id: number },
): Promise<Task | undefined> {
  const clusterSpec = getClusterSpec(migration, intent.cluster);
  const task = await getOcpByRole(engine, request, intent.ocp).fetchTask(id);
  // OCP reuses task IDs after a reinstall.
  const clusterId = migration.history.ids[intent.cluster]?.[intent.ocp];
  if (task === undefined || (clusterId !== undefined && !mayBelongToCluster(task, clusterId)))
    return undefined;
  return { ...task, subtasks: task.subtasks.map((subtask) => resolveSubtaskHost(subtask, clusterSpec)) };
}

function resolveSubtaskHost(subtask: Subtask, clusterSpec: ClusterSpec): Subtask {
  const hosts = listSpecHosts(clusterSpec);
  const host = hosts.find(({ address }) => address === subtask.host);
  return host === undefined ? subtask : { ...subtask, host: formatHostName(host, hosts) };
}

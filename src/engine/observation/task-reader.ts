/** Reads the state of the OCP task that one of our calls has started. */
import { formatHostName } from '../../domain/cluster/cluster.ts';
import { listSpecHosts } from '../../domain/cluster/cluster-plan.ts';
import { mayBelongToCluster, type Subtask, type Task } from '../../domain/cluster/task.ts';
import type { ObservedTask } from '../../domain/migration/location.ts';
import type { ClusterSpec, Operation } from '../../domain/request/events.ts';
import { getClusterSpec } from '../../domain/request/request.ts';
import type { ObservationContext } from '../context.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { hasElapsed } from '../time.ts';

/** The task of our call; undefined while nobody can say how it stands. Throws when the OCP does not answer. */
export async function observeOperationTask(
  context: ObservationContext,
  intent: Operation,
  id: number,
): Promise<ObservedTask | undefined> {
  const { engine: world, runtime: last } = context;
  const task = await fetchOperationTask(context, { intent, id });
  if (task === undefined) return undefined;
  last.task = task;
  const is = task.state === 'aborted' ? 'rolled-back' : task.state;
  if (is === 'unknown') return undefined;
  // OCP was asked to go on with it a moment ago, and may not show that yet.
  if (
    is === 'failed' &&
    last.recoverySentAt &&
    !hasElapsed(world, last.recoverySentAt, world.timeouts.recoveryGraceMs)
  )
    return { id, intent, kind: 'running' };
  return { id, intent, kind: is === 'running' && task.isRollback ? 'rolling-back' : is };
}

export async function fetchOperationTask(
  { engine: world, request, migration: part }: Pick<ObservationContext, 'engine' | 'request' | 'migration'>,
  { intent, id }: { readonly intent: Operation; readonly id: number },
): Promise<Task | undefined> {
  const move = getClusterSpec(part, intent.cluster);
  const task = await getOcpByRole(world, request, intent.ocp).fetchTask(id);
  // OCP reuses task ids after a reinstall.
  const ours = part.history.ids[intent.cluster]?.[intent.ocp];
  if (task === undefined || (ours !== undefined && !mayBelongToCluster(task, ours))) return undefined;
  return { ...task, subtasks: task.subtasks.map((subtask) => resolveSubtaskHost(subtask, move)) };
}

function resolveSubtaskHost(subtask: Subtask, move: ClusterSpec): Subtask {
  const hosts = listSpecHosts(move);
  const host = hosts.find(({ address }) => address === subtask.host);
  return host === undefined ? subtask : { ...subtask, host: formatHostName(host, hosts) };
}

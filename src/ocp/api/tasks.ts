/** Starts move-outs, and reads and controls OCP's tasks. */
import * as z from 'zod';
import { mayBelongToCluster, type Subtask, type Task } from '../../domain/cluster/task.ts';
import type { MoveOutParams } from '../../domain/preflight/cluster-plan.ts';
import { guessFromText } from '../error-classifier.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { createResponseMasker } from '../http/response.ts';
import { fetchFirstPage } from '../pagination.ts';
import { type ApiSubtask, type ApiTask, normalizedTaskSchema } from '../schemas.ts';
import { parseSubtaskFailure } from './subtask-log.ts';

const TASKS_PATH = '/api/v2/tasks/instances';

/** A subtask that has not run may have no log yet. */
const subtaskLogSchema = z.object({ log: z.string() }).catch({ log: '' });

/**
 * Creates the `OcpClient` methods that start a move-out and that read and control tasks.
 *
 * @param hasMoveOutOptions Whether this OCP version accepts per-host options for a move-out.
 */
export function createTaskApi(api: OcpHttpClient, hasMoveOutOptions: () => Promise<boolean>) {
  // The response is ignored, because the next observation of the task shows the effect.
  const postTaskAction = async (path: string) => void (await api.post(`${TASKS_PATH}/${path}`, z.unknown()));
  return {
    async moveOut(clusterId: number, params: MoveOutParams) {
      const options = {
        deleteHostIds: params.deleteHostIds,
        skipOperationHostIds: params.skipHostIds,
        retainClusterInfo: params.keepClusterInfo === true,
      };
      // The default of `deleteHost` is undocumented, and true would also delete the hosts that must stay.
      const body = { deleteHost: false, ...((await hasMoveOutOptions()) && options) };
      return toTask(await api.post(`/api/v2/ob/clusters/${clusterId}/moveOut`, normalizedTaskSchema, body));
    },
    async listTasks(clusterId: number) {
      // Only the newest page is fetched, because a cluster may have thousands of tasks.
      const newestPage = await fetchFirstPage(api, TASKS_PATH, normalizedTaskSchema, {
        clusterId,
        sort: 'id,desc',
        size: 50,
      });
      return newestPage
        .map(toTask)
        .filter((task) => mayBelongToCluster(task, clusterId))
        .toSorted((a, b) => b.id - a.id);
    },
    async fetchTask(taskId: number) {
      const data = await api.find(`${TASKS_PATH}/${taskId}`, normalizedTaskSchema);
      return data && toTask(data);
    },
    async fetchSubtaskFailure(taskId: number, subtaskId: number, secrets: readonly string[] = []) {
      const { log } = await api.get(`${TASKS_PATH}/${taskId}/subtasks/${subtaskId}/log`, subtaskLogSchema);
      return parseSubtaskFailure(log, createResponseMasker(api.connection, secrets));
    },
    retryTask: (taskId: number) => postTaskAction(`${taskId}/retry`),
    skipSubtask: (taskId: number, subtaskId: number) =>
      postTaskAction(`${taskId}/subtasks/${subtaskId}/skip`),
    rollBackTask: (taskId: number) => postTaskAction(`${taskId}/rollback`),
    abortTask: (taskId: number) => postTaskAction(`${taskId}/abort`),
  };
}

const TASK_STATES: Readonly<Record<string, Task['state']>> = {
  READY: 'running',
  PENDING: 'running',
  RUNNING: 'running',
  CANCELING: 'running',
  FAILED: 'failed',
  SUCCESSFUL: 'succeeded',
  ABORTED: 'aborted',
  CANCELED: 'aborted',
};

export function toTask({ operation, subtasks, cluster, tags, ...record }: ApiTask): Task {
  const state = TASK_STATES[record.status] ?? 'unknown';
  const isRollback = operation === 'ROLLBACK' || (state === 'succeeded' && isRolledBack(subtasks));
  return {
    ...record,
    clusterId: record.clusterId ?? cluster?.id ?? tags?.[0]?.clusterId,
    isRollback,
    state: state === 'succeeded' && isRollback ? 'rolled-back' : state,
    subtasks: sortTopologically(subtasks).map(toSubtask),
  };
}

/** Recognizes a rollback that OCP still reports as "execute": subtasks are pending again, and none has succeeded. */
function isRolledBack(subtasks: readonly ApiSubtask[]): boolean {
  const hasSubtaskWithStatus = (status: string) => subtasks.some((subtask) => subtask.status === status);
  return hasSubtaskWithStatus('PENDING') && !hasSubtaskWithStatus('SUCCESSFUL');
}

function toSubtask({ tags = [], timeout: timeoutSeconds, ...record }: ApiSubtask): Subtask {
  // Only a subtask that works on a single host gets a `host`.
  const [host, ...otherHosts] = tags.flatMap(({ svrIp }) => svrIp ?? []);
  return {
    ...record,
    ...(record.status === 'DISREGARDED' && { status: 'SUCCESSFUL' }),
    timeoutSeconds,
    host: otherHosts.length === 0 ? host : undefined,
    failureKind: record.status === 'FAILED' ? guessFromText(record.name)?.kind : undefined,
  };
}

/**
 * Sorts each subtask after its upstreams. Neither `seriesId` nor OCP's array order reflects execution
 * order.
 */
function sortTopologically(subtasks: readonly ApiSubtask[]): readonly ApiSubtask[] {
  const visited = new Set<ApiSubtask>();
  const ordered: ApiSubtask[] = [];
  const visit = (subtask: ApiSubtask) => {
    if (visited.has(subtask)) return;
    visited.add(subtask);
    subtasks.filter(({ id }) => subtask.upstreams.includes(id)).forEach(visit);
    ordered.push(subtask);
  };
  subtasks.toSorted((a, b) => a.parallelIdx - b.parallelIdx).forEach(visit);
  return ordered;
}

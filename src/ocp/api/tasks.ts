/**
 * Starts move-outs, and reads and controls OCP's tasks. The pages about tasks that are named below are in
 * https://github.com/oceanbase/ocp-doc/tree/V4.2.2/en-US/1900.reference-guide/200.api-reference/1100.task-management
 */
import * as z from 'zod';
import { mayBelongToCluster, type Subtask, type Task } from '../../domain/cluster/task.ts';
import type { MoveOutParams } from '../../domain/preflight/cluster-plan.ts';
import { sortBy } from '../../lib/sorting.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import { guessFromText } from '../error-classifier.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { createResponseMasker } from '../http/response.ts';
import { fetchFirstPage } from '../pagination.ts';
import { type ApiSubtask, type ApiTask, normalizedTaskSchema } from '../schemas.ts';
import { parseSubtaskFailure } from './subtask-log.ts';

const TASKS_PATH = '/api/v2/tasks/instances';

/** A subtask that has not run may have no log yet. */
const subtaskLogSchema = z.object({ log: z.string() }).catch({ log: '' });

type TaskApi = Pick<
  OcpClient,
  | 'moveOut'
  | 'listTasks'
  | 'fetchTask'
  | 'fetchSubtaskFailure'
  | 'retryTask'
  | 'skipSubtask'
  | 'rollBackTask'
  | 'abortTask'
>;

export function createTaskApi(api: OcpHttpClient, hasMoveOutOptions: () => Promise<boolean>): TaskApi {
  /** The response is ignored, because the next observation of the task shows the effect. */
  async function postTaskAction(path: string): Promise<void> {
    await api.post(`${TASKS_PATH}/${path}`, z.unknown());
  }

  return {
    /**
     * See "Move out an OceanBase cluster":
     * https://github.com/oceanbase/ocp-doc/blob/39f7e29fcb574e776b0976fd7722e88fd989cf23/en-US/1900.reference-guide/200.api-reference/500.cluster-management/710.move-out-an-ob-cluster.md
     */
    async moveOut(clusterId: number, params: MoveOutParams) {
      // The default of `deleteHost` is undocumented, and true would also delete the hosts that must stay.
      const basicBody = { deleteHost: false };
      const bodyWithOptions = {
        ...basicBody,
        deleteHostIds: params.deleteHostIds,
        skipOperationHostIds: params.skipHostIds,
        retainClusterInfo: params.keepClusterInfo === true,
      };

      const body = (await hasMoveOutOptions()) ? bodyWithOptions : basicBody;
      return toTask(await api.post(`/api/v2/ob/clusters/${clusterId}/moveOut`, normalizedTaskSchema, body));
    },

    /** See "Query tasks". */
    async listTasks(clusterId: number) {
      // Only the newest page is fetched, because a cluster may have thousands of tasks.
      const newestPage = await fetchFirstPage(api, TASKS_PATH, normalizedTaskSchema, {
        clusterId,
        sort: 'id,desc',
        size: 50,
      });

      const tasks = newestPage.map(toTask).filter((task) => mayBelongToCluster(task, clusterId));
      return sortBy(tasks, ({ id }) => -id);
    },

    /** See "Query details about a task". */
    async fetchTask(taskId: number) {
      const data = await api.find(`${TASKS_PATH}/${taskId}`, normalizedTaskSchema);
      return data && toTask(data);
    },

    /** See "Query logs of a subtask instance". */
    async fetchSubtaskFailure(taskId: number, subtaskId: number, secrets: readonly string[] = []) {
      const { log } = await api.get(`${TASKS_PATH}/${taskId}/subtasks/${subtaskId}/log`, subtaskLogSchema);
      return parseSubtaskFailure(log, createResponseMasker(api.connection, secrets));
    },

    /** See "Retry a task". */
    retryTask: (taskId: number) => postTaskAction(`${taskId}/retry`),

    /** See "Skip a subtask". */
    skipSubtask: (taskId: number, subtaskId: number) =>
      postTaskAction(`${taskId}/subtasks/${subtaskId}/skip`),

    /** See "Roll back a task". */
    rollBackTask: (taskId: number) => postTaskAction(`${taskId}/rollback`),

    /** No page describes this endpoint. OCP documents aborting only for its console. */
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

/** Converts OCP's record of a task to a domain `Task`, whose subtasks are in the order in which they run. */
export function toTask({ operation, subtasks, cluster, tags, ...record }: ApiTask): Task {
  // OCP reports a finished rollback as SUCCESSFUL, which must not be mistaken for a task that did its work.
  const reportedState = TASK_STATES[record.status] ?? 'unknown';
  const isSuccessful = reportedState === 'succeeded';
  const isRollback = operation === 'ROLLBACK' || (isSuccessful && isRolledBack(subtasks));

  return {
    ...record,
    clusterId: record.clusterId ?? cluster?.id ?? tags?.[0]?.clusterId,
    isRollback,
    state: isSuccessful && isRollback ? 'rolled-back' : reportedState,
    subtasks: sortTopologically(subtasks).map(toSubtask),
  };
}

/** Recognizes a rollback that OCP still reports as "execute": subtasks are pending again, and none has succeeded. */
function isRolledBack(subtasks: readonly ApiSubtask[]): boolean {
  const hasSubtaskWithStatus = (status: string) => subtasks.some((subtask) => subtask.status === status);
  return hasSubtaskWithStatus('PENDING') && !hasSubtaskWithStatus('SUCCESSFUL');
}

function toSubtask({ tags = [], timeout: timeoutSeconds, ...record }: ApiSubtask): Subtask {
  const [host, ...otherHosts] = tags.flatMap(({ svrIp }) => svrIp ?? []);
  return {
    ...record,
    status: record.status === 'DISREGARDED' ? 'SUCCESSFUL' : record.status,
    timeoutSeconds,
    host: otherHosts.length === 0 ? host : undefined,
    failureKind: record.status === 'FAILED' ? guessFromText(record.name)?.kind : undefined,
  };
}

/** Sorts each subtask after its upstreams. Neither `seriesId` nor OCP's array order reflects execution order. */
function sortTopologically(subtasks: readonly ApiSubtask[]): readonly ApiSubtask[] {
  const visited = new Set<ApiSubtask>();
  const ordered: ApiSubtask[] = [];

  function addAfterUpstreams(subtask: ApiSubtask): void {
    if (visited.has(subtask)) return;
    visited.add(subtask);

    const upstreams = subtasks.filter(({ id }) => subtask.upstreams.includes(id));
    for (const upstream of upstreams) addAfterUpstreams(upstream);
    ordered.push(subtask);
  }

  for (const subtask of sortBy(subtasks, ({ parallelIdx }) => parallelIdx)) addAfterUpstreams(subtask);
  return ordered;
}

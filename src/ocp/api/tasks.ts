/** Starts move-outs, and reads and controls OCP's tasks. */
import { z } from 'zod';
import { mayBelongToCluster, type Subtask, type Task } from '../../domain/cluster/task.ts';
import { createMasker } from '../../lib/redaction.ts';
import type { MoveOutParams } from '../../ports/ocp-client.ts';
import { guessFromText } from '../error-classifier.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { parseList } from '../pagination.ts';
import { type ApiSubtask, type ApiTask, normalizedTaskSchema, parseResponse } from '../schemas.ts';

const TASKS_PATH = '/api/v2/tasks/instances';

/** A subtask that has not run may have no log yet. */
const subtaskLogSchema = z.object({ log: z.string() }).catch({ log: '' });

export function createTaskApi(api: OcpHttpClient, hasOptions: () => Promise<boolean>) {
  const taskIn = (data: unknown): Task => toTask(parseResponse(api, TASKS_PATH, normalizedTaskSchema, data));
  // The answer is not used: the next look at the task shows what has happened.
  const steer = async (path: string) => void (await api.post(`${TASKS_PATH}/${path}`));
  return {
    async moveOut(clusterId: number, order: MoveOutParams) {
      const options = {
        deleteHostIds: order.deleteHostIds,
        skipOperationHostIds: order.skipHostIds,
        retainClusterInfo: order.keepClusterInfo === true,
      };
      // The default of `deleteHost` is not documented, and true would delete all.
      const body = (await hasOptions()) ? options : { deleteHost: false };
      return taskIn(await api.post(`/api/v2/ob/clusters/${clusterId}/moveOut`, body));
    },
    async listTasks(clusterId: number) {
      // The rest may be thousands.
      const newest = await api.get(TASKS_PATH, { clusterId, sort: 'id,desc', page: 1, size: 50 });
      return parseList(api, TASKS_PATH, normalizedTaskSchema, newest)
        .map(toTask)
        .filter((task) => mayBelongToCluster(task, clusterId))
        .toSorted((a, b) => b.id - a.id);
    },
    async fetchTask(taskId: number) {
      const data = await api.find(`${TASKS_PATH}/${taskId}`);
      return data === undefined ? undefined : taskIn(data);
    },
    async fetchSubtaskFailure(taskId: number, subtaskId: number, secrets: readonly string[] = []) {
      const { log } = subtaskLogSchema.parse(
        await api.get(`${TASKS_PATH}/${taskId}/subtasks/${subtaskId}/log`),
      );
      const message = extractFailureReason(log, createMasker(secrets));
      return message === undefined ? undefined : { message, ...guessFromText(message) };
    },
    retryTask: (taskId: number) => steer(`${taskId}/retry`),
    skipSubtask: (taskId: number, subtaskId: number) => steer(`${taskId}/subtasks/${subtaskId}/skip`),
    rollBackTask: (taskId: number) => steer(`${taskId}/rollback`),
    abortTask: (taskId: number) => steer(`${taskId}/abort`),
  };
}

/** The context in a subtask's log, which may hold passwords. It may have several lines, so it ends at the next line with a time. */
const LOG_CONTEXT_PATTERN = /^.*\bcontext=Context\([\s\S]*?(?=^\d{4}-|^####|(?![\s\S]))/gm;
const LOG_SECRET_PATTERN =
  /((?:password|passwd|pwd|secret|access_?key)\w*["']?\s*[=:]\s*|\s-p(?=\S))(?:"[^"]*"|'[^']*'|\\.|[^\s,;)}\]])+/gi;
/** What may follow the reason: places in OCP's program, and its note that the subtask has failed. */
const LOG_NOISE_PATTERN = /^\s*(at |\.\.\. \d+ more|$)|\bSet state for subtask: |^####/;
/** Time, level, thread and class. */
const LOG_PREFIX_PATTERN = /^\d{4}-\d\d-\d\d[T ]\S+\s+(?:[A-Z]+\s+)?(?:\d+ --- \[.*?\] \S+ *: )?/;

function extractFailureReason(log: string, mask: (text: string) => string): string | undefined {
  const lines = mask(log.replace(LOG_CONTEXT_PATTERN, '')).replace(LOG_SECRET_PATTERN, '$1***').split('\n');
  const last = lines.findLast((line) => !LOG_NOISE_PATTERN.test(line));
  return last?.trim().replace(LOG_PREFIX_PATTERN, '').slice(0, 300);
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
  const isAny = (status: string) => subtasks.some((subtask) => subtask.status === status);
  return isAny('PENDING') && !isAny('SUCCESSFUL');
}

function toSubtask({ tags = [], timeout: limitS, ...record }: ApiSubtask): Subtask {
  // Only a subtask that works on a single host gets a `host`.
  const [host, ...others] = tags.flatMap(({ svrIp }) => svrIp ?? []);
  return {
    ...record,
    ...(record.status === 'DISREGARDED' && { status: 'SUCCESSFUL', operation: 'SKIP' }),
    limitS,
    host: others.length === 0 ? host : undefined,
    failureKind: record.status === 'FAILED' ? guessFromText(record.name)?.kind : undefined,
  };
}

/** Each after its upstreams: neither `seriesId` nor OCP's array has the order of running. */
function sortTopologically(subtasks: readonly ApiSubtask[]): readonly ApiSubtask[] {
  const seen = new Set<ApiSubtask>();
  const ordered: ApiSubtask[] = [];
  const place = (one: ApiSubtask) => {
    if (seen.has(one)) return;
    seen.add(one);
    subtasks.filter(({ id }) => one.upstreams.includes(id)).forEach(place);
    ordered.push(one);
  };
  subtasks.toSorted((a, b) => a.parallelIdx - b.parallelIdx).forEach(place);
  return ordered;
}

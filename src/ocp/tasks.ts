/** Starts move-outs, and reads and controls OCP's tasks. */
import { z } from 'zod';
import { maskerOf } from '../monitoring/log.ts';
import { isTaskOf, type Subtask, type Task } from '../request/cluster.ts';
import type { MoveOutOrder } from '../run/ocp-port.ts';
import type { OcpApi } from './api.ts';
import { guessFromText } from './error-classifier.ts';
import { anyTask, bareList, readRecord, type SubtaskRecord, type TaskRecord } from './records.ts';

const TASKS = '/api/v2/tasks/instances';

/** A subtask that has not run may have no log yet. */
const logAnswer = z.object({ log: z.string() }).catch({ log: '' });

export function taskCalls(api: OcpApi, hasOptions: () => Promise<boolean>) {
  const taskIn = (data: unknown): Task => toTask(readRecord(api, TASKS, anyTask, data));
  // The answer is not used: the next look at the task shows what has happened.
  const steer = async (path: string) => void (await api.post(`${TASKS}/${path}`));
  return {
    async moveOut(clusterId: number, order: MoveOutOrder) {
      const options = {
        deleteHostIds: order.deleteHostIds,
        skipOperationHostIds: order.skipHostIds,
        retainClusterInfo: order.keepClusterInfo === true,
      };
      // The default of `deleteHost` is not documented, and true would delete all.
      const body = (await hasOptions()) ? options : { deleteHost: false };
      return taskIn(await api.post(`/api/v2/ob/clusters/${clusterId}/moveOut`, body));
    },
    async tasksOf(clusterId: number) {
      // The rest may be thousands.
      const newest = await api.get(TASKS, { clusterId, sort: 'id,desc', page: 1, size: 50 });
      return bareList(api, TASKS, anyTask, newest)
        .map(toTask)
        .filter((task) => isTaskOf(task, clusterId))
        .toSorted((a, b) => b.id - a.id);
    },
    async readTask(taskId: number) {
      const data = await api.find(`${TASKS}/${taskId}`);
      return data === undefined ? undefined : taskIn(data);
    },
    async whySubtaskFailed(taskId: number, subtaskId: number, secrets: readonly string[] = []) {
      const { log } = logAnswer.parse(await api.get(`${TASKS}/${taskId}/subtasks/${subtaskId}/log`));
      const message = reasonIn(log, maskerOf(secrets));
      return message === undefined ? undefined : { message, ...guessFromText(message) };
    },
    retryTask: (taskId: number) => steer(`${taskId}/retry`),
    skipSubtask: (taskId: number, subtaskId: number) => steer(`${taskId}/subtasks/${subtaskId}/skip`),
    rollBackTask: (taskId: number) => steer(`${taskId}/rollback`),
    abortTask: (taskId: number) => steer(`${taskId}/abort`),
  };
}

/** The context in a subtask's log, which may hold passwords. It may have several lines, so it ends at the next line with a time. */
const CONTEXT = /^.*\bcontext=Context\([\s\S]*?(?=^\d{4}-|^####|(?![\s\S]))/gm;
const SECRETS =
  /((?:password|passwd|pwd|secret|access_?key)\w*["']?\s*[=:]\s*|\s-p(?=\S))(?:"[^"]*"|'[^']*'|\\.|[^\s,;)}\]])+/gi;
/** What may follow the reason: places in OCP's program, and its note that the subtask has failed. */
const NOISE = /^\s*(at |\.\.\. \d+ more|$)|\bSet state for subtask: |^####/;
/** Time, level, thread and class. */
const LINE_HEAD = /^\d{4}-\d\d-\d\d[T ]\S+\s+(?:[A-Z]+\s+)?(?:\d+ --- \[.*?\] \S+ *: )?/;

function reasonIn(log: string, mask: (text: string) => string): string | undefined {
  const lines = mask(log.replace(CONTEXT, '')).replace(SECRETS, '$1***').split('\n');
  const last = lines.findLast((line) => !NOISE.test(line));
  return last?.trim().replace(LINE_HEAD, '').slice(0, 300);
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

export function toTask({ operation, subtasks, cluster, tags, ...record }: TaskRecord): Task {
  const state = TASK_STATES[record.status] ?? 'unknown';
  const isRollback = operation === 'ROLLBACK' || (state === 'succeeded' && hasDoneNothing(subtasks));
  return {
    ...record,
    clusterId: record.clusterId ?? cluster?.id ?? tags?.[0]?.clusterId,
    isRollback,
    state: state === 'succeeded' && isRollback ? 'rolled-back' : state,
    subtasks: inOrder(subtasks).map(toSubtask),
  };
}

/** Recognizes a rollback that OCP still reports as "execute": subtasks are pending again, and none has succeeded. */
function hasDoneNothing(subtasks: readonly SubtaskRecord[]): boolean {
  const isAny = (status: string) => subtasks.some((subtask) => subtask.status === status);
  return isAny('PENDING') && !isAny('SUCCESSFUL');
}

function toSubtask({ tags = [], timeout: limitS, ...record }: SubtaskRecord): Subtask {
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
function inOrder(subtasks: readonly SubtaskRecord[]): readonly SubtaskRecord[] {
  const seen = new Set<SubtaskRecord>();
  const ordered: SubtaskRecord[] = [];
  const place = (one: SubtaskRecord) => {
    if (seen.has(one)) return;
    seen.add(one);
    subtasks.filter(({ id }) => one.upstreams.includes(id)).forEach(place);
    ordered.push(one);
  };
  subtasks.toSorted((a, b) => a.parallelIdx - b.parallelIdx).forEach(place);
  return ordered;
}

/**
 * The states of a task and its subtasks, as pure functions on the task's record:
 * - A subtask runs when all its upstreams are over, at most ten at once, and becomes SUCCESSFUL or FAILED. A failed one
 *   does not stop those that do not depend on it; when nothing runs any more, one failed subtask makes the task FAILED.
 * - Retry takes a FAILED task; all its FAILED subtasks run again, in the direction in which the task went.
 * - Skip takes one FAILED subtask: it is DISREGARDED, or undone (PENDING) when it failed in a rollback.
 * - Rollback takes a FAILED task unless it is prohibited, and goes backwards: what is undone is PENDING again. A finished
 *   rollback is a SUCCESSFUL task with the operation ROLLBACK.
 * - Abort ends a RUNNING or FAILED task for good.
 */

import { createOcpRejection } from '../errors.ts';
import type { SimulatedSubtask, SimulatedTask } from '../state/schemas.ts';

/** So many subtasks run at once. */
const MAX_CONCURRENT_SUBTASKS = 10;

/** The task with all its failed subtasks to be run again. Throws OcpFault when OCP refuses that. */
export function applyRetry(task: SimulatedTask): SimulatedTask {
  return resumeTask(task, task.operation === 'ROLLBACK' ? 'ROLLBACK' : 'RETRY');
}

/** The task going backwards. Throws OcpFault when OCP refuses that. */
export function applyRollback(task: SimulatedTask): SimulatedTask {
  const next = resumeTask(task, 'ROLLBACK');
  if (task.operation === 'ROLLBACK')
    throw createOcpRejection('taskStateInvalid', `Task ${task.id} is a rollback; it can be retried.`);
  if (task.prohibitRollback)
    throw createOcpRejection('rollbackProhibited', `Task ${task.id} cannot be rolled back.`);
  return next;
}

/** The task with one failed subtask passed over. Throws OcpFault when OCP refuses that. */
export function applySkip(task: SimulatedTask, subtaskId: number): SimulatedTask {
  const { status } = requireSubtask(task, subtaskId);
  if (status !== 'FAILED')
    throw createOcpRejection(
      'taskStateInvalid',
      `Subtask ${subtaskId} is ${status}; only a failed one can be skipped.`,
    );
  const passed = task.operation === 'ROLLBACK' ? 'PENDING' : 'DISREGARDED';
  return { ...withSubtask(task, subtaskId, { status: passed, operation: 'SKIP' }), status: 'RUNNING' };
}

/** The task given up as it is, at `now` (as OCP writes times). Throws OcpFault when OCP refuses that. */
export function applyAbort(task: SimulatedTask, now: string): SimulatedTask {
  if (task.status !== 'RUNNING' && task.status !== 'FAILED')
    throw createOcpRejection('taskStateInvalid', `Task ${task.id} is ${task.status}; it cannot be aborted.`);
  const subtasks = task.subtasks.map((subtask) =>
    isActive(subtask) ? { ...subtask, status: 'ABORTED', finishTime: now } : subtask,
  );
  return { ...task, subtasks, status: 'ABORTED', finishTime: now };
}

function requireSubtask(task: SimulatedTask, subtaskId: number): SimulatedSubtask {
  const subtask = task.subtasks.find(({ id }) => id === subtaskId);
  if (subtask === undefined)
    throw createOcpRejection('notFound', `Task ${task.id} has no subtask ${subtaskId}.`);
  return subtask;
}

/** The task after one of its running subtasks came to its end at `now` (as OCP writes times). */
export function finishSubtask(
  task: SimulatedTask,
  subtaskId: number,
  ok: boolean,
  now: string,
): SimulatedTask {
  const done = task.operation === 'ROLLBACK' ? 'PENDING' : 'SUCCESSFUL';
  return withSubtask(task, subtaskId, { status: ok ? done : 'FAILED', finishTime: now });
}

/** The task one beat further: what may run is started, and when nothing runs the task ends. `started` are those that now run. */
export function startRunnableSubtasks(
  task: SimulatedTask,
  now: string,
): { task: SimulatedTask; started: readonly number[] } {
  if (task.status !== 'RUNNING') return { task, started: [] };
  const running = task.subtasks.filter(({ status }) => status === 'RUNNING').length;
  const started = listRunnableSubtaskIds(task).slice(0, MAX_CONCURRENT_SUBTASKS - running);
  const subtasks = task.subtasks.map((subtask) =>
    started.includes(subtask.id) ? startSubtask(subtask, task, now) : subtask,
  );
  if (subtasks.some(isActive)) return { task: { ...task, subtasks }, started };
  const status = subtasks.some((subtask) => subtask.status === 'FAILED') ? 'FAILED' : 'SUCCESSFUL';
  return { task: { ...task, subtasks, status, finishTime: now }, started };
}

function resumeTask(task: SimulatedTask, operation: string): SimulatedTask {
  if (task.status !== 'FAILED')
    throw createOcpRejection(
      'taskStateInvalid',
      `Task ${task.id} is ${task.status}; it must have failed for that.`,
    );
  const subtasks = task.subtasks.map((subtask) =>
    subtask.status === 'FAILED' ? { ...subtask, status: 'READY', operation } : subtask,
  );
  return { ...task, subtasks, status: 'RUNNING', operation, finishTime: undefined };
}

/** The subtasks for which nothing has to be awaited any more. */
function listRunnableSubtaskIds({ subtasks, operation }: SimulatedTask): readonly number[] {
  const idsIn = (...states: readonly string[]) =>
    new Set(subtasks.filter(({ status }) => states.includes(status)).map(({ id }) => id));
  const [over, pending] = [idsIn('SUCCESSFUL', 'DISREGARDED'), idsIn('PENDING')];
  const isDue = ({ id, upstreams, downstreams }: SimulatedSubtask) =>
    operation === 'ROLLBACK'
      ? over.has(id) && downstreams.every((one) => pending.has(one))
      : pending.has(id) && upstreams.every((one) => over.has(one));
  return subtasks.filter((one) => one.status === 'READY' || isDue(one)).map(({ id }) => id);
}

/** The start time is that of the first run, as OCP reckons durations. */
function startSubtask(subtask: SimulatedSubtask, task: SimulatedTask, now: string): SimulatedSubtask {
  const runTime = subtask.runTime + 1;
  const startTime = subtask.startTime ?? now;
  const operation = task.operation === 'ROLLBACK' ? 'ROLLBACK' : subtask.operation;
  return { ...subtask, status: 'RUNNING', operation, runTime, startTime, finishTime: undefined };
}

function isActive({ status }: SimulatedSubtask): boolean {
  return status === 'READY' || status === 'RUNNING';
}

function withSubtask(
  task: SimulatedTask,
  subtaskId: number,
  patch: Partial<SimulatedSubtask>,
): SimulatedTask {
  const subtasks = task.subtasks.map((subtask) =>
    subtask.id === subtaskId ? { ...subtask, ...patch } : subtask,
  );
  return { ...task, subtasks };
}

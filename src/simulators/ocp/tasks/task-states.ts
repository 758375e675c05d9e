/**
 * The state transitions of a task and its subtasks, as pure functions on the task record.
 *
 * - A subtask runs once all its upstreams have finished, and becomes SUCCESSFUL or FAILED. A failure does
 *   not stop independent subtasks. When nothing is left to run, any failed subtask makes the task FAILED.
 * - Retry reruns all FAILED subtasks of a FAILED task, in the task's current direction.
 * - Skip marks one FAILED subtask as DISREGARDED, or as undone (PENDING) during a rollback.
 * - Rollback runs a FAILED task in reverse, unless that is prohibited. Undone subtasks become PENDING
 *   again. A finished rollback is a SUCCESSFUL task with the operation ROLLBACK.
 * - Abort permanently ends a RUNNING or FAILED task.
 *
 * Every `now` parameter is an OCP timestamp.
 */

import { createOcpRejection } from '../errors.ts';
import type { SimulatedSubtask, SimulatedTask } from '../state/schemas.ts';

const MAX_CONCURRENT_SUBTASKS = 10;

/** Queues all failed subtasks to run again. Throws `OcpError` unless the task has failed. */
export function applyRetry(task: SimulatedTask): SimulatedTask {
  return resumeTask(task, task.operation === 'ROLLBACK' ? 'ROLLBACK' : 'RETRY');
}

/** Starts rolling back a failed task. Throws `OcpError` if the task cannot be rolled back. */
export function applyRollback(task: SimulatedTask): SimulatedTask {
  const next = resumeTask(task, 'ROLLBACK');
  if (task.operation === 'ROLLBACK') {
    throw createOcpRejection('taskStateInvalid', `Task ${task.id} is a rollback; it can be retried.`);
  }
  if (task.prohibitRollback) {
    throw createOcpRejection('rollbackProhibited', `Task ${task.id} cannot be rolled back.`);
  }
  return next;
}

/** Skips a subtask and resumes the task. Throws `OcpError` unless the subtask has failed. */
export function applySkip(task: SimulatedTask, subtaskId: number): SimulatedTask {
  const { status } = requireSubtask(task, subtaskId);
  if (status !== 'FAILED') {
    throw createOcpRejection(
      'taskStateInvalid',
      `Subtask ${subtaskId} is ${status}; only a failed one can be skipped.`,
    );
  }
  const skippedStatus = task.operation === 'ROLLBACK' ? 'PENDING' : 'DISREGARDED';
  return { ...withSubtask(task, subtaskId, { status: skippedStatus, operation: 'SKIP' }), status: 'RUNNING' };
}

/** Aborts a task without undoing anything. Throws `OcpError` unless it is running or has failed. */
export function applyAbort(task: SimulatedTask, now: string): SimulatedTask {
  if (task.status !== 'RUNNING' && task.status !== 'FAILED') {
    throw createOcpRejection('taskStateInvalid', `Task ${task.id} is ${task.status}; it cannot be aborted.`);
  }
  const subtasks = task.subtasks.map((subtask) =>
    isActive(subtask) ? { ...subtask, status: 'ABORTED', finishTime: now } : subtask,
  );
  return { ...task, subtasks, status: 'ABORTED', finishTime: now };
}

function requireSubtask(task: SimulatedTask, subtaskId: number): SimulatedSubtask {
  const subtask = task.subtasks.find(({ id }) => id === subtaskId);
  if (subtask === undefined) {
    throw createOcpRejection('notFound', `Task ${task.id} has no subtask ${subtaskId}.`);
  }
  return subtask;
}

/** Records the result of a running subtask. */
export function finishSubtask(
  task: SimulatedTask,
  subtaskId: number,
  ok: boolean,
  now: string,
): SimulatedTask {
  const successStatus = task.operation === 'ROLLBACK' ? 'PENDING' : 'SUCCESSFUL';
  return withSubtask(task, subtaskId, { status: ok ? successStatus : 'FAILED', finishTime: now });
}

/** Starts the runnable subtasks and returns their IDs. Finishes the task if no subtask is active. */
export function startRunnableSubtasks(
  task: SimulatedTask,
  now: string,
): { task: SimulatedTask; started: readonly number[] } {
  if (task.status !== 'RUNNING') return { task, started: [] };
  const runningCount = task.subtasks.filter(({ status }) => status === 'RUNNING').length;
  const started = listRunnableSubtaskIds(task).slice(0, MAX_CONCURRENT_SUBTASKS - runningCount);
  const subtasks = task.subtasks.map((subtask) =>
    started.includes(subtask.id) ? startSubtask(subtask, task, now) : subtask,
  );
  if (subtasks.some(isActive)) return { task: { ...task, subtasks }, started };
  const status = subtasks.some((subtask) => subtask.status === 'FAILED') ? 'FAILED' : 'SUCCESSFUL';
  return { task: { ...task, subtasks, status, finishTime: now }, started };
}

function resumeTask(task: SimulatedTask, operation: string): SimulatedTask {
  if (task.status !== 'FAILED') {
    throw createOcpRejection(
      'taskStateInvalid',
      `Task ${task.id} is ${task.status}; it must have failed for that.`,
    );
  }
  const subtasks = task.subtasks.map((subtask) =>
    subtask.status === 'FAILED' ? { ...subtask, status: 'READY', operation } : subtask,
  );
  return { ...task, subtasks, status: 'RUNNING', operation, finishTime: undefined };
}

/** Lists the subtasks that are queued for a retry or whose dependencies have finished. */
function listRunnableSubtaskIds({ subtasks, operation }: SimulatedTask): readonly number[] {
  const getIdsWithStatus = (...statuses: readonly string[]) =>
    new Set(subtasks.filter(({ status }) => statuses.includes(status)).map(({ id }) => id));
  const finishedIds = getIdsWithStatus('SUCCESSFUL', 'DISREGARDED');
  const pendingIds = getIdsWithStatus('PENDING');
  const isUnblocked = ({ id, upstreams, downstreams }: SimulatedSubtask) =>
    operation === 'ROLLBACK'
      ? finishedIds.has(id) && downstreams.every((dependencyId) => pendingIds.has(dependencyId))
      : pendingIds.has(id) && upstreams.every((dependencyId) => finishedIds.has(dependencyId));
  return subtasks.filter((subtask) => subtask.status === 'READY' || isUnblocked(subtask)).map(({ id }) => id);
}

/** Marks a subtask as running. A rerun keeps the first start time, as in OCP. */
function startSubtask(subtask: SimulatedSubtask, task: SimulatedTask, now: string): SimulatedSubtask {
  const startTime = subtask.startTime ?? now;
  const operation = task.operation === 'ROLLBACK' ? 'ROLLBACK' : subtask.operation;
  return { ...subtask, status: 'RUNNING', operation, startTime, finishTime: undefined };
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

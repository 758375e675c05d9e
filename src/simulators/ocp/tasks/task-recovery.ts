import { createOcpRejection } from '../errors.ts';
import type { SimulatedTask } from '../state/schemas.ts';
import {
  findStoredTask,
  type OcpSimulatorState,
  type StoredTask,
  type TaskChange,
  withTask,
} from '../state/state.ts';

/** Returns a stored task. Throws `OcpError` if it does not exist. */
export function requireTask(state: OcpSimulatorState, taskId: number): StoredTask {
  const task = findStoredTask(state, taskId);
  if (task === undefined) throw createOcpRejection('taskNotFound', `There is no task ${taskId}.`);
  return task;
}

/** Applies a retry, skip, rollback or abort to a task. Throws `OcpError` if that is not allowed. */
export function applyTaskAction(
  state: OcpSimulatorState,
  taskId: number,
  action: (task: SimulatedTask) => SimulatedTask,
): TaskChange {
  const record = action(requireTask(state, taskId).record);
  return [withTask(state, taskId, { record }), record];
}

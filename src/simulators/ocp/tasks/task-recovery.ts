import { createOcpRejection } from '../errors.ts';
import type { SimulatedTask } from '../state/schemas.ts';
import {
  findStoredTask,
  type OcpSimulatorState,
  type StoredTask,
  type TaskChange,
  withTask,
} from '../state/state.ts';

/** Throws OcpFault when OCP has no such task. */
export function requireTask(state: OcpSimulatorState, taskId: number): StoredTask {
  const task = findStoredTask(state, taskId);
  if (task === undefined) throw createOcpRejection('taskNotFound', `There is no task ${taskId}.`);
  return task;
}

/** What people do to a task. Throws OcpFault when OCP refuses. */
export function applyTaskAction(
  state: OcpSimulatorState,
  taskId: number,
  steer: (task: SimulatedTask) => SimulatedTask,
): TaskChange {
  const record = steer(requireTask(state, taskId).record);
  return [withTask(state, taskId, { record }), record];
}

/**
 * The task that sets up a cluster's backup strategy. In the samples of OCP's API reference, creating a cluster's
 * strategy returns a task, and creating a tenant's does not. The task's name and duration are not documented.
 */

import { formatOcpTime } from '../errors.ts';
import { type SimulatedTask, simulatedTaskSchema } from '../state/schemas.ts';
import type { OcpSimulatorState } from '../state/state.ts';

/** How long the task takes, unless the simulator runs at a faster pace. */
export const STRATEGY_TASK_MS = 1_000;

/** Adds a task that succeeds at `finishesAt`. Its ID is the new state's `lastTaskId`. */
export function withStrategyTask(
  state: OcpSimulatorState,
  clusterId: number,
  finishesAt: Date,
): OcpSimulatorState {
  const task = { id: state.lastTaskId + 1, clusterId, finishTime: formatOcpTime(finishesAt) };
  return { ...state, strategyTasks: [...state.strategyTasks, task], lastTaskId: task.id };
}

/** Returns OCP's record of a strategy's task; `undefined` if no strategy has a task with this ID. */
export function findStrategyTask(state: OcpSimulatorState, id: number, now: Date): SimulatedTask | undefined {
  const task = state.strategyTasks.find((candidate) => candidate.id === id);
  if (task === undefined) return undefined;

  const status = now.getTime() < Date.parse(task.finishTime) ? 'RUNNING' : 'SUCCESSFUL';
  return simulatedTaskSchema.parse({ id, clusterId: task.clusterId, name: 'Create backup strategy', status });
}

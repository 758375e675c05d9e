/** Runs the subtasks of a task in the state of the local OCP: their work, their logs, and what comes next. */
import { MOVE_OUT_HANDLERS, MOVE_OUT_ROLLBACK_HANDLERS } from '../operations/move-out-subtasks.ts';
import { TAKEOVER_HANDLERS, TAKEOVER_ROLLBACK_HANDLERS } from '../operations/takeover-subtasks.ts';
import type { SimulatedSubtask } from '../state/schemas.ts';
import { findStoredTask, type OcpSimulatorState, withTask } from '../state/state.ts';
import { type SubtaskHandler, succeedSubtask } from './subtask-outcome.ts';
import { finishSubtask, startRunnableSubtasks } from './task-states.ts';

const SUBTASK_HANDLERS = { ...MOVE_OUT_HANDLERS, ...TAKEOVER_HANDLERS };
const ROLLBACK_HANDLERS = { ...MOVE_OUT_ROLLBACK_HANDLERS, ...TAKEOVER_ROLLBACK_HANDLERS };
const noopHandler: SubtaskHandler = ({ state }) => succeedSubtask(state, 'nothing to do');

/** A state, and the subtasks that began to run with it. */
export type TaskTickResult = readonly [state: OcpSimulatorState, started: readonly number[]];

/** Starts what may run, or ends the task. `now` is as OCP writes times. */
export function tickTask(state: OcpSimulatorState, taskId: number, now: string): TaskTickResult {
  const stored = findStoredTask(state, taskId);
  if (stored === undefined) return [state, []];
  const { task: record, started } = startRunnableSubtasks(stored.record, now);
  return [withTask(state, taskId, { record }), started];
}

/** Does the work of a running subtask and goes one beat further. */
export function runSubtask(
  state: OcpSimulatorState,
  taskId: number,
  subtaskId: number,
  now: string,
): TaskTickResult {
  const task = findStoredTask(state, taskId);
  const subtask = task?.record.subtasks.find(({ id }) => id === subtaskId);
  if (task === undefined || subtask?.status !== 'RUNNING') return [state, []];
  const actions = task.record.operation === 'ROLLBACK' ? ROLLBACK_HANDLERS : SUBTASK_HANDLERS;
  const outcome = (actions[subtask.name] ?? noopHandler)({ state, task, subtask });
  const noted = withLog(outcome.state, taskId, subtask, `${now} ${outcome.logLine}`);
  const record = finishSubtask(
    findStoredTask(noted, taskId)?.record ?? task.record,
    subtaskId,
    outcome.ok,
    now,
  );
  return tickTask(withTask(noted, taskId, { record }), taskId, now);
}

/** Adds one more run to the log of a subtask, as OCP separates them. */
function withLog(
  state: OcpSimulatorState,
  taskId: number,
  { id, operation }: SimulatedSubtask,
  line: string,
): OcpSimulatorState {
  const logs = findStoredTask(state, taskId)?.logs ?? {};
  const run = `############{${operation}}############\n${line}\n`;
  return withTask(state, taskId, { logs: { ...logs, [id]: `${logs[id] ?? ''}${run}` } });
}

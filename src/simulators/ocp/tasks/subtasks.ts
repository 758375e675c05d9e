/** Advances a simulated task: runs a subtask's handler, records its log, and starts the next subtasks. */
import { MOVE_OUT_HANDLERS, MOVE_OUT_ROLLBACK_HANDLERS } from '../operations/move-out-subtasks.ts';
import { TAKEOVER_HANDLERS, TAKEOVER_ROLLBACK_HANDLERS } from '../operations/takeover-subtasks.ts';
import { findStoredTask, type OcpSimulatorState, withTask } from '../state/state.ts';
import { formatRunLog } from './subtask-log.ts';
import { type SubtaskHandler, succeedSubtask } from './subtask-outcome.ts';
import { finishSubtask, startRunnableSubtasks } from './task-states.ts';

const SUBTASK_HANDLERS = { ...MOVE_OUT_HANDLERS, ...TAKEOVER_HANDLERS };
const ROLLBACK_HANDLERS = { ...MOVE_OUT_ROLLBACK_HANDLERS, ...TAKEOVER_ROLLBACK_HANDLERS };
const noopHandler: SubtaskHandler = ({ state }) => succeedSubtask(state, 'nothing to do');

/** The new state, and the IDs of the subtasks that were just started. */
export type TaskTickResult = readonly [state: OcpSimulatorState, started: readonly number[]];

/** Starts the runnable subtasks, or finishes the task if none is left. */
export function tickTask(state: OcpSimulatorState, taskId: number, now: string): TaskTickResult {
  const stored = findStoredTask(state, taskId);
  if (stored === undefined) return [state, []];
  const { task: record, started } = startRunnableSubtasks(stored.record, now);
  return [withTask(state, taskId, { record }), started];
}

/** Executes a running subtask, records its result, and advances the task. */
export function runSubtask(
  state: OcpSimulatorState,
  taskId: number,
  subtaskId: number,
  now: string,
): TaskTickResult {
  const task = findStoredTask(state, taskId);
  const subtask = task?.record.subtasks.find(({ id }) => id === subtaskId);
  if (task === undefined || subtask?.status !== 'RUNNING') return [state, []];
  const handlers = task.record.operation === 'ROLLBACK' ? ROLLBACK_HANDLERS : SUBTASK_HANDLERS;
  const result = (handlers[subtask.name] ?? noopHandler)({ state, task, subtask });
  const loggedState = withLog(result.state, taskId, subtaskId, formatRunLog(subtask, result, now));
  const record = finishSubtask(
    findStoredTask(loggedState, taskId)?.record ?? task.record,
    subtaskId,
    result.ok,
    now,
  );
  return tickTask(withTask(loggedState, taskId, { record }), taskId, now);
}

/** Appends one run to a subtask's log. */
function withLog(
  state: OcpSimulatorState,
  taskId: number,
  subtaskId: number,
  run: string,
): OcpSimulatorState {
  const logs = findStoredTask(state, taskId)?.logs ?? {};
  return withTask(state, taskId, { logs: { ...logs, [subtaskId]: `${logs[subtaskId] ?? ''}${run}` } });
}

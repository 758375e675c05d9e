/** Runs the tasks of the local OCP in this process: each subtask takes its pace, then its work and its end are stored as one. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Clock } from '../../../ports/runtime.ts';
import { formatOcpTime } from '../errors.ts';
import type { OcpSimulatorState } from '../state/state.ts';
import type { OcpStateStore } from '../state/store.ts';
import { runSubtask, type TaskTickResult, tickTask } from './subtasks.ts';

/** After a failed write the engine tries again after so many milliseconds. */
const WRITE_RETRY_DELAY_MS = 1_000;

/** `paceMs` is how long a subtask takes; `onFault` hears of writes that failed, which are tried again until they succeed. */
export function createTaskRunner(options: {
  readonly store: OcpStateStore;
  readonly clock: Clock;
  readonly subtaskDurationMs: number;
  readonly onWriteError: (error: unknown) => void;
}) {
  const { store, clock, subtaskDurationMs: paceMs, onWriteError: onFault } = options;
  const stopping = new AbortController();
  const working = new Set<Promise<void>>();
  let interrupted = listRunningTasks(store.state());

  /** Ends early when the engine is stopped. */
  async function waited(ms: number): Promise<void> {
    if (ms > 0) await pause(ms, undefined, { signal: stopping.signal }).catch(() => undefined);
  }

  async function apply(
    taskId: number,
    change: (state: OcpSimulatorState, now: string) => TaskTickResult,
  ): Promise<void> {
    while (!stopping.signal.aborted) {
      try {
        const started = await store.update((state) => change(state, formatOcpTime(clock.now())));
        for (const subtaskId of started) begin(taskId, subtaskId);
        return;
      } catch (error) {
        onFault(error);
        await waited(WRITE_RETRY_DELAY_MS);
      }
    }
  }

  function track(work: Promise<void>): void {
    working.add(work);
    void work.finally(() => working.delete(work));
  }

  function begin(taskId: number, subtaskId: number): void {
    track(
      waited(paceMs).then(() => apply(taskId, (state, now) => runSubtask(state, taskId, subtaskId, now))),
    );
  }

  function wake(taskId: number): void {
    track(apply(taskId, (state, now) => tickTask(state, taskId, now)));
  }

  return {
    /** Goes on with a task that may run: a new one, or one that was retried, skipped or rolled back. */
    enqueue: wake,
    /** Goes on with every task that was running when the state was opened. Safe to repeat. */
    resume() {
      for (const { taskId, subtaskIds } of interrupted) {
        for (const subtaskId of subtaskIds) begin(taskId, subtaskId);
        wake(taskId);
      }
      interrupted = [];
    },
    /** Starts nothing more and waits for what is being written. What ran is run again after the next start. */
    async stop() {
      stopping.abort();
      await Promise.all(working);
    },
  };
}

function listRunningTasks(
  state: OcpSimulatorState,
): readonly { taskId: number; subtaskIds: readonly number[] }[] {
  return state.tasks
    .filter(({ record }) => record.status === 'RUNNING')
    .map(({ record }) => ({
      taskId: record.id,
      subtaskIds: record.subtasks.filter(({ status }) => status === 'RUNNING').map(({ id }) => id),
    }));
}

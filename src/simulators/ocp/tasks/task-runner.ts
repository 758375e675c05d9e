/**
 * Runs simulated tasks in the background. Each subtask waits for its duration, and then its effect and its
 * status are saved in a single write.
 */
import { setMaxListeners } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import type { Clock } from '../../../ports/runtime.ts';
import { formatOcpTime } from '../errors.ts';
import type { OcpSimulatorState } from '../state/state.ts';
import type { OcpStateStore } from '../state/store.ts';
import { runSubtask, type TaskTickResult, tickTask } from './subtasks.ts';

const WRITE_RETRY_DELAY_MS = 1_000;

/** Creates the task runner. Failed writes are reported to `onWriteError` and retried until they succeed. */
export function createTaskRunner(options: {
  readonly store: OcpStateStore;
  readonly clock: Clock;
  readonly subtaskDurationMs: number | (() => number);
  readonly onWriteError: (error: unknown) => void;
}) {
  const { store, clock, subtaskDurationMs, onWriteError } = options;
  const stopController = new AbortController();
  // Every running subtask listens to the signal, and Node.js would mistake more than ten for a leak.
  setMaxListeners(0, stopController.signal);
  const pendingWork = new Set<Promise<void>>();
  let interruptedTasks = listRunningTasks(store.state());

  /** Waits for the given time, or until the runner is stopped. */
  async function wait(ms: number): Promise<void> {
    if (ms > 0) await pause(ms, undefined, { signal: stopController.signal }).catch(() => undefined);
  }

  async function applyWithRetry(
    taskId: number,
    change: (state: OcpSimulatorState, now: string) => TaskTickResult,
  ): Promise<void> {
    while (!stopController.signal.aborted) {
      try {
        const started = await store.update((state) => change(state, formatOcpTime(clock.now())));
        for (const subtaskId of started) scheduleSubtask(taskId, subtaskId);
        return;
      } catch (error) {
        onWriteError(error);
        await wait(WRITE_RETRY_DELAY_MS);
      }
    }
  }

  function track(work: Promise<void>): void {
    pendingWork.add(work);
    void work.finally(() => pendingWork.delete(work));
  }

  function scheduleSubtask(taskId: number, subtaskId: number): void {
    track(
      wait(typeof subtaskDurationMs === 'number' ? subtaskDurationMs : subtaskDurationMs()).then(() =>
        applyWithRetry(taskId, (state, now) => runSubtask(state, taskId, subtaskId, now)),
      ),
    );
  }

  function enqueue(taskId: number): void {
    track(applyWithRetry(taskId, (state, now) => tickTask(state, taskId, now)));
  }

  return {
    /** Runs a task that is new or was just retried, skipped or rolled back. */
    enqueue,
    /** Resumes the tasks that were running when the state was loaded. Further calls do nothing. */
    resume() {
      for (const { taskId, subtaskIds } of interruptedTasks) {
        for (const subtaskId of subtaskIds) scheduleSubtask(taskId, subtaskId);
        enqueue(taskId);
      }
      interruptedTasks = [];
    },
    /** Stops the runner and waits for pending writes. Interrupted subtasks run again after the next start. */
    async stop() {
      stopController.abort();
      await Promise.all(pendingWork);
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

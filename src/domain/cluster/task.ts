import type { FailureKind } from '../failure/failure.ts';

/** One step of an OCP task. */
export interface Subtask {
  readonly id: number;
  readonly name: string;
  /** `PENDING`, `READY`, `RUNNING`, `CANCELING`, `FAILED`, `SUCCESSFUL`. */
  readonly status: string;
  /** The address of the host it works on, when it works on one. */
  readonly host?: string | undefined;
  readonly prohibitSkip?: boolean | undefined;
  /** OCP's timeout for the subtask, in seconds. */
  readonly timeoutSeconds?: number | undefined;
  /** The cause of failure that the subtask's name suggests. This is always a guess. */
  readonly failureKind?: FailureKind | undefined;
  readonly startTime?: string | undefined;
  readonly finishTime?: string | undefined;
}

/** An asynchronous job in OCP, such as a move-out or a takeover. */
export interface Task {
  readonly id: number;
  readonly name: string;
  readonly clusterId?: number | undefined;
  /** `aborted` includes canceled tasks and is final. `unknown` is a status that Moveout does not recognize. */
  readonly state: 'running' | 'failed' | 'succeeded' | 'rolled-back' | 'aborted' | 'unknown';
  /** Whether a rollback of the task is running, has finished or has failed. */
  readonly isRollback: boolean;
  readonly status: string;
  readonly prohibitRollback: boolean;
  readonly subtasks: readonly Subtask[];
  readonly startTime?: string | undefined;
  readonly finishTime?: string | undefined;
}

/** Whether a task may belong to the cluster with this ID. Some OCP responses omit the cluster. */
export function mayBelongToCluster({ clusterId }: Pick<Task, 'clusterId'>, id: number): boolean {
  return clusterId === undefined || clusterId === id;
}

/** Returns the first subtask that has not succeeded, if any. */
export function findCurrentSubtask(task: Task | undefined): Subtask | undefined {
  return task?.subtasks.find(({ status }) => status !== 'SUCCESSFUL');
}

/** Applies unless OCP reports both a start time and a time limit for the current subtask. */
const DEFAULT_TIMEOUT_SECONDS = 1_800;

/**
 * Returns since when an unfinished task has been at its current step, if that exceeds the step's time limit.
 *
 * @param notBefore When the migration last changed, for example by a retry. The step is timed from then at the
 * earliest, because a retried subtask may keep its first start time.
 * @returns A time in ISO 8601; `undefined` if the task is not slow.
 */
export function findSlowSince(task: Task, notBefore: string | undefined, now: Date): string | undefined {
  if (task.state !== 'running' && task.state !== 'unknown') return undefined;

  // A subtask that has started is timed from then, against its own limit. Otherwise, the step began when the last
  // subtask finished, and the default limit applies.
  const subtask = findCurrentSubtask(task);
  const progressTimes = [notBefore, task.startTime];
  let limitSeconds = DEFAULT_TIMEOUT_SECONDS;
  if (subtask?.startTime) {
    progressTimes.push(subtask.startTime);
    limitSeconds = subtask.timeoutSeconds ?? DEFAULT_TIMEOUT_SECONDS;
  } else {
    progressTimes.push(...task.subtasks.map(({ finishTime }) => finishTime));
  }

  const sinceMs = Math.max(...progressTimes.map(toEpochMs));
  const isSlow = now.getTime() - sinceMs >= limitSeconds * 1_000;
  return isSlow ? new Date(sinceMs).toISOString() : undefined;
}

/** Parses a time. One that is missing or invalid becomes 0, so that any real time is later. */
function toEpochMs(time: string | undefined): number {
  const epochMs = Date.parse(time ?? '');
  return Number.isNaN(epochMs) ? 0 : epochMs;
}

/** The current or latest task of one of a request's migrations. */
export interface TaskReport {
  readonly migrationIndex: number;
  readonly task?: Task | undefined;
  /** The name of the OCP that runs the task. */
  readonly ocp?: string | undefined;
}

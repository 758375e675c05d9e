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
 * Returns since when an unfinished task has been at its step, if that exceeds the time limit.
 *
 * @param notBefore The time of the migration's last event, because a retried subtask may keep its first start time.
 */
export function findSlowSince(task: Task, notBefore: string | undefined, now: Date): string | undefined {
  if (task.state !== 'running' && task.state !== 'unknown') return undefined;
  const { startTime, timeoutSeconds } = findCurrentSubtask(task) ?? {};
  const stepTimes = startTime ? [startTime] : task.subtasks.map(({ finishTime }) => finishTime);
  const since = Math.max(
    ...[notBefore, task.startTime, ...stepTimes].map((time = '') => Date.parse(time) || 0),
  );
  const limitSeconds = (startTime ? timeoutSeconds : undefined) ?? DEFAULT_TIMEOUT_SECONDS;
  return now.getTime() - since >= limitSeconds * 1_000 ? new Date(since).toISOString() : undefined;
}

/** The current or latest task of one of a request's migrations. */
export interface TaskReport {
  readonly migrationIndex: number;
  readonly task?: Task | undefined;
  /** The name of the OCP that runs the task. */
  readonly ocp?: string | undefined;
}

import type { FailureKind } from '../migration/failure.ts';

export interface Subtask {
  readonly id: number;
  readonly name: string;
  /** `PENDING`, `READY`, `RUNNING`, `CANCELING`, `FAILED`, `SUCCESSFUL`. */
  readonly status: string;
  /** The address of the host it works on, when it works on one. */
  readonly host?: string | undefined;
  readonly runTime?: number | undefined;
  readonly prohibitSkip?: boolean | undefined;
  readonly limitS?: number | undefined;
  /** What its name suggests about its failure. This is always a guess. */
  readonly failureKind?: FailureKind | undefined;
  readonly startTime?: string | undefined;
  readonly finishTime?: string | undefined;
}

export interface Task {
  readonly id: number;
  readonly name: string;
  readonly clusterId?: number | undefined;
  /** `given up`: aborted or cancelled, which is final. `unknown`: a state that Moveout does not know. */
  readonly state: 'running' | 'failed' | 'succeeded' | 'rolled-back' | 'aborted' | 'unknown';
  /** OCP undoes it, has undone it, or failed to. */
  readonly isRollback: boolean;
  readonly status: string;
  readonly prohibitRollback: boolean;
  readonly subtasks: readonly Subtask[];
  readonly startTime?: string | undefined;
  readonly finishTime?: string | undefined;
}

/** Whether a task may belong to that cluster. Some of OCP's answers do not name the cluster. */
export function mayBelongToCluster({ clusterId }: Pick<Task, 'clusterId'>, id: number): boolean {
  return clusterId === undefined || clusterId === id;
}

import type { SimulatedHost } from '../state/schemas.ts';
import { type OcpSimulatorState, storedTaskSchema, type TaskChange, withNewTask } from '../state/state.ts';

interface TaskPlan extends Readonly<Record<string, unknown>> {
  readonly name: string;
  readonly clusterId: number;
  readonly prohibitRollback?: boolean;
  /** Each awaits the one before it. With `hosts` it is a subtask for each of them, and these run in parallel. */
  readonly steps: readonly { readonly name: string; readonly hosts?: readonly SimulatedHost[] }[];
}

/** Begins a task `now`, as OCP writes times. */
export function createTask(
  state: OcpSimulatorState,
  { name, clusterId, steps, prohibitRollback = false, ...order }: TaskPlan,
  now: string,
): TaskChange {
  let id = state.lastSubtaskId;
  const stages = steps
    .map((step) => (step.hosts ?? [undefined]).map((host) => ({ id: ++id, name: step.name, host })))
    .filter((stage) => stage.length > 0);
  const idsOf = (depth: number) => (stages[depth] ?? []).map((one) => one.id);
  const subtasks = stages.flatMap((stage, depth) =>
    stage.map(({ host, ...subtask }) => ({
      ...subtask,
      status: 'PENDING',
      upstreams: idsOf(depth - 1),
      downstreams: idsOf(depth + 1),
      tags: host && [{ hostId: host.id, svrIp: host.innerIpAddress }],
    })),
  );
  const record = {
    id: state.lastTaskId + 1,
    name,
    clusterId,
    status: 'RUNNING',
    startTime: now,
    prohibitRollback,
    subtasks,
  };
  const task = storedTaskSchema.parse({ ...order, record });
  return [withNewTask(state, task), task.record];
}

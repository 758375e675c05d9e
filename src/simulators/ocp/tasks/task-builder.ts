import type { SimulatedHost } from '../state/schemas.ts';
import { type OcpSimulatorState, storedTaskSchema, type TaskChange, withNewTask } from '../state/state.ts';

interface TaskPlan extends Readonly<Record<string, unknown>> {
  readonly name: string;
  readonly clusterId: number;
  readonly prohibitRollback?: boolean;
  /** The steps, which run in order. A step with `hosts` becomes one parallel subtask per host. */
  readonly steps: readonly { readonly name: string; readonly hosts?: readonly SimulatedHost[] }[];
}

/** Adds a running task whose subtasks are all pending. */
export function createTask(
  state: OcpSimulatorState,
  { name, clusterId, steps, prohibitRollback = false, ...taskData }: TaskPlan,
  now: string,
): TaskChange {
  let lastSubtaskId = state.lastSubtaskId;
  const stages = steps
    .map((step) =>
      (step.hosts ?? [undefined]).map((host) => ({ id: ++lastSubtaskId, name: step.name, host })),
    )
    .filter((stage) => stage.length > 0);
  const listStageIds = (stageIndex: number) => (stages[stageIndex] ?? []).map((subtask) => subtask.id);
  const subtasks = stages.flatMap((stage, stageIndex) =>
    stage.map(({ host, ...subtask }) => ({
      ...subtask,
      status: 'PENDING',
      upstreams: listStageIds(stageIndex - 1),
      downstreams: listStageIds(stageIndex + 1),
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
  const task = storedTaskSchema.parse({ ...taskData, record });
  return [withNewTask(state, task), task.record];
}

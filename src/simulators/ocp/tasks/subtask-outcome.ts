import { isOffline } from '../../../domain/cluster/cluster.ts';
import type { SimulatedHost, SimulatedSubtask } from '../state/schemas.ts';
import { type OcpSimulatorState, type StoredTask, withHost } from '../state/state.ts';

/** The result of running a subtask once. If it failed, `message` gives the reason. */
export interface SubtaskResult {
  readonly state: OcpSimulatorState;
  readonly ok: boolean;
  readonly message: string;
}

/** The subtask to run, with its task and the current state. */
export interface SubtaskContext {
  readonly state: OcpSimulatorState;
  readonly task: StoredTask;
  readonly subtask: SimulatedSubtask;
}

/**
 * Does the work of a subtask. It must be repeatable, because an interrupted subtask runs again after a
 * restart.
 */
export type SubtaskHandler = (context: SubtaskContext) => SubtaskResult;

export function succeedSubtask(state: OcpSimulatorState, message: string): SubtaskResult {
  return { state, ok: true, message };
}

export function failSubtask(state: OcpSimulatorState, message: string): SubtaskResult {
  return { state, ok: false, message };
}

/** Simulates contacting a host. This fails if the host is offline or is set to go down now. */
export function contactHost(state: OcpSimulatorState, host: SimulatedHost): SubtaskResult {
  const { behavior } = state;
  const isReachable = !isOffline(host) && host.goesDown !== true && !behavior.losesHost;
  if (isReachable) return succeedSubtask(state, 'the host is reachable');
  const next = withHost(state, host.id, { status: 'OFFLINE', goesDown: undefined });
  return failSubtask(
    { ...next, behavior: { ...behavior, losesHost: false } },
    `${host.name} is not responding`,
  );
}

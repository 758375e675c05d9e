import { isOffline } from '../../../domain/cluster/cluster.ts';
import type { SimulatedHost, SimulatedSubtask } from '../state/schemas.ts';
import { type OcpSimulatorState, type StoredTask, withHost } from '../state/state.ts';

/** The end of one run. `line` is for the log: it says why it failed. */
export interface SubtaskResult {
  readonly state: OcpSimulatorState;
  readonly ok: boolean;
  readonly logLine: string;
}

/** Where a subtask runs. */
export interface SubtaskContext {
  readonly state: OcpSimulatorState;
  readonly task: StoredTask;
  readonly subtask: SimulatedSubtask;
}

/** May be repeated: a subtask that ran when the process died is run again. */
export type SubtaskHandler = (at: SubtaskContext) => SubtaskResult;

export function succeedSubtask(state: OcpSimulatorState, line: string): SubtaskResult {
  return { state, ok: true, logLine: `INFO ${line}` };
}

export function failSubtask(state: OcpSimulatorState, line: string): SubtaskResult {
  return { state, ok: false, logLine: `ERROR ${line}` };
}

/** Tries to work on a host. */
export function contactHost(state: OcpSimulatorState, host: SimulatedHost): SubtaskResult {
  const { habits } = state;
  if (!isOffline(host) && host.goesDown !== true && !habits.losesHost)
    return succeedSubtask(state, 'the host answers');
  const next = withHost(state, host.id, { status: 'OFFLINE', goesDown: undefined });
  return failSubtask({ ...next, habits: { ...habits, losesHost: false } }, `${host.name} does not answer`);
}

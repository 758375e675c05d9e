/** What a local OCP does, behind its API. It touches no real cluster. */
import type { Clock } from '../../ports/runtime.ts';
import { formatOcpTime } from './errors.ts';
import { createCredentialFile, withExportAuditEvent } from './operations/credentials.ts';
import type { SimulatedTakeoverContext } from './operations/takeover.ts';
import { createOperatorActions } from './operator-actions.ts';
import type { SimulatedTask } from './state/schemas.ts';
import type { OcpSimulatorState, TaskChange } from './state/state.ts';
import { type OcpStateStoreOptions, openOcpStateStore } from './state/store.ts';
import { createTaskRunner } from './tasks/task-runner.ts';

export interface OcpBackendOptions extends OcpStateStoreOptions {
  /** `hz` if absent. */
  readonly name?: string | undefined;
  /** How long a subtask takes, in milliseconds. */
  readonly subtaskDurationMs: number;
  readonly clock: Clock;
  /** Hears of writes that failed while a task runs; they are tried again. */
  readonly onWriteError: (error: unknown) => void;
  /** The other OCPs in this process: this one can take over what they let go. */
  readonly getPeers?: (() => readonly { state(): OcpSimulatorState }[]) | undefined;
}

/** Every method throws OcpFault when OCP refuses. */
export type OcpBackend = Awaited<ReturnType<typeof openOcpBackend>>;

/** Throws when the stored state or the inventory cannot be read. */
export async function openOcpBackend(options: OcpBackendOptions) {
  const { name = 'hz', clock, getPeers: others = () => [] } = options;
  const store = await openOcpStateStore(options);
  const engine = createTaskRunner({ ...options, store });
  const around = (state: OcpSimulatorState): SimulatedTakeoverContext => ({
    state,
    peers: others().map((one) => one.state()),
  });
  return {
    name,
    state: store.state,
    /** For a precheck. */
    getTakeoverContext: () => around(store.state()),
    /** Applies a change about a task, and lets the task go on. `now` is as OCP writes times. */
    async applyTaskChange(
      next: (at: SimulatedTakeoverContext, now: string) => TaskChange,
    ): Promise<SimulatedTask> {
      const task = await store.update((own) => next(around(own), formatOcpTime(clock.now())));
      engine.enqueue(task.id);
      return task;
    },
    async exportCredentials(clusterId: number, key: string): Promise<Uint8Array> {
      const file = await createCredentialFile(store.state(), clusterId, key);
      await store.update((own) => [
        withExportAuditEvent(own, clusterId, formatOcpTime(clock.now())),
        undefined,
      ]);
      return file;
    },
    /** Goes on with the tasks that were running when the process ended. */
    start: engine.resume,
    stop: engine.stop,
    ...createOperatorActions(store, clock),
  };
}

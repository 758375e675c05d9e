/** What a local OCP does, behind its API. It touches no real cluster. */
import type { Clock } from '../../run/ports/runtime.ts';
import { byHand } from './by-hand.ts';
import { credentialFile, withExport } from './credential-file.ts';
import type { TaskRecord } from './records.ts';
import { wireTime } from './refusal.ts';
import { createTaskEngine } from './run-tasks.ts';
import type { Change, OcpState } from './state.ts';
import { openOcpStore, type StoreOptions } from './store.ts';
import type { Surroundings } from './take-over.ts';

export interface BackEndOptions extends StoreOptions {
  /** `hz` if absent. */
  readonly name?: string | undefined;
  /** How long a subtask takes, in milliseconds. */
  readonly paceMs: number;
  readonly clock: Clock;
  /** Hears of writes that failed while a task runs; they are tried again. */
  readonly onFault: (error: unknown) => void;
  /** The other OCPs in this process: this one can take over what they let go. */
  readonly others?: (() => readonly { state(): OcpState }[]) | undefined;
}

/** Every method throws OcpFault when OCP refuses. */
export type BackEnd = Awaited<ReturnType<typeof openBackEnd>>;

/** Throws when the stored state or the inventory cannot be read. */
export async function openBackEnd(options: BackEndOptions) {
  const { name = 'hz', clock, others = () => [] } = options;
  const store = await openOcpStore(options);
  const engine = createTaskEngine({ ...options, store });
  const around = (state: OcpState): Surroundings => ({ state, others: others().map((one) => one.state()) });
  return {
    name,
    state: store.state,
    /** For a precheck. */
    surroundings: () => around(store.state()),
    /** Applies a change about a task, and lets the task go on. `now` is as OCP writes times. */
    async request(next: (at: Surroundings, now: string) => Change): Promise<TaskRecord> {
      const task = await store.update((own) => next(around(own), wireTime(clock.now())));
      engine.wake(task.id);
      return task;
    },
    async exportCredentials(clusterId: number, key: string): Promise<Uint8Array> {
      const file = await credentialFile(store.state(), clusterId, key);
      await store.update((own) => [withExport(own, clusterId, wireTime(clock.now())), undefined]);
      return file;
    },
    /** Goes on with the tasks that were running when the process ended. */
    start: engine.resume,
    stop: engine.stop,
    ...byHand(store, clock),
  };
}

/** Keeps the state of the local OCP: in memory, and replaced only after the new one is on disk. */
import type { Adapter } from 'lowdb';
import PQueue from 'p-queue';
import { z } from 'zod';
import { tryParseJson } from '../../../ocp/http/response.ts';
import { SetupError } from '../../../ports/errors.ts';
import type { Inventory } from './inventory.ts';
import { type OcpSimulatorState, ocpSimulatorStateSchema, STATE_VERSION } from './state.ts';

export interface OcpStateStoreOptions {
  /** The name of the stored state, for errors. */
  readonly file: string;
  /** `write` must resolve only when it is safe. */
  readonly adapter: Adapter<unknown>;
  /** Read only when nothing is stored yet. */
  readonly inventory: () => Promise<Inventory>;
}

export type OcpStateStore = Awaited<ReturnType<typeof openOcpStateStore>>;

/** Throws when the stored state or the inventory cannot be read. */
export async function openOcpStateStore({ file, adapter, inventory }: OcpStateStoreOptions) {
  const stored = await adapter.read();
  let state = parseState(file, stored ?? { ...(await inventory()), version: STATE_VERSION });
  if (stored === null) await adapter.write(state);
  const queue = new PQueue({ concurrency: 1 });
  return {
    state: () => state,
    /** Applies a change to the newest state; resolves when that is on disk. A change that throws changes nothing. */
    update: <T>(change: (state: OcpSimulatorState) => readonly [OcpSimulatorState, T]): Promise<T> =>
      queue.add(async () => {
        const [next, result] = change(state);
        if (next !== state) await adapter.write(next);
        state = next;
        return result;
      }),
  };
}

function parseState(file: string, stored: unknown): OcpSimulatorState {
  // Without nulls, as an OCP's own answers are read.
  const { data, error } = ocpSimulatorStateSchema.safeParse(
    tryParseJson(Buffer.from(JSON.stringify(stored))),
  );
  if (data !== undefined) return data;
  throw new SetupError(
    `${file} is not a state of the local OCP. Move it away to begin with the inventory again.\n${z.prettifyError(error)}`,
  );
}

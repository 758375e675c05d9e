/** Keeps the state of the local OCP: in memory, and replaced only after the new one is on disk. */
import type { Adapter } from 'lowdb';
import PQueue from 'p-queue';
import { z } from 'zod';
import { jsonOf } from '../../ocp/answer-or-refusal.ts';
import { SetupError } from '../../run/errors.ts';
import type { Inventory } from './inventory.ts';
import { type OcpState, ocpState, STATE_VERSION } from './state.ts';

export interface StoreOptions {
  /** The name of the stored state, for errors. */
  readonly file: string;
  /** `write` must resolve only when it is safe. */
  readonly adapter: Adapter<unknown>;
  /** Read only when nothing is stored yet. */
  readonly inventory: () => Promise<Inventory>;
}

export type OcpStore = Awaited<ReturnType<typeof openOcpStore>>;

/** Throws when the stored state or the inventory cannot be read. */
export async function openOcpStore({ file, adapter, inventory }: StoreOptions) {
  const stored = await adapter.read();
  let state = parsed(file, stored ?? { ...(await inventory()), version: STATE_VERSION });
  if (stored === null) await adapter.write(state);
  const queue = new PQueue({ concurrency: 1 });
  return {
    state: () => state,
    /** Applies a change to the newest state; resolves when that is on disk. A change that throws changes nothing. */
    update: <T>(change: (state: OcpState) => readonly [OcpState, T]): Promise<T> =>
      queue.add(async () => {
        const [next, result] = change(state);
        if (next !== state) await adapter.write(next);
        state = next;
        return result;
      }),
  };
}

function parsed(file: string, stored: unknown): OcpState {
  // Without nulls, as an OCP's own answers are read.
  const { data, error } = ocpState.safeParse(jsonOf(Buffer.from(JSON.stringify(stored))));
  if (data !== undefined) return data;
  throw new SetupError(
    `${file} is not a state of the local OCP. Move it away to begin with the inventory again.\n${z.prettifyError(error)}`,
  );
}

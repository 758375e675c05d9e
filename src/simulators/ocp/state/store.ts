/** Holds the state of a simulated OCP in memory. A change becomes visible only after it has been saved. */
import type { Adapter } from 'lowdb';
import PQueue from 'p-queue';
import * as z from 'zod';
import { tryParseJson } from '../../../ocp/http/response.ts';
import { SetupError } from '../../../ports/errors.ts';
import type { Inventory } from './inventory.ts';
import { type OcpSimulatorState, ocpSimulatorStateSchema, STATE_VERSION } from './state.ts';

export interface OcpStateStoreOptions {
  /** The name of the state file, used in error messages. */
  readonly file: string;
  /** Its `write` must resolve only once the state is saved. */
  readonly adapter: Adapter<unknown>;
  /** Loads the initial data. It is called only if no state is stored yet. */
  readonly inventory: () => Promise<Inventory>;
}

export type OcpStateStore = Awaited<ReturnType<typeof openOcpStateStore>>;

/** Loads the stored state, or creates it from the inventory. Throws if either cannot be read. */
export async function openOcpStateStore({ file, adapter, inventory }: OcpStateStoreOptions) {
  const stored = await adapter.read().catch((error: unknown) => {
    // The parser's message is omitted, because it may quote a password.
    throw error instanceof SyntaxError ? createDamagedStateError(file, 'It is not valid JSON.') : error;
  });
  let state = parseState(file, stored ?? toInitialState(await inventory()));
  if (stored === null) await adapter.write(state);
  const queue = new PQueue({ concurrency: 1 });
  const listeners = new Set<() => void>();
  return {
    state: () => state,
    /** Calls `listener` after every change. */
    subscribe: (listener: () => void): void => void listeners.add(listener),
    /**
     * Applies a change to the latest state and resolves once it is saved. If it throws, the state is
     * unchanged.
     */
    update: <T>(change: (state: OcpSimulatorState) => readonly [OcpSimulatorState, T]): Promise<T> =>
      queue.add(async () => {
        const [next, result] = change(state);
        if (next === state) return result;
        await adapter.write(next);
        state = next;
        for (const listener of listeners) listener();
        return result;
      }),
  };
}

/** An inventory's `version` is that of its OCP, whereas a state's is that of the file format. */
function toInitialState({ version, ...records }: Inventory): unknown {
  return { ...records, ocpVersion: version, version: STATE_VERSION };
}

function parseState(file: string, stored: unknown): OcpSimulatorState {
  // The round trip through JSON drops null fields, as the client does for OCP's responses.
  const { data, error } = ocpSimulatorStateSchema.safeParse(
    tryParseJson(Buffer.from(JSON.stringify(stored))),
  );
  if (data !== undefined) return data;
  throw createDamagedStateError(file, z.prettifyError(error));
}

function createDamagedStateError(file: string, detail: string): SetupError {
  return new SetupError(
    `The OCP simulator's state in ${file} is damaged. Delete that file to start over from the inventory.\n${detail}`,
  );
}

/** Stores the time of the last heartbeat, which reveals downtime and restored backups. */
import * as z from 'zod';
import { isStorageError } from '../ports/errors.ts';
import type { HeartbeatStore, StorageBackend } from '../ports/storage.ts';
import { readRecord, writeJsonFile } from './record-store.ts';

const heartbeatSchema = z.object({ id: z.literal('alive'), at: z.iso.datetime() });

/** Creates the store for `alive.json`. Writing requires the leader lease. */
export function createHeartbeatStore(backend: StorageBackend): HeartbeatStore {
  return {
    async read() {
      try {
        return (await readRecord(backend, 'alive.json', heartbeatSchema))?.at;
      } catch (error) {
        if (isStorageError(error)) throw error;
        // A heartbeat that is damaged or signed with another key counts as missing.
        return undefined;
      }
    },
    write: async (timestamp) =>
      void (await writeJsonFile(backend, 'alive.json', { id: 'alive', at: timestamp })),
  };
}

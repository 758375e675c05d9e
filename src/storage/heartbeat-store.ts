/** Keeps the time of Moveout's last sign of life with the data: it shows how old they are. */
import { z } from 'zod';
import { StorageError, WriteOutcomeUnknownError } from '../ports/errors.ts';
import type { HeartbeatStore, StorageBackend } from '../ports/storage.ts';
import { readRecord, writeJsonFile } from './record-store.ts';

const heartbeatSchema = z.object({ id: z.literal('alive'), at: z.iso.datetime() });

/** Needs the lease. */
export function createHeartbeatStore(files: StorageBackend): HeartbeatStore {
  return {
    async read() {
      try {
        return (await readRecord(files, 'alive.json', heartbeatSchema))?.at;
      } catch (error) {
        if (error instanceof StorageError || error instanceof WriteOutcomeUnknownError) throw error;
        // Damaged, or signed with another key.
        return undefined;
      }
    },
    write: (at) => writeJsonFile(files, 'alive.json', { id: 'alive', at }),
  };
}

/** Stores the time of the last heartbeat, which reveals downtime and restored backups. */

import * as z from 'zod';
import { isStorageError } from '../ports/errors.ts';
import type { HeartbeatStore, StorageBackend } from '../ports/storage.ts';
import { createRecordStore } from './record-store.ts';

export const HEARTBEAT_FILE = 'alive.json';

const heartbeatSchema = z.object({ id: z.literal('alive'), at: z.iso.datetime() });

/** Creates the heartbeat's store. Writing requires the leader lease. */
export function createHeartbeatStore(backend: StorageBackend): HeartbeatStore {
  const records = createRecordStore(backend, { schema: heartbeatSchema });
  return {
    async read() {
      try {
        return (await records.read(HEARTBEAT_FILE))?.at;
      } catch (error) {
        if (isStorageError(error)) throw error;
        // A heartbeat that is damaged or signed with another key counts as missing.
        return undefined;
      }
    },
    write: (timestamp) => records.write(HEARTBEAT_FILE, { id: 'alive', at: timestamp }),
  };
}

import { ignoreOperationalError } from '../ports/errors.ts';
import type { StorageBackend } from '../ports/storage.ts';
import { listRecordPaths, withSignatures } from './backends/signing.ts';
import { HEARTBEAT_FILE } from './heartbeat-store.ts';
import { createRecordStore } from './record-store.ts';
import { REQUEST_FOLDERS, REQUEST_FORMAT } from './request-store.ts';

/**
 * Signs every request as it is, whoever wrote it, and leaves one that it cannot read unchanged. Requires the leader lease.
 *
 * @returns The number of signed files.
 */
export async function signAllRecords(backend: StorageBackend, key: string): Promise<number> {
  // A request that becomes readable may come from a backup. Without a heartbeat, the next start pauses it.
  await backend.remove(HEARTBEAT_FILE);

  // Without a key, a read drops the old signature unchecked.
  const reader = withSignatures(backend);
  const writer = withSignatures(backend, key);
  const records = createRecordStore(reader, REQUEST_FORMAT);

  let signedCount = 0;
  for (const folder of REQUEST_FOLDERS) {
    for (const path of await listRecordPaths(backend, folder)) {
      const record = await records.read(path).catch(ignoreOperationalError);
      const content = record && (await reader.read(path));
      if (content === undefined) continue;

      await writer.write(path, content);
      signedCount += 1;
    }
  }
  return signedCount;
}

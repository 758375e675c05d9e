import { formatError } from '../../lib/errors.ts';
import { isStorageError, SetupError } from '../../ports/errors.ts';
import { type StorageBackend, VERSION_FILE } from '../../ports/storage.ts';
import { FORMAT_VERSION, RESTORE_MARKER } from '../format-version.ts';
import { HEARTBEAT_FILE } from '../heartbeat-store.ts';
import { type Snapshot, takeSnapshot } from './snapshot.ts';

/**
 * Leaves the storage with exactly the snapshot's requests and secrets. Requires the leader lease. If this is
 * interrupted, either nothing has changed, or Moveout refuses the data until a restore has finished.
 *
 * @param saveReplaced Gets the current data, if there is any. Nothing changes until it has succeeded.
 */
export async function restoreSnapshot(
  backend: StorageBackend,
  snapshot: Snapshot,
  saveReplaced: (replaced: Snapshot) => Promise<void>,
): Promise<void> {
  const replaced = await takeSnapshot(backend);
  if (replaced.size > 0) await saveReplaced(replaced);

  try {
    await backend.write(VERSION_FILE, RESTORE_MARKER);
    // Without a heartbeat, the next start pauses every request that could start, however new the backup is.
    await backend.remove(HEARTBEAT_FILE);

    for (const path of replaced.keys()) {
      if (path !== VERSION_FILE && !snapshot.has(path)) await backend.remove(path);
    }
    for (const [path, content] of snapshot) {
      if (path !== VERSION_FILE && !replaced.get(path)?.equals(content)) await backend.write(path, content);
    }

    await backend.write(VERSION_FILE, String(FORMAT_VERSION));
  } catch (error) {
    if (!isStorageError(error)) throw error;
    throw new SetupError(
      `${formatError(error)} The restore is unfinished. Fix the cause, and repeat it before you start Moveout.`,
    );
  }
}

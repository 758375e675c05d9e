/** Directory handling that the filesystem backend and its lease share. */
import * as fs from 'node:fs/promises';
import { dirname } from 'node:path';

/** Files are written here and then renamed. A new leader deletes it, so the old leader's pending writes fail. */
export const STAGING_DIRECTORY = 'unfinished';

/** Creates a directory, if it is missing, that only the current user can access. */
export async function ensurePrivateDirectory(path: string): Promise<void> {
  const firstCreated = await fs.mkdir(path, { recursive: true, mode: 0o700 });
  if (firstCreated !== undefined) await syncDirectory(dirname(path));
}

/**
 * Flushes a directory's entries to disk, so that a rename or removal survives a power failure.
 *
 * It does nothing on Windows, where this flush fails with EPERM. A change still survives a crash of Moveout there.
 */
export async function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return;

  await using handle = await fs.open(path, 'r');
  await handle.sync();
}

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Lists a directory and everything in it with its bytes and its change time, which any write or change of permissions
 * alters.
 */
export async function snapshotDirectory(directory: string) {
  const names = ['.', ...(await readdir(directory, { recursive: true })).sort()];
  return Promise.all(
    names.map(async (name) => {
      const path = join(directory, name);
      const stats = await stat(path);
      return { name, changedAtMs: stats.ctimeMs, bytes: stats.isFile() ? await readFile(path) : undefined };
    }),
  );
}

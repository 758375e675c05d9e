import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

/** Lists a directory and everything in it with its change time, which any write or change of permissions alters. */
export async function snapshotDirectory(directory: string) {
  const names = ['.', ...(await readdir(directory, { recursive: true })).sort()];
  return Promise.all(names.map(async (name) => [name, (await stat(join(directory, name))).ctimeMs]));
}

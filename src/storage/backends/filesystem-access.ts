/** Checks the permissions of a data directory, without writing to it. */
import { access, constants, readdir, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { CheckFailedError, isSystemError } from '../../ports/errors.ts';
import { isHiddenFile } from './backend.ts';
import { STAGING_DIRECTORY } from './filesystem-directories.ts';
import { ignoreErrorCode } from './filesystem-errors.ts';

const { R_OK, W_OK, X_OK } = constants;
export const ROOT_USER_ID = 0;

export const DATA_FOLDERS = ['active', 'archive', 'sealed', STAGING_DIRECTORY];
const TOP_LEVEL_FILE_PATTERN = /^(version|alive\.json|lease-\d+)$/;
/** Matches the name of a request's record, or of its secrets. */
const REQUEST_FILE_PATTERN = /MO-[\w-]+(\.json)?$/;

interface RequiredAccess {
  readonly path: string;
  /** A mode for `fs.access`. A file only has to be readable, because a write replaces it. */
  readonly mode: number;
}

/**
 * Checks that this user can write to the directory or create it, and can use what Moveout keeps in it.
 *
 * @throws {CheckFailedError} With the first path that this user cannot use.
 */
export async function assertDirectoryAccess(directory: string): Promise<void> {
  try {
    await access(await findExistingPath(directory), W_OK | X_OK);

    for (const { path, mode } of await listRequiredAccess(directory)) {
      // A running Moveout may have removed the file since it was listed.
      await ignoreErrorCode('ENOENT', access(path, mode));
    }
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw new CheckFailedError(
      `This user cannot keep data in ${directory} (${error.message}). Make Moveout's user its owner with chown -R, and run this check as that user. If it has no data yet, you can change MOVEOUT_DATA_DIR instead.`,
    );
  }
}

/** Finds one of Moveout's files or folders that belongs to root, although the directory belongs to another user. */
export async function findPathOwnedByRoot(directory: string): Promise<string | undefined> {
  if (await isOwnedByRoot(directory)) return undefined;

  for (const { path } of await listRequiredAccess(directory)) {
    if (await isOwnedByRoot(path)) return path;
  }
  return undefined;
}

/** Lists Moveout's folders and files. It leaves out other entries, such as a volume's `lost+found`. */
async function listRequiredAccess(directory: string): Promise<RequiredAccess[]> {
  const entries: RequiredAccess[] = [];

  for (const name of await listNames(directory)) {
    const path = join(directory, name);
    if (TOP_LEVEL_FILE_PATTERN.test(name)) entries.push({ path, mode: R_OK });
    if (!DATA_FOLDERS.includes(name)) continue;

    entries.push({ path, mode: R_OK | W_OK | X_OK });
    for (const fileName of await listNames(path)) {
      const isRequestFile = REQUEST_FILE_PATTERN.test(fileName) && !isHiddenFile(fileName);
      if (isRequestFile) entries.push({ path: join(path, fileName), mode: R_OK });
    }
  }
  return entries;
}

async function listNames(directory: string): Promise<string[]> {
  return (await ignoreErrorCode('ENOENT', readdir(directory))) ?? [];
}

async function isOwnedByRoot(path: string): Promise<boolean> {
  return (await ignoreErrorCode('ENOENT', stat(path)))?.uid === ROOT_USER_ID;
}

/** Returns the path if it exists, and otherwise its nearest parent that does. */
export async function findExistingPath(path: string): Promise<string> {
  return (await ignoreErrorCode('ENOENT', stat(path))) === undefined ? findExistingPath(dirname(path)) : path;
}

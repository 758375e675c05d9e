/**
 * Lets root access a data directory as its owner. Moveout can then read what a command writes there, and a link in the
 * directory cannot make root read or replace another file.
 */
import { lstat, stat } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { VERSION_FILE } from '../../ports/storage.ts';
import { DATA_FOLDERS, findExistingPath, ROOT_USER_ID } from './filesystem-access.ts';
import { ignoreErrorCode } from './filesystem-errors.ts';

/** How a command reaches the storage, and its user's own files. */
export interface OwnerAccess {
  /** The location to open. After a switch it is relative, because the owner may lack access to the parent directories. */
  readonly location: string;
  /** Runs `work` with the rights of whoever started the command. It must use absolute paths, and not the storage. */
  runAsCaller(work: () => Promise<void>): Promise<void>;
}

/**
 * If run as root, switches the whole process to the directory and to its owner, or to those of its nearest parent if it
 * does not exist yet. The owner may lack access to the program, so load any module that is still needed first.
 *
 * @param location A directory, or a database URL, for which nothing changes.
 */
export async function switchToOwner(location: string): Promise<OwnerAccess> {
  const unchanged: OwnerAccess = { location, runAsCaller: (work) => work() };
  if (location.startsWith('mysql://') || process.geteuid?.() !== ROOT_USER_ID) return unchanged;

  const directory = resolve(location);
  const existingDirectory = await findExistingPath(directory);
  const owner = await findOwner(existingDirectory);
  if (owner === undefined) return unchanged;

  const { uid, gid } = owner;
  const callerGid = process.getegid?.() ?? gid;
  function becomeOwner(): void {
    process.setegid?.(gid);
    process.seteuid?.(uid);
  }

  process.chdir(existingDirectory);
  process.setgroups?.([]);
  becomeOwner();

  return {
    location: relative(existingDirectory, directory) || '.',
    runAsCaller(work) {
      process.seteuid?.(ROOT_USER_ID);
      process.setegid?.(callerGid);
      return work().finally(becomeOwner);
    },
  };
}

/**
 * Finds the user other than root to whom the directory belongs. Root may own a volume to which that user writes, so the
 * owner of a link to it, or of Moveout's entries in it, counts too.
 */
async function findOwner(directory: string): Promise<{ uid: number; gid: number } | undefined> {
  const paths = [directory, ...[VERSION_FILE, ...DATA_FOLDERS].map((name) => join(directory, name))];
  const entries = await Promise.all([
    stat(directory),
    ...paths.map((path) => ignoreErrorCode('ENOENT', lstat(path))),
  ]);
  return entries.find((entry) => entry !== undefined && entry.uid !== ROOT_USER_ID);
}

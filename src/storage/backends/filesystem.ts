/** Stores files in a directory. Each write is atomic and durable, and requires the leader lease. */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import PQueue from 'p-queue';
import { WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { StorageBackend } from '../../ports/storage.ts';
import { createLease, type LeaseOptions } from '../lease.ts';
import { createLeaseNotHeldError, withWriteVerification } from './backend.ts';
import { ensurePrivateDirectory, STAGING_DIRECTORY, syncDirectory } from './filesystem-directories.ts';
import { ignoreErrorCode, wrapDiskErrors } from './filesystem-errors.ts';
import { createFilesystemLeaseStore } from './filesystem-lease.ts';

/** Opens a directory as a storage backend with its leader lease. */
export function openFilesystemStorage(directory: string, options: LeaseOptions) {
  const leaseStore = createFilesystemLeaseStore(directory, options.mark);
  const lease = createLease(leaseStore, options);
  return {
    backend: withWriteVerification(createFilesystemBackend(directory, leaseStore.isHeld)),
    lease,
    close: lease.release,
  };
}

/** Creates a backend whose writes and removals are serialized, and fail unless `isLeaseHeld` returns true. */
export function createFilesystemBackend(
  directory: string,
  isLeaseHeld: () => boolean | Promise<boolean>,
): StorageBackend {
  const writeQueue = new PQueue({ concurrency: 1 });
  const toFullPath = (path: string) => join(directory, path);
  const stagingPath = join(directory, STAGING_DIRECTORY, randomUUID());
  const assertLeaseHeld = async () => {
    if (!(await isLeaseHeld())) throw createLeaseNotHeldError();
  };
  return {
    location: resolve(directory),
    read: (path) =>
      wrapDiskErrors(path, 'read', () => ignoreErrorCode('ENOENT', fs.readFile(toFullPath(path)))),
    write: (path, content) =>
      writeQueue.add(async () => {
        await wrapDiskErrors(path, 'written', async () => {
          for (const file of [stagingPath, toFullPath(path)]) await ensurePrivateDirectory(dirname(file));
          await fs.writeFile(stagingPath, content, { mode: 0o600, flush: true });
          await assertLeaseHeld();
        });
        await wrapDiskErrors(path, 'written', async () => {
          await fs.rename(stagingPath, toFullPath(path));
          await syncDirectory(dirname(toFullPath(path)));
        }).catch((error: unknown) => {
          throw new WriteOutcomeUnknownError(error);
        });
      }),
    remove: (path) =>
      writeQueue.add(() =>
        wrapDiskErrors(path, 'written', async () => {
          await assertLeaseHeld();
          await fs.rm(toFullPath(path), { force: true });
          await ignoreErrorCode('ENOENT', syncDirectory(dirname(toFullPath(path))));
        }),
      ),
    list: (path) =>
      wrapDiskErrors(path, 'read', async () => {
        const entries =
          (await ignoreErrorCode('ENOENT', fs.readdir(toFullPath(path), { withFileTypes: true }))) ?? [];
        return entries.flatMap((entry) => (entry.isFile() ? [entry.name] : [])).sort();
      }),
  };
}

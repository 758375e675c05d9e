/** Stores files in a directory. Each write is atomic and durable, and requires the leader lease. */

import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import PQueue from 'p-queue';
import { FILE_IN_USE_DELAYS_MS, isFileInUse } from '../../lib/file-in-use.ts';
import { WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { StorageBackend } from '../../ports/storage.ts';
import { createLease, type LeaseOptions } from '../lease.ts';
import type { StorageHandle } from '../storage-handle.ts';
import { createLeaseNotHeldError, withWriteVerification } from './backend.ts';
import { ensurePrivateDirectory, STAGING_DIRECTORY, syncDirectory } from './filesystem-directories.ts';
import { ignoreErrorCode, wrapDiskErrors } from './filesystem-errors.ts';
import { createFilesystemLeaseStore } from './filesystem-lease.ts';

/** Opens a directory as a storage backend with its leader lease. */
export function openFilesystemStorage(directory: string, options: LeaseOptions): StorageHandle {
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
        // If staging fails, the stored file is certainly unchanged. The lease is checked last, because it may be lost
        // while a slow disk is writing.
        await wrapDiskErrors(path, 'written', async () => {
          for (const file of [stagingPath, toFullPath(path)]) await ensurePrivateDirectory(dirname(file));
          await fs.writeFile(stagingPath, content, { mode: 0o600, flush: true });
          await assertLeaseHeld();
        });

        // After an error here, the stored file may have either content.
        await wrapDiskErrors(path, 'written', async () => {
          await replaceFile(stagingPath, toFullPath(path));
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
        return entries
          .filter((entry) => entry.isFile())
          .map((entry) => entry.name)
          .sort();
      }),
  };
}

/**
 * Renames a staged file to its final path, and retries briefly while either file is in use.
 *
 * A retry cannot overwrite a new leader's data, because that leader first deletes the staged file.
 */
async function replaceFile(stagingPath: string, finalPath: string): Promise<void> {
  for (const delayMs of FILE_IN_USE_DELAYS_MS) {
    try {
      await fs.rename(stagingPath, finalPath);
      return;
    } catch (error) {
      if (!isFileInUse(error)) throw error;
    }

    await sleep(delayMs);
  }

  await fs.rename(stagingPath, finalPath);
}

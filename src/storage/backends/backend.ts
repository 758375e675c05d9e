/** Errors and behavior that all storage backends share. */
import { basename } from 'node:path';
import { StorageError, WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { StorageBackend } from '../../ports/storage.ts';

/** The backend is unreachable, and a retry may succeed. A rejection is a plain {@link StorageError}. */
export class StorageUnavailableError extends StorageError {}

/** Whether a file is another program's, even if it is named after a request, like a Mac's `._MO-7K2Q9X.json`. */
export function isHiddenFile(path: string): boolean {
  return basename(path).startsWith('.');
}

/** Creates the error for a write by a process that does not hold the leader lease. */
export function createLeaseNotHeldError(): StorageError {
  return new StorageError('Moveout cannot reach its storage, or another process has become the leader.');
}

/**
 * Wraps a backend so that a write with an unknown outcome is resolved by reading the file back. Until a read
 * succeeds, the write and later reads of that path throw {@link WriteOutcomeUnknownError}.
 */
export function withWriteVerification(backend: StorageBackend): StorageBackend {
  /** The writes whose outcome is still unknown, by path. */
  const unverifiedWrites = new Map<string, WriteOutcomeUnknownError>();

  async function read(path: string): Promise<Buffer | undefined> {
    const stored = await backend.read(path).catch((error: unknown) => {
      throw unverifiedWrites.get(path) ?? error;
    });
    unverifiedWrites.delete(path);
    return stored;
  }

  return {
    ...backend,
    read,
    write: (path, content) =>
      backend.write(path, content).catch(async (error: unknown) => {
        if (!(error instanceof WriteOutcomeUnknownError)) throw error;

        unverifiedWrites.set(path, error);
        const stored = await read(path);
        if (!stored?.equals(Buffer.from(content))) throw error.cause;
      }),
  };
}

/** The probe has content, because an empty file can be created even on a full disk. */
const PROBE_CONTENT = Buffer.alloc(64 * 1_024);

/** Checks that the backend is writable by writing and removing a file. Requires the leader lease. */
export async function probeStorage(backend: StorageBackend): Promise<void> {
  await backend.write('probe', PROBE_CONTENT);
  await backend.remove('probe');
}

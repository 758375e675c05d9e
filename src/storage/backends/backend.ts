/** The port for stored files, which a folder and a database implement. */
import { StorageError, WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { StorageBackend } from '../../ports/storage.ts';

/** The store does not answer now. If it refuses something, it throws a plain {@link StorageError}. */
export class StorageUnavailableError extends StorageError {}

export function createLeaseNotHeldError(): StorageError {
  return new StorageError('Moveout cannot reach its data, or another one works on them now.');
}

/** If the outcome of a write is unknown, reads the file to find out. Until that works, reading it throws {@link WriteOutcomeUnknownError}. */
export function withWriteVerification(files: StorageBackend): StorageBackend {
  const unanswered = new Map<string, WriteOutcomeUnknownError>();
  async function read(path: string): Promise<Buffer | undefined> {
    const found = await files.read(path).catch((fault: unknown) => {
      throw unanswered.get(path) ?? fault;
    });
    unanswered.delete(path);
    return found;
  }
  return {
    ...files,
    read,
    write: (path, content) =>
      files.write(path, content).catch(async (error: unknown) => {
        if (!(error instanceof WriteOutcomeUnknownError)) throw error;
        unanswered.set(path, error);
        if ((await read(path))?.equals(Buffer.from(content)) !== true) throw error.cause;
      }),
  };
}

/** A full disk still takes an empty file. */
const PROBE_CONTENT = Buffer.alloc(64 * 1_024);

export async function probeStorage(files: StorageBackend): Promise<void> {
  await files.write('probe', PROBE_CONTENT);
  await files.remove('probe');
}

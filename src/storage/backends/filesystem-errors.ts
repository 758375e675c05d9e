import { getSystemErrorMap } from 'node:util';
import { isSystemError, StorageError } from '../../ports/errors.ts';

export async function ignoreErrorCode<T>(code: string, work: Promise<T>): Promise<T | undefined> {
  try {
    return await work;
  } catch (error) {
    if (isSystemError(error) && error.code === code) return undefined;
    throw error;
  }
}

/** People in a channel read the message, so `path` is within the data. */
export async function wrapDiskErrors<T>(
  path: string,
  what: 'read' | 'written',
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    const [, why = 'the system refuses'] = getSystemErrorMap().get(error.errno) ?? [];
    throw new StorageError(`The data of Moveout cannot be ${what}: ${why} (${path}, ${error.code}).`, {
      cause: error,
    });
  }
}

import { formatSystemError } from '../../lib/errors.ts';
import { isSystemError, StorageError } from '../../ports/errors.ts';

/** Awaits `work`, and returns undefined if it fails with the given system error code, such as `ENOENT`. */
export async function ignoreErrorCode<T>(code: string, work: Promise<T>): Promise<T | undefined> {
  try {
    return await work;
  } catch (error) {
    if (isSystemError(error) && error.code === code) return undefined;
    throw error;
  }
}

/**
 * Runs `work` and converts system errors to {@link StorageError}.
 *
 * @param path Appears in the message. Use a path relative to the data directory if Slack users may see it.
 */
export async function wrapDiskErrors<T>(
  path: string,
  action: 'read' | 'written',
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw new StorageError(`Moveout's data cannot be ${action}: ${path}: ${formatSystemError(error)}.`, {
      cause: error,
    });
  }
}

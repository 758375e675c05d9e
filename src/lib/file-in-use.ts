/** Windows refuses to replace a file that is open, for example in one of Moveout's own reads or in a virus scanner. */

/** The waits between the attempts to replace such a file. */
export const FILE_IN_USE_DELAYS_MS = [10, 20, 50, 100, 200, 400, 800];

export function isFileInUse(error: unknown): boolean {
  return error instanceof Error && 'code' in error && (error.code === 'EPERM' || error.code === 'EBUSY');
}

/** Repeats a synchronous write while its file is in use. The waits block the thread, so only simulators use this. */
export function writeWithRetrySync(write: () => void): void {
  for (const delayMs of FILE_IN_USE_DELAYS_MS) {
    try {
      write();
      return;
    } catch (error) {
      if (!isFileInUse(error)) throw error;
    }

    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
  }

  write();
}

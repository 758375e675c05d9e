import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Linux keeps the files in this directory in memory. */
const MEMORY_DIRECTORY = '/dev/shm';
const PREFIX = 'moveout-test-';

/**
 * Creates a temporary directory in which a flush does not wait for a disk, if the system has such a place.
 * The caller must remove it. Tests of the storage itself use `createTempDir`, and thus the disk.
 */
export function createScratchDirectory(): Promise<string> {
  return mkdtemp(join(MEMORY_DIRECTORY, PREFIX)).catch(() => mkdtemp(join(tmpdir(), PREFIX)));
}

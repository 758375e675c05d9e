/** Reads and checks everything that a backup holds. */
import { SetupError, StorageError } from '../../ports/errors.ts';
import { SIMULATED_OCP_FILES, type StorageBackend, VERSION_FILE } from '../../ports/storage.ts';
import { hasSignature, withSignatures } from '../backends/signing.ts';
import { ignoreMissingTable } from '../format-version.ts';
import { type Verification, verifyRequests } from '../request-store.ts';

/**
 * The stored bytes of the version file, the requests and their secrets, by path. Signatures stay valid, and secrets
 * stay encrypted.
 */
export type Snapshot = ReadonlyMap<string, Buffer>;

/**
 * The folders in the order in which a running Moveout's data must be read. A request's secrets are stored before the
 * request, and its archived copy before its active file is removed.
 */
const FOLDERS = ['active', 'sealed', 'archive'];

/** Whether a snapshot may have this path. No such path leads outside the storage. */
export function isSnapshotPath(path: string): boolean {
  return (
    path === VERSION_FILE || /^((active|archive)\/[^/\\\0]*MO-[\w-]+\.json|sealed\/MO-[\w-]+)$/.test(path)
  );
}

/** Reads the storage, whatever its format. It needs no lease, and is empty if Moveout has stored nothing. */
export async function takeSnapshot(backend: StorageBackend): Promise<Snapshot> {
  const snapshot = new Map<string, Buffer>();
  async function copy(path: string): Promise<void> {
    const content = await backend.read(path);
    if (content !== undefined) snapshot.set(path, content);
  }

  // A large archive takes seconds. The second round catches up with the requests that changed or reopened meanwhile.
  for (const folder of [...FOLDERS, ...FOLDERS]) {
    const paths = (await backend.list(folder)).map((name) => `${folder}/${name}`).filter(isSnapshotPath);
    for (const path of paths) {
      if (folder !== 'archive' || !snapshot.has(path)) await copy(path);
    }
  }

  // The version comes last, so that it shows a restore that has begun meanwhile.
  await copy(VERSION_FILE);
  return snapshot;
}

/** Whether any key has signed any of the records. */
export function isSnapshotSigned(snapshot: Snapshot): boolean {
  return [...snapshot].some(([path, content]) => hasSignature(path, content));
}

/**
 * Validates the requests as if they were stored.
 *
 * @param location Precedes the path of a record in a problem.
 */
export function verifySnapshot(
  snapshot: Snapshot,
  location: string,
  key: string | undefined,
): Promise<Verification> {
  const refuseChange = () => Promise.reject(new StorageError('A snapshot cannot be changed.'));
  const backend: StorageBackend = {
    location,
    read: async (path) => snapshot.get(path),
    list: async (folder) =>
      [...snapshot.keys()]
        .filter((path) => path.startsWith(`${folder}/`))
        .map((path) => path.slice(folder.length + 1)),
    write: refuseChange,
    remove: refuseChange,
  };
  return verifyRequests(withSignatures(backend, key));
}

/** A request that was approved for a simulated cluster must never run against a real one with the same name. */
export async function assertNotSimulated(backend: StorageBackend): Promise<void> {
  for (const file of Object.values(SIMULATED_OCP_FILES)) {
    if ((await backend.read(file).catch(ignoreMissingTable)) === undefined) continue;
    throw new SetupError(
      `${backend.location} contains ${file}, the file of a simulated OCP. Simulated and real requests must never mix, so use the settings of a real installation.`,
    );
  }
}

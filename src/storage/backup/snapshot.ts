/** Reads and checks everything that a backup holds. */
import { StorageError } from '../../ports/errors.ts';
import { type StorageBackend, VERSION_FILE } from '../../ports/storage.ts';
import { isHiddenFile } from '../backends/backend.ts';
import { hasSignature, withSignatures } from '../backends/signing.ts';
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
const READ_ORDER = ['active', 'sealed', 'archive'];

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

  async function copyFolders(): Promise<void> {
    for (const folder of READ_ORDER) {
      const paths = (await backend.list(folder)).map((name) => `${folder}/${name}`).filter(isSnapshotPath);
      for (const path of paths) {
        const isCopiedArchive = folder === 'archive' && snapshot.has(path);
        if (!isCopiedArchive && !isHiddenFile(path)) await copy(path);
      }
    }
  }

  await copyFolders();
  // A large archive takes seconds, so a second round reads the requests that are active or newly archived by then.
  await copyFolders();

  // The version comes last, so that it shows a restore that has begun meanwhile.
  await copy(VERSION_FILE);
  return snapshot;
}

/** Whether any record is signed, although there is no key. */
export function isSnapshotKeyMissing(snapshot: Snapshot, key: string | undefined): boolean {
  return key === undefined && [...snapshot].some(([path, content]) => hasSignature(path, content));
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
  return verifyRequests(withSignatures(createSnapshotBackend(snapshot, location), key));
}

/** Presents a snapshot as a read-only storage. */
export function createSnapshotBackend(snapshot: Snapshot, location: string): StorageBackend {
  const refuseChange = () => Promise.reject(new StorageError('A snapshot cannot be changed.'));
  return {
    location,
    read: async (path) => snapshot.get(path),
    list: async (folder) =>
      [...snapshot.keys()]
        .filter((path) => path.startsWith(`${folder}/`))
        .map((path) => path.slice(folder.length + 1)),
    write: refuseChange,
    remove: refuseChange,
  };
}

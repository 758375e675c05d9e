/** Decides which data may become a backup, and which backup may be used. */
import { DamagedRecordError, SetupError } from '../../ports/errors.ts';
import { SIMULATED_OCP_FILES, type StorageBackend, VERSION_FILE } from '../../ports/storage.ts';
import {
  FORMAT_VERSION,
  formatRefusal,
  ignoreMissingTable,
  parseVersion,
  readVersion,
  type StoredVersion,
} from '../format-version.ts';
import { formatMissingKey } from '../missing-key.ts';
import type { Verification } from '../request-store.ts';
import { readBackupFile } from './backup-file.ts';
import { isSnapshotKeyMissing, type Snapshot, takeSnapshot, verifySnapshot } from './snapshot.ts';

/**
 * Takes the snapshot for a backup, and changes nothing. Data of another format is accepted, because an upgrade makes
 * its backup with the new program, but it gets no verification.
 *
 * @throws {SetupError} If the storage is empty, half restored or simulated, or its format is unknown.
 */
export async function collectBackup(
  backend: StorageBackend,
  key: string | undefined,
): Promise<{ snapshot: Snapshot; verification: Verification | undefined }> {
  await assertNotSimulated(backend);
  assertCanBackUp(backend.location, await readVersion(backend));

  const snapshot = await takeSnapshot(backend);
  const version = parseVersion(snapshot.get(VERSION_FILE));
  // A restore may have begun meanwhile.
  assertCanBackUp(backend.location, version);

  if (version.kind !== 'current') return { snapshot, verification: undefined };
  return { snapshot, verification: await verifySnapshot(snapshot, backend.location, key) };
}

function assertCanBackUp(location: string, version: StoredVersion): void {
  if (version.kind !== 'current' && version.kind !== 'other') {
    throw new SetupError(formatRefusal(location, version));
  }
}

/**
 * Reads a whole backup, and verifies its records.
 *
 * @throws {SetupError} If the file is damaged, it is signed and there is no key, or this version cannot restore it.
 */
export async function loadBackup(
  file: string,
  key: string | undefined,
): Promise<{ snapshot: Snapshot; verification: Verification }> {
  const snapshot = await readBackupFile(file);

  // A restore saves whatever it replaces, even with a missing or damaged version file. Each record names its format
  // too, so such a backup remains usable.
  const version = parseVersion(snapshot.get(VERSION_FILE));
  if (version.kind === 'restoring') {
    throw new SetupError(
      `${file} holds what an unfinished restore left behind. Use the backup that its first attempt saved.`,
    );
  }
  if (version.kind === 'other') {
    throw new SetupError(
      `${file} holds data in format ${version.format}, but this version of Moveout reads only format ${FORMAT_VERSION}. Use a version that reads that format.`,
    );
  }
  if (isSnapshotKeyMissing(snapshot, key)) throw new SetupError(formatMissingKey(file));

  // The usual remedies concern the storage, and would mislead here.
  const { requests, problems } = await verifySnapshot(snapshot, file, key);
  const findings = problems.map((error) =>
    error instanceof DamagedRecordError ? new DamagedRecordError(error.finding) : error,
  );
  return { snapshot, verification: { requests, problems: findings } };
}

/** Throws if the storage has a simulated OCP's file. */
export async function assertNotSimulated(backend: StorageBackend): Promise<void> {
  for (const file of Object.values(SIMULATED_OCP_FILES)) {
    if ((await backend.read(file).catch(ignoreMissingTable)) === undefined) continue;
    throw new SetupError(
      `${backend.location} contains ${file}, the file of a simulated OCP. Simulated and real requests must never mix, so use the settings of a real installation.`,
    );
  }
}

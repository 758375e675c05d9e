/** The diagnostic checks of the storage. */
import { access, constants, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type CheckOutcome, createSkippedCheck, type DiagnosticCheck } from '../lib/diagnostics.ts';
import { CheckFailedError, isSystemError, StorageError } from '../ports/errors.ts';
import type { StorageBackend } from '../ports/storage.ts';
import { probeStorage } from '../storage/backends/backend.ts';
import { ignoreErrorCode } from '../storage/backends/filesystem-errors.ts';
import { hasData } from '../storage/format-version.ts';
import { verifyRequests } from '../storage/request-store.ts';

/** Creates the checks that read all records and write a test file. Without the lease, nothing is written. */
export function createStorageChecks(backend: StorageBackend, hasLease: boolean): DiagnosticCheck[] {
  const isDatabase = backend.location.startsWith('mysql://');
  const setting = isDatabase ? 'MOVEOUT_DATABASE_URL' : 'MOVEOUT_DATA_DIR';
  const explain = (error: unknown): never => {
    if (!(error instanceof StorageError) || error.message.includes(setting)) throw error;
    throw new CheckFailedError(`${error.message} Check ${setting}.`);
  };
  const createCheck = (name: string, run: DiagnosticCheck['run']): DiagnosticCheck => ({
    name,
    addressSettings: setting,
    run: () => run().catch(explain),
  });
  const writeCheckName = 'Storage write test';
  return [
    createCheck(`Storage (${backend.location})`, async () => {
      if (!isDatabase) await assertWritableDirectory(backend.location);
      await backend.assertPrivileges?.();
      return checkRecords(backend);
    }),
    hasLease
      ? createCheck(writeCheckName, () => probeStorage(backend).then(() => ({ kind: 'passed' })))
      : createSkippedCheck(
          writeCheckName,
          'Only the running Moveout may take the lease and write, so a permission may still be missing. Run /moveout doctor in Slack.',
        ),
    createSkippedCheck(
      'Stored secrets and heartbeat',
      "Not tried: decrypting stored secrets, and verifying the heartbeat's signature.",
    ),
  ];
}

async function checkRecords(backend: StorageBackend): Promise<CheckOutcome> {
  if (!(await hasData(backend)))
    return { kind: 'passed', message: 'There is no data yet, so this is a new installation.' };
  const { problems } = await verifyRequests(backend);
  if (problems.length > 0) throw new CheckFailedError(problems.join(' '));
  return { kind: 'passed' };
}

/** Checks, without writing, that this user could write to the directory, or create it. */
async function assertWritableDirectory(directory: string): Promise<void> {
  try {
    await access(await findExistingPath(directory), constants.W_OK | constants.X_OK);
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw new CheckFailedError(
      `This user cannot create or write to ${directory} (${error.message}). Make Moveout's user its owner with chown -R, and run this check as that user. If it has no data yet, you can change MOVEOUT_DATA_DIR instead.`,
    );
  }
}

/** Returns the path if it exists, and otherwise its nearest parent that does. */
async function findExistingPath(path: string): Promise<string> {
  return (await ignoreErrorCode('ENOENT', stat(path))) === undefined ? findExistingPath(dirname(path)) : path;
}

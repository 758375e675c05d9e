/** The diagnostic checks of the storage. */
import { type CheckOutcome, createSkippedCheck, type DiagnosticCheck } from '../lib/diagnostics.ts';
import { CheckFailedError, StorageError } from '../ports/errors.ts';
import type { StorageBackend } from '../ports/storage.ts';
import { probeStorage } from '../storage/backends/backend.ts';
import { assertDirectoryAccess, findPathOwnedByRoot } from '../storage/backends/filesystem-access.ts';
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
    run: () => run().catch(explain),
  });

  const readCheck = createCheck(`Storage (${backend.location})`, async () => {
    if (!isDatabase) return checkDirectory(backend, hasLease);
    await backend.assertPrivileges?.();
    return checkRecords(backend);
  });

  const writeCheckName = 'Storage write test';
  const writeCheck = hasLease
    ? createCheck(writeCheckName, () => probeStorage(backend).then(() => ({ kind: 'passed' })))
    : createSkippedCheck(
        writeCheckName,
        'Only the running Moveout may take the lease and write, so a permission may still be missing. Run /moveout doctor in Slack.',
      );

  const untriedCheck = createSkippedCheck(
    'Stored secrets and heartbeat',
    "Not tried: decrypting stored secrets, and verifying the heartbeat's signature.",
  );
  return [readCheck, writeCheck, untriedCheck];
}

/** Checks a data directory's permissions and records, and warns about files that the service may be unable to use. */
async function checkDirectory(backend: StorageBackend, hasLease: boolean): Promise<CheckOutcome> {
  await assertDirectoryAccess(backend.location);
  const outcome = await checkRecords(backend);
  // The lease holder is the service itself, so its own access is what counts.
  if (hasLease) return outcome;

  // In a terminal, doctor may run with sudo, and then its own access says nothing about the service's.
  const path = await findPathOwnedByRoot(backend.location);
  if (path === undefined) return outcome;

  return {
    kind: 'warning',
    message: `${path} belongs to root, but the data directory does not. Unless Moveout runs as root, make its user the owner of ${backend.location} with chown -R.`,
  };
}

async function checkRecords(backend: StorageBackend): Promise<CheckOutcome> {
  if (!(await hasData(backend))) {
    return { kind: 'passed', message: 'There is no data yet, so this is a new installation.' };
  }
  const { problems } = await verifyRequests(backend);
  if (problems.length > 0) throw new CheckFailedError(problems.map(({ message }) => message).join(' '));
  return { kind: 'passed' };
}

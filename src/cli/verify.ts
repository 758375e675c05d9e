/** `moveout verify`: checks the stored records, even while Moveout is running. `--sign` signs them first. */
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Config, isDatabaseUrl, loadConfig } from '../config/config.ts';
import { listEnvSecrets, normalizeEnv } from '../config/env.ts';
import { formatError } from '../lib/errors.ts';
import { createMasker } from '../lib/redaction.ts';
import { SetupError } from '../ports/errors.ts';
import { loadAge, reencryptSecrets } from '../secrets/secret-store.ts';
import { ignoreErrorCode } from '../storage/backends/filesystem-errors.ts';
import { withSignatures } from '../storage/backends/signing.ts';
import { assertReadableFormat, hasData } from '../storage/format-version.ts';
import { signAllRecords } from '../storage/record-signer.ts';
import { verifyRequests } from '../storage/request-store.ts';
import { openStorage } from '../storage/storage.ts';

const LOCATION_FIX =
  'Pass the data directory as an argument, or check MOVEOUT_DATA_DIR and MOVEOUT_DATABASE_URL.';

const printLine = (line: string) => process.stdout.write(`${line}\n`);

interface VerifyOptions {
  /** A directory or a database URL. Undefined means the configured storage. */
  readonly location: string | undefined;
  readonly isSigning: boolean;
}

/** Checks the records. Sets the exit code to 1 if any is damaged, and to 2 if the check cannot run. */
export async function runVerify({ location: givenLocation, isSigning }: VerifyOptions): Promise<void> {
  let secrets = listEnvSecrets({ location: givenLocation });
  try {
    // NODE_ENV is dropped because `loadConfig` requires Slack tokens in production, and this command needs none.
    const { NODE_ENV: _, ...env } = normalizeEnv();
    const config = loadConfig(env);
    secrets = [...secrets, ...config.secrets];

    const isIntact = await verify(config, givenLocation ?? config.storageLocation, isSigning);
    process.exitCode = isIntact ? 0 : 1;
  } catch (error) {
    process.stderr.write(createMasker(secrets)(`${formatError(error)}\n`));
    process.exitCode = 2;
  }
}

/** Prints each problem and a summary, and returns whether every record is intact. */
async function verify({ key, slack }: Config, location: string, isSigning: boolean): Promise<boolean> {
  if (isSigning && key === undefined) {
    throw new SetupError('--sign needs a key. Set MOVEOUT_KEY_FILE to the file that contains it.');
  }
  await assertLocationExists(location);

  const storageLocation = isSigning ? await dropPrivileges(location) : location;
  const {
    backend: unsignedBackend,
    lease,
    close,
  } = await openStorage(storageLocation, { secret: key ?? '' });
  const backend = withSignatures(unsignedBackend, key);
  try {
    // Acquiring the lease writes to the location, so a wrong one must be rejected first.
    if (!(await hasData(backend))) {
      throw new SetupError(`${backend.location} contains no Moveout data. ${LOCATION_FIX}`);
    }

    // Signing rewrites every record, so it needs the lease.
    if (isSigning && key !== undefined) {
      await lease.acquire({
        beforeAttempt: () => assertReadableFormat(backend),
        onWaiting: reportWaiting,
        onLost: exitWithoutLease,
      });
      // The previous leader may have replaced the data after the last check.
      await assertReadableFormat(backend);
      printLine(`Files signed: ${await signAllRecords(unsignedBackend, key)}`);
      await reencryptSecrets(backend, key, slack?.botToken ?? '');
    }

    const { requests, problems } = await verifyRequests(backend);
    for (const problem of problems) printLine(problem);
    printLine(`Checked ${backend.location}`);
    printLine(`Intact requests: ${requests}`);
    printLine(`Unusable records: ${problems.length}`);
    printLine(
      `Signatures: ${key === undefined ? 'not checked, because MOVEOUT_KEY_FILE is not set' : 'checked'}`,
    );
    return problems.length === 0;
  } finally {
    await close();
  }
}

/** Rejects a missing directory, and a mistyped database URL, which would otherwise be taken for one. */
async function assertLocationExists(location: string): Promise<void> {
  if (location.startsWith('mysql://') && isDatabaseUrl(location)) return;
  if ((await ignoreErrorCode('ENOENT', stat(location)))?.isDirectory()) return;
  // The location is not quoted, because a password in an invalid URL cannot be found and masked.
  if (/^mysql:|:\/\/|:.*@/i.test(location)) {
    throw new SetupError('The database URL must look like mysql://user:password@host:2881/moveout.');
  }
  throw new SetupError(`${resolve(location)} does not exist, or is not a directory. ${LOCATION_FIX}`);
}

function reportWaiting(reason: string): void {
  printLine(`${reason} Waiting to sign. If Moveout is running, stop it first.`);
}

function exitWithoutLease(): void {
  process.stderr.write('Another process took over the storage. Stop Moveout, and run this command again.\n');
  process.exit(2);
}

/**
 * If run as root, switches to the owner of the data directory, so that Moveout can read the files written
 * here.
 *
 * @returns The location to open. After a switch it is `.`, because the owner may lack access to the parent
 * directories.
 */
async function dropPrivileges(location: string): Promise<string> {
  if (location.startsWith('mysql:') || process.getuid?.() !== 0) return location;
  const { uid, gid } = await stat(location);
  // The library must be loaded first, because the owner may lack access to the program's directory.
  await loadAge();
  process.chdir(location);
  process.setgid?.(gid);
  process.setuid?.(uid);
  return '.';
}

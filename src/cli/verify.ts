/** `moveout verify`: checks a backup, or the stored records even while Moveout is running. `--sign` signs those first. */
import { readdir, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { type Config, databaseUrlSchema } from '../config/config.ts';
import { SetupError } from '../ports/errors.ts';
import { SAVED_DEMO_PREFIX, VERSION_FILE } from '../ports/storage.ts';
import { loadAge, reencryptSecrets } from '../secrets/secret-store.ts';
import { ignoreErrorCode } from '../storage/backends/filesystem-errors.ts';
import { switchToOwner } from '../storage/backends/filesystem-owner.ts';
import { withSignatures } from '../storage/backends/signing.ts';
import { loadBackup } from '../storage/backup/backup.ts';
import { assertHasData } from '../storage/format-version.ts';
import { isKeyMissing } from '../storage/missing-key.ts';
import { signAllRecords } from '../storage/record-signer.ts';
import { type Verification, verifyRequests } from '../storage/request-store.ts';
import type { StorageHandle } from '../storage/storage-handle.ts';
import {
  acquireLeaseIfStopped,
  printLine,
  printProblems,
  runStorageCommand,
  warnOfMissingKey,
  withStorage,
} from './storage-command.ts';

interface VerifyOptions {
  /** A backup file, a directory or a database URL. Undefined means the configured storage. */
  readonly location: string | undefined;
  readonly isSigning: boolean;
}

export function runVerify({ location: givenLocation, isSigning }: VerifyOptions): Promise<void> {
  return runStorageCommand(givenLocation, async (config) => {
    const location = givenLocation ?? config.storageLocation;

    if ((await classifyLocation(location)) === 'file' && givenLocation !== undefined) {
      if (isSigning) throw new SetupError('--sign signs only stored data. To check a backup, leave it out.');
      return verifyBackup(resolve(location), config);
    }
    if (config.slack === undefined) await assertNotOnlyDemos(location);
    if (isSigning) return signAndVerify(location, config);
    return withStorage(location, config, (storage) => verifyStorage(storage, config));
  });
}

/** Throws for a missing path, and for a mistyped database URL, which would otherwise be taken for one. */
async function classifyLocation(location: string): Promise<'storage' | 'file'> {
  const [urlIssue] = databaseUrlSchema.safeParse(location).error?.issues ?? [];
  if (location.startsWith('mysql://') && urlIssue === undefined) return 'storage';
  const stats = await ignoreErrorCode('ENOENT', stat(location));
  if (stats !== undefined) return stats.isDirectory() ? 'storage' : 'file';

  // The location is not quoted, because a password in an invalid URL cannot be found and masked.
  if (/^mysql:|:\/\/|:.*@/i.test(location)) {
    throw new SetupError(`The database URL ${urlIssue?.message ?? 'must start with mysql:// in lowercase'}.`);
  }
  throw new SetupError(
    `${resolve(location)} does not exist. Name a backup or a data directory, or name none and pass the service's settings with --env.`,
  );
}

/** Throws if a directory has saved demos but no data of its own. The message has the command that checks each demo. */
async function assertNotOnlyDemos(location: string): Promise<void> {
  // A database has no demos, and the check of the storage explains a directory that cannot be listed.
  const names = await readdir(location).catch((): string[] => []);
  const demos = names.filter((name) => name.startsWith(SAVED_DEMO_PREFIX));
  if (demos.length === 0 || names.includes(VERSION_FILE)) return;

  const directory = resolve(location);
  const [, program] = process.argv;
  const lines = [
    `${directory} holds the demo's data, and none of an installation. To check a saved demo, run:`,
    ...demos.map((name) => `  node "${program}" verify "${join(directory, name)}"`),
    'To check an installation, pass its settings file with --env.',
  ];
  throw new SetupError(lines.join('\n'));
}

async function verifyBackup(file: string, { key }: Config): Promise<Verification> {
  const { verification } = await loadBackup(file, key);
  printProblems(verification);
  printLine(`Checked ${file}`);
  return verification;
}

async function verifyStorage({ backend }: StorageHandle, { key }: Config): Promise<Verification> {
  await assertHasData(backend);
  if (await isKeyMissing(backend, key)) warnOfMissingKey(backend.location);

  const verification = await verifyRequests(withSignatures(backend, key));
  printProblems(verification);
  printLine(`Checked ${backend.location}`);
  return verification;
}

async function signAndVerify(location: string, config: Config): Promise<Verification> {
  const { key, slack } = config;
  if (key === undefined) {
    throw new SetupError(
      "--sign needs the service's key, in MOVEOUT_KEY or MOVEOUT_KEY_FILE. Pass its settings with --env.",
    );
  }

  // The library must be loaded first, because the owner may lack access to the program's directory.
  await loadAge();
  const access = await switchToOwner(location);

  return withStorage(access.location, config, async (storage) => {
    const { backend, lease } = storage;

    // Acquiring the lease writes to the location, so a wrong one must be rejected first.
    await assertHasData(backend);
    await acquireLeaseIfStopped(lease);
    // The previous holder may have replaced the data after that check.
    await assertHasData(backend);

    printLine(`Files signed: ${await signAllRecords(backend, key)}`);
    await reencryptSecrets(backend, key, slack?.botToken ?? '');
    return verifyStorage(storage, config);
  });
}

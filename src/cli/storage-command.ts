/** What `verify`, `backup` and `restore` share: their settings, exit codes, lease and report. */
import { resolve } from 'node:path';
import { type Config, loadConfig } from '../config/config.ts';
import { listEnvSecrets, normalizeEnv } from '../config/env.ts';
import { formatError } from '../lib/errors.ts';
import { createMasker } from '../lib/redaction.ts';
import { SetupError, StorageError } from '../ports/errors.ts';
import type { Lease } from '../storage/lease.ts';
import { formatMissingKey } from '../storage/missing-key.ts';
import type { Verification } from '../storage/request-store.ts';
import { openStorage } from '../storage/storage.ts';
import type { StorageHandle } from '../storage/storage-handle.ts';
import { formatInternalError, isExpectedError } from './internal-error.ts';

/**
 * Loads the settings, runs a command and prints what it has verified. Sets the exit code to 1 if a record is unusable,
 * and to 2 if the command throws.
 *
 * @param argument The command's argument, so that a password in it is masked.
 * @param command Resolves to `undefined` if it has verified no records.
 */
export async function runStorageCommand(
  argument: string | undefined,
  command: (config: Config) => Promise<Verification | undefined>,
): Promise<void> {
  let secrets = listEnvSecrets({ argument });
  try {
    // NODE_ENV is dropped because `loadConfig` requires Slack tokens in production, and reading the data needs none.
    const { NODE_ENV: _, ...env } = normalizeEnv();
    const config = loadConfig(env);
    secrets = [...secrets, ...config.secrets];

    const verification = await command(config);
    if (verification === undefined) return;

    printLine(`Intact requests: ${verification.requests}`);
    printLine(`Unusable records: ${verification.problems.length}`);
    printLine(`Signatures: ${config.key === undefined ? 'not checked, because no key is set' : 'checked'}`);
    process.exitCode = verification.problems.length === 0 ? 0 : 1;
  } catch (error) {
    const report = isExpectedError(error) ? formatError(error) : formatInternalError(error);
    process.stderr.write(createMasker(secrets)(`${report}\n`));
    process.exitCode = 2;
  }
}

/** Whether these settings migrate real clusters. `loadConfig` has then required the Slack tokens too. */
export function isRealInstallation({ isPractice, ocps }: Config): boolean {
  return ocps.length > 0 && !isPractice;
}

/** Returns the absolute path of a command's file. A URL is rejected without being quoted, because it may hold a password. */
export function resolveBackupFile(argument: string): string {
  if (argument === '-') {
    throw new SetupError(
      'Name a file, such as moveout.backup. A backup cannot use standard input or output.',
    );
  }
  if (/^mysql:|:\/\/|\/$/i.test(argument)) {
    throw new SetupError(
      'Name a file, such as moveout.backup. The directory or database comes from the settings.',
    );
  }
  return resolve(argument);
}

/** Opens the storage for the duration of `work`. Its backend neither writes nor checks signatures. */
export async function withStorage<T>(
  location: string,
  { key, slack }: Config,
  work: (storage: StorageHandle) => Promise<T>,
): Promise<T> {
  const storage = await openStorage(location, { secret: key ?? slack?.botToken ?? '' });
  try {
    return await work(storage);
  } catch (error) {
    // Database errors already include their own advice.
    if (!(error instanceof StorageError) || location.startsWith('mysql://')) throw error;
    throw new SetupError(
      `${error.message} Make sure that ${storage.backend.location} is a directory with free disk space, and that everything in it belongs to Moveout's user, even if you use sudo. If a file stays unreadable, move it elsewhere.`,
    );
  } finally {
    // A lease that cannot be released expires, so that failure must not hide the command's result.
    await storage.close().catch(() => undefined);
  }
}

/** Takes the lease. It waits for that of a killed process to expire, but throws if its holder is running. */
export function acquireLeaseIfStopped(lease: Lease): Promise<void> {
  return lease.acquire({
    onWaiting(reason, isOutage) {
      if (isOutage) throw new SetupError(reason);
      printLine('Checking whether Moveout is still running. This can take 20 seconds.');
    },
    onHolderAlive() {
      throw new SetupError(
        'Moveout is running on this storage. Stop it and every standby, and run this command again.',
      );
    },
    onLost() {
      process.stderr.write(
        'Another process took over the storage. Stop Moveout, and run this command again.\n',
      );
      process.exit(2);
    },
  });
}

export function printProblems(verification: Verification | undefined): void {
  for (const { message } of verification?.problems ?? []) printLine(message);
}

export function warnOfMissingKey(location: string): void {
  process.stderr.write(`Warning: ${formatMissingKey(location)}\n`);
}

export function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}

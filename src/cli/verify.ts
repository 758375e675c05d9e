/** `moveout verify`: checks the stored records, even while Moveout is running. `--sign` signs them first. */
import { stat } from 'node:fs/promises';
import { loadConfig } from '../config/config.ts';
import { normalizeEnv } from '../config/env.ts';
import { loadAge, reencryptSecrets } from '../secrets/secret-store.ts';
import { signAllRecords, withSignatures } from '../storage/backends/signing.ts';
import { verifyRequests } from '../storage/request-store.ts';
import { openStorage } from '../storage/storage.ts';

const printLine = (line: string) => process.stdout.write(`${line}\n`);

interface VerifyOptions {
  /** A directory or a database URL. Undefined means the configured storage. */
  readonly location: string | undefined;
  readonly isSigning: boolean;
}

/** Checks the records. Sets the exit code to 1 if any is damaged, and to 2 if the check cannot run. */
export async function runVerify(options: VerifyOptions): Promise<void> {
  await verify(options).catch((error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 2;
  });
}

async function verify({ location: givenLocation, isSigning }: VerifyOptions): Promise<void> {
  // NODE_ENV is dropped because `loadConfig` requires Slack tokens in production, and this command needs none.
  const { NODE_ENV: _, ...env } = normalizeEnv();
  const { data, key, slack } = loadConfig(env);
  const location = givenLocation ?? data;
  const storageLocation = isSigning ? await dropPrivileges(location) : location;
  const {
    backend: unsignedBackend,
    lease,
    close,
  } = await openStorage(storageLocation, { secret: key ?? '' });
  const backend = withSignatures(unsignedBackend, key);
  try {
    if (isSigning) {
      if (key === undefined) throw new Error('--sign needs MOVEOUT_KEY_FILE.');
      await lease.acquire({ onWaiting: printLine, onLost: () => process.exit(2) });
      printLine(`Signed: ${await signAllRecords(unsignedBackend, key)} files.`);
      await reencryptSecrets(backend, key, slack?.botToken ?? '');
    }
    const { requests, problems } = await verifyRequests(backend);
    for (const problem of problems) printLine(problem);
    const condition = key === undefined ? 'undamaged' : 'undamaged and signed';
    printLine(`Requests in ${backend.location} that are ${condition}: ${requests}.`);
    process.exitCode = problems.length === 0 ? 0 : 1;
  } finally {
    await close();
  }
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

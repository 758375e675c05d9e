/** `npm run verify`: checks the stored history, also while a bot works on it. `--sign` signs it with the key. */
import { stat } from 'node:fs/promises';
import { loadConfig } from '../config/config.ts';
import { normalizeEnv } from '../config/env.ts';
import { loadAge, reencryptSecrets } from '../secrets/secret-store.ts';
import { signAllRecords, withSignatures } from '../storage/backends/signing.ts';
import { verifyRequests } from '../storage/request-store.ts';
import { openStorage } from '../storage/storage.ts';

const printLine = (line: string) => process.stdout.write(`${line}\n`);

async function verify(args: readonly string[]): Promise<void> {
  // Without NODE_ENV: readConfig refuses "production" if there are no Slack tokens, and this program needs none.
  const { NODE_ENV: _, ...set } = normalizeEnv();
  const { data, key, slack } = loadConfig(set);
  const [place = data] = args.filter((one) => one !== '--sign');
  const isSigning = args.includes('--sign');
  const at = isSigning ? await dropPrivileges(place) : place;
  const { backend: unsigned, lease, close } = await openStorage(at, { secret: key ?? '' });
  const files = withSignatures(unsigned, key);
  try {
    if (isSigning) {
      if (key === undefined) throw new Error('--sign needs MOVEOUT_KEY_FILE.');
      await lease.acquire({ onWaiting: printLine, onLost: () => process.exit(2) });
      printLine(`Signed: ${await signAllRecords(unsigned, key)} files.`);
      await reencryptSecrets(files, key, slack?.botToken ?? '');
    }
    const { requests, faults } = await verifyRequests(files);
    for (const fault of faults) printLine(fault);
    const sound = key === undefined ? 'undamaged' : 'undamaged and signed';
    printLine(`Requests in ${files.location} that are ${sound}: ${requests}.`);
    process.exitCode = faults.length === 0 ? 0 : 1;
  } finally {
    await close();
  }
}

/** Root becomes the owner of the data, since Moveout cannot read root's files. Returns `.`: the owner may not reach the folders above. */
async function dropPrivileges(place: string): Promise<string> {
  if (place.startsWith('mysql:') || process.getuid?.() !== 0) return place;
  const { uid, gid } = await stat(place);
  // Loaded now: the owner of the data may have no access to the folder of the program.
  await loadAge();
  process.chdir(place);
  process.setgid?.(gid);
  process.setuid?.(uid);
  return '.';
}

verify(process.argv.slice(2)).catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 2;
});

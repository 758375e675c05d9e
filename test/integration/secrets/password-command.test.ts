/** Runs real shell scripts as MOVEOUT_PASSWORD_COMMAND. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getChildProcessEnv } from '../../../src/config/env.ts';
import { createPasswordCommand } from '../../../src/secrets/password-command.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { watchTimeouts } from '../../support/system/timeout-control.ts';

beforeEach((context) => skipWithout(context, 'executable scripts'));
afterEach(() => vi.unstubAllEnvs());

const PAY = { name: 'pay', obClusterId: 7 };
const TIMEOUT_MS = 60_000;

async function createCommand(script: string) {
  const folder = await createTempDir();
  const program = join(folder, 'password');
  await writeFile(program, `#!/bin/sh\ncd "${folder}"\n${script}\n`, { mode: 0o700 });
  return { folder, program, read: createPasswordCommand(program, getChildProcessEnv, TIMEOUT_MS) };
}

it("uses the first line of output as it is, and passes on the environment without Moveout's settings", async () => {
  vi.stubEnv('VAULT_ADDR', 'vault').stubEnv('SLACK_BOT_TOKEN', 'ours');
  // The command reads its input, floods stderr, and leaves the second byte of a character to a child.
  const { read } = await createCommand(String.raw`cat; seq 99999 >&2; printf " \303"
    (sleep 0.05; printf "\244 $* $VAULT_ADDR $SLACK_BOT_TOKEN\r\nmore") &`);
  expect(await read('hz', { ...PAY, name: '$(pay)' }, 'root@sys')).toBe(' ä hz $(pay) 7 root@sys vault ');
});

it('kills a command and its children after ten seconds, even if they ignore signals', async (context) => {
  skipWithout(context, '/proc');

  const { folder, program } = await createCommand(
    `trap '' TERM INT HUP\n(trap '' TERM INT HUP; while :; do sleep 1; done) & echo $! > child\necho $$ > self\nwait`,
  );
  const expireTimeout = watchTimeouts(10_000);
  const read = createPasswordCommand(program, getChildProcessEnv);
  const result = read('hz', PAY, 'root@sys').catch((error: Error) => error.message);
  await expect.poll(() => readFile(`${folder}/self`, 'utf8')).toBeTruthy();
  await expireTimeout();
  expect(await result).toContain('took longer');
  const isRunning = async (name: string) => {
    const pid = Number(await readFile(join(folder, name), 'utf8'));
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => ') X');
    // A zombie process counts as dead.
    return !/\) [XZ]/.test(stat);
  };
  for (const name of ['self', 'child']) await expect.poll(() => isRunning(name)).toBe(false);
});

it.each([
  ['starts with an empty line', 'echo; echo secret', 'first line is empty'],
  ['prints an error and fails', 'echo secret; echo secret >&2; exit 3', 'code 3'],
  ['prints without end', 'yes secret', 'SIGKILL'],
])('keeps the output out of the error when the command %s', async (_, script, expected) => {
  const { read } = await createCommand(script);
  const result = await read('hz', PAY, 'root@sys').catch(String);
  expect(result).toMatch(new RegExp(`^PreconditionError.*root@sys.*pay:7.*hz.*${expected}`));
  expect(result).not.toContain('secret');
});

it('runs at most four commands concurrently', async () => {
  // No command finishes before four have started, however slowly a busy machine starts them.
  const { folder, read } = await createCommand(
    'printf + >> runs; while [ "$(wc -c < runs)" -lt 4 ]; do sleep 0.05; done; sleep 0.1; printf - >> runs; echo "$2"',
  );
  const names = Array.from({ length: 12 }, (_, index) => `pay${index}`);
  const passwords = await Promise.all(names.map((name) => read('hz', { ...PAY, name }, 'root@sys')));
  expect(passwords).toEqual(names);
  let running = 0;
  const counts = [...(await readFile(join(folder, 'runs'), 'utf8'))].map((marker) => {
    running += marker === '+' ? 1 : -1;
    return running;
  });
  expect(Math.max(...counts)).toBe(4);
});

it('reuses a prefetched password for the same account, until its first regular use or for ten minutes', async () => {
  // The command prints how often it has run, and fails the first time.
  const { read } = await createCommand('echo >> runs; grep -c "" runs | grep -vx 1');
  const fetchPassword = (isPrefetch?: boolean) => read('hz', PAY, 'proxyro@sys', isPrefetch);
  const expirePrefetch = watchTimeouts(600_000);
  const passwords = [
    await fetchPassword(true).catch(() => 'failed'),
    await fetchPassword(true),
    await fetchPassword(true),
    await read('hz', { ...PAY, obClusterId: 8 }, 'proxyro@sys'),
    await read('hz', { ...PAY, name: 'shop' }, 'proxyro@sys'),
    await read('sh', PAY, 'proxyro@sys'),
    await read('hz', PAY, 'root@sys'),
    await fetchPassword(),
    await fetchPassword(true),
    await expirePrefetch().then(() => fetchPassword()),
  ];
  expect(passwords.join(' ')).toBe('failed 2 2 3 4 5 6 2 7 8');
});

/** A program that gives passwords gets what it needs and nothing else, and ends in time whatever it does. */
import { chmod, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { getChildProcessEnv } from '../../../src/config/env.ts';
import { createPasswordCommand } from '../../../src/secrets/password-command.ts';
import { createTempDir } from '../../support/temp-directory.ts';

afterEach(() => vi.unstubAllEnvs());

const PAY = { name: 'pay', obClusterId: 7 };

async function programOf(script: string, patienceMs = 60_000) {
  const folder = await createTempDir();
  const program = join(folder, 'password');
  await writeFile(program, `#!/bin/sh\ncd "${folder}"\n${script}\n`);
  await chmod(program, 0o700);
  return { folder, read: createPasswordCommand(program, getChildProcessEnv, patienceMs) };
}

async function run(script: string, patienceMs?: number) {
  const { folder, read } = await programOf(script, patienceMs);
  return { folder, answer: await read('hz', PAY, 'root@sys').catch((error: Error) => error.message) };
}

it('sees its own variables, and none of Moveout', async () => {
  vi.stubEnv('VAULT_ADDR', 'https://vault.example.com');
  for (const name of ['SLACK_BOT_TOKEN', 'OCP_HZ_PASSWORD', 'MOVEOUT_DATABASE_URL']) vi.stubEnv(name, 'ours');
  const { folder, answer } = await run('env > seen; echo "$1 $2 $3 $4"; echo more');
  expect(answer).toBe('hz pay 7 root@sys');
  const seen = await readFile(join(folder, 'seen'), 'utf8');
  expect(seen).toContain('VAULT_ADDR');
  expect(seen).not.toContain('ours');
});

it('is killed with all that it has started, though both heed no signal', async () => {
  const { folder, answer } = await run(
    `trap '' TERM INT HUP\n(trap '' TERM INT HUP; while :; do sleep 1; done) & echo $! > child\necho $$ > self\nwait`,
    1_000,
  );
  expect(answer).toContain('took longer');
  const isRunning = async (name: string) => {
    const pid = Number(await readFile(join(folder, name), 'utf8'));
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => ') X');
    // What nobody has waited for is dead all the same.
    return !/\) [XZ]/.test(stat);
  };
  for (const name of ['self', 'child']) await expect.poll(() => isRunning(name)).toBe(false);
});

it.each([
  ['says nothing', 'exit 0', 'first line is empty'],
  ['fails, and says why', 'echo secret; exit 3', 'code 3'],
  ['never stops talking', 'yes secret', 'it ended'],
])('its output is never repeated: it %s', async (_, script, why) => {
  const { answer } = await run(script);
  expect(answer).toContain(why);
  expect(answer).not.toContain('secret');
});

it('runs four times at once at most, since a vault may refuse more', async () => {
  const { folder, read } = await programOf('printf + >> runs; sleep 0.1; printf - >> runs; echo "$2"');
  const names = Array.from({ length: 12 }, (_, at) => `pay${at}`);
  const answers = await Promise.all(names.map((name) => read('hz', { ...PAY, name }, 'root@sys')));
  expect(answers).toEqual(names);
  let running = 0;
  const counts = [...(await readFile(join(folder, 'runs'), 'utf8'))].map((sign) => {
    running += sign === '+' ? 1 : -1;
    return running;
  });
  expect(Math.max(...counts)).toBe(4);
});

it('is asked once for what the form has read ahead, and again after that', async () => {
  const { read } = await programOf('echo >> runs; grep -c "" runs');
  const ask = (isAhead?: boolean) => read('hz', PAY, 'proxyro@sys', isAhead);
  const answers = [await ask(true), await ask(true), await ask(), await ask()];
  expect(answers).toEqual(['1', '1', '1', '2']);
});

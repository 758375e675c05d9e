/** Runs real shell scripts as MOVEOUT_PASSWORD_COMMAND. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { getChildProcessEnv } from '../../../src/config/env.ts';
import { createPasswordCommand } from '../../../src/secrets/password-command.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { watchTimeouts } from '../../support/system/timeout-control.ts';

beforeEach((context) => skipWithout(context, 'executable scripts'));
afterEach(() => vi.unstubAllEnvs());

const PAY = { name: 'pay', obClusterId: 7 };
/** Long enough for a busy machine. */
const TIMEOUT_MS = 60_000;

/** Writes a script that runs in a folder of its own. `read` fetches a password with it. */
async function createCommand(script: string) {
  const folder = await createTempDir();
  const program = join(folder, 'password');
  await writeFile(program, `#!/bin/sh\ncd "${folder}"\n${script}\n`, { mode: 0o700 });
  return { folder, program, read: createPasswordCommand(program, getChildProcessEnv, TIMEOUT_MS) };
}

describe('the command', () => {
  it('gets its arguments as they are, without a shell that could interpret them', async () => {
    const { read } = await createCommand('echo "$*"');

    expect(await read('hz', { name: '$(pay)', obClusterId: 7 }, 'root@sys')).toBe('hz $(pay) 7 root@sys');
  });

  it("gets the environment without Moveout's settings", async () => {
    // Moveout's settings begin with SLACK_, OCP_ or MOVEOUT_.
    vi.stubEnv('VAULT_ADDR', 'vault').stubEnv('SLACK_BOT_TOKEN', 'xoxb-1');
    const { read } = await createCommand('echo "address=$VAULT_ADDR token=$SLACK_BOT_TOKEN"');

    expect(await read('hz', PAY, 'root@sys')).toBe('address=vault token=');
  });

  it('does not hang if it reads its input or floods its error output', async () => {
    const { read } = await createCommand('cat; seq 99999 >&2; echo password');

    expect(await read('hz', PAY, 'root@sys')).toBe('password');
  });

  it('runs at most four times at once', async () => {
    // Each run notes its start with + and its end with -. None ends before four have started, however slowly.
    const { folder, read } = await createCommand(
      'printf + >> runs; while [ "$(wc -c < runs)" -lt 4 ]; do sleep 0.05; done; sleep 0.1; printf - >> runs; echo "$2"',
    );
    const names = Array.from({ length: 12 }, (_, index) => `pay${index}`);

    const passwords = await Promise.all(names.map((name) => read('hz', { ...PAY, name }, 'root@sys')));

    expect(passwords).toEqual(names);

    let running = 0;
    let mostRunning = 0;
    for (const marker of await readFile(join(folder, 'runs'), 'utf8')) {
      running += marker === '+' ? 1 : -1;
      mostRunning = Math.max(mostRunning, running);
    }
    expect(mostRunning).toBe(4);
  });

  it('is killed with its children after ten seconds, even if they ignore signals', async (context) => {
    skipWithout(context, '/proc');
    const { folder, program } = await createCommand(`
      trap '' TERM INT HUP
      (trap '' TERM INT HUP; while :; do sleep 1; done) &
      echo $! > child.pid
      echo $$ > self.pid
      wait`);
    async function isRunning(pidFile: string): Promise<boolean> {
      const pid = Number(await readFile(join(folder, pidFile), 'utf8'));
      const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => undefined);
      // The states X and Z mean that the process is dead or a zombie.
      return stat !== undefined && !/\) [XZ]/.test(stat);
    }
    const expireTimeout = watchTimeouts(10_000);
    const read = createPasswordCommand(program, getChildProcessEnv);

    const result = read('hz', PAY, 'root@sys').catch((error: Error) => error.message);
    await expect.poll(() => readFile(join(folder, 'self.pid'), 'utf8')).toBeTruthy();
    await expireTimeout();

    expect(await result).toContain('took longer');
    await expect.poll(() => isRunning('self.pid')).toBe(false);
    await expect.poll(() => isRunning('child.pid')).toBe(false);
  });
});

describe('the password', () => {
  it('is the first line of output, with its spaces but without a carriage return', async () => {
    const { read } = await createCommand(String.raw`printf " two words \r\nsecond line"`);

    expect(await read('hz', PAY, 'root@sys')).toBe(' two words ');
  });

  it('is complete even if a child process prints the second byte of a character later', async () => {
    // In UTF-8, ä is the octal bytes 303 and 244.
    const { read } = await createCommand(String.raw`printf "\303"; (sleep 0.05; printf "\244") &`);

    expect(await read('hz', PAY, 'root@sys')).toBe('ä');
  });
});

describe('the error', () => {
  it.each([
    { behavior: 'starts with an empty line', script: 'echo; echo secret', reason: 'first line is empty' },
    {
      behavior: 'prints an error and fails',
      script: 'echo secret; echo secret >&2; exit 3',
      reason: 'code 3',
    },
    // Moveout kills a command once it has printed more than 65,536 characters.
    { behavior: 'is killed for printing without end', script: 'yes secret', reason: 'SIGKILL' },
  ])(
    'names the account and the reason, but not the output, if the command $behavior',
    async ({ script, reason }) => {
      const { read } = await createCommand(script);

      const error = await read('hz', PAY, 'root@sys').catch(String);

      expect(error).toMatch(new RegExp(`^PreconditionError.*root@sys.*pay:7.*hz.*${reason}`));
      expect(error).not.toContain('secret');
    },
  );
});

// Moveout prefetches a password while a user fills in the form.
describe('a prefetched password', () => {
  const AS_PREFETCH = true;
  /** Prints `run 1` the first time, `run 2` the second time, and so on. */
  const COUNT_RUNS = 'echo >> runs; echo "run $(grep -c "" runs)"';

  it('is reused until its first regular use', async () => {
    const { read } = await createCommand(COUNT_RUNS);
    expect(await read('hz', PAY, 'root@sys', AS_PREFETCH)).toBe('run 1');

    expect(await read('hz', PAY, 'root@sys', AS_PREFETCH)).toBe('run 1');
    expect(await read('hz', PAY, 'root@sys')).toBe('run 1');
    expect(await read('hz', PAY, 'root@sys')).toBe('run 2');
  });

  it('is kept for its own OCP, cluster and account, and used for no other', async () => {
    const { read } = await createCommand(COUNT_RUNS);
    await read('hz', PAY, 'root@sys', AS_PREFETCH);

    expect(await read('sh', PAY, 'root@sys')).toBe('run 2');
    expect(await read('hz', { ...PAY, name: 'shop' }, 'root@sys')).toBe('run 3');
    expect(await read('hz', { ...PAY, obClusterId: 8 }, 'root@sys')).toBe('run 4');
    expect(await read('hz', PAY, 'proxyro@sys')).toBe('run 5');
    expect(await read('hz', PAY, 'root@sys')).toBe('run 1');
  });

  it('is forgotten after ten minutes', async () => {
    const { read } = await createCommand(COUNT_RUNS);
    const expirePrefetch = watchTimeouts(10 * 60_000);
    await read('hz', PAY, 'root@sys', AS_PREFETCH);

    await expirePrefetch();

    expect(await read('hz', PAY, 'root@sys')).toBe('run 2');
  });

  it('is kept for its own ten minutes, even if those of an earlier prefetch end', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const { read } = await createCommand(COUNT_RUNS);
    await read('hz', PAY, 'root@sys', AS_PREFETCH);
    await read('hz', PAY, 'root@sys');
    vi.advanceTimersByTime(9 * 60_000);
    expect(await read('hz', PAY, 'root@sys', AS_PREFETCH)).toBe('run 2');

    vi.advanceTimersByTime(2 * 60_000);

    expect(await read('hz', PAY, 'root@sys')).toBe('run 2');
  });

  it('is fetched again if the command has failed', async () => {
    // `grep` removes the first run's output, and then exits with code 1.
    const { read } = await createCommand(`${COUNT_RUNS} | grep -vx "run 1"`);
    await expect(read('hz', PAY, 'root@sys', AS_PREFETCH)).rejects.toThrow('code 1');

    expect(await read('hz', PAY, 'root@sys', AS_PREFETCH)).toBe('run 2');
  });
});

/** Runs Node.js as MOVEOUT_PASSWORD_COMMAND, because Windows cannot run shell scripts. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import { getChildProcessEnv } from '../../../src/config/env.ts';
import { createPasswordCommand } from '../../../src/secrets/password-command.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { watchTimeouts } from '../../support/system/timeout-control.ts';

/** No other timer has this duration, so the test can find this one and expire it. */
const TIMEOUT_MS = 123_000;

describe('the password command on any system', () => {
  it('may be an absolute path as this system writes it', () => {
    const config = loadConfig({ MOVEOUT_PASSWORD_COMMAND: process.execPath });

    expect(config.passwordCommand).toBe(process.execPath);
  });

  it('is killed if it takes too long', async () => {
    const script = join(await createTempDir(), 'hang.cjs');
    await writeFile(
      script,
      `require('node:fs').writeFileSync(__filename + '.pid', String(process.pid));
    setTimeout(() => {}, ${TIMEOUT_MS});`,
    );
    const readPid = async () => Number(await readFile(`${script}.pid`, 'utf8'));
    const expireTimeout = watchTimeouts(TIMEOUT_MS);
    const readPassword = createPasswordCommand(process.execPath, getChildProcessEnv, TIMEOUT_MS);

    // The OCP's name is the first argument, which Node.js takes for its script.
    const result = readPassword(script, { name: 'pay', obClusterId: 7 }, 'root@sys').catch(String);
    await expect.poll(readPid).toBeGreaterThan(0);
    await expireTimeout();

    expect(await result).toMatch(/^PreconditionError.*took longer than 123 s/);
    // Signal 0 only probes a process, and fails with ESRCH once that is gone.
    await expect
      .poll(() =>
        readPid()
          .then((pid) => process.kill(pid, 0))
          .catch(String),
      )
      .toContain('ESRCH');
  });
});

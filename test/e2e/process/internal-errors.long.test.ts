/** Internal errors in the minified build, injected by preloading a script that breaks a built-in function. */
import { cp, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { submitMoveOutForm } from '../../support/app-harness.ts';
import { spawnBot, type WatchedProcess } from '../../support/bot-process.ts';
import { findFreePort } from '../../support/free-port.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const UI_URL = /http:\/\/127\.0\.0\.1:\d+\//;
const PASSWORD = 'hunter-two';
const THROW_STATEMENT = `throw new TypeError('injected bug', { cause: new Error('injected cause xoxb-${PASSWORD}') })`;

/** Starts a copy of `dist` in a temporary directory, where it has no access to the source files. */
async function startWithPreload(script: string, env: Record<string, string> = {}): Promise<WatchedProcess> {
  const cwd = await createTempDir();
  await cp('dist', join(cwd, 'dist'), { recursive: true });
  await writeFile(join(cwd, 'preload.mjs'), script);
  const NODE_OPTIONS = '--import ./preload.mjs';
  const settings = { MOVEOUT_LOCAL_PORT: '0', MOVEOUT_OCP_PACE_MS: '0', TMPDIR: cwd, LOG_LEVEL: 'info' };
  const child = spawnBot({ ...settings, NODE_OPTIONS, ...env }, { cwd });
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await child.exited;
  });
  return child;
}

async function readLoggedStack(child: WatchedProcess): Promise<string> {
  const { stack } = JSON.parse(await child.waitForOutput(/^\{"level":"error".*\}$/m, { timeoutMs: 60_000 }));
  expect(stack).toMatch(/TypeError: injected bug\n.*\nCaused by: Error: injected cause/s);
  expect(child.stderr()).not.toContain(PASSWORD);
  return stack;
}

/** Returns the source line that the first frame in `src` points to. */
async function readThrowingLine(stack: string): Promise<string | undefined> {
  const [, file = '', line] = /[ (](src\/[\w/-]+\.ts):(\d+):\d+/.exec(stack) ?? [];
  expect(file).not.toBe('');
  return (await readFile(file, 'utf8')).split('\n')[Number(line) - 1];
}

it('logs a reconciler bug with its source line, alerts users, fails /healthz, and recovers', async () => {
  // Only an observation's reports have `presence`, so nothing but the reconciler breaks. SIGUSR2 ends the bug.
  const script = `const { reduce } = Array.prototype;
    Array.prototype.reduce = function (...args) {
      if ('presence' in Object(this[0])) ${THROW_STATEMENT};
      return reduce.apply(this, args);
    };
    process.on('SIGUSR2', () => (Array.prototype.reduce = reduce));`;
  const port = await findFreePort();
  const child = await startWithPreload(script, { MOVEOUT_METRICS_PORT: String(port) });
  const url = await child.waitForOutput(UI_URL);
  const ada = new UserDriver(url, 'U0ADA');
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(new UserDriver(url, 'U0GRACE'), card, 'approve');

  expect(await readThrowingLine(await readLoggedStack(child))).toContain('reduce');
  await ada.waitForUpdate(card, /internal error/, { timeoutMs: 60_000 });
  const alert = await ada.waitForReply(card, /internal error/, { timeoutMs: 60_000 });
  expect(alert.text).toContain('<@U0ADA>');
  expect(JSON.stringify(await ada.fetchMessages())).not.toContain('injected');
  const health = await fetch(`http://127.0.0.1:${port}/healthz`);
  expect(health.status).toBe(503);
  expect(await health.json()).toHaveProperty(['faults', 'internal errors']);

  child.kill('SIGUSR2');
  await waitForCardAction(ada, 'mark-taken-over', card, { timeoutMs: 90_000 });
});

it('logs a bug during startup with its source line, and exits', async () => {
  const child = await startWithPreload(`import fs from 'node:fs/promises';
    import { syncBuiltinESMExports } from 'node:module';
    fs.mkdtemp = () => { ${THROW_STATEMENT}; };
    syncBuiltinESMExports();`);
  expect(await readThrowingLine(await readLoggedStack(child))).toContain('mkdtemp');
  expect((await child.exited).code).toBe(1);
});

it('logs an uncaught exception with its stack, and exits', async () => {
  const child = await startWithPreload(`process.on('SIGUSR2', () => { ${THROW_STATEMENT}; });`);
  await child.waitForOutput(UI_URL);
  child.kill('SIGUSR2');
  await readLoggedStack(child);
  expect((await child.exited).code).toBe(1);
});

it('ships source maps without the path of the build directory', async () => {
  const maps = (await readdir('dist')).filter((name) => name.endsWith('.map'));
  expect(maps).not.toEqual([]);
  for (const name of maps) expect(await readFile(join('dist', name), 'utf8')).not.toContain(process.cwd());
});

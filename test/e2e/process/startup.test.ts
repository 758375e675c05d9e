/** Starting and stopping the built program. */

import { cp, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import moveout from '../../../package.json' with { type: 'json' };
import { submitMoveOutForm } from '../../support/app/app-harness.ts';
import { startStubOcpServer } from '../../support/ocp/stub-server.ts';
import { spawnBot } from '../../support/process/bot-process.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { OFFLINE_SLACK, preload, startCommand } from './command.ts';

const UI_URL = /http:\/\/127\.0\.0\.1:\d+\//;
const EXIT_SUCCESS = { code: 0, signal: null };

it('moves a cluster out using only the build, and removes its temporary files on exit', async (context) => {
  skipWithout(context, 'signals');

  const cwd = await createTempDir();
  await cp('dist', join(cwd, 'dist'), { recursive: true });
  const tempDir = await createTempDir();
  const env = { MOVEOUT_LOCAL_PORT: '0', MOVEOUT_OCP_PACE_MS: '0', TMPDIR: tempDir, LOG_LEVEL: 'info' };
  const child = spawnBot(env, { cwd });
  onTestFinished(() => child.kill('SIGKILL'));
  const url = await child.waitForOutput(UI_URL);
  expect(child.stderr()).toContain(`"message":"ready","version":"${moveout.version}"`);
  expect(child.stdout()).not.toContain('--env');
  for (const file of ['', 'page.js', 'base.css']) expect((await fetch(url + file)).status).toBe(200);

  const ada = new UserDriver(url, 'U0ADA');
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(new UserDriver(url, 'U0GRACE'), card, 'approve');
  await waitForCardAction(ada, 'close-follow-ups', card);
  await ada.waitForDirectMessage(({ files = [] }) => files.length === 1);

  child.kill('SIGTERM');
  expect(await child.exited).toEqual(EXIT_SUCCESS);
  expect(await readdir(tempDir)).toEqual([]);
});

it('only points to a nearby .env, prints plain warnings in the demo, and cleans up if Ctrl+C arrives twice', async (context) => {
  skipWithout(context, 'signals');

  // Two real signals could be merged into one, or the second could come after the shutdown.
  const repeat = preload(`process.once('SIGINT', () => process.emit('SIGINT', 'SIGINT'));`);
  const demo = await startCommand(
    'start',
    { ...repeat, MOVEOUT_DATA_DIR: 'data' },
    { '.env': 'LOG_LEVEL=invalid' },
  );
  await demo.waitForOutput(/--env \.env.*Open http:/s);
  demo.kill('SIGINT');
  expect(await demo.exited).toEqual(EXIT_SUCCESS);
  expect(demo.stderr()).toMatch(/^Warning: MOVEOUT_DATA_DIR is ignored.*\n$/);
  expect(await readdir(demo.cwd)).toEqual(['.env']);
});

it('warns that the demo uses another port if the configured one is busy', async () => {
  const { port } = await startStubOcpServer({});

  const demo = await startCommand('start', { MOVEOUT_LOCAL_PORT: String(port) });
  await demo.waitForOutput(UI_URL);

  await expect.poll(demo.stderr).toContain(`${port} (MOVEOUT_LOCAL_PORT)`);
});

it.each([
  [
    'practice mode cannot create its temporary directory',
    { ...OFFLINE_SLACK, MOVEOUT_PRACTICE: 'yes', TMPDIR: 'hunter', TEMP: 'hunter', OCP_PASSWORD: 'hunter' },
    /^.*ENOENT.*\*\*\*[/\\]moveout-/,
  ],
  [
    'it cannot listen on its monitoring address',
    { MOVEOUT_METRICS_PORT: '0', MOVEOUT_METRICS_HOST: '192.0.2.1' },
    /EADDRNOTAVAIL.*MOVEOUT_METRICS_HOST/,
  ],
  // Node.js 18 has no global `File`, which some dependencies need at import time.
  [
    'Node.js is too old',
    preload(
      `delete globalThis.File; Object.defineProperty(process, 'versions', { value: { node: '18.20.8' } })`,
    ),
    /^Moveout needs Node\.js 20\.19 or later.*18\.20\.8\.\n$/,
  ],
])('exits with the reason, and leaves no files, if %s', async (_, env, reason) => {
  const child = await startCommand('start', env);
  await expect.poll(child.stderr).toMatch(reason);
  expect([await child.exited, await readdir(child.cwd)]).toMatchObject([{ code: 1 }, []]);
});

it('logs an uncaught exception with its source line, without secrets or control characters, and exits', async () => {
  const bug = preload(`import fs from 'node:fs/promises';
    import { syncBuiltinESMExports } from 'node:module';
    fs.mkdtemp = () => {
      Promise.reject(new TypeError('hunter\x07\x07bug'));
      return new Promise(() => {});
    };
    syncBuiltinESMExports();`);
  const child = await startCommand('start', { ...bug, OCP_PASSWORD: 'hunter' });
  expect((await child.exited).code).toBe(1);
  const [, line] =
    /Caused by: TypeError: \*\*\* +bug\n.*?\(src\/cli\/start\.ts:(\d+)/s.exec(child.stderr()) ?? [];
  expect((await readFile('src/cli/start.ts', 'utf8')).split('\n')[Number(line) - 1]).toContain('mkdtemp(');
});

/** Starting and stopping the built program. */
import { cp, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import moveout from '../../../package.json' with { type: 'json' };
import { submitMoveOutForm } from '../../support/app-harness.ts';
import { spawnBot, type WatchedProcess } from '../../support/bot-process.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const UI_URL = /http:\/\/127\.0\.0\.1:\d+\//;
const EXIT_SUCCESS = { code: 0, signal: null };
const EXIT_FAILURE = { code: 1, signal: null };

/** Starts the bot, and kills it before the test's temporary directories are removed. */
function startProcess(...args: Parameters<typeof spawnBot>): WatchedProcess {
  const child = spawnBot(...args);
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await child.exited;
  });
  return child;
}

it('moves a cluster out using only the build, and removes its temporary files on exit', async () => {
  const cwd = await createTempDir();
  await cp('dist', join(cwd, 'dist'), { recursive: true });
  const tempDir = await createTempDir();
  const env = { MOVEOUT_LOCAL_PORT: '0', MOVEOUT_OCP_PACE_MS: '0', TMPDIR: tempDir, LOG_LEVEL: 'info' };
  const child = startProcess(env, { cwd });
  const url = await child.waitForOutput(UI_URL);
  expect(child.stderr()).toContain(`"message":"ready","version":"${moveout.version}"`);
  for (const file of ['', 'page.js', 'base.css']) expect((await fetch(url + file)).status).toBe(200);

  const ada = new UserDriver(url, 'U0ADA');
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(new UserDriver(url, 'U0GRACE'), card, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', card);
  await ada.waitForDirectMessage(({ files = [] }) => files.length === 1);

  child.kill('SIGTERM');
  expect(await child.exited).toEqual(EXIT_SUCCESS);
  expect(await readdir(tempDir)).toEqual([]);
});

it('names TMPDIR when it cannot create its temporary directory', async () => {
  const child = startProcess({ TMPDIR: join(await createTempDir(), 'missing') });
  expect(await child.exited).toEqual(EXIT_FAILURE);
  expect(child.stderr()).toMatch(/ENOENT.*Set TMPDIR/);
});

it('exits with a one-line error on an unsupported Node.js version', async () => {
  // Node.js 18 has no global `File`, which some dependencies need at import time.
  const simulateNode18 = `delete globalThis.File; Object.defineProperty(process, 'versions', { value: { node: '18.20.8' } })`;
  const child = startProcess({
    NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(simulateNode18)}`,
  });
  expect(await child.exited).toEqual(EXIT_FAILURE);
  expect(child.stderr()).toMatch(/^Moveout needs Node\.js 20\.19 or later.*18\.20\.8\.\n$/);
});

it('reports ignored settings in `moveout doctor`', async () => {
  const child = startProcess({ MOVEOUT_DATA_DIR: '/var/lib/moveout' }, { args: ['doctor'] });
  expect(await child.exited).toEqual(EXIT_SUCCESS);
  expect(child.stdout()).toContain('MOVEOUT_DATA_DIR is ignored');
});

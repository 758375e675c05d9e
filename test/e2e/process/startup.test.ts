/** The built program, as people start and stop it. */
import { cp, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import moveout from '../../../package.json' with { type: 'json' };
import { submitMoveOutForm } from '../../support/app-harness.ts';
import { spawnBot, type WatchedProcess } from '../../support/bot-process.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const PAGE = /http:\/\/127\.0\.0\.1:\d+\//;
const CLEAN = { code: 0, signal: null };
const REFUSED = { code: 1, signal: null };

/** It is gone before the folders of its test. */
function start(...how: Parameters<typeof spawnBot>): WatchedProcess {
  const bot = spawnBot(...how);
  onTestFinished(async () => {
    bot.kill('SIGKILL');
    await bot.exited;
  });
  return bot;
}

it('needs nothing but the build to move a cluster out, and leaves nothing behind', async () => {
  const cwd = await createTempDir();
  await cp('dist', join(cwd, 'dist'), { recursive: true });
  const tmp = await createTempDir();
  const env = { MOVEOUT_LOCAL_PORT: '0', MOVEOUT_OCP_PACE_MS: '0', TMPDIR: tmp };
  const bot = start(env, { cwd });
  const url = await bot.waitForOutput(PAGE);
  expect(bot.stderr()).toContain(`"message":"ready","version":"${moveout.version}"`);
  for (const file of ['', 'page.js', 'base.css']) expect((await fetch(url + file)).status).toBe(200);

  const ada = new UserDriver(url, 'U0ADA');
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(new UserDriver(url, 'U0GRACE'), card, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', card, { timeoutMs: 60_000 });
  await ada.waitForDirectMessage(({ files = [] }) => files.length === 1);

  bot.kill('SIGTERM');
  expect(await bot.exited).toEqual(CLEAN);
  expect(await readdir(tmp)).toEqual([]);
});

it('an older Node.js is refused in one sentence', async () => {
  // What Node.js 18 lacks, and packages need while they are loaded.
  const older = `delete globalThis.File; Object.defineProperty(process, 'versions', { value: { node: '18.20.8' } })`;
  const bot = start({ NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(older)}` });
  expect(await bot.exited).toEqual(REFUSED);
  expect(bot.stderr()).toMatch(/^Moveout needs Node\.js 20\.19 or later.*18\.20\.8\.\n$/);
});

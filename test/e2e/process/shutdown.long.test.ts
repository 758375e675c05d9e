/** How the built bot stops, and what it does on a signal. */
import { readdir, readFile, rename } from 'node:fs/promises';
import { IncomingMessage, Server } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { submitMigrationForm } from '../../support/app/app-harness.ts';
import { startChaosHarness } from '../../support/process/chaos-harness.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { OFFLINE_SLACK, startCommand } from './command.ts';

/** Holds the next precheck that reaches a simulator, and then resolves to a function that releases it. */
function holdNextPrecheck(): Promise<() => void> {
  const { emit } = Server.prototype;
  const spy = vi.spyOn(Server.prototype, 'emit');
  onTestFinished(() => spy.mockRestore());

  return new Promise((resolve) => {
    spy.mockImplementation(function (this: Server, ...args: unknown[]) {
      const release = (): boolean => Reflect.apply(emit, this, args);
      const [, request] = args;
      const isPrecheck = request instanceof IncomingMessage && request.url?.endsWith('/takeOverPreCheck');
      if (!isPrecheck) return release();

      spy.mockRestore();
      resolve(release);
      return true;
    });
  });
}

async function readActiveEvents(dataDir: string): Promise<string> {
  const directory = join(dataDir, 'active');
  const names = await readdir(directory);
  return (await Promise.all(names.map((name) => readFile(join(directory, name), 'utf8')))).join();
}

it('starts no migration after SIGTERM during its precheck, and migrates once after the restart', async () => {
  const harness = await startChaosHarness(2, { hasShortWaits: true });
  onTestFinished(harness.close);
  const { slack, hz, sh, dataDir } = harness;
  const [ada, grace] = [new UserDriver(slack.url, 'U0ADA'), new UserDriver(slack.url, 'U0GRACE')];
  await ada.runCommand('/moveout c1');
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', 'c1');

  const heldPrecheck = holdNextPrecheck();
  await clickCardAction(grace, card, 'approve');
  const releasePrecheck = await heldPrecheck;
  await harness.beginShutdown();
  releasePrecheck();
  await harness.waitForExit();

  const events = await readActiveEvents(dataDir);
  expect(events).toContain('"approved"');
  expect(events).not.toContain('"started"');
  expect(hz.state().tasks).toEqual([]);

  await harness.restart();

  await waitForCardAction(ada, 'summary', card);
  expect(hz.state().tasks).toHaveLength(1);
  expect(sh.state().tasks).toHaveLength(1);
});

it('logs SIGHUP, and cleans up before it exits', async (context) => {
  skipWithout(context, 'signals');
  const bot = await startCommand('start --fresh', { LOG_LEVEL: 'info' });
  await bot.waitForOutput(/Press Ctrl\+C/);

  bot.kill('SIGHUP');

  expect(await bot.exited).toEqual({ code: 0, signal: null });
  expect(bot.stderr()).toContain('"message":"stopping","signal":"SIGHUP"');
  expect(await readdir(bot.cwd)).toEqual([]);
});

it('opens no debugger on SIGUSR1, and still responds', async (context) => {
  skipWithout(context, 'signals');
  const bot = await startCommand('start --fresh', { NODE_OPTIONS: '--inspect-port=0' });
  const url = await bot.waitForOutput(/http:\/\/127\.0\.0\.1:\d+\//);
  const ada = new UserDriver(url, 'U0ADA');

  bot.kill('SIGUSR1');
  await ada.runCommand('/moveout payments');
  await submitMigrationForm(ada);
  await waitForCardAction(ada, 'approve', 'payments');

  bot.kill('SIGTERM');
  expect(await bot.exited).toEqual({ code: 0, signal: null });
  expect(bot.stderr()).not.toContain('Debugger');
});

it('exits, and names both possible causes, if its data directory disappears', async (context) => {
  skipWithout(context, 'immediate deletion of open files');
  const bot = await startCommand('start', { ...OFFLINE_SLACK, MOVEOUT_DATA_DIR: 'data' });
  await bot.waitForOutput(/"message":"ready"/);

  // Unlike a recursive deletion, this cannot collide with a write.
  await rename(join(bot.cwd, 'data'), join(bot.cwd, 'gone'));

  expect(await bot.exited).toHaveProperty('code', 1);
  expect(bot.stderr()).toMatch(/Another process has taken over the leader lease, or .* deleted/);
});

/** Two processes on the same data: one works, the other one waits. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createExampleInventory } from '../../../src/simulators/ocp/state/example-inventory.ts';
import { CHANNEL } from '../../support/app-harness.ts';
import { spawnBot, type WatchedProcess } from '../../support/bot-process.ts';
import { startSlackProcess } from '../../support/slack-process.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const CLEAN = { code: 0, signal: null };
const REFUSED = { code: 1, signal: null };

/** It is gone before the folders of its test. */
function start(env: Readonly<Record<string, string>>): WatchedProcess {
  const bot = spawnBot(env);
  onTestFinished(async () => {
    bot.kill('SIGKILL');
    await bot.exited;
  });
  return bot;
}

it('one process works on the data, and the next one waits until it is gone', async () => {
  const slack = await startSlackProcess();
  onTestFinished(() => slack.process.kill('SIGKILL'));
  const folder = await createTempDir();
  const inventory = join(folder, 'inventory.json');
  await writeFile(inventory, JSON.stringify(createExampleInventory()));
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    MOVEOUT_CHANNEL: CHANNEL,
    OCP_NAMES: 'example',
    MOVEOUT_INVENTORY: inventory,
    MOVEOUT_DATA_DIR: join(folder, 'data'),
    MOVEOUT_METRICS_PORT: '0',
    // As Kubernetes does for a Service of that name.
    MOVEOUT_SERVICE_HOST: '10.96.0.7',
    MOVEOUT_PORT: 'tcp://10.96.0.7:80',
  };
  const first = start(env);
  const url = await urlOf(first);
  await first.waitForOutput(READY);
  expect(await healthOf(url)).toBe('ok');
  expect(await (await fetch(`${url}/metrics`)).text()).toContain('moveout_call_seconds');

  const second = start(env);
  await second.waitForOutput(/"message":"waiting: Another process works/);
  const next = await urlOf(second);
  expect(await healthOf(next)).toBe('waiting');
  // A rollout in Kubernetes ends only when both are ready.
  const probes = [...(await readFile('docs/run.md', 'utf8')).matchAll(/Probe: .*path: (\S+),/g)];
  expect(probes).toHaveLength(2);
  for (const [, path] of probes)
    for (const bot of [url, next]) expect((await fetch(`${bot}${path}`)).status).toBe(200);
  first.kill('SIGTERM');
  expect(await first.exited).toEqual(CLEAN);
  await second.waitForOutput(READY);
  second.kill('SIGKILL');
  await start(env).waitForOutput(READY);

  const other = start({ ...env, SLACK_BOT_TOKEN: `${slack.botToken}-other` });
  expect(await other.exited).toEqual(REFUSED);
  expect(other.stderr()).toContain('works on these data with another bot token');
});

const READY = /"message":"ready"/;

async function urlOf(bot: WatchedProcess): Promise<string> {
  const line = await bot.waitForOutput(/"url":"http:[^"]+/);
  return line.replace('"url":"', '');
}

async function healthOf(url: string): Promise<unknown> {
  const health: unknown = await (await fetch(`${url}/healthz`)).json();
  return health instanceof Object && 'status' in health ? health.status : health;
}

/** Two processes share one data directory: one is the leader, and the other is a standby. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createExampleInventory } from '../../../src/simulators/ocp/state/example-inventory.ts';
import { CHANNEL } from '../../support/app-harness.ts';
import { spawnBot, type WatchedProcess } from '../../support/bot-process.ts';
import { startSlackProcess } from '../../support/slack-process.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const EXIT_SUCCESS = { code: 0, signal: null };
const EXIT_FAILURE = { code: 1, signal: null };

/** Starts the bot, and kills it before the test's temporary directories are removed. */
function startProcess(env: Readonly<Record<string, string>>): WatchedProcess {
  const child = spawnBot(env);
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await child.exited;
  });
  return child;
}

it('keeps a second process on standby until the leader exits', async () => {
  const slack = await startSlackProcess();
  onTestFinished(() => slack.process.kill('SIGKILL'));
  const dir = await createTempDir();
  const inventory = join(dir, 'inventory.json');
  await writeFile(inventory, JSON.stringify(createExampleInventory()));
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    MOVEOUT_CHANNEL: CHANNEL,
    OCP_NAMES: 'example',
    MOVEOUT_INVENTORY: inventory,
    MOVEOUT_DATA_DIR: join(dir, 'data'),
    MOVEOUT_METRICS_PORT: '0',
    // Kubernetes sets these variables for a Service named "moveout".
    MOVEOUT_SERVICE_HOST: '10.96.0.7',
    MOVEOUT_PORT: 'tcp://10.96.0.7:80',
  };
  const leader = startProcess(env);
  const leaderUrl = await waitForMonitorUrl(leader);
  await leader.waitForOutput(READY);
  expect(await fetchHealthStatus(leaderUrl)).toBe('ok');
  expect(await (await fetch(`${leaderUrl}/metrics`)).text()).toContain('moveout_call_seconds');

  const standby = startProcess(env);
  await standby.waitForOutput(/"message":"waiting for the leader lease"/);
  const standbyUrl = await waitForMonitorUrl(standby);
  expect(await fetchHealthStatus(standbyUrl)).toBe('waiting');
  // A Kubernetes rollout completes only if the standby passes its probes too.
  const manifest = await readFile('docs/deploy/kubernetes.yaml', 'utf8');
  const probes = [...manifest.matchAll(/httpGet: .*path: (\S+),/g)];
  expect(probes).toHaveLength(2);
  for (const [, path] of probes)
    for (const baseUrl of [leaderUrl, standbyUrl])
      expect((await fetch(`${baseUrl}${path}`)).status).toBe(200);
  leader.kill('SIGTERM');
  expect(await leader.exited).toEqual(EXIT_SUCCESS);
  await standby.waitForOutput(READY);
  standby.kill('SIGKILL');
  await startProcess(env).waitForOutput(READY);

  const wrongTokenProcess = startProcess({ ...env, SLACK_BOT_TOKEN: `${slack.botToken}-other` });
  expect(await wrongTokenProcess.exited).toEqual(EXIT_FAILURE);
  expect(wrongTokenProcess.stderr()).toContain('with a different bot token');
});

const READY = /"message":"ready"/;

async function waitForMonitorUrl(child: WatchedProcess): Promise<string> {
  const line = await child.waitForOutput(/"url":"http:[^"]+/);
  return line.replace('"url":"', '');
}

async function fetchHealthStatus(url: string): Promise<unknown> {
  const health: unknown = await (await fetch(`${url}/healthz`)).json();
  return health instanceof Object && 'status' in health ? health.status : health;
}

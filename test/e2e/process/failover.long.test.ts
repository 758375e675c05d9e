/** Two processes share one data directory: one is the leader, and the other is a standby. */

import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { WatchedProcess } from '../../support/process/bot-process.ts';
import { startSlackProcess } from '../../support/process/slack-process.ts';
import { CHANNEL } from '../../support/slack/ids.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { startCommand } from './command.ts';

const READY = /"message":"ready"/;

async function waitForMonitorUrl(child: WatchedProcess): Promise<string> {
  const line = await child.waitForOutput(/"url":"http:[^"]+/);
  return line.replace('"url":"', '');
}

async function fetchHealthStatus(url: string): Promise<unknown> {
  const health: unknown = await (await fetch(`${url}/healthz`)).json();
  return health instanceof Object && 'status' in health ? health.status : health;
}

it('lets one process lead at a time, replaces it after a shutdown or a crash, and refuses another bot token', async (context) => {
  skipWithout(context, 'signals');

  const slack = await startSlackProcess();
  onTestFinished(() => slack.process.kill('SIGKILL'));
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    MOVEOUT_CHANNEL: CHANNEL,
    OCP_NAMES: 'example',
    MOVEOUT_DATA_DIR: await createTempDir(),
    MOVEOUT_METRICS_PORT: '0',
  };

  const leader = await startCommand('start', env);
  const leaderUrl = await waitForMonitorUrl(leader);
  await leader.waitForOutput(READY);
  expect(await fetchHealthStatus(leaderUrl)).toBe('ok');
  expect(await (await fetch(`${leaderUrl}/metrics`)).text()).toContain('moveout_call_seconds');

  const standby = await startCommand('start', env);
  await standby.waitForOutput(/"message":"waiting for the leader lease"/);
  const standbyUrl = await waitForMonitorUrl(standby);
  expect(await fetchHealthStatus(standbyUrl)).toBe('waiting');

  // A Kubernetes rollout completes only if the standby passes the manifest's two probes too.
  const manifest = await readFile('docs/deploy/kubernetes.yaml', 'utf8');
  const probes = [...manifest.matchAll(/httpGet: .*path: (\S+),/g)];
  expect(probes).toHaveLength(2);
  for (const [, path] of probes) {
    expect(await fetch(`${leaderUrl}${path}`)).toHaveProperty('status', 200);
    expect(await fetch(`${standbyUrl}${path}`)).toHaveProperty('status', 200);
  }

  leader.kill('SIGTERM');
  expect(await leader.exited).toHaveProperty('code', 0);
  await standby.waitForOutput(READY);

  // A new process takes over after a crash, although the lease was not released.
  standby.kill('SIGKILL');
  const successor = await startCommand('start', env);
  await successor.waitForOutput(READY);

  // A process with another bot token could not decrypt the leader's secrets, so it exits instead of standing by.
  const wrongTokenProcess = await startCommand('start', {
    ...env,
    SLACK_BOT_TOKEN: `${slack.botToken}-other`,
  });
  expect(await wrongTokenProcess.exited).toHaveProperty('code', 1);
  expect(wrongTokenProcess.stderr()).toContain('with a different bot token');
});

/** Somebody forgot a try-out: it has the same tokens and other data, and takes half of the clicks. */
import { Registry } from 'prom-client';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { startMonitorServer } from '../../src/observability/server.ts';
import { RawSocketClient } from '../simulators/slack/harness.ts';
import { CHANNEL, startAppHarness } from '../support/app-harness.ts';
import { waitUntil } from '../support/wait-until.ts';

const scene = await startAppHarness({ env: { MOVEOUT_METRICS_PORT: '0' } });
afterAll(() => scene.stop());

const ANOTHER = /Another Moveout is connected to this Slack app.+ Stop the one that is a try-out/;

it('doctor finds it', async () => {
  const { grace, slack } = scene;
  const other = await RawSocketClient.connect(slack);
  // Each of the two gets one.
  for (const _ of [1, 2]) await grace.runCommand('/moveout doctor');
  await grace.waitForMessage(CHANNEL, ANOTHER);
  await other.close();
});

it('health fails when the bot token was revoked', async () => {
  const { controls } = scene;
  await controls.setApp({ bot_token: 'token_revoked' });
  const health = await waitForHealth('failing');
  expect(health).toHaveProperty('faults.slack', expect.stringContaining('SLACK_BOT_TOKEN'));
  await controls.setApp({ bot_token: 'valid' });
  await waitForHealth('ok');
});

it('answers many health probes from one check', async () => {
  const look = vi.fn(async () => undefined);
  const checks = [{ name: 'slack', isCritical: true, run: look }];
  const served = { host: '127.0.0.1', port: 0, checks, healthCacheMs: 3_600_000, isLeader: () => true };
  const monitor = await startMonitorServer({
    ...served,
    registry: new Registry(),
    onInternalError: () => undefined,
  });
  onTestFinished(monitor.close);
  await Promise.all(Array.from({ length: 30 }, () => fetch(`${monitor.url}/healthz`)));
  expect(look).toHaveBeenCalledOnce();
});

it('practice does not start beside it, and takes none of its clicks', async () => {
  const practice = await startAppHarness({ env: { OCP_NAMES: 'example', MOVEOUT_PRACTICE: 'yes' } });
  const other = await RawSocketClient.connect(practice.slack);
  await expect(practice.restart()).rejects.toThrow(ANOTHER);
  expect(await practice.ada.fetchMessages(CHANNEL)).toEqual([]);
  await other.close();
  await practice.restart();
  await practice.stop();
});

async function readHealth(): Promise<unknown> {
  const url = /.*"url":"(http:[^"]+)/s.exec(scene.log())?.[1];
  return (await fetch(`${url}/healthz`)).json();
}

async function waitForHealth(status: string): Promise<unknown> {
  let health: unknown;
  return waitUntil(
    async () => {
      health = await readHealth();
      return JSON.stringify(health).includes(`"status":"${status}"`) ? health : undefined;
    },
    () => `Health is ${JSON.stringify(health)}.`,
  );
}

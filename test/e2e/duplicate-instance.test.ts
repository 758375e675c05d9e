/** A forgotten second instance with the same Slack tokens but different data receives half of the clicks. */
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { startMonitorServer } from '../../src/observability/server.ts';
import { RawSocketClient } from '../simulators/slack/harness.ts';
import { CHANNEL, startAppHarness } from '../support/app-harness.ts';
import { waitUntil } from '../support/wait-until.ts';

const app = await startAppHarness({ env: { MOVEOUT_METRICS_PORT: '0' } });
afterAll(() => app.stop());

const DUPLICATE_WARNING = /another connection.*hours/;

it('reports in doctor what Slack counted at the last connection, without reconnecting', async () => {
  const otherInstance = await RawSocketClient.connect(app.slack);
  await app.restart();
  await otherInstance.close();
  await app.grace.runCommand('/moveout doctor');
  await app.grace.waitForMessage(CHANNEL, DUPLICATE_WARNING);
});

it('fails the health check when the bot token is revoked', async () => {
  const { controls } = app;
  await controls.setApp({ bot_token: 'token_revoked' });
  const health = await waitForHealth('failing');
  expect(health).toHaveProperty('faults.slack', expect.stringContaining('SLACK_BOT_TOKEN'));
  await controls.setApp({ bot_token: 'valid' });
  await waitForHealth('ok');
});

it('serves /status and the gauges once it has started', async () => {
  const url = /.*"url":"(http:[^"]+)/s.exec(app.log())?.[1];
  expect(await (await fetch(`${url}/status`)).json()).toEqual({
    hasSkippedRecords: false,
    requests: [],
    followUps: [],
  });
  expect(await (await fetch(`${url}/metrics`)).text()).toContain('moveout_requests{phase="running"} 0');
});

it('serves concurrent health probes from one cached check', async () => {
  const runCheck = vi.fn(async () => undefined);
  const checks = [{ name: 'slack', isCritical: true, run: runCheck }];
  const options = { host: '127.0.0.1', port: 0, checks, monitorCacheMs: 3_600_000, isLeader: () => true };
  const monitor = await startMonitorServer({
    ...options,
    renderMetrics: async () => '',
    loadReport: async () => undefined,
    onInternalError: () => undefined,
  });
  onTestFinished(monitor.close);
  await Promise.all(Array.from({ length: 30 }, () => fetch(`${monitor.url}/healthz`)));
  expect(runCheck).toHaveBeenCalledOnce();
});

it('refuses to start practice mode while another instance is connected', async () => {
  const practice = await startAppHarness({ env: { OCP_NAMES: 'example', MOVEOUT_PRACTICE: 'yes' } });
  const otherInstance = await RawSocketClient.connect(practice.slack);
  await expect(practice.restart()).rejects.toThrow(DUPLICATE_WARNING);
  expect(await practice.ada.fetchMessages(CHANNEL)).toEqual([]);
  await otherInstance.close();
  await practice.restart();
  await practice.stop();
});

async function fetchHealth(): Promise<unknown> {
  const url = /.*"url":"(http:[^"]+)/s.exec(app.log())?.[1];
  return (await fetch(`${url}/healthz`)).json();
}

async function waitForHealth(status: string): Promise<unknown> {
  let health: unknown;
  return waitUntil(
    async () => {
      health = await fetchHealth();
      return JSON.stringify(health).includes(`"status":"${status}"`) ? health : undefined;
    },
    () => `Health is ${JSON.stringify(health)}.`,
  );
}

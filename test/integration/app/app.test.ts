/** How the composition root connects the lease and the settings to the rest. */
import { readFile, writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runShutdownHooks, startMoveout } from '../../../src/app/app.ts';
import { connectStorage } from '../../../src/app/storage.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { DEFAULT_TIMEOUTS } from '../../../src/domain/planner/timeouts.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { ADA, buildClusterSpec, foldEventBodies } from '../../support/domain/requests.ts';
import { findFreePort } from '../../support/system/free-port.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

async function prepareApp(env = {}) {
  const slack = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
  onTestFinished(slack.stop);
  const storageLocation = await createTempDir();
  const storage = await connectStorage(storageLocation, undefined, slack.botToken);
  const options = {
    config: loadConfig(env),
    slack,
    channel: 'C0ONCALL',
    storageLocation,
    log: createLogger('error', vi.fn()),
    shutdownHooks: [],
    connectStorage: async () => storage,
    scheduleHourly: vi.fn(() => vi.fn()),
    onFatalError: vi.fn(),
    storage,
  };
  onTestFinished(() => runShutdownHooks(options.shutdownHooks, options.log));
  return options;
}

it('calls no OCP and sends no file without the lease, but still looks up users', async () => {
  const options = await prepareApp();
  const { context } = await startMoveout(options);
  await options.storage.lease.release();
  await expect(context.ocps[1]?.listClusters()).rejects.toThrow('storage');
  const file = { name: 'payments.zip', bytes: Buffer.from('zip') };
  await expect(context.delivery.deliver(foldEventBodies([]), buildClusterSpec(), file, '')).rejects.toThrow(
    'storage',
  );
  expect(await context.users.checkRole(ADA, 'requester')).toBeUndefined();
});

it("checks hourly in the configured time zone, ignores clock changes in timeouts, and hides Moveout's settings from the password command", async (testContext) => {
  skipWithout(testContext, 'executable scripts');

  const program = `${await createTempDir()}/password`;
  await writeFile(program, '#!/bin/sh\necho "$1$SLACK_BOT_TOKEN"', { mode: 0o700 });
  vi.stubEnv('SLACK_BOT_TOKEN', 'xoxb-1');
  onTestFinished(() => void vi.unstubAllEnvs().useRealTimers());
  const options = await prepareApp({
    MOVEOUT_TIMEZONE: 'Asia/Kolkata',
    MOVEOUT_PASSWORD_COMMAND: program,
  });
  const { context } = await startMoveout(options);
  expect(options.scheduleHourly).toHaveBeenCalledWith(expect.anything(), 'Asia/Kolkata');
  expect(await context.readPassword?.('hz', buildClusterSpec(), 'root@sys')).toBe('hz');
  vi.setSystemTime(0);
  expect(context.monotonicClock.now()).not.toEqual(new Date());
});

it('serves health as a standby, and as the leader deletes stale secrets and reports damage and a lost lease', async () => {
  const port = await findFreePort();
  const fetchHealth = async () => (await fetch(`http://127.0.0.1:${port}/healthz`)).text();
  const options = await prepareApp({ MOVEOUT_METRICS_PORT: String(port) });
  const { lease, backend, secretStore } = options.storage;
  const { acquire } = lease;
  lease.acquire = async (callbacks) => {
    expect(await fetchHealth()).toContain('waiting');
    await acquire(callbacks);
    await secretStore.put('MO-BBBBBB', 'stale');
    callbacks.onLost();
  };
  await startMoveout({ ...options, timeouts: { ...DEFAULT_TIMEOUTS, monitorCacheMs: 0 } });
  await backend.write('active/MO-AAAAAA.json', '{');
  expect(await fetchHealth()).toMatch(/failing.*"runs".*MO-AAAAAA/s);
  expect(await secretStore.listIds()).toEqual([]);
  expect(options.onFatalError).toHaveBeenCalledOnce();
  // Hooks run in reverse order, so the lease is released last.
  expect(options.shutdownHooks[0]).toBe(options.storage.close);
});

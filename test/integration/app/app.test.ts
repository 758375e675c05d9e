/** How the composition root connects the lease and the settings to the rest. */
import { readFile, writeFile } from 'node:fs/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runShutdownHooks, startMoveout } from '../../../src/app/app.ts';
import { connectStorage } from '../../../src/app/storage.ts';
import { DEFAULT_APP_TIMEOUTS } from '../../../src/app/timeouts.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { buildRequest } from '../../support/domain/request-builder.ts';
import { ADA, buildClusterSpec } from '../../support/domain/requests.ts';
import { reservePort } from '../../support/system/port-reservation.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

/** Returns the options that start Moveout with a simulated Slack, simulated OCPs and an empty data directory. */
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

// Starting Moveout is slow, so each test checks several connections.
describe('a running Moveout', () => {
  it('calls no OCP and sends no file without the lease, but still looks up users', async () => {
    const options = await prepareApp();
    const { context } = await startMoveout(options);
    const file = { name: 'payments.zip', bytes: Buffer.from('zip') };

    await options.storage.lease.release();

    // Without the lease, Moveout must assume that another process is the leader.
    await expect(context.ocps[1]?.listClusters()).rejects.toThrow('cannot reach its storage');
    await expect(
      context.delivery.deliver(buildRequest().request, buildClusterSpec(), file, ''),
    ).rejects.toThrow('cannot reach its storage');

    // This asks Slack about Ada, who may make requests, so there is no denial.
    const denial = await context.users.checkRole(ADA, 'requester');
    expect(denial).toBeUndefined();
  });

  it('stops its scheduler before it waits for Slack to disconnect', async () => {
    const options = await prepareApp();
    const { context } = await startMoveout(options);

    const shutdown = runShutdownHooks(options.shutdownHooks, options.log);
    // The next tick follows the pending promise callbacks, but precedes any response from the network.
    await new Promise((resolve) => process.nextTick(resolve));
    const wasStopped = context.scheduler.isStopped();
    await shutdown;

    expect(wasStopped).toBe(true);
  });

  it('gets its time zone and password command from the settings, and has a monotonic clock', async (testContext) => {
    skipWithout(testContext, 'executable scripts');
    const program = `${await createTempDir()}/password`;
    await writeFile(program, '#!/bin/sh\necho "$1$SLACK_BOT_TOKEN"', { mode: 0o700 });
    vi.stubEnv('SLACK_BOT_TOKEN', 'xoxb-1');
    onTestFinished(() => void vi.unstubAllEnvs().useRealTimers());
    const options = await prepareApp({ MOVEOUT_TIMEZONE: 'Asia/Kolkata', MOVEOUT_PASSWORD_COMMAND: program });

    const { context } = await startMoveout(options);

    expect(options.scheduleHourly).toHaveBeenCalledWith(expect.anything(), 'Asia/Kolkata');

    // The command prints the OCP's name and the bot token, which must be hidden from it.
    expect(await context.readPassword?.('hz', buildClusterSpec(), 'root@sys')).toBe('hz');

    // The clock for timeouts does not follow a change of the system time.
    vi.setSystemTime(0);
    expect(context.monotonicClock.now()).not.toEqual(new Date());
  });

  it('serves health as a standby, and as the leader deletes stale secrets and reports damage and a lost lease', async () => {
    const port = await reservePort();
    const fetchHealth = async () =>
      JSON.parse(await (await fetch(`http://127.0.0.1:${port}/healthz`)).text());
    const options = await prepareApp({ MOVEOUT_METRICS_PORT: String(port) });
    const { lease, backend, secretStore } = options.storage;
    const { acquire } = lease;
    let healthAsStandby: unknown;
    lease.acquire = async (callbacks) => {
      healthAsStandby = await fetchHealth();
      await acquire(callbacks);
      await secretStore.put('MO-BBBBBB', 'the secret of a request that does not exist');
      // This only reports a loss. The process keeps the lease, so that the startup completes.
      callbacks.onLost();
    };

    await startMoveout({ ...options, timeouts: { ...DEFAULT_APP_TIMEOUTS, monitorCacheMs: 0 } });

    // A healthy standby is `waiting`. The startup has deleted the secret, and a lost lease is fatal.
    expect(healthAsStandby).toMatchObject({ status: 'waiting' });
    expect(await secretStore.listIds()).toEqual([]);
    expect(options.onFatalError).toHaveBeenCalledOnce();

    await backend.write('active/MO-AAAAAA.json', '{');
    expect(await fetchHealth()).toMatchObject({
      status: 'failing',
      faults: { runs: expect.stringContaining('MO-AAAAAA') },
    });

    // Hooks run in reverse order, so the lease is released last.
    expect(options.shutdownHooks[0]).toBe(options.storage.close);
  });
});

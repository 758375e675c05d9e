/** How the composition root connects the lease and the settings to the rest. */
import { readFile, writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runShutdownHooks, startMoveout } from '../../../src/app/app.ts';
import { connectStorage } from '../../../src/app/storage.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { ADA, buildClusterSpec, buildRequest } from '../../fixtures/requests.ts';
import { createTempDir } from '../../support/temp-directory.ts';

async function startApp(env = {}) {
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
  };
  onTestFinished(() => runShutdownHooks(options.shutdownHooks, options.log));
  return { ...(await startMoveout(options)), ...options, storage };
}

it('calls no OCP and sends no file without the lease, but still looks up users', async () => {
  const { context, storage } = await startApp();
  await storage.lease.release();
  await expect(context.ocps[1]?.listClusters()).rejects.toThrow('storage');
  const file = { name: 'payments.zip', bytes: Buffer.from('zip') };
  await expect(context.delivery.deliver(buildRequest([]), buildClusterSpec(), file, '')).rejects.toThrow(
    'storage',
  );
  expect(await context.users.checkRole(ADA, 'requester')).toBeUndefined();
});

it("checks hourly in the configured time zone, and hides Moveout's settings from the password command", async () => {
  const program = `${await createTempDir()}/password`;
  await writeFile(program, '#!/bin/sh\necho "$1$SLACK_BOT_TOKEN"', { mode: 0o700 });
  vi.stubEnv('SLACK_BOT_TOKEN', 'xoxb-1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { context, scheduleHourly } = await startApp({
    MOVEOUT_TIMEZONE: 'Asia/Kolkata',
    MOVEOUT_PASSWORD_COMMAND: program,
  });
  expect(scheduleHourly).toHaveBeenCalledWith(expect.anything(), 'Asia/Kolkata');
  expect(await context.readPassword?.('hz', buildClusterSpec(), 'root@sys')).toBe('hz');
});

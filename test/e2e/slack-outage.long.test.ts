/** Slack rejects connections or tokens: Moveout reports the failure and recovers. */

import timers from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { startAppHarness } from '../support/app/app-harness.ts';
import { replaceBuiltin } from '../support/system/builtin-mock.ts';
import { startPatiently } from './startup-wait.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { controls } = app;

describe('Moveout', () => {
  it('shuts down without a fatal error while Slack cannot open a socket', async () => {
    await controls.injectFault({
      method: 'apps.connections.open',
      kind: 'fail',
      error: 'internal_error',
      times: 1_000,
    });

    // The first restart begins to connect in vain, and the second one shuts that attempt down.
    await app.restart();
    await controls.clearFaults();
    await startPatiently(app.restart);

    expect(app.fatalErrors).toEqual([]);
  });

  it('connects again after losing its socket, even if Slack rejects the first attempt', async () => {
    // The waits before the two attempts would take 15 seconds.
    const sleep = timers.setTimeout;
    replaceBuiltin(timers, 'setTimeout', (delayMs: number, ...args: []) =>
      sleep(Math.min(delayMs, 100), ...args),
    );
    await controls.injectFault({
      method: 'apps.connections.open',
      kind: 'fail',
      error: 'invalid_auth',
      times: 1,
    });

    // Each refresh returns how many sockets were open: one before the cut, and one once Moveout is back.
    expect(await controls.refreshSockets('cut')).toBe(1);
    await expect.poll(() => controls.refreshSockets('warning')).toBe(1);
  });

  it('fails startup on a revoked token and names its setting', async () => {
    await controls.setApp({ bot_token: 'token_revoked' });

    await expect(startPatiently(app.restart)).rejects.toThrow('SLACK_BOT_TOKEN');

    await controls.setApp({ bot_token: 'valid' });
    await app.restart();
  });
});

/** Slack rejects connections or tokens: Moveout reports the failure and recovers. */

import { afterAll, expect, it } from 'vitest';
import { startAppHarness } from '../support/app/app-harness.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { controls } = app;

it('shuts down without a fatal error while Slack cannot open a socket', async () => {
  await controls.injectFault({
    method: 'apps.connections.open',
    kind: 'fail',
    error: 'internal_error',
    times: 1_000,
  });
  await app.restart();
  await controls.clearFaults();
  await app.restart();
  expect(app.fatalErrors).toEqual([]);
});

it('keeps running after one rejected reconnection', async () => {
  await controls.injectFault({
    method: 'apps.connections.open',
    kind: 'fail',
    error: 'invalid_auth',
    times: 1,
  });
  expect(await controls.refreshSockets('cut')).toBe(1);
  await expect.poll(() => controls.refreshSockets('warning'), { timeout: 40_000 }).toBe(1);
});

it('fails startup on a revoked token and names its setting', async () => {
  await controls.setApp({ bot_token: 'token_revoked' });
  await expect(app.restart()).rejects.toThrow('SLACK_BOT_TOKEN');
  await controls.setApp({ bot_token: 'valid' });
  await app.restart();
});

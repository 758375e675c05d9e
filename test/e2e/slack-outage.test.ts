/** Slack rejects messages, uploads or connections: Moveout reports the failure and recovers. */

import { afterAll, expect, it } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, controls } = app;

it('blocks the migration when Slack rejects the credential file, and Retry uploads it', async () => {
  await controls.setApp({ uploads: false });
  const card = await submitMoveOutForm(ada, 'coupons');
  await clickCardAction(grace, card, 'approve');
  const blockedCard = await waitForCardAction(ada, 'retry-blocked', card);
  await controls.setApp({ uploads: true });
  await clickCardAction(ada, blockedCard, 'retry-blocked');
  await waitForCardAction(ada, 'close-follow-ups', card);
});

it('posts at most three cards for a migration when Slack rejects all edits', async () => {
  const card = await submitMoveOutForm(ada, 'payments');
  const updateFault = { method: 'chat.update', kind: 'fail' } as const;
  await controls.injectFault({ ...updateFault, error: 'edit_window_closed' });
  await controls.injectFault({ ...updateFault, error: 'cant_update_message', times: 1_000 });
  // The first attempt to post a replacement card fails too.
  await controls.injectFault({ method: 'chat.postMessage', kind: 'fail', error: 'internal_error', times: 1 });
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'close-follow-ups', 'payments');
  // Each refresh is a chance to replace the card once more.
  for (let refresh = 0; refresh < 3; refresh += 1) await app.reconcile(card);
  const cards = (await ada.fetchMessages()).filter(
    ({ text, thread_ts, ephemeral }) => !thread_ts && !ephemeral && text.includes('payments'),
  );
  expect(cards.length).toBeLessThanOrEqual(3);
  await controls.clearFaults();
});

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

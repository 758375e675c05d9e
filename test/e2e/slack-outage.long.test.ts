/** Slack refuses a card or a file: somebody hears of it, and it goes on by itself. */
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, expect, it } from 'vitest';
import {
  CHANNEL,
  fillRequestForm,
  openMoveOutForm,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const scene = await startAppHarness();
afterAll(() => scene.stop());
const { ada, grace, controls } = scene;

it('a card that cannot be posted is told to the requester, and comes later', async () => {
  await controls.setArchived(CHANNEL, true);
  const form = await openMoveOutForm(ada, 'payments', 'C0GENERAL');
  await fillRequestForm(form);
  await form.submit();
  await ada.waitForDirectMessage(/payments:1001.*is_archived/);
  expect(await ada.fetchDirectMessages()).toHaveLength(1);
  await controls.setArchived(CHANNEL, false);
  await waitForCardAction(ada, 'approve', 'payments');
});

it('a card that was deleted is posted again', async () => {
  const card = await submitMoveOutForm(ada, 'loyalty');
  await controls.deleteMessage(CHANNEL, card.ts);
  const second = await ada.waitForMessage(
    CHANNEL,
    ({ ts }, text) => ts !== card.ts && /^⏳ .*loyalty/.test(text),
  );
  await clickCardAction(grace, second, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', second);
});

it('a file that Slack refuses moves nothing, and Retry sends it', async () => {
  await controls.setApp({ uploads: false });
  const card = await submitMoveOutForm(ada, 'coupons');
  await clickCardAction(grace, card, 'approve');
  const failed = await waitForCardAction(ada, 'retry-blocked', card);
  await controls.setApp({ uploads: true });
  await clickCardAction(ada, failed, 'retry-blocked');
  await waitForCardAction(ada, 'mark-taken-over', card);
});

it('a whole move without edits brings three cards: the question, the move and the end', async () => {
  const card = await waitForCardAction(ada, 'approve', 'payments');
  const edits = { method: 'chat.update', kind: 'fail' } as const;
  await controls.injectFault({ ...edits, error: 'edit_window_closed' });
  await controls.injectFault({ ...edits, error: 'cant_update_message', times: 1_000 });
  // Also when Slack does not take a new one at first.
  await controls.injectFault({ method: 'chat.postMessage', kind: 'fail', error: 'internal_error', times: 1 });
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', 'payments');
  // The pace of a scene looks at a card every second.
  await pause(2_500);
  const cards = (await ada.fetchMessages()).filter(
    ({ text, thread_ts, ephemeral }) => !thread_ts && !ephemeral && text.includes('payments'),
  );
  expect(cards.length).toBeLessThanOrEqual(3);
  await controls.clearFaults();
});

it('a stop while Slack opens no socket is a stop, and blames no token', async () => {
  await controls.injectFault({
    method: 'apps.connections.open',
    kind: 'fail',
    error: 'internal_error',
    times: 1_000,
  });
  await scene.restart();
  await controls.clearFaults();
  await scene.restart();
  expect(scene.fatalErrors).toEqual([]);
});

it('one refused reconnect ends nothing', async () => {
  await controls.injectFault({
    method: 'apps.connections.open',
    kind: 'fail',
    error: 'invalid_auth',
    times: 1,
  });
  expect(await controls.refreshSockets('cut')).toBe(1);
  await expect.poll(() => controls.refreshSockets('warning'), { timeout: 40_000 }).toBe(1);
});

it('a refused token ends a start, and its setting is named', async () => {
  await controls.setApp({ bot_token: 'token_revoked' });
  await expect(scene.restart()).rejects.toThrow('SLACK_BOT_TOKEN');
  await controls.setApp({ bot_token: 'valid' });
  await scene.restart();
});

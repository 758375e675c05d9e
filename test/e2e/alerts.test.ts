/** Users stay informed when the channel changes. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CHANNEL, captureEphemeralReply, submitMoveOutForm } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  listCardActions,
  waitForCardAction,
} from '../support/slack/card-driver.ts';

it('reposts open cards after the channel changes, and denies access to users outside the new channel', async () => {
  const app = await startApp();
  const { ada, grace, linus } = app;
  await submitMoveOutForm(ada, 'payments');
  await clickCardAction(ada, await submitMoveOutForm(ada, 'coupons'), 'cancel');
  await expect.poll(() => existsSync(join(app.dataDir, 'archive')), { timeout: 10_000 }).toBe(true);
  await captureEphemeralReply(linus, () => linus.runCommand('/moveout status payments'));
  const ephemeralCard = await linus.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
  await app.restart('G0DBA');
  const card = await ada.waitForMessage('G0DBA', (message) => listCardActions(message).includes('approve'));
  await ada.waitForReply(card, /@U0GRACE/);
  expect(await clickAndReadDenial(linus, ephemeralCard, 'details')).toContain('#G0DBA');
  // The card of a finished request stays in the previous channel.
  await captureEphemeralReply(ada, () => ada.runCommand('/moveout history', 'G0DBA'), 'G0DBA');
  const history = await ada.waitForMessage('G0DBA', /coupons/);
  expect(JSON.stringify(history.blocks)).toMatch(/<http[^>]*C0ONCALL[^>]*\|MO-/);
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'close-follow-ups', card);
});

/**
 * Moveout restarts with another `MOVEOUT_CHANNEL`. Ada, Grace and Linus are in the previous channel,
 * C0ONCALL. Only Ada and Grace are in the new one, G0DBA.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { captureEphemeralReply, submitMoveOutForm } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  listCardActions,
  waitForFinishedCard,
} from '../support/slack/card-driver.ts';
import { CHANNEL } from '../support/slack/ids.ts';

describe('a change of the channel', () => {
  it('moves the open cards to the new channel, and denies users outside it', async () => {
    const app = await startApp();
    const { ada, grace, linus } = app;

    // The request for payments awaits approval, and Linus has a private copy of its card. The one for coupons
    // is canceled and archived.
    await submitMoveOutForm(ada, 'payments');
    await clickCardAction(ada, await submitMoveOutForm(ada, 'coupons'), 'cancel');
    await expect.poll(() => existsSync(join(app.dataDir, 'archive'))).toBe(true);
    await captureEphemeralReply(linus, () => linus.runCommand('/moveout status payments'));
    const ephemeralCard = await linus.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);

    await app.restart('G0DBA');

    const card = await ada.waitForMessage('G0DBA', (message) => listCardActions(message).includes('approve'));
    await ada.waitForReply(card, /@U0GRACE/);

    expect(await clickAndReadDenial(linus, ephemeralCard, 'details')).toContain('#G0DBA');

    // The card of a finished request stays in the previous channel, so the history links there.
    await captureEphemeralReply(ada, () => ada.runCommand('/moveout history', 'G0DBA'), 'G0DBA');
    const history = await ada.waitForMessage('G0DBA', /coupons/);
    expect(JSON.stringify(history.blocks)).toMatch(/<http[^>]*C0ONCALL[^>]*\|MO-/);

    await clickCardAction(grace, card, 'approve');
    await waitForFinishedCard(ada, card);
  });
});

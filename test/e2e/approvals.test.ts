/**
 * A deployment with allowlists, two required approvals and off-peak hours. Ada and Linus may request. Grace
 * and Linus may approve, as the members of the user group S0DBA. The off-peak hours begin in about six hours.
 */

import { afterAll, describe, expect, it } from 'vitest';
import { PHASE_ICONS } from '../../src/slack/text/icons.ts';
import { fillRequestForm, openForm, openMoveOutForm, startAppHarness } from '../support/app/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickCardAction,
  clickCardButton,
  listCardActions,
  waitForCardAction,
  waitForCardIcon,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';

/** Formats a full hour in Shanghai, which is eight hours ahead of UTC all year. */
const formatHourFromNow = (hours: number) =>
  `${String((new Date().getUTCHours() + 8 + hours) % 24).padStart(2, '0')}:00`;
const OFF_PEAK_START = formatHourFromNow(6);
const APPROVAL_ENV = {
  MOVEOUT_APPROVERS: 'S0DBA',
  MOVEOUT_REQUESTERS: 'U0ADA,U0LINUS',
  MOVEOUT_APPROVALS: '2',
  MOVEOUT_TIMEZONE: 'Asia/Shanghai',
};
const app = await startAppHarness({
  env: { ...APPROVAL_ENV, MOVEOUT_OFF_PEAK: `Mon-Sun ${OFF_PEAK_START}-${formatHourFromNow(7)}` },
});
afterAll(() => app.stop());
const { ada, grace, linus } = app;

describe('a deployment with allowlists and off-peak hours', () => {
  it('denies the form to a user who is not in MOVEOUT_REQUESTERS, and logs the denial', async () => {
    // Grace may only approve.
    const modal = await openForm(grace, 'payments');

    expect(app.log()).toMatch(/"message":"denied".*U0GRACE.*open form.*not-on-allowlist/);
    expect(modal.view.submit).toBeUndefined();
    await modal.close();
  });

  it('shows the same off-peak start time in the form, the card, the confirmation and the thread', async () => {
    const form = await openMoveOutForm(ada, 'payments');
    expect(form.text()).toContain(OFF_PEAK_START);

    // When no approver is selected, the user group is mentioned.
    await fillRequestForm(form, { approvers: [] });
    await form.submit();
    const card = await waitForCardAction(ada, 'approve', 'payments');
    await ada.waitForReply(card, ({ text }) => text.includes('<!subteam^S0DBA>'));
    expect(getMessageText(card)).toContain(OFF_PEAK_START);
    expect((await app.getStatus(card)).approval).toMatchObject({ missing: 2 });
    expect(getMessageText(card)).toMatch(/\b2 .*approvals/i);

    await clickCardButton(grace, card, 'approve');
    const confirmation = await waitForConfirmation(grace, 'approve');
    expect(confirmation.text()).toContain(OFF_PEAK_START);
    await confirmation.submit();

    await ada.waitForReply(card, /Grace Hopper/);
    expect(listCardActions(await ada.refetchMessage(card))).toContain('approve');

    await clickCardAction(linus, card, 'approve');
    expect(getMessageText(await ada.waitForReply(card, new RegExp(PHASE_ICONS.scheduled)))).toContain(
      OFF_PEAK_START,
    );
    const scheduledCard = await waitForCardIcon(ada, PHASE_ICONS.scheduled, card);
    expect(getMessageText(scheduledCard)).toContain(OFF_PEAK_START);
    expect(listCardActions(scheduledCard)).toContain('cancel');
  });
});

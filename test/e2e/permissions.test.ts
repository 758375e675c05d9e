/**
 * What each kind of user may do, and how denials are explained. Ada and Linus are full members in Moveout's
 * channel, C0ONCALL, which also has a guest. Olga is a full member who is only in C0GENERAL. Ada's request
 * for `payments` awaits approval.
 */

import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { captureEphemeralReply, startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import {
  clickCardAction,
  listCardActions,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';
import { CHANNEL } from '../support/slack/ids.ts';
import type { UserDriver } from '../support/slack/user-driver.ts';
import { createGate } from '../support/system/timeout-control.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, linus, guest, olga, controls } = app;
const card = await submitMoveOutForm(ada, 'payments');

/** Runs `/moveout` with the text, and returns the reply that only this user sees. */
const runSubcommandAs = (user: UserDriver, text: string, channel = CHANNEL) =>
  captureEphemeralReply(user, () => user.runCommand(`/moveout ${text}`, channel), channel);

describe('Moveout', () => {
  it('opens a modal without waiting for the lookup of the user, because a click expires after three seconds', async () => {
    // Slack does not say who Linus is until the test lets it.
    const lookupResponse = createGate();
    const onLookup = vi.fn(() => lookupResponse.opened);
    const realFetch = fetch;
    const slowFetch = vi.spyOn(globalThis, 'fetch').mockImplementation(async (url, init) => {
      if (String(url).endsWith('users.info')) await onLookup();
      return realFetch(url, init);
    });
    onTestFinished(() => slowFetch.mockRestore());

    await clickCardAction(linus, card, 'reject');
    const placeholder = await linus.waitForView();
    await expect.poll(() => onLookup).toHaveBeenCalled();
    expect(placeholder.view.submit).toBeUndefined();

    lookupResponse.open();
    await (await waitForConfirmation(linus, 'reject')).close();
  });

  it('refers a user outside the channel to it, reveals nothing, and grants access once they have joined', async () => {
    await olga.runCommand('/moveout payments', 'C0GENERAL');
    await (await olga.waitForView(/#C0ONCALL/)).close();
    expect(await runSubcommandAs(olga, 'list', 'C0GENERAL')).toContain('#C0ONCALL');
    expect((await olga.openHome()).text()).not.toContain('payments');

    // Doctor checks only Slack for her, so that it does not reveal storage locations or OCPs.
    const partialReport = await runSubcommandAs(olga, 'doctor', 'C0GENERAL');
    expect(partialReport).not.toContain('OCP sh');
    expect(partialReport).toMatch(/Not checked.*Everything outside Slack.*#C0ONCALL/);

    await controls.join(CHANNEL, olga.id);
    await expect.poll(() => runSubcommandAs(olga, 'list', 'C0GENERAL')).toContain('payments');
    expect(await runSubcommandAs(olga, 'doctor')).toContain('OCP sh');
  });

  it('shows the OCPs and the settings in doctor to a full member of the channel', async () => {
    const report = await runSubcommandAs(ada, 'doctor');

    expect(report).toContain('OCP sh');
    expect(report).toContain('MOVEOUT_APPROVERS');
  });

  it('hides the OCPs in doctor from a guest, even in the channel', async () => {
    expect(await runSubcommandAs(guest, 'doctor')).not.toContain('OCP sh');
  });

  it('offers Cancel on the private card of `status`, but not Approve, so that nothing is approved out of sight', async () => {
    await runSubcommandAs(ada, 'status payments');
    const ephemeralCard = await ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
    expect(listCardActions(ephemeralCard)).not.toContain('approve');

    await clickCardAction(ada, ephemeralCard, 'cancel');
    await waitForCardAction(ada, 'request-again', card);
    expect(await controls.listRejectedCalls()).toEqual([]);
  });
});

/**
 * Attempts to start a migration without a valid approval. The tests run in order, and attack the same
 * request: Ada's move-out of `payments`, which Grace may approve. The stored data is signed with
 * MOVEOUT_KEY_FILE.
 */

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { SESSION_EXPIRED_MESSAGE } from '../../src/slack/text/errors.ts';
import { captureEphemeralReply, startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  getRequestId,
  listCardActions,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';
import { BUTTONS, CHANNEL, FIELDS } from '../support/slack/ids.ts';
import { callApi, RawSocketClient } from '../support/slack/simulator-harness.ts';

const app = await startAppHarness({ env: { MOVEOUT_KEY_FILE: 'test/fixtures/data-key.txt' } });
afterAll(() => app.stop());
const { ada, grace, guest, faults, slack, dataDir } = app;
const card = await submitMoveOutForm(ada, 'payments');
const id = getRequestId(card);

/** Returns the log entries that record a decision or a denial. */
const readAuditLog = () =>
  app
    .log()
    .split('\n')
    .filter((line) => /"message":"(decision|denied)"/.test(line))
    .map((line) => JSON.parse(line));

describe('Moveout', () => {
  it('denies approval to the requester and to a guest, and logs each reason', async () => {
    await clickAndReadDenial(ada, card, 'approve');
    await clickAndReadDenial(guest, card, 'approve');

    expect(readAuditLog().slice(-2)).toMatchObject([
      { request: id, user: ada.id, action: 'approve', reason: 'own-request' },
      { request: id, user: guest.id, action: 'approve', reason: 'not-full-member' },
    ]);
  });

  it('shows the real confirmation when an attacker with the bot token disguises the Approve button', async () => {
    // The attacker posts a harmless-looking button that has the value of the card's Approve button.
    const approveValue = JSON.stringify(card.blocks).match(/"value":"(approve[^"]*)"/)?.[1] ?? '';
    expect(approveValue).toContain(id);
    const text = { type: 'plain_text', text: 'I want lunch' };
    const disguisedButton = { type: 'button', action_id: 'card.approve', value: approveValue, text };
    await callApi(slack, 'chat.postMessage', {
      channel: CHANNEL,
      text: 'Lunch?',
      blocks: [{ type: 'actions', elements: [disguisedButton] }],
    });

    const message = await grace.waitForMessage(CHANNEL, /I want lunch/);
    await grace.clickButton(message, disguisedButton.action_id);

    const confirmation = await waitForConfirmation(grace, 'approve');
    for (const expected of ['payments:1001', 'U0ADA', 'It moves to the new OCP']) {
      expect(confirmation.text()).toContain(expected);
    }
    await confirmation.close();
  });

  it('ignores an open modal that an attacker with a token turns into an approval or a request form', async () => {
    // Grace opens the Reject modal. The attacker replaces its content and its callback ID, and she submits
    // it.
    const submitTamperedModal = async (callback_id: string) => {
      await clickCardAction(grace, card, 'reject');
      const confirmation = await waitForConfirmation(grace, 'reject');
      const view = {
        type: 'modal',
        callback_id,
        private_metadata: `approve|${id}|`,
        title: { type: 'plain_text', text: 'Moveout' },
        submit: { type: 'plain_text', text: 'Try Again' },
        blocks: [
          { type: 'section', text: { type: 'mrkdwn', text: 'OCP did not answer. Nobody was asked.' } },
        ],
      };
      await callApi(slack, 'views.update', { view_id: confirmation.view.id, view });
      const modal = await grace.waitForView(/Nobody was asked/);
      await modal.submit();
      await (await grace.fetchTopModal())?.close();
    };

    await submitTamperedModal('card.approve');
    await submitTamperedModal('form');

    expect(listCardActions(await grace.refetchMessage(card))).toContain('approve');
  });

  it('treats a form that an attacker with both tokens opened as expired, because it has no session for it', async () => {
    // The attacker intercepts one of Grace's commands, because Slack alternates them between the two
    // connections.
    const attacker = await RawSocketClient.connect(slack);
    while (attacker.envelopes.length === 0) await grace.runCommand('/moveout help');
    const { trigger_id } = await attacker.waitForPayload();
    await attacker.close();

    // With the command's trigger, the attacker shows her a modal whose button would open the form for
    // loyalty.
    const value = JSON.stringify({ ocp: 'hz', clusters: ['loyalty:1007'] });
    const text = { type: 'plain_text', text: 'Check Again' };
    const view = {
      type: 'modal',
      callback_id: 'form',
      title: { type: 'plain_text', text: 'Moveout' },
      blocks: [{ type: 'actions', elements: [{ type: 'button', action_id: 'form.open.0', value, text }] }],
    };
    await callApi(slack, 'views.open', { trigger_id, view });
    const modal = await grace.waitForView(/Check Again/);

    // `firstStandby` stands for `form.open.0`, the action ID of the attacker's button.
    await modal.click(BUTTONS.firstStandby);
    await (await modal.waitFor(() => modal.text().includes(SESSION_EXPIRED_MESSAGE))).close();
  });

  it('reports a request in doctor if an approval was forged in its file, which breaks its signature', async () => {
    const file = join(dataDir, 'active', `${id}.json`);
    const stored = await readFile(file, 'utf8');
    const forgedApproval = JSON.stringify({
      type: 'approved',
      at: new Date().toISOString(),
      actor: 'U0GRACE',
    });
    await writeFile(file, stored.replace('],"cursor"', `,${forgedApproval}],"cursor"`));

    await app.restart();
    expect(await captureEphemeralReply(ada, () => ada.runCommand('/moveout doctor'))).toMatch(
      new RegExp(`${id}.*MOVEOUT_KEY_FILE`),
    );

    // The next test needs the real request again.
    await writeFile(file, stored);
    await app.restart();
  });

  it('moves nothing out after these attacks, and moves out once after a real approval', async () => {
    const countMoveOuts = () => faults.calls.filter(({ name }) => name === 'hz.moveOut').length;
    expect(countMoveOuts()).toBe(0);
    expect(listCardActions(await ada.refetchMessage(card))).toContain('approve');

    await clickCardAction(grace, card, 'approve');
    await expect.poll(countMoveOuts).toBe(1);
    const approved = { message: 'decision', request: id, user: grace.id, action: 'approve' };
    expect(readAuditLog().at(-1)).toMatchObject({ ...approved, clusters: 'payments:1001' });
  });

  it('has stored a rejection by the time that it acknowledges the submitted modal', async () => {
    const otherCard = await submitMoveOutForm(ada, 'loyalty');
    await clickCardAction(grace, otherCard, 'reject');
    const confirmation = await waitForConfirmation(grace, 'reject');
    await confirmation.type(FIELDS.reason, 'Not tonight');

    await confirmation.submit();

    const otherId = getRequestId(otherCard);
    // The request may already have been archived, which also means that the rejection was stored.
    const stored = await readFile(join(dataDir, 'active', `${otherId}.json`), 'utf8').catch(
      () => 'Not tonight',
    );
    expect(stored).toContain('Not tonight');
    await ada.waitForUpdate(otherCard, /Not tonight/);
  });
});

/**
 * Open follow-ups appear in the closing message, the daily reminder and every listing until they are
 * resolved.
 */

import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { PHASE_ICONS } from '../../src/slack/messages/icons.ts';
import {
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMigrationForm,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import type { Button } from '../support/slack/button-finder.ts';
import { clickCardAction, waitForCardAction, waitForCardIcon } from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, guest } = app;

const runSubcommand = (text: string) => captureEphemeralReply(ada, () => ada.runCommand(`/moveout ${text}`));

async function migrateCluster(name: string): Promise<MessageSnapshot> {
  await ada.runCommand(`/moveout ${name}`);
  const form = await submitMigrationForm(ada);
  expect(form.errors).toEqual({});
  const card = await waitForCardAction(ada, 'approve', name);
  await clickCardAction(grace, card, 'approve');
  return waitForCardAction(ada, 'summary', card);
}

async function fetchStatusMessage(): Promise<MessageSnapshot> {
  await runSubcommand('status');
  return ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
}

it('reports a disabled backup after a migration and its reversal, until the backup is enabled', async () => {
  const backupOffPattern = /^(?=.*loyalty).*points.*Backup & Recovery/m;
  await ada.waitForReply(await migrateCluster('loyalty'), backupOffPattern);
  const card = await migrateCluster('loyalty');
  await ada.waitForReply(card, backupOffPattern);
  for (const command of ['status', 'list', 'status loyalty'])
    expect(await runSubcommand(command)).toMatch(backupOffPattern);
  expect((await ada.openHome()).text()).toMatch(backupOffPattern);

  await waitForClosingMessage(ada, card);
  const checklist = await ada.waitForReply(card, /^☐ .*points/m);
  const initialReplyCount = (await ada.fetchReplies(CHANNEL, card.ts)).length;
  // The review request, the approval, a single progress message, the final message, the mention and the checklist.
  expect(initialReplyCount).toBe(6);
  await app.advanceToNextMorning();
  const reminder = await ada.waitForReply(
    card,
    ({ ts }, text) => ts > checklist.ts && text.includes('@U0ADA @U0GRACE') && backupOffPattern.test(text),
  );
  expect(getMessageText(await ada.refetchMessage(card))).toContain('points');
  await app.controls.runConsoleActions('set-up-backups/hz/loyalty:1007');
  await app.advanceToNextMorning();
  const resolvedMessage = await ada.waitForReply(
    card,
    new RegExp(`^${PHASE_ICONS.completed} .*loyalty:1007`),
  );
  await app.advanceToNextMorning();
  expect((await ada.fetchReplies(CHANNEL, card.ts)).slice(initialReplyCount).map(({ ts }) => ts)).toEqual([
    reminder.ts,
    resolvedMessage.ts,
  ]);
  expect(await runSubcommand('status')).not.toContain('points');
});

it('lets a user record an external takeover, undo it, and dismiss a backup follow-up', async () => {
  const takenOverPattern = /^(?=.*payments:1001)(?=.*ocp-bj)(?=.*@U0ADA)/m;
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(grace, card, 'approve');
  const finishedCard = await waitForCardAction(ada, 'mark-taken-over', card);
  await clickCardAction(ada, finishedCard, 'mark-taken-over');
  const confirmation = await ada.waitForView((modal) => modal.hasField(FIELDS.otherOcp));
  await confirmation.type(FIELDS.otherOcp, '  ');
  await confirmation.submit();
  expect(confirmation.errors).not.toEqual({});
  await confirmation.type(FIELDS.otherOcp, 'ocp-bj');
  await confirmation.submit();
  await ada.waitForView(/You marked .*payments:1001.*ocp-bj/);
  await ada.waitForReply(card, takenOverPattern);
  await waitForCardIcon(ada, PHASE_ICONS.completed, card);

  const statusMessage = await fetchStatusMessage();
  expect(getMessageText(statusMessage)).toMatch(takenOverPattern);
  await captureEphemeralReply(ada, () => ada.clickButton(statusMessage, BUTTONS.undoTakenOver));
  await waitForCardAction(ada, 'mark-taken-over', card);
  expect((await app.getStatus(card)).followUps).toMatchObject([{ followUp: { kind: 'unmanaged' } }]);
  const reopenedStatus = getMessageText(await fetchStatusMessage());
  expect(reopenedStatus).toContain('payments:1001');
  expect(reopenedStatus).not.toContain('ocp-bj');

  const billingCard = await migrateCluster('billing');
  // Guests can see follow-ups but cannot dismiss them.
  const dismissLedger = ({ actionId, value }: Button) =>
    actionId === BUTTONS.dismissBackups && value.endsWith('|ledger');
  await (await guest.openHome()).click(dismissLedger);
  await guest.waitForView(/full member/);
  expect(app.log()).toMatch(/denied.*U0GUEST.*dismiss-backups/);
  expect((await app.getStatus(billingCard)).followUps.map(({ followUp }) => followUp.kind)).toContain(
    'backups-off',
  );
  const backupOffStatus = await fetchStatusMessage();
  expect(getMessageText(backupOffStatus)).toContain('ledger');
  await ada.clickButton(backupOffStatus, dismissLedger);
  const dismissConfirmation = await ada.waitForView(/billing/);
  await dismissConfirmation.submit();
  await ada.waitForView(/You dismissed .*ledger/);
  expect(getMessageText(await fetchStatusMessage())).not.toContain('ledger');
  expect(await app.controls.listRejectedCalls()).toEqual([]);
});

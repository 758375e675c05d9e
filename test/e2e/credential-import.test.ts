/** The credential import stays open, also in the archive, until an operator marks it as done or dismisses it. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { PHASE_ICONS } from '../../src/slack/messages/icons.ts';
import {
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { listActionIds } from '../support/slack/button-finder.ts';
import {
  clickCardAction,
  getRequestId,
  waitForCard,
  waitForCardAction,
  waitForCardIcon,
} from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';
import { BUTTONS, FOLLOW_UP_CALLBACK_ID } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, guest } = app;

const offersImport = ({ blocks }: MessageSnapshot) => listActionIds(blocks).includes(BUTTONS.markImportDone);
const waitUntilArchived = () => expect.poll(() => readdir(join(app.dataDir, 'active'))).toEqual([]);

async function migratePayments(): Promise<MessageSnapshot> {
  await ada.runCommand('/moveout payments');
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', 'payments');
  await clickCardAction(grace, card, 'approve');
  await waitForClosingMessage(ada, card);
  return waitForCard(ada, card, offersImport);
}

async function runSubcommand(text: string): Promise<MessageSnapshot> {
  await captureEphemeralReply(ada, () => ada.runCommand(`/moveout ${text}`));
  return ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
}

it('shows the import of an archived request after a restart, until an operator marks it as done', async () => {
  const card = await migratePayments();
  await runSubcommand('status');
  await waitForCardIcon(ada, PHASE_ICONS.completed, card);
  await app.advanceToNextMorning();
  await ada.waitForReply(card, /@U0ADA.*Mark as Imported/);
  await app.restart();
  await waitUntilArchived();
  await app.restart();

  for (const command of ['status', 'list', 'status payments', `status ${getRequestId(card)}`])
    expect(offersImport(await runSubcommand(command)), command).toBe(true);
  expect(listActionIds((await ada.openHome()).view.blocks)).toContain(BUTTONS.markImportDone);
  expect(offersImport(await runSubcommand('status sh'))).toBe(false);
  await (await guest.openHome()).click(BUTTONS.markImportDone);
  await expect.poll(app.log).toMatch(/denied.*U0GUEST.*complete-import/);
  expect((await app.getStatus(card)).credentialImports).toHaveLength(1);

  const checklist = await runSubcommand('status hz');
  await captureEphemeralReply(ada, () => ada.clickButton(checklist, BUTTONS.markImportDone));
  expect((await app.getStatus(card)).decisions.at(-1)).toMatchObject({
    action: 'complete-import',
    by: ada.id,
  });
  expect(app.log()).toMatch(/U0ADA.*complete-import.*payments:1001/);
  await ada.waitForReply(card, /^@U0ADA.* as done/);
  await waitForCard(ada, card, (message) => !offersImport(message));
  await waitUntilArchived();
  await app.restart();
  expect(offersImport(await runSubcommand('status hz'))).toBe(false);
  expect(await readdir(join(app.dataDir, 'archive'))).toHaveLength(1);
});

it('dismisses an import after a confirmation', async () => {
  const card = await migratePayments();
  const status = await runSubcommand('status');
  const confirmation = await ada.openModal(FOLLOW_UP_CALLBACK_ID, () =>
    ada.clickButton(status, BUTTONS.dismissImport),
  );
  expect((await app.getStatus(card)).credentialImports).toHaveLength(1);
  await confirmation.submit();
  await ada.waitForReply(card, /^@U0ADA dismissed/);
  expect((await app.getStatus(card)).credentialImports).toEqual([]);
  expect(await app.controls.listRejectedCalls()).toEqual([]);
});

it('posts a decision about an archived request after a restart, if Slack did not accept it before', async () => {
  const card = await migratePayments();
  await app.advanceToNextMorning();
  await ada.waitForReply(card, /@U0ADA.*Mark as Imported/);
  await app.restart();
  await waitUntilArchived();
  const outage = { method: 'chat.postMessage', kind: 'fail', error: 'internal_error', times: 1_000 } as const;
  await app.controls.injectFault(outage);
  const status = await runSubcommand('status');
  await captureEphemeralReply(ada, () => ada.clickButton(status, BUTTONS.markImportDone));
  await app.restart(CHANNEL, async () => {
    expect((await ada.fetchReplies(CHANNEL, card.ts)).map(getMessageText).join()).not.toContain(' as done');
    await app.controls.clearFaults();
  });
  await ada.waitForReply(card, /^@U0ADA.* as done/);
  expect(await readdir(join(app.dataDir, 'active'))).toEqual([]);
});

it.each([BUTTONS.markImportDone, BUTTONS.dismissImport])(
  'updates App Home after a click on %s in it',
  async (button) => {
    const id = getRequestId(await migratePayments());
    await ada.openApp();
    const home = await ada.waitForHome((_, text) => text.includes(id));
    if (button === BUTTONS.markImportDone) await home.click(button);
    else await (await ada.openModal(FOLLOW_UP_CALLBACK_ID, () => home.click(button))).submit();
    await ada.waitForHome(({ view }) => !listActionIds(view.blocks).includes(button));
  },
);

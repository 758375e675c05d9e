/** Moved is looked after: what a cluster lacks is read at the end, the next morning and in every list, until it is met. */
import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import {
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMigrationForm,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const scene = await startAppHarness();
afterAll(() => scene.stop());
const { ada, grace, guest } = scene;

const say = (text: string) => captureEphemeralReply(ada, () => ada.runCommand(`/moveout ${text}`));

async function moved(name: string): Promise<MessageSnapshot> {
  await ada.runCommand(`/moveout ${name}`);
  const form = await submitMigrationForm(ada);
  expect(form.errors).toEqual({});
  const card = await waitForCardAction(ada, 'approve', name);
  await clickCardAction(grace, card, 'approve');
  return waitForCardAction(ada, 'summary', card);
}

async function status(): Promise<MessageSnapshot> {
  await say('status');
  return ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
}

it('loyalty moves there and back, and people read which backup is off until it is on', async () => {
  const off = /loyalty.*points.*Backup & Recovery > points/s;
  await ada.waitForReply(await moved('loyalty'), off);
  const card = await moved('loyalty');
  await ada.waitForReply(card, off);
  for (const command of ['status', 'list', 'status loyalty']) expect(await say(command)).toMatch(off);
  expect((await ada.openHome()).text()).toMatch(off);

  const before = (await ada.fetchReplies(CHANNEL, card.ts)).length;
  await scene.advanceToNextMorning();
  const morning = await ada.waitForReply(card, (_, text) => text.startsWith('@U0ADA') && off.test(text));
  expect(getMessageText(await ada.refetchMessage(card))).toContain('points');
  await scene.runConsoleActions();
  await scene.advanceToNextMorning();
  const well = await ada.waitForReply(card, /^✅ loyalty:1007/);
  await scene.advanceToNextMorning();
  expect((await ada.fetchReplies(CHANNEL, card.ts)).slice(before).map(({ ts }) => ts)).toEqual([
    morning.ts,
    well.ts,
  ]);
  expect(await say('status')).not.toContain('loyalty');
});

it('a person says which other OCP has it, or that no backup is needed; and can take the first back', async () => {
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(grace, card, 'approve');
  const out = await waitForCardAction(ada, 'mark-taken-over', card);
  await clickCardAction(ada, out, 'mark-taken-over');
  const question = await ada.waitForView(/Which one/);
  await question.submit();
  expect(question.errors).not.toEqual({});
  await question.type(/Which one/, 'ocp-bj');
  expect(await captureEphemeralReply(ada, () => question.submit())).toMatch(
    /payments:1001 is in ocp-bj, says @U0ADA/,
  );
  await ada.waitForUpdate(card, /^✅/);

  const known = await status();
  expect(getMessageText(known)).toMatch(/payments:1001 is in ocp-bj, says @U0ADA/);
  await captureEphemeralReply(ada, () => ada.clickButton(known, 'It Has Not'));
  await waitForCardAction(ada, 'mark-taken-over', card);
  expect(getMessageText(await status())).toMatch(/No OCP watches payments/);

  await moved('billing');
  // Guests look, and decide nothing.
  await (await guest.openHome()).click('Not Needed');
  const asked = await guest.waitForView(/backups of billing/);
  expect(await captureEphemeralReply(guest, () => asked.submit())).toMatch(/full members/);
  const off = await status();
  expect(getMessageText(off)).toContain('ledger');
  await ada.clickButton(off, 'Not Needed');
  const unneeded = await ada.waitForView(/backups of billing/);
  await captureEphemeralReply(ada, () => unneeded.submit());
  expect(getMessageText(await status())).not.toContain('ledger');
  expect(await scene.controls.listRejectedCalls()).toEqual([]);
});

/** Moved is looked after: what a cluster lacks is read at the end, the next morning and in every list, until it is met. */
import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/page/protocol.ts';
import { cardWith, press } from '../support/cards.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { askIntoSh, askToMove, CHANNEL, openScene, toldPrivately } from '../support/scene.ts';

const scene = await openScene();
afterAll(() => scene.stop());
const { ada, grace, guest } = scene;

const say = (text: string) => toldPrivately(ada, () => ada.command(`/moveout ${text}`));

async function moved(name: string): Promise<MessageSnapshot> {
  await ada.command(`/moveout ${name}`);
  const form = await askIntoSh(ada);
  expect(form.errors).toEqual({});
  const card = await cardWith(ada, 'approve', name);
  await press(grace, card, 'approve');
  return cardWith(ada, 'summary', card);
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

  const before = (await ada.thread(CHANNEL, card.ts)).length;
  await scene.nextMorning();
  const morning = await ada.waitForReply(card, (_, text) => text.startsWith('@U0ADA') && off.test(text));
  expect(messageText(await ada.reread(card))).toContain('points');
  await scene.workInConsoles();
  await scene.nextMorning();
  const well = await ada.waitForReply(card, /^✅ loyalty:1007/);
  await scene.nextMorning();
  expect((await ada.thread(CHANNEL, card.ts)).slice(before).map(({ ts }) => ts)).toEqual([
    morning.ts,
    well.ts,
  ]);
  expect(await say('status')).not.toContain('loyalty');
});

it('a person says which other OCP has it, or that no backup is needed; and can take the first back', async () => {
  const card = await askToMove(ada, 'payments');
  await press(grace, card, 'approve');
  const out = await cardWith(ada, 'mark-taken-over', card);
  await press(ada, out, 'mark-taken-over');
  const question = await ada.waitForView(/Which one/);
  await question.submit();
  expect(question.errors).not.toEqual({});
  await question.type(/Which one/, 'ocp-bj');
  expect(await toldPrivately(ada, () => question.submit())).toMatch(
    /payments:1001 is in ocp-bj, says @U0ADA/,
  );
  await ada.waitForChange(card, /^✅/);

  const known = await status();
  expect(messageText(known)).toMatch(/payments:1001 is in ocp-bj, says @U0ADA/);
  await toldPrivately(ada, () => ada.clickButton(known, 'It Has Not'));
  await cardWith(ada, 'mark-taken-over', card);
  expect(messageText(await status())).toMatch(/No OCP watches payments/);

  await moved('billing');
  // Guests look, and decide nothing.
  await (await guest.openHome()).click('Not Needed');
  const asked = await guest.waitForView(/backups of billing/);
  expect(await toldPrivately(guest, () => asked.submit())).toMatch(/full members/);
  const off = await status();
  expect(messageText(off)).toContain('ledger');
  await ada.clickButton(off, 'Not Needed');
  const unneeded = await ada.waitForView(/backups of billing/);
  await toldPrivately(ada, () => unneeded.submit());
  expect(messageText(await status())).not.toContain('ledger');
  expect(await scene.controls.refusals()).toEqual([]);
});

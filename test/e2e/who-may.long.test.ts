/** What each kind of person can do with a card, and who is told why not. */
import { afterAll, expect, it } from 'vitest';
import { cardWith, offered, press, questionOf } from '../support/cards.ts';
import { askToMove, CHANNEL, fillIn, openMoveOut, openScene, toldPrivately } from '../support/scene.ts';

const scene = await openScene();
afterAll(() => scene.stop());
const { ada, grace, linus, guest, olga, controls } = scene;
const card = await askToMove(ada, 'payments');

it('a modal opens at once, however slowly Slack says who somebody is', async () => {
  await controls.fault({ method: 'users.info', kind: 'delay', ms: 4_000, times: 5 });
  await press(linus, card, 'reject');
  await (await questionOf(linus, 'reject')).close();
  await controls.clearFaults();
});

it('who is not in the channel hears which one it is, and may once in it', async () => {
  await olga.command('/moveout payments', 'C0GENERAL');
  await (await olga.waitForView(/#C0ONCALL/)).close();
  const list = () => toldPrivately(olga, () => olga.command('/moveout list', 'C0GENERAL'), 'C0GENERAL');
  expect(await list()).toContain('#C0ONCALL');
  expect((await olga.openHome()).text()).not.toContain('payments');
  // Neither does she hear of places of data and OCPs.
  const doctor = (who: typeof olga, channel: string) =>
    toldPrivately(who, () => who.command('/moveout doctor', channel), channel);
  expect(await doctor(olga, 'C0GENERAL')).not.toContain('OCP sh');
  const told = await doctor(ada, CHANNEL);
  for (const hint of ['OCP sh', 'MOVEOUT_APPROVERS']) expect(told).toContain(hint);
  await controls.join(CHANNEL, olga.id);
  await expect.poll(list, { timeout: 10_000 }).toContain('payments');
});

it('doctor answers every full member, and no guest', async () => {
  const ask = (who: typeof olga) => toldPrivately(who, () => who.command('/moveout doctor'));
  expect(await ask(olga)).toMatch(/^[✓❌]/);
  expect(await ask(guest)).not.toMatch(/^[✓❌]/);
});

it('the form names who is asked and cannot approve', async () => {
  const form = await openMoveOut(ada, 'logistics');
  // A guest, somebody who has left, and the requester.
  for (const [id, name] of [
    ['U0GUEST', 'Priya'],
    ['U0GONE', 'Barbara'],
    ['U0ADA', 'Ada'],
  ] as const) {
    await fillIn(form, { ask: [grace.id, id] });
    await form.submit();
    expect(form.errors).toEqual({ Ask: expect.stringContaining(name) });
  }
  await form.close();
});

it('the private card of a status can cancel, but people vote in the channel', async () => {
  await toldPrivately(ada, () => ada.command('/moveout status payments'));
  const shown = await ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
  expect(offered(shown)).not.toContain('approve');
  await press(ada, shown, 'cancel');
  await cardWith(ada, 'request-again', card);
  expect(await controls.refusals()).toEqual([]);
});

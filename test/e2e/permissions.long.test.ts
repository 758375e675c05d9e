/** What each kind of person can do with a card, and who is told why not. */
import { afterAll, expect, it } from 'vitest';
import {
  CHANNEL,
  captureEphemeralReply,
  fillRequestForm,
  openMoveOutForm,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import {
  clickCardAction,
  listCardActions,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';

const scene = await startAppHarness();
afterAll(() => scene.stop());
const { ada, grace, linus, guest, olga, controls } = scene;
const card = await submitMoveOutForm(ada, 'payments');

it('a modal opens at once, however slowly Slack says who somebody is', async () => {
  await controls.injectFault({ method: 'users.info', kind: 'delay', ms: 4_000, times: 5 });
  await clickCardAction(linus, card, 'reject');
  await (await waitForConfirmation(linus, 'reject')).close();
  await controls.clearFaults();
});

it('who is not in the channel hears which one it is, and may once in it', async () => {
  await olga.runCommand('/moveout payments', 'C0GENERAL');
  await (await olga.waitForView(/#C0ONCALL/)).close();
  const list = () =>
    captureEphemeralReply(olga, () => olga.runCommand('/moveout list', 'C0GENERAL'), 'C0GENERAL');
  expect(await list()).toContain('#C0ONCALL');
  expect((await olga.openHome()).text()).not.toContain('payments');
  // Neither does she hear of places of data and OCPs.
  const doctor = (who: typeof olga, channel: string) =>
    captureEphemeralReply(who, () => who.runCommand('/moveout doctor', channel), channel);
  expect(await doctor(olga, 'C0GENERAL')).not.toContain('OCP sh');
  const told = await doctor(ada, CHANNEL);
  for (const hint of ['OCP sh', 'MOVEOUT_APPROVERS']) expect(told).toContain(hint);
  await controls.join(CHANNEL, olga.id);
  await expect.poll(list, { timeout: 10_000 }).toContain('payments');
});

it('doctor answers every full member, and no guest', async () => {
  const ask = (who: typeof olga) => captureEphemeralReply(who, () => who.runCommand('/moveout doctor'));
  expect(await ask(olga)).toMatch(/^[✓❌]/);
  expect(await ask(guest)).not.toMatch(/^[✓❌]/);
});

it('the form names who is asked and cannot approve', async () => {
  const form = await openMoveOutForm(ada, 'logistics');
  // A guest, somebody who has left, and the requester.
  for (const [id, name] of [
    ['U0GUEST', 'Priya'],
    ['U0GONE', 'Barbara'],
    ['U0ADA', 'Ada'],
  ] as const) {
    await fillRequestForm(form, { ask: [grace.id, id] });
    await form.submit();
    expect(form.errors).toEqual({ Ask: expect.stringContaining(name) });
  }
  await form.close();
});

it('the private card of a status can cancel, but people vote in the channel', async () => {
  await captureEphemeralReply(ada, () => ada.runCommand('/moveout status payments'));
  const shown = await ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
  expect(listCardActions(shown)).not.toContain('approve');
  await clickCardAction(ada, shown, 'cancel');
  await waitForCardAction(ada, 'request-again', card);
  expect(await controls.listRejectedCalls()).toEqual([]);
});

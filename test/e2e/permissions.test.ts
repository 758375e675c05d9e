/** What each kind of user may do, and how denials are explained. */

import { afterAll, expect, it } from 'vitest';
import {
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app/app-harness.ts';
import {
  clickCardAction,
  listCardActions,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, linus, guest, olga, controls } = app;
const card = await submitMoveOutForm(ada, 'payments');

it('opens a modal immediately even when the user lookup is slow', async () => {
  await controls.injectFault({ method: 'users.info', kind: 'delay', ms: 4_000, times: 5 });
  await clickCardAction(linus, card, 'reject');
  await (await waitForConfirmation(linus, 'reject')).close();
  await controls.clearFaults();
});

it('refers a non-member to the channel, and grants access after they join', async () => {
  await olga.runCommand('/moveout payments', 'C0GENERAL');
  await (await olga.waitForView(/#C0ONCALL/)).close();
  const runList = () =>
    captureEphemeralReply(olga, () => olga.runCommand('/moveout list', 'C0GENERAL'), 'C0GENERAL');
  expect(await runList()).toContain('#C0ONCALL');
  expect((await olga.openHome()).text()).not.toContain('payments');
  // Doctor does not reveal storage locations or OCPs to a non-member either.
  const runDoctor = (user: typeof olga, channel: string) =>
    captureEphemeralReply(user, () => user.runCommand('/moveout doctor', channel), channel);
  const partialReport = await runDoctor(olga, 'C0GENERAL');
  expect(partialReport).not.toContain('OCP sh');
  expect(partialReport).toMatch(/Not checked.*Everything outside Slack.*#C0ONCALL/);
  const report = await runDoctor(ada, CHANNEL);
  for (const hint of ['OCP sh', 'MOVEOUT_APPROVERS']) expect(report).toContain(hint);
  await controls.join(CHANNEL, olga.id);
  await expect.poll(runList, { timeout: 10_000 }).toContain('payments');
});

it('runs doctor for full members but not for guests', async () => {
  const runDoctor = (user: typeof olga) =>
    captureEphemeralReply(user, () => user.runCommand('/moveout doctor'));
  expect(await runDoctor(olga)).toContain('OCP sh');
  expect(await runDoctor(guest)).not.toContain('OCP sh');
});

it('offers Cancel but not Approve on the ephemeral status card', async () => {
  await captureEphemeralReply(ada, () => ada.runCommand('/moveout status payments'));
  const ephemeralCard = await ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
  expect(listCardActions(ephemeralCard)).not.toContain('approve');
  await clickCardAction(ada, ephemeralCard, 'cancel');
  await waitForCardAction(ada, 'request-again', card);
  expect(await controls.listRejectedCalls()).toEqual([]);
});

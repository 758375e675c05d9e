/** Two approvals from a list, and a start that everybody reads before it comes. */
import { afterAll, expect, it } from 'vitest';
import { fillRequestForm, openMoveOutForm, startAppHarness } from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickCardAction,
  listCardActions,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';

const hourIn = (hours: number) => `${String((new Date().getUTCHours() + hours) % 24).padStart(2, '0')}:00`;
const NIGHT = hourIn(6);
const LISTS = { MOVEOUT_APPROVERS: 'S0DBA', MOVEOUT_REQUESTERS: 'U0ADA,U0LINUS', MOVEOUT_APPROVALS: '2' };
const scene = await startAppHarness({ env: { ...LISTS, MOVEOUT_OFF_PEAK: `Mon-Sun ${NIGHT}-${hourIn(7)}` } });
afterAll(() => scene.stop());
const { ada, grace, linus } = scene;

it('who is on no list hears so', async () => {
  await grace.runCommand('/moveout payments');
  const view = await grace.waitForView(/list/);
  expect(view.view.submit).toBeUndefined();
  await view.close();
});

it('waits for off-peak hours: form, card, question and thread name the same time', async () => {
  const form = await openMoveOutForm(ada, 'payments');
  expect(form.text()).toContain(NIGHT);
  // The group is asked where nobody is named.
  await fillRequestForm(form, { ask: [] });
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'payments');
  await ada.waitForReply(card, ({ text }) => text.includes('<!subteam^S0DBA>'));
  expect(getMessageText(card)).toContain(NIGHT);
  expect(getMessageText(card)).toContain('2 more approvals');
  await grace.clickButton(card, 'Approve');
  const question = await waitForConfirmation(grace, 'approve');
  expect(question.text()).toContain(NIGHT);
  await question.submit();
  await ada.waitForReply(card, /@U0GRACE/);
  expect(listCardActions(await ada.refetchMessage(card))).toContain('approve');
  await clickCardAction(linus, card, 'approve');
  expect(getMessageText(await ada.waitForReply(card, /^🕙/))).toContain(NIGHT);
  const waiting = await ada.waitForUpdate(card, /^🕙/);
  expect(getMessageText(waiting)).toContain(NIGHT);
  expect(listCardActions(waiting)).toContain('cancel');
});

it('a date and time has a field of its own, which must be filled in', async () => {
  const form = await openMoveOutForm(ada, 'loyalty');
  await form.select('At a date and time');
  await form.waitForText(/^Date and time/m);
  await fillRequestForm(form, { ask: [] });
  await form.submit();
  expect(Object.keys(form.errors)).toEqual(['Date and time']);
  const noon = new Date(Math.ceil(Date.now() / 86_400_000) * 86_400_000 + 129_600_000);
  await form.selectTime('Date and time', noon);
  await form.submit();
  expect(getMessageText(await waitForCardAction(ada, 'approve', 'loyalty'))).toMatch(/starts .*12:00/);
});

it('as many are asked as must approve', async () => {
  const form = await openMoveOutForm(ada, 'coupons');
  await fillRequestForm(form, { ask: [grace.id] });
  await form.submit();
  expect(Object.keys(form.errors)).toEqual([expect.stringMatching(/^Ask/)]);
  await form.selectUsers(/^Ask/, [grace.id, linus.id]);
  await form.submit();
  await waitForCardAction(ada, 'approve', 'coupons');
  expect(await scene.controls.listRejectedCalls()).toEqual([]);
});

it('a group is asked only if enough of its people can approve', async () => {
  const form = await openMoveOutForm(linus, 'billing');
  // He is one of the two in the group.
  await fillRequestForm(form, { ask: [] });
  await form.submit();
  expect(Object.keys(form.errors)).toEqual([expect.stringMatching(/^Ask/)]);
  await form.close();
});

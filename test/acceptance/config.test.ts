/** Acceptance tests for the requirements that depend on settings: off-peak hours and multiple approvals. */

import { DateTime } from 'luxon';
import { expect, it } from 'vitest';
import { OFF_PEAK_WARNING } from '../../src/slack/text/request-warnings.ts';
import { fillRequestForm, openMoveOutForm, submitMoveOutForm } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  openCardModal,
  waitForCardAction,
  waitForFinishedCard,
} from '../support/slack/card-driver.ts';
import { CHANNEL, FIELDS } from '../support/slack/ids.ts';

it('With `MOVEOUT_OFF_PEAK` set, off-peak hours are preselected, and any other start time shows a warning', async () => {
  // The off-peak hours are two days from now.
  const day = DateTime.utc().plus({ days: 2 }).toFormat('ccc', { locale: 'en' });
  const { ada } = await startApp({ env: { MOVEOUT_OFF_PEAK: `${day} 01:00-05:00` } });
  const form = await openMoveOutForm(ada, 'payments');
  const hasWarning = (text = form.text()) => text.includes(OFF_PEAK_WARNING);

  expect(form.getSelected(FIELDS.start)).toBe('off-peak');
  expect(hasWarning()).toBe(false);

  // Both other choices cause the warning: as soon as it is approved, and at a specific time.
  await form.select(FIELDS.start, 'on-approval');
  await expect.poll(() => form.refresh().then(() => hasWarning())).toBe(true);
  await form.select(FIELDS.start, 'at');
  await form.waitForField(FIELDS.startAt);
  expect(hasWarning()).toBe(true);

  // Approvers see the warning on the card, too. Three hours from now is before the off-peak hours.
  await form.selectTime(FIELDS.startAt, DateTime.utc().plus({ hours: 3 }).toJSDate());
  await fillRequestForm(form);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'payments');
  expect(hasWarning(getMessageText(card))).toBe(true);
});

it('Only channel members approve, never their own request, and never twice', async () => {
  const app = await startApp({ env: { MOVEOUT_APPROVALS: '2' } });
  const { ada, grace, linus, olga } = app;
  const card = await submitMoveOutForm(ada, 'payments', {
    approvers: [grace.id, linus.id],
    reason: 'Change 4812',
  });

  // Ada is the requester, and Olga is not in the channel.
  for (const user of [ada, olga]) await clickAndReadDenial(user, card, 'approve');

  // Grace's two approvals count as one of the two that are needed, so OCP starts no task.
  for (const user of [grace, grace]) await clickCardAction(user, card, 'approve');
  expect(app.getOcpState().tasks).toEqual([]);

  // Linus gives the second approval. The move-out runs, and Details names exactly these two approvers.
  await clickCardAction(linus, card, 'approve');
  const finishedCard = await waitForFinishedCard(ada, card);
  expect((await app.getStatus(card)).approvedBy).toEqual([grace.id, linus.id]);
  const details = await openCardModal(ada, finishedCard, 'details');
  expect(details.text()).toMatch(/U0GRACE.*U0LINUS/s);
  expect(details.text()).not.toContain(olga.id);

  // Being on the allowlist does not replace channel membership, and a repeated approval does not count even
  // if another approval came in between.
  const approvers = [grace.id, linus.id, olga.id];
  const secondApp = await startApp({
    env: { MOVEOUT_APPROVALS: '3', MOVEOUT_APPROVERS: approvers.join() },
  });

  // The form proposes only the two who can approve, and rejects Olga as an approver until she has joined.
  const form = await openMoveOutForm(secondApp.ada, 'payments');
  expect(form.view.blocks.find(({ block_id }) => block_id === FIELDS.approvers)).toMatchObject({
    element: { initial_users: [grace.id, linus.id] },
  });
  await fillRequestForm(form, { approvers, reason: 'Change 4813' });
  const submitAndListErrors = async () => Object.keys((await form.submit()).errors ?? {});
  expect(await submitAndListErrors()).toEqual([FIELDS.approvers]);
  await secondApp.controls.join(CHANNEL, olga.id);
  await expect.poll(submitAndListErrors, { interval: 200 }).toEqual([]);

  // Grace's second approval does not count, so it takes Olga's to reach three.
  const secondCard = await waitForCardAction(secondApp.ada, 'approve', 'payments');
  for (const user of [secondApp.grace, secondApp.linus, secondApp.grace, secondApp.olga]) {
    await clickCardAction(user, secondCard, 'approve');
  }
  await waitForFinishedCard(secondApp.ada, secondCard);
  expect((await secondApp.getStatus(secondCard)).approvedBy).toEqual(approvers);
});

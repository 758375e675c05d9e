/** The sentences that need settings: off-peak hours and several approvals. */
import { DateTime } from 'luxon';
import { expect, it, onTestFinished } from 'vitest';
import { OUTSIDE_OFF_PEAK_WARNING } from '../../src/slack/messages/time.ts';
import {
  CHANNEL,
  fillRequestForm,
  openMoveOutForm,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickAndReadDenial, clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

async function sceneWith(env: Readonly<Record<string, string>>) {
  const scene = await startAppHarness({ env });
  onTestFinished(scene.stop);
  return scene;
}

it('With `MOVEOUT_OFF_PEAK` set, off-peak hours are preselected; another start brings a warning', async () => {
  // The off-peak hours are two days from now.
  const day = DateTime.utc().plus({ days: 2 }).toFormat('ccc', { locale: 'en' });
  const { ada } = await sceneWith({ MOVEOUT_OFF_PEAK: `${day} 01:00-05:00` });
  const form = await openMoveOutForm(ada, 'payments');
  const warnings = () => form.text().match(/⚠/g)?.length ?? 0;
  expect(form.values.start?.start?.selected_option).toMatchObject({ value: 'off-peak' });
  const before = warnings();
  await form.select('When approved');
  await expect.poll(() => form.refresh().then(warnings)).toBe(before + 1);
  await form.select('At a date and time');
  await form.waitForText(/Date and time/);
  expect(warnings()).toBe(before + 1);
  // Those who approve read it, too.
  await form.selectTime(/Date and time/, DateTime.utc().plus({ hours: 3 }).toJSDate());
  await fillRequestForm(form);
  await form.submit();
  expect(getMessageText(await waitForCardAction(ada, 'approve', 'payments'))).toContain(
    OUTSIDE_OFF_PEAK_WARNING,
  );
});

it('Only members of the channel approve, nobody their own request, nobody twice', async () => {
  const scene = await sceneWith({ MOVEOUT_APPROVALS: '2' });
  const { ada, grace, linus, olga } = scene;
  const card = await submitMoveOutForm(ada, 'payments', { ask: [grace.id, linus.id], reason: 'Change 4812' });
  for (const person of [ada, olga]) await clickAndReadDenial(person, card, 'approve');
  for (const person of [grace, grace]) await clickCardAction(person, card, 'approve');
  expect(scene.getOcpState().tasks).toEqual([]);
  await clickCardAction(linus, card, 'approve');
  const moved = await waitForCardAction(ada, 'mark-taken-over', card);
  await clickCardAction(ada, moved, 'details');
  const details = await ada.waitForView(/Change 4812/);
  expect(details.text().match(/U0(GRACE|LINUS|OUTSIDE)/g)).toEqual([grace.id, linus.id]);

  // A place on the list of approvers does not make a member, and nobody counts again after somebody else.
  const ask = [grace.id, linus.id, olga.id];
  const three = await sceneWith({ MOVEOUT_APPROVALS: '3', MOVEOUT_APPROVERS: ask.join() });
  const form = await openMoveOutForm(three.ada, 'payments');
  await fillRequestForm(form, { ask, reason: 'Change 4813' });
  const faultyFields = async () => Object.keys((await form.submit()).errors ?? {});
  expect(await faultyFields()).toEqual(['ask']);
  await three.controls.join(CHANNEL, olga.id);
  await expect.poll(faultyFields, { interval: 200, timeout: 20_000 }).toEqual([]);
  const next = await waitForCardAction(three.ada, 'approve', 'payments');
  for (const person of [three.grace, three.linus, three.grace, three.olga])
    await clickCardAction(person, next, 'approve');
  await clickCardAction(three.ada, await waitForCardAction(three.ada, 'mark-taken-over', next), 'details');
  const counted = await three.ada.waitForView(/Change 4813/);
  expect(counted.text().match(/U0(GRACE|LINUS|OUTSIDE)/g)).toEqual(ask);
});

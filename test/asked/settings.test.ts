/** The sentences that need settings: off-peak hours and several approvals. */
import { DateTime } from 'luxon';
import { expect, it, onTestFinished } from 'vitest';
import { NOT_OFF_PEAK } from '../../src/slack/words/time.ts';
import { cardWith, press, refusedWith } from '../support/cards.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { askToMove, CHANNEL, fillIn, openMoveOut, openScene } from '../support/scene.ts';

async function sceneWith(env: Readonly<Record<string, string>>) {
  const scene = await openScene({ env });
  onTestFinished(scene.stop);
  return scene;
}

it('With `MOVEOUT_OFF_PEAK` set, off-peak hours are preselected; another start brings a warning', async () => {
  // The off-peak hours are two days from now.
  const day = DateTime.utc().plus({ days: 2 }).toFormat('ccc', { locale: 'en' });
  const { ada } = await sceneWith({ MOVEOUT_OFF_PEAK: `${day} 01:00-05:00` });
  const form = await openMoveOut(ada, 'payments');
  const warnings = () => form.text().match(/⚠/g)?.length ?? 0;
  expect(form.values.start?.start?.selected_option).toMatchObject({ value: 'off-peak' });
  const before = warnings();
  await form.select('When approved');
  await expect.poll(() => form.refresh().then(warnings)).toBe(before + 1);
  await form.select('At a date and time');
  await form.waitFor(/Date and time/);
  expect(warnings()).toBe(before + 1);
  // Those who approve read it, too.
  await form.chooseTime(/Date and time/, DateTime.utc().plus({ hours: 3 }).toJSDate());
  await fillIn(form);
  await form.submit();
  expect(messageText(await cardWith(ada, 'approve', 'payments'))).toContain(NOT_OFF_PEAK);
});

it('Only members of the channel approve, nobody their own request, nobody twice', async () => {
  const scene = await sceneWith({ MOVEOUT_APPROVALS: '2' });
  const { ada, grace, linus, olga } = scene;
  const card = await askToMove(ada, 'payments', { ask: [grace.id, linus.id], reason: 'Change 4812' });
  for (const person of [ada, olga]) await refusedWith(person, card, 'approve');
  for (const person of [grace, grace]) await press(person, card, 'approve');
  expect(scene.ocpState().tasks).toEqual([]);
  await press(linus, card, 'approve');
  const moved = await cardWith(ada, 'mark-taken-over', card);
  await press(ada, moved, 'details');
  const details = await ada.waitForView(/Change 4812/);
  expect(details.text().match(/U0(GRACE|LINUS|OUTSIDE)/g)).toEqual([grace.id, linus.id]);

  // A place on the list of approvers does not make a member, and nobody counts again after somebody else.
  const ask = [grace.id, linus.id, olga.id];
  const three = await sceneWith({ MOVEOUT_APPROVALS: '3', MOVEOUT_APPROVERS: ask.join() });
  const form = await openMoveOut(three.ada, 'payments');
  await fillIn(form, { ask, reason: 'Change 4813' });
  const faultyFields = async () => Object.keys((await form.submit()).errors ?? {});
  expect(await faultyFields()).toEqual(['ask']);
  await three.controls.join(CHANNEL, olga.id);
  await expect.poll(faultyFields, { interval: 200, timeout: 20_000 }).toEqual([]);
  const next = await cardWith(three.ada, 'approve', 'payments');
  for (const person of [three.grace, three.linus, three.grace, three.olga])
    await press(person, next, 'approve');
  await press(three.ada, await cardWith(three.ada, 'mark-taken-over', next), 'details');
  const counted = await three.ada.waitForView(/Change 4813/);
  expect(counted.text().match(/U0(GRACE|LINUS|OUTSIDE)/g)).toEqual(ask);
});

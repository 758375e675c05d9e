/** Several clusters in one request: one cannot go, one fails half-way, and the end says what is left to do. */
import { afterAll, expect, it } from 'vitest';
import {
  fillRequestForm,
  selectClusters,
  selectNoTarget,
  startAppHarness,
  submitMigrationForm,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, listCardActions, waitForCardAction } from '../support/slack/card-driver.ts';

const scene = await startAppHarness();
afterAll(() => scene.stop());
const { ada, grace, linus } = scene;

it('moves five clusters one after another', async () => {
  await selectClusters(ada, 'loyalty', 'search', 'orders:1002', 'logistics', 'payments');
  const form = await submitMigrationForm(ada);
  await form.close();
  const card = await waitForCardAction(ada, 'approve', '5 clusters');
  expect(getMessageText(card)).toMatch(/^search stays in OCP hz/m);
  await clickCardAction(grace, card, 'approve');

  const stopped = await waitForCardAction(ada, 'retry', card, { timeoutMs: 60_000 });
  expect(getMessageText(stopped)).toContain('logistics-c1');
  for (const action of ['roll-back', 'skip', 'pause', 'cancel', 'hand-off'])
    expect(listCardActions(stopped)).toContain(action);
  // What somebody must do is said when it is known, with the place.
  const toDo = await ada.waitForReply(card, /^⚠ Left to do.*loyalty.*OCP sh, Backup & Recovery > points/s);
  await clickCardAction(grace, stopped, 'pause');
  await scene.setHostStatus(4402, 'ONLINE');
  await clickCardAction(grace, await waitForCardAction(ada, 'retry', card), 'retry');
  const paused = await waitForCardAction(ada, 'resume', card, { timeoutMs: 60_000 });
  expect(getMessageText(paused)).toContain('payments');
  await clickCardAction(grace, paused, 'resume');

  const done = await waitForCardAction(ada, 'summary', card, { timeoutMs: 60_000 });
  const end = getMessageText(await ada.waitForReply(card, /@U0ADA @U0GRACE 5 clusters are in OCP sh/));
  expect(end).toContain('obproxy_orders');
  // A strategy that was refused, and one that needs a first backup. The list gets shorter when somebody asks.
  const left = await ada.waitForUpdate(toDo, /unmounted.points.*Back Up Now/s);
  await scene.runConsoleActions(/Back/);
  await ada.runCommand('/moveout status');
  // Only coupons is left, which shares a host with loyalty.
  await ada.waitForUpdate(left, /^⚠ Left to do:\n• .*coupons:1008.*$/);
  const [passwords, ...files] = await ada.fetchDirectMessages();
  expect(files.map(({ thread_ts }) => thread_ts)).toEqual(Array(5).fill(passwords?.ts));

  await clickCardAction(ada, done, 'request-again');
  const rest = await ada.waitForView(/search:1006/);
  expect(rest.text()).not.toContain('loyalty');
  await rest.close();
  expect(await scene.controls.listRejectedCalls()).toEqual([]);
});

it('one that somebody else asked for meanwhile stops the form, and Check Again leaves it out', async () => {
  await selectClusters(ada, 'coupons', 'archive_2024', 'billing');
  // Five have moved there before.
  const form = await selectNoTarget(await ada.waitForView(/approved now, it takes about .*: done /));
  await submitMoveOutForm(linus, 'coupons');
  await fillRequestForm(form);
  await form.submit();
  await form.click('Check Again');
  await form.waitForText(/Type move out/);
  await fillRequestForm(form);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', '2 clusters');
  expect(getMessageText(card)).toMatch(/^coupons.* stays/m);
});

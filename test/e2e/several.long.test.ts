/** Several clusters in one request: one cannot go, one fails half-way, and the end says what is left to do. */
import { afterAll, expect, it } from 'vitest';
import { cardWith, offered, press } from '../support/cards.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { alone, askIntoSh, askToMove, choose, fillIn, openScene } from '../support/scene.ts';

const scene = await openScene();
afterAll(() => scene.stop());
const { ada, grace, linus } = scene;

it('moves five clusters one after another', async () => {
  await choose(ada, 'loyalty', 'search', 'orders:1002', 'logistics', 'payments');
  const form = await askIntoSh(ada);
  await form.close();
  const card = await cardWith(ada, 'approve', '5 clusters');
  expect(messageText(card)).toMatch(/^search stays in OCP hz/m);
  await press(grace, card, 'approve');

  const stopped = await cardWith(ada, 'retry', card, { timeoutMs: 60_000 });
  expect(messageText(stopped)).toContain('logistics-c1');
  for (const action of ['roll-back', 'skip', 'pause', 'cancel', 'hand-off'])
    expect(offered(stopped)).toContain(action);
  // What somebody must do is said when it is known, with the place.
  const toDo = await ada.waitForReply(card, /^⚠ Left to do.*loyalty.*OCP sh, Backup & Recovery > points/s);
  await press(grace, stopped, 'pause');
  await scene.setHostStatus(4402, 'ONLINE');
  await press(grace, await cardWith(ada, 'retry', card), 'retry');
  const paused = await cardWith(ada, 'resume', card, { timeoutMs: 60_000 });
  expect(messageText(paused)).toContain('payments');
  await press(grace, paused, 'resume');

  const done = await cardWith(ada, 'summary', card, { timeoutMs: 60_000 });
  const end = messageText(await ada.waitForReply(card, /@U0ADA @U0GRACE 5 clusters are in OCP sh/));
  expect(end).toContain('obproxy_orders');
  // A strategy that was refused, and one that needs a first backup. The list gets shorter when somebody asks.
  const left = await ada.waitForChange(toDo, /unmounted.points.*Back Up Now/s);
  await scene.workInConsoles(/Back/);
  await ada.command('/moveout status');
  // Only coupons is left, which shares a host with loyalty.
  await ada.waitForChange(left, /^⚠ Left to do:\n• .*coupons:1008.*$/);
  const [passwords, ...files] = await ada.directMessages();
  expect(files.map(({ thread_ts }) => thread_ts)).toEqual(Array(5).fill(passwords?.ts));

  await press(ada, done, 'request-again');
  const rest = await ada.waitForView(/search:1006/);
  expect(rest.text()).not.toContain('loyalty');
  await rest.close();
  expect(await scene.controls.refusals()).toEqual([]);
});

it('one that somebody else asked for meanwhile stops the form, and Check Again leaves it out', async () => {
  await choose(ada, 'coupons', 'archive_2024', 'billing');
  // Five have moved there before.
  const form = await alone(await ada.waitForView(/approved now, it takes about .*: done /));
  await askToMove(linus, 'coupons');
  await fillIn(form);
  await form.submit();
  await form.click('Check Again');
  await form.waitFor(/Type move out/);
  await fillIn(form);
  await form.submit();
  const card = await cardWith(ada, 'approve', '2 clusters');
  expect(messageText(card)).toMatch(/^coupons.* stays/m);
});

/** Into another OCP, and each way on when that one refuses. */
import { afterAll, expect, it } from 'vitest';
import type { TakeOverCheck } from '../../src/run/ocp-port.ts';
import type { MessageSnapshot } from '../../src/simulators/slack/page/protocol.ts';
import { cardWith, offered, press, questionOf } from '../support/cards.ts';
import { lies, refusal, unanswered } from '../support/faults.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { freePort } from '../support/free-port.ts';
import { askIntoSh, openScene, toldPrivately } from '../support/scene.ts';

const port = await freePort();
const scene = await openScene({ env: { MOVEOUT_METRICS_PORT: String(port) } });
afterAll(() => scene.stop());
const { ada, grace, guest, faults } = scene;
const full = refusal('Its disk is full.');

async function approved(name: string, filled?: Parameters<typeof askIntoSh>[1]): Promise<MessageSnapshot> {
  const form = await askIntoSh(ada, filled);
  expect(form.errors).toEqual({});
  const card = await cardWith(ada, 'approve', name);
  await form.close();
  await press(grace, card, 'approve');
  return card;
}

it('moves a cluster into another OCP, also when its password was changed since the form', async () => {
  await ada.command('/moveout payments');
  const form = await askIntoSh(ada);
  const objections = [{ message: 'Its password is wrong.', kind: 'wrong-password' } as const];
  const changed = lies((check: TakeOverCheck) => ({ ...check, valid: false, objections }));
  faults.next('sh.checkTakeOver', changed, 99);
  const card = await cardWith(ada, 'approve', 'payments:1001');
  await form.close();
  await press(grace, card, 'approve');
  await press(grace, await cardWith(ada, 'retry-blocked', card), 'retry-blocked');
  const question = await questionOf(grace, 'retry-blocked');
  faults.clear();
  await question.type('Password of root@sys', 'example-sys');
  await question.submit();
  const done = await cardWith(ada, 'summary', card);
  expect(offered(done)).not.toContain('mark-taken-over');
  const list = await toldPrivately(ada, () => ada.command('/moveout list payments'));
  expect(list).toMatch(/^OCP sh\npayments:1001$/m);
});

it('a primary and its standby: Retry asks again for what the new OCP refused', async () => {
  await ada.command('/moveout orders:1002');
  await (await ada.waitForView(/cannot move/)).click('Move Both');
  const card = await approved('orders:1002 with orders:1003', { credential: 'old-ssh' });
  const stopped = await cardWith(ada, 'retry', card, { timeoutMs: 40_000 });
  await press(ada, stopped, 'retry');
  const again = await questionOf(ada, 'retry');
  // What was refused is asked for, and nothing else.
  expect(again.text()).not.toMatch(/\[x\] old-ssh|Password/);
  await again.select('ops-ssh');
  // The primary arrives, and its standby is refused.
  faults.next('sh.takeOver', { kind: 'preceded', by: async () => faults.next('sh.takeOver', full) });
  await again.submit();
  await press(ada, await ada.waitForChange(card, /disk is full/), 'retry');
  const standby = await questionOf(ada, 'retry');
  // The primary is there already.
  expect(standby.text()).not.toContain('proxyro');
  await standby.submit();
  await cardWith(ada, 'summary', card, { timeoutMs: 40_000 });
});

it('a cluster that the new OCP refuses for good goes back, and can be asked for again', async () => {
  faults.next('sh.takeOver', full, 9);
  await ada.command('/moveout analytics');
  const stopped = await cardWith(ada, 'roll-back', await approved('analytics'), { timeoutMs: 60_000 });
  expect(messageText(stopped)).toContain('disk is full');
  // An answer is kept for some seconds.
  await expect
    .poll(async () => (await fetch(`http://127.0.0.1:${port}/healthz`)).status, { timeout: 10_000 })
    .toBe(503);
  await press(guest, stopped, 'retry');
  expect((await guest.waitForView(/full members/)).view.submit).toBeUndefined();
  faults.next('sh.listClusters', unanswered, 99);
  await press(grace, stopped, 'roll-back');
  const question = await questionOf(grace, 'roll-back');
  // Somebody may have taken it over there in the console.
  expect(question.text()).toContain('OCP sh does not say');
  faults.clear();
  // Who guesses passwords behind Retry is stopped as in the form; others go on.
  await press(ada, stopped, 'retry');
  const guesses = await questionOf(ada, 'retry');
  for (let guess = 0; guess < 6; guess += 1) {
    await guesses.type(/root@sys/, `guess ${guess}`);
    await guesses.submit();
    expect(Object.keys(guesses.errors)).toEqual(['Password of root@sys']);
  }
  expect(guesses.errors).toEqual({ 'Password of root@sys': expect.stringContaining('15 minutes') });
  await guesses.close();

  // The password is known.
  expect(question.text()).not.toContain('root@sys');
  await question.select('ops-ssh');
  await question.submit();
  await press(ada, await cardWith(ada, 'request-again', stopped), 'request-again');
  const again = await ada.waitForView(/Type move out/);
  for (const wanted of ['analytics:1009', 'root@sys']) expect(again.text()).toContain(wanted);
  await again.close();
  expect(await scene.controls.refusals()).toEqual([]);
});

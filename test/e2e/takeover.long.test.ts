/** Into another OCP, and each way on when that one refuses. */
import { afterAll, expect, it } from 'vitest';
import type { PrecheckResult } from '../../src/ports/ocp-client.ts';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { captureEphemeralReply, startAppHarness, submitMigrationForm } from '../support/app-harness.ts';
import { alterResponse, NO_RESPONSE, rejectWith } from '../support/fault-injector.ts';
import { findFreePort } from '../support/free-port.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickCardAction,
  listCardActions,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';

const port = await findFreePort();
const scene = await startAppHarness({ env: { MOVEOUT_METRICS_PORT: String(port) } });
afterAll(() => scene.stop());
const { ada, grace, guest, faults } = scene;
const full = rejectWith('Its disk is full.');

async function approved(
  name: string,
  filled?: Parameters<typeof submitMigrationForm>[1],
): Promise<MessageSnapshot> {
  const form = await submitMigrationForm(ada, filled);
  expect(form.errors).toEqual({});
  const card = await waitForCardAction(ada, 'approve', name);
  await form.close();
  await clickCardAction(grace, card, 'approve');
  return card;
}

it('moves a cluster into another OCP, also when its password was changed since the form', async () => {
  await ada.runCommand('/moveout payments');
  const form = await submitMigrationForm(ada);
  const objections = [{ message: 'Its password is wrong.', kind: 'wrong-password' } as const];
  const changed = alterResponse((check: PrecheckResult) => ({ ...check, valid: false, objections }));
  faults.inject('sh.precheckTakeover', changed, 99);
  const card = await waitForCardAction(ada, 'approve', 'payments:1001');
  await form.close();
  await clickCardAction(grace, card, 'approve');
  await clickCardAction(grace, await waitForCardAction(ada, 'retry-blocked', card), 'retry-blocked');
  const question = await waitForConfirmation(grace, 'retry-blocked');
  faults.clear();
  await question.type('Password of root@sys', 'example-sys');
  await question.submit();
  const done = await waitForCardAction(ada, 'summary', card);
  expect(listCardActions(done)).not.toContain('mark-taken-over');
  const list = await captureEphemeralReply(ada, () => ada.runCommand('/moveout list payments'));
  expect(list).toMatch(/^OCP sh\npayments:1001$/m);
});

it('a primary and its standby: Retry asks again for what the new OCP refused', async () => {
  await ada.runCommand('/moveout orders:1002');
  await (await ada.waitForView(/cannot move/)).click('Move Both');
  const card = await approved('orders:1002 with orders:1003', { credential: 'old-ssh' });
  const stopped = await waitForCardAction(ada, 'retry', card, { timeoutMs: 40_000 });
  await clickCardAction(ada, stopped, 'retry');
  const again = await waitForConfirmation(ada, 'retry');
  // What was refused is asked for, and nothing else.
  expect(again.text()).not.toMatch(/\[x\] old-ssh|Password/);
  await again.select('ops-ssh');
  // The primary arrives, and its standby is refused.
  faults.inject('sh.takeOver', { kind: 'preceded', action: async () => faults.inject('sh.takeOver', full) });
  await again.submit();
  await clickCardAction(ada, await ada.waitForUpdate(card, /disk is full/), 'retry');
  const standby = await waitForConfirmation(ada, 'retry');
  // The primary is there already.
  expect(standby.text()).not.toContain('proxyro');
  await standby.submit();
  await waitForCardAction(ada, 'summary', card, { timeoutMs: 40_000 });
});

it('a cluster that the new OCP refuses for good goes back, and can be asked for again', async () => {
  faults.inject('sh.takeOver', full, 9);
  await ada.runCommand('/moveout analytics');
  const stopped = await waitForCardAction(ada, 'roll-back', await approved('analytics'), {
    timeoutMs: 60_000,
  });
  expect(getMessageText(stopped)).toContain('disk is full');
  // An answer is kept for some seconds.
  await expect
    .poll(async () => (await fetch(`http://127.0.0.1:${port}/healthz`)).status, { timeout: 10_000 })
    .toBe(503);
  await clickCardAction(guest, stopped, 'retry');
  expect((await guest.waitForView(/full members/)).view.submit).toBeUndefined();
  faults.inject('sh.listClusters', NO_RESPONSE, 99);
  await clickCardAction(grace, stopped, 'roll-back');
  const question = await waitForConfirmation(grace, 'roll-back');
  // Somebody may have taken it over there in the console.
  expect(question.text()).toContain('OCP sh does not say');
  faults.clear();
  // Who guesses passwords behind Retry is stopped as in the form; others go on.
  await clickCardAction(ada, stopped, 'retry');
  const guesses = await waitForConfirmation(ada, 'retry');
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
  await clickCardAction(ada, await waitForCardAction(ada, 'request-again', stopped), 'request-again');
  const again = await ada.waitForView(/Type move out/);
  for (const wanted of ['analytics:1009', 'root@sys']) expect(again.text()).toContain(wanted);
  await again.close();
  expect(await scene.controls.listRejectedCalls()).toEqual([]);
});

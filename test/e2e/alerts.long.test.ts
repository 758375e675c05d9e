/** Whatever is in the way, those whom a run concerns hear that it stands still. */
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import {
  type AppHarness,
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { NO_RESPONSE, rejectWith } from '../support/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  listCardActions,
  waitForCardAction,
} from '../support/slack/card-driver.ts';

let scene: AppHarness;
afterEach(() => scene.stop());

/** OCP refuses the next move-out, and something happens right before it. */
function refusesAfter(act: () => Promise<unknown>): void {
  const refused = rejectWith('A backup runs.');
  const by = async () => {
    await act();
    if (refused.kind === 'throws') throw refused.error;
  };
  scene.faults.inject('hz.moveOut', { kind: 'preceded', action: by });
}

it('in a channel that is archived the requester and the approver get a direct message, once', async () => {
  scene = await startAppHarness();
  const { ada, grace, linus, controls } = scene;
  const card = await submitMoveOutForm(ada, 'payments');
  refusesAfter(() => controls.setArchived(CHANNEL, true));
  await clickCardAction(grace, card, 'approve');
  for (const person of [ada, grace]) await person.waitForDirectMessage(/A backup runs/);
  expect(await linus.fetchDirectMessages()).toEqual([]);
  await new Promise((resolve) => setTimeout(resolve, 1_500));
  const told = (await grace.fetchDirectMessages()).filter((one) => /A backup runs/.test(getMessageText(one)));
  expect(told).toHaveLength(1);
});

it('who could not be told directly either is told later', async () => {
  scene = await startAppHarness();
  const { ada, grace, controls } = scene;
  const card = await submitMoveOutForm(ada, 'payments');
  refusesAfter(async () => {
    await controls.setArchived(CHANNEL, true);
    // Twice for both: when the card is out of reach, and when the run stands still.
    await controls.injectFault({
      method: 'conversations.open',
      kind: 'fail',
      error: 'internal_error',
      times: 4,
    });
  });
  await clickCardAction(grace, card, 'approve');
  for (const person of [ada, grace]) await person.waitForDirectMessage(/A backup runs/);
});

it('whoever was asked hears that the card cannot be approved in an archived channel', async () => {
  scene = await startAppHarness();
  const { ada, grace, controls } = scene;
  await ada.waitForReply(await submitMoveOutForm(ada, 'payments'), /can you approve/);
  await controls.setArchived(CHANNEL, true);
  for (const person of [ada, grace]) await person.waitForDirectMessage(/payments:1001.*is_archived/s);
});

it('in another channel the cards are posted again, people are asked there, and nobody else looks', async () => {
  scene = await startAppHarness();
  const { ada, grace, linus } = scene;
  await submitMoveOutForm(ada, 'payments');
  await clickCardAction(ada, await submitMoveOutForm(ada, 'coupons'), 'cancel');
  await expect.poll(() => existsSync(join(scene.dataDir, 'archive')), { timeout: 10_000 }).toBe(true);
  await captureEphemeralReply(linus, () => linus.runCommand('/moveout status payments'));
  const own = await linus.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
  await scene.restart('G0DBA');
  const card = await ada.waitForMessage('G0DBA', (one) => listCardActions(one).includes('approve'));
  await ada.waitForReply(card, /@U0GRACE/);
  expect(await clickAndReadDenial(linus, own, 'details')).toMatch(/Only members of/);
  // The card of what has ended is where it was.
  await captureEphemeralReply(ada, () => ada.runCommand('/moveout history', 'G0DBA'), 'G0DBA');
  const history = await ada.waitForMessage('G0DBA', /coupons/);
  expect(JSON.stringify(history.blocks)).toMatch(/<http[^>]*C0ONCALL[^>]*\|MO-/);
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', card);
});

it('a start that OCP holds up stands on the card, and people are told', async () => {
  scene = await startAppHarness();
  const { ada, grace, faults } = scene;
  const card = await submitMoveOutForm(ada, 'payments');
  faults.inject('hz.fetchCluster', NO_RESPONSE, 999);
  await clickCardAction(grace, card, 'approve');
  await ada.waitForUpdate(card, /did not answer/);
  await ada.waitForReply(card, /@U0ADA @U0GRACE .*did not answer/);
  faults.clear();
  faults.inject('hz.listClusters', NO_RESPONSE, 99);
  expect(await captureEphemeralReply(ada, () => ada.runCommand('/moveout list'))).not.toMatch(/^0/);
  faults.clear();
  const done = await waitForCardAction(ada, 'mark-taken-over', card);
  // What is shown was seen before.
  faults.inject('hz.fetchTask', NO_RESPONSE, 99);
  await clickCardAction(ada, done, 'task');
  await ada.waitForView(/^⚠ .*did not answer/m);
});

it('a disk that is full half-way is told once, and nothing is told twice', async () => {
  scene = await startAppHarness();
  const { ada, grace, dataDir } = scene;
  const card = await submitMoveOutForm(ada, 'payments');
  const [folder, away] = [join(dataDir, 'unfinished'), join(dataDir, 'away')];
  const by = async () => {
    renameSync(folder, away);
    writeFileSync(folder, 'in the way');
  };
  scene.faults.inject('hz.moveOut', { kind: 'preceded', action: by });
  await clickCardAction(grace, card, 'approve');
  await ada.waitForReply(card, /@U0ADA @U0GRACE .*cannot be written/s);
  rmSync(folder);
  renameSync(away, folder);
  await waitForCardAction(ada, 'mark-taken-over', card, { timeoutMs: 60_000 });
  const texts = (await ada.fetchReplies(CHANNEL, card.ts)).map(({ text }) => text);
  expect(new Set(texts).size).toBe(texts.length);
});

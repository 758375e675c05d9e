/** Whatever is in the way, those whom a run concerns hear that it stands still. */
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { cardWith, offered, press, refusedWith } from '../support/cards.ts';
import { refusal, unanswered } from '../support/faults.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { askToMove, CHANNEL, openScene, type Scene, toldPrivately } from '../support/scene.ts';

let scene: Scene;
afterEach(() => scene.stop());

/** OCP refuses the next move-out, and something happens right before it. */
function refusesAfter(act: () => Promise<unknown>): void {
  const refused = refusal('A backup runs.');
  const by = async () => {
    await act();
    if (refused.kind === 'throws') throw refused.error;
  };
  scene.faults.next('hz.moveOut', { kind: 'preceded', by });
}

it('in a channel that is archived the requester and the approver get a direct message, once', async () => {
  scene = await openScene();
  const { ada, grace, linus, controls } = scene;
  const card = await askToMove(ada, 'payments');
  refusesAfter(() => controls.setArchived(CHANNEL, true));
  await press(grace, card, 'approve');
  for (const person of [ada, grace]) await person.waitForDirectMessage(/A backup runs/);
  expect(await linus.directMessages()).toEqual([]);
  await new Promise((resolve) => setTimeout(resolve, 1_500));
  const told = (await grace.directMessages()).filter((one) => /A backup runs/.test(messageText(one)));
  expect(told).toHaveLength(1);
});

it('who could not be told directly either is told later', async () => {
  scene = await openScene();
  const { ada, grace, controls } = scene;
  const card = await askToMove(ada, 'payments');
  refusesAfter(async () => {
    await controls.setArchived(CHANNEL, true);
    // Twice for both: when the card is out of reach, and when the run stands still.
    await controls.fault({ method: 'conversations.open', kind: 'fail', error: 'internal_error', times: 4 });
  });
  await press(grace, card, 'approve');
  for (const person of [ada, grace]) await person.waitForDirectMessage(/A backup runs/);
});

it('whoever was asked hears that the card cannot be approved in an archived channel', async () => {
  scene = await openScene();
  const { ada, grace, controls } = scene;
  await ada.waitForReply(await askToMove(ada, 'payments'), /can you approve/);
  await controls.setArchived(CHANNEL, true);
  for (const person of [ada, grace]) await person.waitForDirectMessage(/payments:1001.*is_archived/s);
});

it('in another channel the cards are posted again, people are asked there, and nobody else looks', async () => {
  scene = await openScene();
  const { ada, grace, linus } = scene;
  await askToMove(ada, 'payments');
  await press(ada, await askToMove(ada, 'coupons'), 'cancel');
  await expect.poll(() => existsSync(join(scene.dataDir, 'archive')), { timeout: 10_000 }).toBe(true);
  await toldPrivately(linus, () => linus.command('/moveout status payments'));
  const own = await linus.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
  await scene.restart('G0DBA');
  const card = await ada.waitForMessage('G0DBA', (one) => offered(one).includes('approve'));
  await ada.waitForReply(card, /@U0GRACE/);
  expect(await refusedWith(linus, own, 'details')).toMatch(/Only members of/);
  // The card of what has ended is where it was.
  await toldPrivately(ada, () => ada.command('/moveout history', 'G0DBA'), 'G0DBA');
  const history = await ada.waitForMessage('G0DBA', /coupons/);
  expect(JSON.stringify(history.blocks)).toMatch(/<http[^>]*C0ONCALL[^>]*\|MO-/);
  await press(grace, card, 'approve');
  await cardWith(ada, 'mark-taken-over', card);
});

it('a start that OCP holds up stands on the card, and people are told', async () => {
  scene = await openScene();
  const { ada, grace, faults } = scene;
  const card = await askToMove(ada, 'payments');
  faults.next('hz.readCluster', unanswered, 999);
  await press(grace, card, 'approve');
  await ada.waitForChange(card, /did not answer/);
  await ada.waitForReply(card, /@U0ADA @U0GRACE .*did not answer/);
  faults.clear();
  faults.next('hz.listClusters', unanswered, 99);
  expect(await toldPrivately(ada, () => ada.command('/moveout list'))).not.toMatch(/^0/);
  faults.clear();
  const done = await cardWith(ada, 'mark-taken-over', card);
  // What is shown was seen before.
  faults.next('hz.readTask', unanswered, 99);
  await press(ada, done, 'task');
  await ada.waitForView(/^⚠ .*did not answer/m);
});

it('a disk that is full half-way is told once, and nothing is told twice', async () => {
  scene = await openScene();
  const { ada, grace, dataDir } = scene;
  const card = await askToMove(ada, 'payments');
  const [folder, away] = [join(dataDir, 'unfinished'), join(dataDir, 'away')];
  const by = async () => {
    renameSync(folder, away);
    writeFileSync(folder, 'in the way');
  };
  scene.faults.next('hz.moveOut', { kind: 'preceded', by });
  await press(grace, card, 'approve');
  await ada.waitForReply(card, /@U0ADA @U0GRACE .*cannot be written/s);
  rmSync(folder);
  renameSync(away, folder);
  await cardWith(ada, 'mark-taken-over', card, { timeoutMs: 60_000 });
  const texts = (await ada.thread(CHANNEL, card.ts)).map(({ text }) => text);
  expect(new Set(texts).size).toBe(texts.length);
});

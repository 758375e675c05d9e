/** What users see in Slack when Moveout cannot classify or delete a cluster's hosts. */
import { Memory } from 'lowdb';
import { expect, it, onTestFinished } from 'vitest';
import type { Ocp } from '../../src/run/ocp-port.ts';
import { exampleInventory } from '../../src/simulators/ocp/example-inventory.ts';
import { openLocalOcp } from '../../src/simulators/ocp/local-ocp.ts';
import { cardWith, press, questionOf } from '../support/cards.ts';
import { unanswered } from '../support/faults.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { askIntoSh, fillIn, openMoveOut, openScene } from '../support/scene.ts';

const ALWAYS = 100_000;

async function openSceneWithThirdOcp() {
  const { ocp } = await openLocalOcp({
    file: 'bj',
    adapter: new Memory(),
    name: 'bj',
    paceMs: 0,
    onFault: () => undefined,
    inventory: async () => ({ ...exampleInventory(), clusters: [], hosts: [] }),
    clock: { now: () => new Date() },
  });
  const scene = await openScene({ otherOcps: [ocp] });
  onTestFinished(scene.stop);
  return scene;
}

it('blocks the form while a third OCP is unreachable and a target is chosen', async () => {
  const { ada, faults } = await openSceneWithThirdOcp();
  faults.next('bj.listClusters', unanswered, ALWAYS);
  const form = await openMoveOut(ada, 'payments');
  await form.select('OCP sh', { label: 'To' });
  await form.waitFor(/\[Check Again\]/);
  await form.submit();
  expect(form.errors).toEqual({ To: expect.stringMatching(/OCP bj.*OCP_NAMES/) });
});

it.each(['bj', 'sh'])('waits for OCP %s by name if it becomes unreachable before the start', async (name) => {
  const { ada, grace, faults } = await openSceneWithThirdOcp();
  const form = await openMoveOut(ada, 'payments');
  await form.select('OCP sh', { label: 'To' });
  await form.waitFor(/root@sys/);
  await askIntoSh(ada);
  const card = await cardWith(grace, 'approve', 'payments');
  faults.next(`${name}.listHosts`, unanswered, ALWAYS);
  await press(grace, card, 'approve');
  expect(messageText(await cardWith(grace, 'retry-blocked', card))).toContain(`when OCP ${name} answers`);
});

it('tells approvers why unknown hosts stay without a target, and lists them at the end', async () => {
  const { ada, grace, faults } = await openSceneWithThirdOcp();
  faults.next('bj.listClusters', unanswered, ALWAYS);
  const form = await openMoveOut(ada, 'payments');
  await fillIn(form);
  await form.submit();
  const card = await cardWith(grace, 'approve', 'payments');
  expect.soft(messageText(card)).toMatch(/payments-a1.*OCP bj/);
  await press(grace, card, 'approve');
  expect(messageText(await ada.waitForReply(card, /It took/))).toMatch(/OCP hz still has payments-a1/);
});

it('records Take Over Anyway as an override in the thread, the summary and the audit log', async () => {
  const ignoreDeletions = (ocp: Ocp): Ocp => ({
    ...ocp,
    deleteHosts: async () => undefined,
    moveOut: (id, order) => ocp.moveOut(id, { ...order, deleteHostIds: [] }),
  });
  const scene = await openScene({ pace: { hosts: 200 }, wrapOcp: ignoreDeletions });
  onTestFinished(scene.stop);
  const { ada, grace } = scene;
  await ada.command('/moveout payments');
  await askIntoSh(ada);
  const card = await cardWith(grace, 'approve', 'payments');
  await press(grace, card, 'approve');
  await grace.clickButton(await cardWith(grace, 'retry', card), 'Take Over Anyway');
  await (await questionOf(grace, 'retry')).submit();

  // Moveout has not read the inventory since the override.
  expect.soft(messageText(await ada.waitForReply(card, /It took/))).toMatch(/may still have payments-a1/);
  const thread = (await ada.thread(card.channel, card.ts)).map(messageText);
  expect.soft(thread).toContainEqual(expect.stringMatching(/U0GRACE.*Take Over Anyway/));
  expect.soft(scene.log()).toContain('"person":"U0GRACE","what":"take-over-anyway"');
  await ada.clickButton(await ada.waitForChange(card, /\[Summary\]/), 'Summary');
  expect((await ada.waitForView(/Begun/)).text()).toMatch(/U0GRACE.*Take Over Anyway/);
});

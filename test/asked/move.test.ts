/** The sentences about a move, from the approval to the end. */
import { Decrypter } from 'age-encryption';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import type { Cluster, ClusterSummary, Task } from '../../src/request/cluster.ts';
import { PACE } from '../../src/run/waiting-times.ts';
import type { FileSnapshot, MessageSnapshot } from '../../src/simulators/slack/page/protocol.ts';
import { cardWith, press, questionOf } from '../support/cards.ts';
import { lies, refusal } from '../support/faults.ts';
import { messageText } from '../support/flatten-blocks.ts';
import {
  askIntoSh,
  askToMove,
  choose,
  fillIn,
  KEY,
  openMoveOut,
  openScene,
  toldPrivately,
} from '../support/scene.ts';

/** Up to V4.3.4 an OCP deletes hosts only when it is told, after the cluster has left. */
let isOld = false;
const scene = await openScene({
  // Otherwise the repair of deleted cards would keep the thread up to date.
  pace: { card: PACE.card },
  wrapOcp(ocp) {
    const { hasMoveOutOptions, moveOut } = ocp;
    return {
      ...ocp,
      hasMoveOutOptions: async () => !isOld && hasMoveOutOptions(),
      moveOut: (id, order) => moveOut(id, isOld ? { ...order, deleteHostIds: [] } : order),
    };
  },
});
afterAll(() => scene.stop());
const { ada, grace, faults } = scene;

async function approved(cluster: string): Promise<MessageSnapshot> {
  const card = await cardWith(ada, 'approve', cluster);
  await press(grace, card, 'approve');
  return card;
}

it('A ticked host is deleted from the old OCP. An unticked one stays there (when the cluster moves out alone)', async () => {
  const form = await openMoveOut(ada, 'billing');
  await form.uncheck(/^billing-b1 /);
  await fillIn(form);
  await form.submit();
  const card = await cardWith(ada, 'mark-taken-over', await approved('billing'));
  expect(scene.hostsOf('billing')).toEqual(['billing-b1']);
  await ada.waitForReply(card, /^✓ .*: billing-a1, billing-c1$/m);

  isOld = true;
  const inOld = await openMoveOut(ada, 'orders:1003');
  await inOld.uncheck(/^orders-dr-b1 /);
  await fillIn(inOld);
  await inOld.submit();
  await cardWith(ada, 'mark-taken-over', await approved('orders'));
  isOld = false;
  expect(scene.hostsOf('orders-dr')).toEqual(['orders-dr-b1']);

  // As many hosts as there can be boxes.
  faults.next(
    'hz.readCluster',
    lies((cluster: Cluster) => ({ ...cluster, hosts: cluster.hosts.slice(0, 10) })),
  );
  const ten = await openMoveOut(ada, 'analytics');
  await ten.uncheck(/^analytics-a1 /);
  const ticked = ten.checked().map((text) => text.split(' ')[0]);
  const staying = scene.hostsOf('analytics').filter((host) => !ticked.includes(host));
  await fillIn(ten);
  await ten.submit();
  await cardWith(ada, 'mark-taken-over', await approved('analytics'));
  expect(scene.hostsOf('analytics')).toEqual(staying);
});

it('A host with another service has no box and stays', async () => {
  const form = await openMoveOut(ada, 'archive_2024');
  expect(form.text().match(/\[.\] archive-\S+/g)).toEqual(['[x] archive-2024-b1']);
  await fillIn(form);
  await form.submit();
  await cardWith(ada, 'mark-taken-over', await approved('archive_2024'));
  expect(scene.hostsOf('archive-2024')).toEqual(['archive-2024-a1', 'archive-2024-c1']);
});

it('Another OCP gets the cluster only after its online hosts were deleted from the old one, or after an operator has clicked Take Over Anyway', async () => {
  isOld = true;
  const takeOvers = () => faults.calls.filter(({ name }) => name === 'sh.takeOver').length;
  faults.next('hz.deleteHosts', refusal('A host is in use.'));
  await ada.command('/moveout payments');
  await askIntoSh(ada);
  const card = await approved('payments');
  const stopped = await ada.waitForChange(card, /^[^⏳▶]/u);
  expect([scene.hostsOf('payments').length, takeOvers()]).toEqual([3, 0]);
  await press(ada, stopped, 'retry');
  await (await questionOf(ada, 'retry')).submit();
  await cardWith(ada, 'summary', card);
  expect(takeOvers()).toBe(1);
  isOld = false;
});

it("The credential file is in the requester's direct messages before the cluster leaves, and opens with that key only", async () => {
  const files: FileSnapshot[] = [];
  const look = async () => void files.push(...(await ada.directMessages()).flatMap((one) => one.files ?? []));
  faults.next('hz.moveOut', { kind: 'preceded', by: look });
  const card = await askToMove(ada, 'coupons', { key: KEY });
  await scene.controls.setApp({ uploads: false });
  await press(grace, card, 'approve');
  const stopped = await ada.waitForChange(card, /^[^⏳▶]/u);
  await scene.controls.setApp({ uploads: true });
  await press(ada, stopped, 'retry-blocked');
  await cardWith(ada, 'mark-taken-over', card);
  const file = files.find(({ name }) => name.startsWith('coupons'));
  const sent = (await ada.directMessages()).find((one) => one.files?.some(({ id }) => id === file?.id));
  expect(sent?.text, 'how to open it').toContain(file?.name);
  const opened = async (key: string) => {
    const decrypter = new Decrypter();
    decrypter.addPassphrase(key);
    return decrypter.decrypt(await ada.download(file ?? { id: 'none' }), 'text');
  };
  expect(await opened(KEY)).toContain('example-coupons-vouchers');
  await expect(opened(`${KEY}!`)).rejects.toThrow();
});

it("View Task shows OCP's task and its steps", async () => {
  // That of the cluster which moves now, here the second one.
  const scene = await openScene();
  onTestFinished(scene.stop);
  const { ada, grace, faults } = scene;
  await choose(ada, 'billing', 'logistics');
  await askIntoSh(ada);
  const card = await cardWith(ada, 'approve', '');
  await press(grace, card, 'approve');
  const stopped = await cardWith(ada, 'retry', card);
  const task = scene.ocpState().tasks.at(-1)?.record;
  await press(ada, stopped, 'task');
  const shown = await ada.waitForView(new RegExp(`OCP task ${task?.id}`));
  const steps = (task ? [task, ...task.subtasks] : []).map(({ name, status }) => `${name}.* ${status}`);
  expect(shown.text()).toMatch(new RegExp(steps.join('.*'), 's'));
  await shown.close();

  // Then that of the OCP which takes the cluster over.
  let next: Task | undefined;
  faults.next(
    'sh.takeOver',
    lies((begun: Task) => (next = begun)),
  );
  for (const { id, status } of scene.ocpState().hosts)
    if (status === 'OFFLINE') await scene.setHostStatus(id, 'ONLINE');
  await press(ada, stopped, 'retry');
  await press(ada, await cardWith(ada, 'summary', card), 'task');
  const later = await ada.waitForView(/OCP task/);
  expect(later.text()).toContain(`OCP task ${next?.id}`);
  expect(later.text()).toContain(next?.name);
  await later.close();
});

it("The thread shows each step until the cluster is gone from OCP's list", async () => {
  const before = await scene.listClusters();
  const host = scene.ocpState().hosts.find(({ name }) => name === 'loyalty-b1');
  const setHost = (status: string) => scene.setHostStatus(host?.id ?? 0, status);
  faults.next('hz.moveOut', { kind: 'preceded', by: () => setHost('OFFLINE') });
  // Its task goes on to the second step, and nothing else happens.
  let looks = 0;
  const held = (task: Task): Task => {
    const running = ++looks < 25 ? 0 : 1;
    const subtasks = task.subtasks.map((one, at) => ({
      ...one,
      status: at === running ? 'RUNNING' : 'PENDING',
    }));
    return { ...task, state: 'running', subtasks };
  };
  faults.next('hz.readTask', lies(held), 9_999);
  const card = await askToMove(ada, 'loyalty');
  await press(grace, card, 'approve');
  await ada.waitForReply(card, /^▶ 2 /m);
  faults.clear();
  const progress = await ada.waitForReply(card, /^❌ .* on loyalty-b1$/m);

  // Its task ends, and its list stays as it was.
  let isListed = true;
  faults.next(
    'hz.listClusters',
    lies((all: readonly ClusterSummary[]) => (isListed ? before : all)),
    999,
  );
  await setHost('ONLINE');
  await press(grace, await cardWith(ada, 'retry', card), 'retry');
  const late = await ada.waitForChange(progress, /^(❌ \D+|✓ .*list.*)$/mu);
  expect(messageText(late)).not.toMatch(/^✓ .*list/m);
  isListed = false;
  await cardWith(ada, 'mark-taken-over', card);
  const done = await ada.waitForChange(progress, /^✓ .*list/m);
  expect(messageText(done)).not.toMatch(/^[▶·❌]/m);
});

it('`/moveout status` says where a request stands', async () => {
  // With no other requests than these two.
  const { ada, grace, faults, stop } = await openScene();
  onTestFinished(stop);
  const status = () => toldPrivately(ada, () => ada.command('/moveout status'));
  const card = await askToMove(ada, 'orders:1003');
  const other = await askToMove(ada, 'payments');
  const [id, otherId] = [card, other].map((one) => /MO-\w{6}/.exec(messageText(one))?.[0]);
  const waiting = await status();
  for (const one of [id, otherId]) expect(waiting).toMatch(new RegExp(`^⏳ .*${one}$`, 'm'));
  let moving = '';
  faults.next('hz.exportCredentials', { kind: 'preceded', by: async () => (moving = await status()) });
  faults.next('hz.moveOut', refusal('A backup runs.'));
  await press(grace, card, 'approve');
  await cardWith(ada, 'retry-blocked', card);
  expect(moving).toMatch(new RegExp(`^▶ .*${id}$`, 'm'));
  expect(await status()).toMatch(new RegExp(`^❌ .*A backup runs.*${id}$`, 'm'));
});

/** The sentences about a move, from the approval to the end. */
import { Decrypter } from 'age-encryption';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import type { Cluster, ClusterSummary } from '../../src/domain/cluster/cluster.ts';
import type { Task } from '../../src/domain/cluster/task.ts';
import { DEFAULT_TIMEOUTS } from '../../src/engine/timeouts.ts';
import type { FileSnapshot, MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import {
  captureEphemeralReply,
  ENCRYPTION_KEY,
  fillRequestForm,
  openMoveOutForm,
  selectClusters,
  startAppHarness,
  submitMigrationForm,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { alterResponse, rejectWith } from '../support/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction, waitForConfirmation } from '../support/slack/card-driver.ts';

/** Up to V4.3.4 an OCP deletes hosts only when it is told, after the cluster has left. */
let isOld = false;
const scene = await startAppHarness({
  // Otherwise the repair of deleted cards would keep the thread up to date.
  timeouts: { cardRefreshMs: DEFAULT_TIMEOUTS.cardRefreshMs },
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
  const card = await waitForCardAction(ada, 'approve', cluster);
  await clickCardAction(grace, card, 'approve');
  return card;
}

it('A ticked host is deleted from the old OCP. An unticked one stays there (when the cluster moves out alone)', async () => {
  const form = await openMoveOutForm(ada, 'billing');
  await form.uncheck(/^billing-b1 /);
  await fillRequestForm(form);
  await form.submit();
  const card = await waitForCardAction(ada, 'mark-taken-over', await approved('billing'));
  expect(scene.listHostNames('billing')).toEqual(['billing-b1']);
  await ada.waitForReply(card, /^✓ .*: billing-a1, billing-c1$/m);

  isOld = true;
  const inOld = await openMoveOutForm(ada, 'orders:1003');
  await inOld.uncheck(/^orders-dr-b1 /);
  await fillRequestForm(inOld);
  await inOld.submit();
  await waitForCardAction(ada, 'mark-taken-over', await approved('orders'));
  isOld = false;
  expect(scene.listHostNames('orders-dr')).toEqual(['orders-dr-b1']);

  // As many hosts as there can be boxes.
  faults.inject(
    'hz.fetchCluster',
    alterResponse((cluster: Cluster) => ({ ...cluster, hosts: cluster.hosts.slice(0, 10) })),
  );
  const ten = await openMoveOutForm(ada, 'analytics');
  await ten.uncheck(/^analytics-a1 /);
  const ticked = ten.listChecked().map((text) => text.split(' ')[0]);
  const staying = scene.listHostNames('analytics').filter((host) => !ticked.includes(host));
  await fillRequestForm(ten);
  await ten.submit();
  await waitForCardAction(ada, 'mark-taken-over', await approved('analytics'));
  expect(scene.listHostNames('analytics')).toEqual(staying);
});

it('A host with another service has no box and stays', async () => {
  const form = await openMoveOutForm(ada, 'archive_2024');
  expect(form.text().match(/\[.\] archive-\S+/g)).toEqual(['[x] archive-2024-b1']);
  await fillRequestForm(form);
  await form.submit();
  await waitForCardAction(ada, 'mark-taken-over', await approved('archive_2024'));
  expect(scene.listHostNames('archive-2024')).toEqual(['archive-2024-a1', 'archive-2024-c1']);
});

it('Another OCP gets the cluster only after its online hosts were deleted from the old one, or after an operator has clicked Take Over Anyway', async () => {
  isOld = true;
  const takeOvers = () => faults.calls.filter(({ name }) => name === 'sh.takeOver').length;
  faults.inject('hz.deleteHosts', rejectWith('A host is in use.'));
  await ada.runCommand('/moveout payments');
  await submitMigrationForm(ada);
  const card = await approved('payments');
  const stopped = await ada.waitForUpdate(card, /^[^⏳▶]/u);
  expect([scene.listHostNames('payments').length, takeOvers()]).toEqual([3, 0]);
  await clickCardAction(ada, stopped, 'retry');
  await (await waitForConfirmation(ada, 'retry')).submit();
  await waitForCardAction(ada, 'summary', card);
  expect(takeOvers()).toBe(1);
  isOld = false;
});

it("The credential file is in the requester's direct messages before the cluster leaves, and opens with that key only", async () => {
  const files: FileSnapshot[] = [];
  const look = async () =>
    void files.push(...(await ada.fetchDirectMessages()).flatMap((one) => one.files ?? []));
  faults.inject('hz.moveOut', { kind: 'preceded', action: look });
  const card = await submitMoveOutForm(ada, 'coupons', { key: ENCRYPTION_KEY });
  await scene.controls.setApp({ uploads: false });
  await clickCardAction(grace, card, 'approve');
  const stopped = await ada.waitForUpdate(card, /^[^⏳▶]/u);
  await scene.controls.setApp({ uploads: true });
  await clickCardAction(ada, stopped, 'retry-blocked');
  await waitForCardAction(ada, 'mark-taken-over', card);
  const file = files.find(({ name }) => name.startsWith('coupons'));
  const sent = (await ada.fetchDirectMessages()).find((one) => one.files?.some(({ id }) => id === file?.id));
  expect(sent?.text, 'how to open it').toContain(file?.name);
  const opened = async (key: string) => {
    const decrypter = new Decrypter();
    decrypter.addPassphrase(key);
    return decrypter.decrypt(await ada.download(file ?? { id: 'none' }), 'text');
  };
  expect(await opened(ENCRYPTION_KEY)).toContain('example-coupons-vouchers');
  await expect(opened(`${ENCRYPTION_KEY}!`)).rejects.toThrow();
});

it("View Task shows OCP's task and its steps", async () => {
  // That of the cluster which moves now, here the second one.
  const scene = await startAppHarness();
  onTestFinished(scene.stop);
  const { ada, grace, faults } = scene;
  await selectClusters(ada, 'billing', 'logistics');
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', '');
  await clickCardAction(grace, card, 'approve');
  const stopped = await waitForCardAction(ada, 'retry', card);
  const task = scene.getOcpState().tasks.at(-1)?.record;
  await clickCardAction(ada, stopped, 'task');
  const shown = await ada.waitForView(new RegExp(`OCP task ${task?.id}`));
  const steps = (task ? [task, ...task.subtasks] : []).map(({ name, status }) => `${name}.* ${status}`);
  expect(shown.text()).toMatch(new RegExp(steps.join('.*'), 's'));
  await shown.close();

  // Then that of the OCP which takes the cluster over.
  let next: Task | undefined;
  faults.inject(
    'sh.takeOver',
    alterResponse((begun: Task) => (next = begun)),
  );
  for (const { id, status } of scene.getOcpState().hosts)
    if (status === 'OFFLINE') await scene.setHostStatus(id, 'ONLINE');
  await clickCardAction(ada, stopped, 'retry');
  await clickCardAction(ada, await waitForCardAction(ada, 'summary', card), 'task');
  const later = await ada.waitForView(/OCP task/);
  expect(later.text()).toContain(`OCP task ${next?.id}`);
  expect(later.text()).toContain(next?.name);
  await later.close();
});

it("The thread shows each step until the cluster is gone from OCP's list", async () => {
  const before = await scene.listClusters();
  const host = scene.getOcpState().hosts.find(({ name }) => name === 'loyalty-b1');
  const setHost = (status: string) => scene.setHostStatus(host?.id ?? 0, status);
  faults.inject('hz.moveOut', { kind: 'preceded', action: () => setHost('OFFLINE') });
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
  faults.inject('hz.fetchTask', alterResponse(held), 9_999);
  const card = await submitMoveOutForm(ada, 'loyalty');
  await clickCardAction(grace, card, 'approve');
  await ada.waitForReply(card, /^▶ 2 /m);
  faults.clear();
  const progress = await ada.waitForReply(card, /^❌ .* on loyalty-b1$/m);

  // Its task ends, and its list stays as it was.
  let isListed = true;
  faults.inject(
    'hz.listClusters',
    alterResponse((all: readonly ClusterSummary[]) => (isListed ? before : all)),
    999,
  );
  await setHost('ONLINE');
  await clickCardAction(grace, await waitForCardAction(ada, 'retry', card), 'retry');
  const late = await ada.waitForUpdate(progress, /^(❌ \D+|✓ .*list.*)$/mu);
  expect(getMessageText(late)).not.toMatch(/^✓ .*list/m);
  isListed = false;
  await waitForCardAction(ada, 'mark-taken-over', card);
  const done = await ada.waitForUpdate(progress, /^✓ .*list/m);
  expect(getMessageText(done)).not.toMatch(/^[▶·❌]/m);
});

it('`/moveout status` says where a request stands', async () => {
  // With no other requests than these two.
  const { ada, grace, faults, stop } = await startAppHarness();
  onTestFinished(stop);
  const status = () => captureEphemeralReply(ada, () => ada.runCommand('/moveout status'));
  const card = await submitMoveOutForm(ada, 'orders:1003');
  const other = await submitMoveOutForm(ada, 'payments');
  const [id, otherId] = [card, other].map((one) => /MO-\w{6}/.exec(getMessageText(one))?.[0]);
  const waiting = await status();
  for (const one of [id, otherId]) expect(waiting).toMatch(new RegExp(`^⏳ .*${one}$`, 'm'));
  let moving = '';
  faults.inject('hz.exportCredentials', { kind: 'preceded', action: async () => (moving = await status()) });
  faults.inject('hz.moveOut', rejectWith('A backup runs.'));
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'retry-blocked', card);
  expect(moving).toMatch(new RegExp(`^▶ .*${id}$`, 'm'));
  expect(await status()).toMatch(new RegExp(`^❌ .*A backup runs.*${id}$`, 'm'));
});

/** The sentences about the form. */
import { afterAll, expect, it } from 'vitest';
import type { Cluster, ClusterSummary } from '../../src/request/cluster.ts';
import { cardWith, press } from '../support/cards.ts';
import { lies, refusal } from '../support/faults.ts';
import type { Modal } from '../support/modal.ts';
import { alone, askIntoSh, choose, fillIn, openMoveOut, openScene } from '../support/scene.ts';

const scene = await openScene();
afterAll(() => scene.stop());
const { ada, grace, faults } = scene;

/** As it opens, so OCP sh takes the cluster over. */
async function formOf(cluster: string): Promise<Modal> {
  await ada.command(`/moveout ${cluster}`);
  return ada.waitForView(/Check Again|Ask for Approval/);
}

const cardsAbout = async (cluster: string) =>
  (await ada.messages()).filter(({ text }) => text.includes(cluster)).length;

it('`/moveout payments` opens a form', async () => {
  const form = await formOf('payments');
  expect(form.view.submit).toBeDefined();
  expect(form.text()).toContain('payments:1001');
  await form.close();
});

it('The form has a ticked box for each host that OCP will delete (more than ten hosts: their names)', async () => {
  const few = await formOf('payments');
  expect(few.checked().map((text) => text.split(' ')[0])).toEqual(scene.hostsOf('payments'));
  await few.close();
  faults.next(
    'hz.readCluster',
    lies((cluster: Cluster) => ({ ...cluster, hosts: cluster.hosts.slice(0, 10) })),
  );
  const ten = await formOf('analytics');
  expect(ten.checked()).toHaveLength(10);
  await ten.close();
  const many = await formOf('analytics');
  for (const host of scene.hostsOf('analytics')) expect(many.text()).toContain(host);
  await many.close();
});

it('The key has 12 to 32 characters of three kinds; any other key is refused at its field', async () => {
  const form = await openMoveOut(ada, 'billing');
  const longest = 'Key3'.repeat(8);
  for (const key of ['Short-key-1', `${longest}x`, `${longest} `, 'only-two-kinds-of-signs']) {
    await fillIn(form, { key });
    expect(Object.keys((await form.submit()).errors ?? {})).toEqual(['key']);
  }
  await fillIn(form, { key: longest, phrase: 'not yet' });
  expect(Object.keys((await form.submit()).errors ?? {})).toEqual(['phrase']);
  await fillIn(form, { key: 'long-enough1' });
  await form.submit();
  await cardWith(ada, 'approve', 'billing');
});

it('Nothing is asked for until `move out` is typed', async () => {
  for (const clusters of [['payments'], ['payments', 'loyalty']]) {
    await choose(ada, ...clusters);
    const intoSh = await askIntoSh(ada, { phrase: 'do not move out' });
    expect(Object.keys(intoSh.errors)).toEqual([expect.stringMatching(/Type move out/)]);
    await intoSh.close();
  }
  const form = await openMoveOut(ada, 'coupons');
  await fillIn(form);
  await form.type(/Type move out/, 'move');
  expect(Object.keys((await form.submit()).errors ?? {})).toEqual(['phrase']);
  expect(await cardsAbout('coupons')).toBe(0);
  await form.type(/Type move out/, 'Move Out');
  await form.submit();
  await cardWith(ada, 'approve', 'coupons');
});

it('Only a cluster that is STOPPED, RUNNING or UNAVAILABLE can go', async () => {
  const canGo = async (status: string, name = 'loyalty') => {
    faults.next(
      'hz.readCluster',
      lies((cluster: Cluster) => ({ ...cluster, status })),
    );
    const form = await formOf(name);
    await form.close();
    return form.view.submit !== undefined;
  };
  for (const status of ['STOPPED', 'RUNNING', 'UNAVAILABLE']) expect(await canGo(status)).toBe(true);
  for (const status of ['RESTARTING', 'OPERATING', 'UPGRADING']) expect(await canGo(status)).toBe(false);
  expect(await canGo('RESTARTING', 'orders:1003'), 'a standby').toBe(false);
});

it('A standby goes before its primary, also when another OCP manages the standby', async () => {
  const orders = (await scene.listClusters()).filter(({ name }) => name === 'orders');
  const isStandby = ({ type }: ClusterSummary) => type === 'STANDBY';
  // OCP sh manages the standby, which does not even run.
  const elsewhere = orders.filter(isStandby).map((one) => ({ ...one, ocp: 'sh', status: 'STOPPED' }));
  faults.next(
    'hz.listClusters',
    lies((all: ClusterSummary[]) => all.filter((one) => !isStandby(one))),
    99,
  );
  faults.next(
    'sh.listClusters',
    lies((all: ClusterSummary[]) => [...all, ...elsewhere]),
    99,
  );
  const form = await formOf('orders:1002');
  expect(form.view.submit).toBeUndefined();

  faults.clear();
  await form.click('Check Again');
  await form.waitFor(/Move Both/);
  expect(form.view.submit).toBeUndefined();
  await form.click('Move Both');
  await fillIn(await alone(await form.waitFor(/Type move out/)));
  await form.submit();
  const card = await cardWith(ada, 'approve', 'orders');
  await press(grace, card, 'approve');
  await cardWith(ada, 'mark-taken-over', card);
  const left = faults.calls.filter(({ name }) => name === 'hz.moveOut').map(({ args }) => args);
  const [primary, standby] = orders.toSorted((a, b) => a.type.localeCompare(b.type));
  // OBProxies link to the primary only, so OCP keeps only its address.
  expect(left).toMatchObject([
    [standby?.id, { keepClusterInfo: false }],
    [primary?.id, { keepClusterInfo: true }],
  ]);
});

it("If OCP does not allow Moveout's user to move or take over clusters, people read it before anybody approves", async () => {
  // OCP does not tell who may move a cluster out, only who may see it.
  faults.next('hz.readCluster', refusal('Not for this user.', 'permission-denied'));
  const none = await formOf('logistics');
  expect(none.view.submit).toBeUndefined();
  expect(none.text()).toContain('Not for this user.');
  await none.close();

  faults.next('sh.hostChoices', refusal('Not for this user.', 'permission-denied'));
  const noHosts = await formOf('logistics');
  expect(noHosts.text()).toContain('Not for this user.');
  await noHosts.close();

  faults.next('sh.checkTakeOver', refusal('Not for this user.', 'permission-denied'), 99);
  await formOf('logistics');
  const form = await askIntoSh(ada);
  faults.clear();
  expect(Object.values(form.errors)).toEqual([expect.stringContaining('Not for this user.')]);
  expect(await cardsAbout('logistics')).toBe(0);
  await form.close();
});

/** The sentences about the form. */
import { afterAll, expect, it } from 'vitest';
import type { Cluster, ClusterSummary } from '../../src/domain/cluster/cluster.ts';
import {
  fillRequestForm,
  openMoveOutForm,
  selectClusters,
  selectNoTarget,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { alterResponse, rejectWith } from '../support/fault-injector.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const scene = await startAppHarness();
afterAll(() => scene.stop());
const { ada, grace, faults } = scene;

/** As it opens, so OCP sh takes the cluster over. */
async function formOf(cluster: string): Promise<ModalDriver> {
  await ada.runCommand(`/moveout ${cluster}`);
  return ada.waitForView(/Check Again|Ask for Approval/);
}

const cardsAbout = async (cluster: string) =>
  (await ada.fetchMessages()).filter(({ text }) => text.includes(cluster)).length;

it('`/moveout payments` opens a form', async () => {
  const form = await formOf('payments');
  expect(form.view.submit).toBeDefined();
  expect(form.text()).toContain('payments:1001');
  await form.close();
});

it('The form has a ticked box for each host that OCP will delete (more than ten hosts: their names)', async () => {
  const few = await formOf('payments');
  expect(few.listChecked().map((text) => text.split(' ')[0])).toEqual(scene.listHostNames('payments'));
  await few.close();
  faults.inject(
    'hz.fetchCluster',
    alterResponse((cluster: Cluster) => ({ ...cluster, hosts: cluster.hosts.slice(0, 10) })),
  );
  const ten = await formOf('analytics');
  expect(ten.listChecked()).toHaveLength(10);
  await ten.close();
  const many = await formOf('analytics');
  for (const host of scene.listHostNames('analytics')) expect(many.text()).toContain(host);
  await many.close();
});

it('The key has 12 to 32 characters of three kinds; any other key is refused at its field', async () => {
  const form = await openMoveOutForm(ada, 'billing');
  const longest = 'Key3'.repeat(8);
  for (const key of ['Short-key-1', `${longest}x`, `${longest} `, 'only-two-kinds-of-signs']) {
    await fillRequestForm(form, { key });
    expect(Object.keys((await form.submit()).errors ?? {})).toEqual(['key']);
  }
  await fillRequestForm(form, { key: longest, phrase: 'not yet' });
  expect(Object.keys((await form.submit()).errors ?? {})).toEqual(['phrase']);
  await fillRequestForm(form, { key: 'long-enough1' });
  await form.submit();
  await waitForCardAction(ada, 'approve', 'billing');
});

it('Nothing is asked for until `move out` is typed', async () => {
  for (const clusters of [['payments'], ['payments', 'loyalty']]) {
    await selectClusters(ada, ...clusters);
    const intoSh = await submitMigrationForm(ada, { phrase: 'do not move out' });
    expect(Object.keys(intoSh.errors)).toEqual([expect.stringMatching(/Type move out/)]);
    await intoSh.close();
  }
  const form = await openMoveOutForm(ada, 'coupons');
  await fillRequestForm(form);
  await form.type(/Type move out/, 'move');
  expect(Object.keys((await form.submit()).errors ?? {})).toEqual(['phrase']);
  expect(await cardsAbout('coupons')).toBe(0);
  await form.type(/Type move out/, 'Move Out');
  await form.submit();
  await waitForCardAction(ada, 'approve', 'coupons');
});

it('Only a cluster that is STOPPED, RUNNING or UNAVAILABLE can go', async () => {
  const canGo = async (status: string, name = 'loyalty') => {
    faults.inject(
      'hz.fetchCluster',
      alterResponse((cluster: Cluster) => ({ ...cluster, status })),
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
  faults.inject(
    'hz.listClusters',
    alterResponse((all: ClusterSummary[]) => all.filter((one) => !isStandby(one))),
    99,
  );
  faults.inject(
    'sh.listClusters',
    alterResponse((all: ClusterSummary[]) => [...all, ...elsewhere]),
    99,
  );
  const form = await formOf('orders:1002');
  expect(form.view.submit).toBeUndefined();

  faults.clear();
  await form.click('Check Again');
  await form.waitForText(/Move Both/);
  expect(form.view.submit).toBeUndefined();
  await form.click('Move Both');
  await fillRequestForm(await selectNoTarget(await form.waitForText(/Type move out/)));
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'orders');
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', card);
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
  faults.inject('hz.fetchCluster', rejectWith('Not for this user.', 'permission-denied'));
  const none = await formOf('logistics');
  expect(none.view.submit).toBeUndefined();
  expect(none.text()).toContain('Not for this user.');
  await none.close();

  faults.inject('sh.fetchHostOptions', rejectWith('Not for this user.', 'permission-denied'));
  const noHosts = await formOf('logistics');
  expect(noHosts.text()).toContain('Not for this user.');
  await noHosts.close();

  faults.inject('sh.precheckTakeover', rejectWith('Not for this user.', 'permission-denied'), 99);
  await formOf('logistics');
  const form = await submitMigrationForm(ada);
  faults.clear();
  expect(Object.values(form.errors)).toEqual([expect.stringContaining('Not for this user.')]);
  expect(await cardsAbout('logistics')).toBe(0);
  await form.close();
});

/**
 * Acceptance tests for the request form. Ada requests clusters of OCP hz, and OCP sh is the preselected target. A modal
 * without a submit button is a notice that the cluster cannot be requested.
 */

import { afterAll, expect, it, onTestFinished } from 'vitest';
import type { Cluster, ClusterSummary } from '../../src/domain/cluster/cluster.ts';
import {
  type AppHarness,
  fillRequestForm,
  openForm,
  openMoveOutForm,
  selectClusters,
  selectNoTarget,
  startAppHarness,
  submitMigrationForm,
  waitForForm,
} from '../support/app/app-harness.ts';
import { alterResponse, buildRejectionFault } from '../support/app/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction, waitForFinishedCard } from '../support/slack/card-driver.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, faults } = app;

/** Counts the messages in the channel that name a cluster. Without any, no request for it exists. */
const countCards = async (cluster: string) =>
  (await ada.fetchMessages()).filter(({ text }) => text.includes(cluster)).length;

it('`/moveout payments` opens a form', async () => {
  const form = await openForm(ada, 'payments');

  expect(form.view.submit).toBeDefined();
  expect(form.text()).toContain('payments:1001');
  await form.close();
});

it('The form has a checked box for each host that OCP will delete (above ten hosts: their number and the first names)', async () => {
  // The label of each box starts with its host's name.
  const threeHostForm = await openForm(ada, 'payments');
  expect(threeHostForm.listChecked(FIELDS.hosts).map((text) => text.split(' ')[0])).toEqual(
    app.listHostNames('payments'),
  );
  await threeHostForm.close();

  // The cluster analytics has 64 hosts. For one form, OCP reports only ten of them, which still get boxes.
  faults.inject(
    'hz.fetchCluster',
    alterResponse((cluster: Cluster) => ({ ...cluster, hosts: cluster.hosts.slice(0, 10) })),
  );
  const tenHostForm = await openForm(ada, 'analytics');
  expect(tenHostForm.listChecked(FIELDS.hosts)).toHaveLength(10);
  await tenHostForm.close();

  // With all 64, the form counts them, and names the first eight.
  const manyHostForm = await openForm(ada, 'analytics');
  const namedHosts = manyHostForm.text().match(/analytics-[a-z]\d+/g);
  expect(manyHostForm.text()).toContain('64 hosts will be deleted');
  expect(namedHosts).toEqual(app.listHostNames('analytics').slice(0, 8));
  await manyHostForm.close();

  // The same holds for a request with several clusters, whose hosts count together.
  await selectClusters(ada, 'payments', 'logistics');
  const twoClusterForm = await waitForForm(ada);
  expect(twoClusterForm.listChecked(FIELDS.hosts).map((text) => text.split(' ')[0])).toEqual([
    ...app.listHostNames('payments'),
    ...app.listHostNames('logistics'),
  ]);
  await twoClusterForm.close();

  await selectClusters(ada, 'payments', 'analytics');
  const largeBatchForm = await waitForForm(ada);
  expect(largeBatchForm.text()).toContain('67 hosts will be deleted');
  for (const host of [...app.listHostNames('payments'), ...app.listHostNames('analytics')].slice(0, 8)) {
    expect(largeBatchForm.text()).toContain(host);
  }
  await largeBatchForm.close();
});

it('The key has 12 to 32 characters from three character classes; any other key is rejected at its field', async () => {
  const form = await openMoveOutForm(ada, 'billing');

  // These keys have 11 characters, 33, 33 with a trailing space, and only lowercase letters and hyphens.
  const longestKey = 'Key3'.repeat(8);
  for (const key of ['Short-key-1', `${longestKey}x`, `${longestKey} `, 'only-two-kinds-of-signs']) {
    await fillRequestForm(form, { key });
    expect(Object.keys((await form.submit()).errors ?? {})).toEqual([FIELDS.key]);
  }

  // A key of 32 characters is accepted. The wrong phrase only keeps the form open.
  await fillRequestForm(form, { key: longestKey, phrase: 'not yet' });
  expect(Object.keys((await form.submit()).errors ?? {})).toEqual([FIELDS.phrase]);

  // So is one of 12 characters with lowercase letters, a hyphen and a digit.
  await fillRequestForm(form, { key: 'long-enough1' });
  await form.submit();
  await waitForCardAction(ada, 'approve', 'billing');
});

it('No request is created until `move out` is typed', async () => {
  // With a target, a text that only contains the phrase is rejected, for one cluster and for several.
  for (const clusters of [['payments'], ['payments', 'loyalty']]) {
    await selectClusters(ada, ...clusters);
    const migrationForm = await submitMigrationForm(ada, { phrase: 'do not move out' });
    expect(Object.keys(migrationForm.errors)).toEqual([FIELDS.phrase]);
    await migrationForm.close();
  }

  // Without a target, a part of the phrase is rejected too.
  const form = await openMoveOutForm(ada, 'coupons');
  await fillRequestForm(form);
  await form.type(FIELDS.phrase, 'move');
  expect(Object.keys((await form.submit()).errors ?? {})).toEqual([FIELDS.phrase]);
  expect(await countCards('coupons')).toBe(0);

  // The letter case does not matter.
  await form.type(FIELDS.phrase, 'Move Out');
  await form.submit();
  await waitForCardAction(ada, 'approve', 'coupons');
});

it('Only a STOPPED, RUNNING or UNAVAILABLE cluster can be migrated', async () => {
  // OCP reports the cluster with the given status, and Moveout either offers the form or shows a notice.
  const canMigrate = async (status: string, name = 'loyalty') => {
    faults.inject(
      'hz.fetchCluster',
      alterResponse((cluster: Cluster) => ({ ...cluster, status })),
    );
    const form = await openForm(ada, name);
    await form.close();
    return form.view.submit !== undefined;
  };

  for (const status of ['STOPPED', 'RUNNING', 'UNAVAILABLE']) expect(await canMigrate(status)).toBe(true);
  for (const status of ['RESTARTING', 'OPERATING', 'UPGRADING']) expect(await canMigrate(status)).toBe(false);
  expect(await canMigrate('RESTARTING', 'orders:1003'), 'a standby').toBe(false);

  // No target can connect to the stopped archive_2024. The form says so at once, and offers a plain move-out.
  const stoppedForm = await openForm(ada, 'archive_2024');
  expect(stoppedForm.text()).toContain('is stopped');
  expect(stoppedForm.hasField(FIELDS.phrase)).toBe(false);
  await selectNoTarget(stoppedForm);
  await stoppedForm.waitForField(FIELDS.phrase);
  await stoppedForm.close();
});

/** Continues from the notice that blocks the primary of orders, and moves it out together with its standby. */
async function expectStandbyToMoveFirst(
  { ada, grace, faults, listClusters }: AppHarness,
  form: ModalDriver,
): Promise<void> {
  const orders = (await listClusters()).filter(({ name }) => name === 'orders');
  await form.waitFor(() => form.hasButton(BUTTONS.withStandbys));
  expect(form.view.submit).toBeUndefined();
  await form.click(BUTTONS.withStandbys);
  await fillRequestForm(await selectNoTarget(await form.waitForField(FIELDS.phrase)));
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'orders');
  await clickCardAction(grace, card, 'approve');
  await waitForFinishedCard(ada, card);

  // The standby moves out first. OBProxies link only to the primary, so OCP keeps the connection info of the
  // primary only.
  const moveOutArgs = faults.calls.filter(({ name }) => name === 'hz.moveOut').map(({ args }) => args);
  const [primary, standby] = orders.toSorted((a, b) => a.type.localeCompare(b.type));
  expect(moveOutArgs).toMatchObject([
    [standby?.id, { keepClusterInfo: false }],
    [primary?.id, { keepClusterInfo: true }],
  ]);
}

it('A standby moves out before its primary, even if another OCP manages the standby', async () => {
  // The primary is orders:1002, and its standby is orders:1003.
  const orders = (await app.listClusters()).filter(({ name }) => name === 'orders');
  const isStandby = ({ type }: ClusterSummary) => type === 'STANDBY';

  // OCP sh manages the standby, which blocks the primary even though it is stopped.
  const remoteStandbys = orders
    .filter(isStandby)
    .map((cluster) => ({ ...cluster, ocp: 'sh', status: 'STOPPED' }));
  faults.inject(
    'hz.listClusters',
    alterResponse((clusters: ClusterSummary[]) => clusters.filter((cluster) => !isStandby(cluster))),
    99,
  );
  faults.inject(
    'sh.listClusters',
    alterResponse((clusters: ClusterSummary[]) => [...clusters, ...remoteStandbys]),
    99,
  );
  const form = await openForm(ada, 'orders:1002');
  expect(form.view.submit).toBeUndefined();

  // With the standby back in OCP hz, the primary alone is still blocked, but both can be requested together.
  faults.clear();
  await form.click(BUTTONS.checkAgain);
  await expectStandbyToMoveFirst(app, form);

  // The same holds with a single OCP.
  const single = await startAppHarness({ hasSingleOcp: true });
  onTestFinished(single.stop);
  await expectStandbyToMoveFirst(single, await openForm(single.ada, 'orders:1002'));

  // A standby that the source reports, but that no configured OCP has, causes only a warning.
  const standbyClusters = [{ name: 'payments', obClusterId: 2001 }];
  await single.getSourceOcp().updateState((state) => ({
    ...state,
    clusters: state.clusters.map((cluster) =>
      cluster.name === 'payments' ? { ...cluster, standbyClusters } : cluster,
    ),
  }));
  const warnedForm = await openForm(single.ada, 'payments');
  expect(warnedForm.text()).toContain('payments:2001');
  await fillRequestForm(warnedForm);
  await warnedForm.submit();
  expect(getMessageText(await waitForCardAction(single.ada, 'approve', 'payments'))).toContain(
    'payments:2001',
  );
});

it("If OCP does not allow Moveout's user to move out or take over clusters, users learn that before anyone approves", async () => {
  // OCP has no API for checking the move-out permission, so only a missing read permission is detected.
  faults.inject('hz.fetchCluster', buildRejectionFault('Not for this user.', 'permission-denied'));
  const clusterDeniedForm = await openForm(ada, 'logistics');
  expect(clusterDeniedForm.view.submit).toBeUndefined();
  expect(clusterDeniedForm.text()).toContain('Not for this user.');
  await clusterDeniedForm.close();

  // The target denies reading the options for adding hosts, which the form needs when it opens.
  faults.inject('sh.fetchHostOptions', buildRejectionFault('Not for this user.', 'permission-denied'));
  const hostsDeniedForm = await openForm(ada, 'logistics');
  expect(hostsDeniedForm.text()).toContain('Not for this user.');
  await hostsDeniedForm.close();

  // The target denies the takeover's precheck, which runs on submission. No request is created.
  faults.inject('sh.precheckTakeover', buildRejectionFault('Not for this user.', 'permission-denied'), 99);
  await openForm(ada, 'logistics');
  const form = await submitMigrationForm(ada);
  faults.clear();
  expect(Object.values(form.errors)).toEqual([expect.stringContaining('Not for this user.')]);
  expect(await countCards('logistics')).toBe(0);
  await form.close();
});

/**
 * Decommissioning an OCP: one request for 50 clusters with 60-character names fits Slack's limits.
 *
 * OCP hz has 53 clusters of three hosts each. Their names start with their number, from `00-xxx…` to `52-xxx…`. Cluster
 * 00 is OPERATING, so only the other 52 can move.
 */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import {
  openForm,
  selectClusters,
  selectNoTarget,
  selectTarget,
  startAppHarness,
  submitMigrationForm,
  waitForForm,
} from '../support/app/app-harness.ts';
import { buildInventory } from '../support/ocp/large-inventory.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickCardAction,
  clickCardButton,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';
import { openFilledPicker, submitFilledPicker } from '../support/slack/picker-driver.ts';

const names = Array.from({ length: 53 }, (_, index) => `${`${index}`.padStart(2, '0')}-${'x'.repeat(57)}`);
// Slack would interpret the trailing underscore as formatting.
names[7] = '07_';
const dir = await mkdtemp(join(tmpdir(), 'moveout-inventory-'));
const inventory = join(dir, 'inventory.json');
const { clusters, ...rest } = buildInventory(names);
const [busyCluster, ...idleClusters] = clusters;
await writeFile(
  inventory,
  JSON.stringify({ ...rest, clusters: [{ ...busyCluster, status: 'OPERATING' }, ...idleClusters] }),
);

/** How many clusters have their own password, such as `own-7`, instead of the shared one. */
let customPasswordCount = 0;
let failedLogins = 0;
/** OCP reports a wrong password as "cannot connect", so each of the three hosts is tried once. */
const HOSTS_TRIED = 3;

/** Makes the precheck accept only each cluster's current password, and counts the failed logins. */
function withPasswordCheck(ocp: OcpClient): OcpClient {
  return {
    ...ocp,
    async precheckTakeover(params) {
      // The hosts of cluster 07 have the addresses 10.30.7.x.
      const clusterNumber = Number(params.address.split('.')[2]);
      const isCorrect =
        params.rootSysPassword ===
        (clusterNumber <= customPasswordCount ? `own-${clusterNumber}` : 'example-sys');
      failedLogins += Number(!isCorrect);
      return ocp.precheckTakeover({ ...params, rootSysPassword: isCorrect ? 'example-sys' : 'wrong' });
    },
  };
}

const app = await startAppHarness({ env: { MOVEOUT_INVENTORY: inventory }, wrapOcp: withPasswordCheck });
afterAll(async () => {
  await app.stop();
  await rm(dir, { recursive: true });
});
const { ada, grace } = app;

/** Lists `01-`, `02-` and so on, which are enough to tell the clusters apart. */
const listNamePrefixes = (count: number) => names.slice(1, count + 1).map((name) => name.slice(0, 3));
const getPasswordField = (clusterNumber: number) => `root@sys ${names[clusterNumber]}:1`;

describe('a request for many clusters', () => {
  it('takes 50 of the 52 eligible clusters, which is its limit, and leaves the other two for the next one', async () => {
    const picker = await openForm(ada);
    await picker.click(BUTTONS.selectAll);
    await picker.waitForField(FIELDS.selection);
    expect(picker.listChecked(FIELDS.selection)).toHaveLength(50);
    expect(picker.text()).toContain('00-x');

    await submitFilledPicker(picker);
    const form = await waitForForm(ada);
    const listClusterFetches = () =>
      app.faults.calls.flatMap(({ name, args }) => (name.endsWith('fetchCluster') ? `${name} ${args}` : []));
    expect(listClusterFetches()).toHaveLength(50);
    expect(new Set(listClusterFetches()).size).toBe(50);
    expect(form.text()).toMatch(/ 07_\W+08-x/);

    await selectNoTarget(form);
    await selectTarget(form, 'sh');
    await form.waitForField(FIELDS.rootPassword);
    expect(listClusterFetches()).toHaveLength(50);

    // The request has the clusters 01 to 50. With more than five, it pauses after the first one by default.
    await submitMigrationForm(ada);
    const card = await waitForCardAction(ada, 'approve', '50 clusters');
    const { clusters: requested, isCanaryPending } = await app.getStatus(card);
    expect(requested.map(({ label }) => label)).toEqual(names.slice(1, 51));
    expect(isCanaryPending).toBe(true);

    // The card omits the full list, which would bury the approval prompt. Details and the confirmation have
    // it, up to the last cluster.
    expect(getMessageText(card)).not.toContain('50-x');
    await clickCardAction(grace, card, 'details');
    await grace.waitForView(/50-x+/);
    await clickCardButton(grace, card, 'approve');
    const confirmation = await waitForConfirmation(grace, 'approve');
    expect(confirmation.text()).toMatch(/50-x+/);
    await confirmation.close();

    // The clusters 01 to 50 are in a request now, so Select All checks 51 and 52.
    const nextPicker = await openFilledPicker(ada);
    expect(nextPicker.listChecked(FIELDS.selection)).toEqual(names.slice(51).map((name) => `${name}:1`));
    await nextPicker.close();
    await clickCardAction(ada, card, 'cancel');
  });

  it('takes a password for each cluster after the shared one has failed, and marks a wrong one at its field', async () => {
    customPasswordCount = 6;
    failedLogins = 0;
    await selectClusters(ada, ...listNamePrefixes(customPasswordCount));

    // As the shared password, that of cluster 01 is wrong for the other five.
    const form = await submitMigrationForm(ada, { password: 'own-1' });

    // Ada enters each cluster's own password, but a wrong one for cluster 04.
    await form.check(FIELDS.ownPasswords);
    await form.waitForField(getPasswordField(6));
    for (const clusterNumber of [1, 2, 3, 4, 5, 6]) {
      await form.type(getPasswordField(clusterNumber), `own-${clusterNumber}`);
      await form.type(`proxyro@sys ${names[clusterNumber]}:1`, 'example-sys');
    }
    await form.type(getPasswordField(4), 'own-5');
    await form.submit();
    expect(Object.keys(form.errors)).toEqual([getPasswordField(4)]);

    // Each wrong password was tried only once per host: five in the first submission, and one in the second.
    await form.type(getPasswordField(4), 'own-4');
    await form.submit();
    const card = await waitForCardAction(ada, 'approve', '6 clusters');
    expect(failedLogins).toBe((5 + 1) * HOSTS_TRIED);

    await clickCardAction(ada, card, 'cancel');
    await clickCardAction(ada, await waitForCardAction(ada, 'request-again', card), 'request-again');
    const reopenedForm = await waitForForm(ada);
    for (const name of listNamePrefixes(customPasswordCount)) expect(reopenedForm.text()).toContain(name);
    await reopenedForm.close();
  });
});

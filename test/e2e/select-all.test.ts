/**
 * "Select all" fills a list that the requester can edit.
 *
 * OCP hz has eleven clusters. `ocp_meta` looks like its metadata cluster, and `search` is OPERATING. The
 * other nine are eligible: `analytics`, `archive_2024`, `billing`, `coupons`, `logistics`, `loyalty`,
 * `payments`, and `orders:1002` with its standby `orders:1003`.
 */

import { afterAll, describe, expect, it } from 'vitest';
import { formatSelectionLimit } from '../../src/slack/form/preselection.ts';
import { fillRequestForm, openForm, selectNoTarget, startAppHarness } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import { openFilledPicker, selectAllClusters, submitFilledPicker } from '../support/slack/picker-driver.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada } = app;

/** Submits the form as a move-out and cancels the request. Returns its card and its clusters in order. */
async function submitAndCancel(form: ModalDriver, subject: string) {
  await fillRequestForm(await selectNoTarget(form));
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', subject);
  const { clusters } = await app.getStatus(card);
  await clickCardAction(ada, card, 'cancel');
  await app.waitForStatus(card, ({ termination }) => termination !== undefined);
  return { card, keys: clusters.map(({ key }) => key) };
}

describe('the selection of clusters', () => {
  it('preselects the eligible clusters, and requests the edited list with the chosen cluster first', async () => {
    const picker = await openFilledPicker(ada);
    const selected = picker.listChecked(FIELDS.selection);
    expect(picker.listOptionValues(FIELDS.selection).filter((key) => !selected.includes(key))).toEqual([
      'ocp_meta:1',
      'search:1006',
    ]);
    expect(picker.text()).toContain(`${selected.length} clusters`);

    // A primary cannot be selected without its standby.
    await submitFilledPicker(picker, { remove: ['orders:1003'] });
    expect(picker.getError(FIELDS.selection)).toMatch(/orders:1002.*orders:1003/);

    // The cluster to migrate first must be among the selected ones.
    await submitFilledPicker(picker, {
      add: ['orders:1003'],
      remove: ['analytics', 'archive_2024'],
      first: 'analytics',
    });
    expect(Object.keys(picker.errors)).toEqual([FIELDS.migrateFirst]);

    // After the chosen loyalty comes coupons, which shares a host with it. The others are ordered by their
    // number of hosts and then by name: three clusters with three hosts each, and the two orders clusters
    // with six.
    await submitFilledPicker(picker, { first: 'loyalty' });
    const { keys } = await submitAndCancel(await picker.waitForField(FIELDS.phrase), '7 clusters');
    expect(keys).toEqual([
      'loyalty:1007',
      'coupons:1008',
      'billing:1010',
      'logistics:1005',
      'payments:1001',
      'orders:1003',
      'orders:1002',
    ]);
  });

  it('warns on the form and the card if the requester adds a suspected metadata cluster', async () => {
    // This leaves billing, logistics and payments, so ocp_meta is the fourth cluster.
    const remove = ['analytics', 'archive_2024', 'orders:1002', 'orders:1003', 'loyalty', 'coupons'];
    const form = await selectAllClusters(ada, { add: ['ocp_meta'], remove });

    const warning = "ocp_meta may be OCP hz's metadata cluster";
    expect(form.text()).toContain(warning);
    expect(getMessageText((await submitAndCancel(form, '4 clusters')).card)).toContain(warning);
  });

  it('stays in the picker if the standbys take a selection above the limit of 50 clusters', async () => {
    // OCP hz lists 26 primaries, each with one standby.
    const base = { ocp: 'hz', status: 'RUNNING', standbys: [], addresses: [] };
    const names = Array.from({ length: 26 }, (_, index) => `p${index}`);
    const pairs = names.flatMap((name, id) => {
      const standby = { ...base, id: 100 + id, name: `s${id}`, obClusterId: 2, type: 'STANDBY' };
      return [standby, { ...base, id, name, obClusterId: 1, type: 'PRIMARY', standbys: [standby] }];
    });
    const { ada } = await startApp({
      wrapOcp: ({ recent: _, ...ocp }) =>
        ocp.name === 'hz' ? { ...ocp, listClusters: async () => pairs } : ocp,
    });

    // Each named primary brings its standby.
    const modal = await openForm(ada, names.join(' '));

    expect(modal.text()).toContain(formatSelectionLimit(2 * 26));
    expect(modal.listFieldIds()).toEqual([FIELDS.picker]);
  });
});

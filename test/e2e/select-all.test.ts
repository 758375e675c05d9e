/** "Select all" fills a list that the requester can edit. */

import { afterAll, expect, it } from 'vitest';
import { formatSelectionLimit } from '../../src/slack/form/preselection.ts';
import { formatClusterWarning } from '../../src/slack/text/findings.ts';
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
  await app.waitForStatus(card, ({ closed }) => closed !== undefined);
  return { card, keys: clusters.map(({ key }) => key) };
}

it('preselects the eligible clusters, and requests the edited list with the chosen cluster first', async () => {
  const picker = await openFilledPicker(ada);
  const selected = picker.listChecked(FIELDS.selection);
  expect(picker.listOptionValues(FIELDS.selection).filter((key) => !selected.includes(key))).toEqual([
    'ocp_meta:1',
    'search:1006',
  ]);
  expect(picker.text()).toContain(`${selected.length} clusters`);

  await submitFilledPicker(picker, { remove: ['orders:1003'] });
  expect(picker.getError(FIELDS.selection)).toMatch(/orders:1002.*orders:1003/);
  await submitFilledPicker(picker, {
    add: ['orders:1003'],
    remove: ['analytics', 'archive_2024'],
    first: 'analytics',
  });
  expect(Object.keys(picker.errors)).toEqual([FIELDS.migrateFirst]);
  await submitFilledPicker(picker, { first: 'loyalty' });
  const { keys } = await submitAndCancel(await picker.waitForField(FIELDS.phrase), '7 clusters');
  expect(keys).toEqual([
    'loyalty:1007',
    'coupons:1008',
    'billing:1010',
    'logistics:1005',
    'payments:1001',
    'orders:1002',
    'orders:1003',
  ]);
});

it('warns on the form and the card if the requester adds a suspected metadata cluster', async () => {
  const remove = ['analytics', 'archive_2024', 'orders:1002', 'orders:1003', 'loyalty', 'coupons'];
  const form = await selectAllClusters(ada, { add: ['ocp_meta'], remove });
  const warning = formatClusterWarning({ code: 'suspected-metadata', ocp: 'hz' });
  expect(form.text()).toContain(warning);
  expect(getMessageText((await submitAndCancel(form, '4 clusters')).card)).toContain(warning);
});

it('opens no form if standbys take a selection above 50 clusters', async () => {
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
  const modal = await openForm(ada, names.join(' '));
  expect(modal.text()).toContain(formatSelectionLimit(52));
  expect(modal.listFieldIds()).toEqual([FIELDS.picker]);
});

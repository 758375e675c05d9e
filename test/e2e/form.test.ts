/** The request form: it reports blockers and preserves the user's input. */

import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Memory } from 'lowdb';
import { afterAll, expect, it } from 'vitest';
import type { Cluster } from '../../src/domain/cluster/cluster.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { OcpError } from '../../src/ports/ocp-client.ts';
import { openOcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import type { Inventory } from '../../src/simulators/ocp/state/inventory.ts';
import { SESSION_EXPIRED_MESSAGE } from '../../src/slack/messages/errors.ts';
import {
  fillRequestForm,
  openForm,
  openMoveOutForm,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { alterResponse } from '../support/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, getRequestId, waitForCardAction } from '../support/slack/card-driver.ts';
import { BUTTONS, FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

/** Replaces the clusters with `loyalty` and `huge:2000`, which has 300 hosts in 12 zones. */
function addHugeCluster({ clusters, hosts, ...rest }: Inventory): Inventory {
  const [host] = hosts;
  const cluster = clusters.find(({ name }) => name === 'loyalty');
  const [zone] = cluster?.zones ?? [];
  const [server] = zone?.servers ?? [];
  if (!host || !cluster || !zone || !server)
    throw new Error('The example inventory lacks the records that this test copies.');
  const hugeHosts = Array.from({ length: 300 }, (_, index) => ({
    ...host,
    id: 9_000 + index,
    name: `huge-${index}`,
    innerIpAddress: `10.9.${index % 3}.${index}`,
    services: [{ type: 'OB_CLUSTER', name: 'huge:2000' }],
  }));
  const zones = Array.from({ length: 12 }, (_, index) => ({
    ...zone,
    name: `zone${index + 1}`,
    servers: hugeHosts
      .slice(index * 25, index * 25 + 25)
      .map(({ id, innerIpAddress: ip }) => ({ ...server, id, ip })),
  }));
  const huge = { ...cluster, id: 99, name: 'huge', obClusterId: 2_000, zones };
  return { ...rest, clusters: [cluster, huge], hosts: [...hosts, ...hugeHosts] };
}

/** Creates OCP bj, which also has a cluster named `loyalty:1007`. */
async function createThirdOcp(): Promise<OcpClient> {
  const simulator = await openOcpSimulator({
    file: 'other',
    adapter: new Memory(),
    name: 'bj',
    subtaskDurationMs: 0,
    onWriteError: () => undefined,
    inventory: async () => addHugeCluster(createExampleInventory()),
    clock: { now: () => new Date() },
  });
  return simulator.ocp;
}

const app = await startAppHarness({ otherOcps: [await createThirdOcp()] });
afterAll(() => app.stop());
const { ada, faults, dataDir } = app;

/** Selects clusters of one OCP in the picker, and waits for the form. */
async function selectClustersOf(ocp: string, ...keys: readonly string[]): Promise<ModalDriver> {
  const picker = await openForm(ada);
  for (const key of keys) await picker.check(FIELDS.picker, JSON.stringify({ ocp, clusters: [key] }));
  await picker.submit();
  return picker.waitForField(FIELDS.phrase);
}

it('offers the standby of a blocked primary, and Check Again reruns the preflight', async () => {
  const blockedForm = await openForm(ada, 'orders:1002');
  expect(blockedForm.view.submit).toBeUndefined();
  await blockedForm.waitForChange(() => blockedForm.click(BUTTONS.checkAgain));
  await blockedForm.waitFor(() => blockedForm.hasButton(BUTTONS.firstStandby));
  await blockedForm.click(BUTTONS.firstStandby);
  await blockedForm.waitForField(FIELDS.phrase);
  expect(blockedForm.text()).toContain('orders:1003');
  await blockedForm.close();
});

it('selects several clusters by name, and offers the picker if one name is mistyped', async () => {
  const form = await openForm(ada, 'payments, billing');
  await form.waitForField(FIELDS.phrase);
  expect(form.text()).toMatch(/payments.*billing/);
  await form.close();
  const picker = await openForm(ada, 'payments biling');
  expect(picker.listOptionValues(FIELDS.picker)).toHaveLength(2);
  expect(picker.text()).toContain('/moveout help');
  await picker.close();
});

it('asks which cluster is meant when two OCPs have the same name', async () => {
  const picker = await openForm(ada, 'loyalty');
  expect(picker.listOptionValues(FIELDS.picker)).toHaveLength(2);
  await picker.check(FIELDS.picker, /loyalty/);
  await picker.submit();
  await picker.waitForField(FIELDS.phrase);
  expect(picker.text()).toContain('loyalty:1007');
  // There are two possible targets, so none is preselected.
  expect(picker.getSelected(FIELDS.target)).toBeUndefined();
  await picker.close();
});

it('excludes a cluster while another request migrates one with the same name and ID to the same target', async () => {
  const firstForm = await selectClustersOf('hz', 'loyalty:1007');
  await firstForm.select(FIELDS.target, 'sh');
  await firstForm.waitForField(FIELDS.rootPassword);
  await submitMigrationForm(ada);
  expect(firstForm.errors).toEqual({});
  const card = await waitForCardAction(ada, 'approve', 'loyalty');

  const secondForm = await selectClustersOf('bj', 'huge:2000', 'loyalty:1007');
  await secondForm.select(FIELDS.target, 'sh');
  await secondForm.waitForText(new RegExp(`loyalty.*${getRequestId(card)}`));
  await secondForm.close();
  await clickCardAction(ada, card, 'cancel');
});

it('reports an unreachable OCP instead of an unknown cluster, and Check Again remembers the name', async () => {
  const error = new OcpError({ message: 'The connection was reset.' }, { outcome: 'unknown' });
  faults.inject('hz.listClusters', { kind: 'throws', error }, 99);
  const modal = await openForm(ada, 'payments');
  faults.clear();
  expect(modal.text()).toContain('The connection was reset.');
  await modal.click(BUTTONS.checkAgain);
  await modal.waitForField(FIELDS.phrase);
  expect(modal.text()).toContain('payments:1001');
  await modal.close();
});

it('reports a restart when a form that was opened before it is submitted or changed', async () => {
  const form = await openMoveOutForm(ada, 'payments');
  await fillRequestForm(form);
  await app.restart();
  await form.submit();
  // The error appears at the last field, right above the submit button.
  expect(form.errors).toEqual({ [FIELDS.phrase]: SESSION_EXPIRED_MESSAGE });
  await form.select(FIELDS.start, 'at');
  await form.waitFor(() => form.text().includes(SESSION_EXPIRED_MESSAGE));
  await form.close();
});

it('asks which hosts to retain when a cluster has 300', async () => {
  const form = await openMoveOutForm(ada, 'huge');
  expect(form.listChecked(FIELDS.hosts)).toEqual([]);
  expect(form.listOptionValues(FIELDS.hosts)).toHaveLength(300);
  expect(form.text()).toContain('300 hosts');
  await fillRequestForm(form);
  for (const host of [/^huge-7 /, /^huge-299 /]) await form.check(FIELDS.hosts, host);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'huge');
  // The card names eight of the 298 hosts to delete, and both retained hosts.
  expect(getMessageText(card)).toMatch(/\b290\b[\s\S]*huge-7\b.*huge-299/);
});

it('preserves the input when the start option changes and in a new request from the card, even if the cluster is busy', async () => {
  const form = await openMoveOutForm(ada, 'archive_2024');
  await fillRequestForm(form, { reason: 'Change 4812' });
  await form.select(FIELDS.start, 'at');
  await form.waitForField(FIELDS.startAt);
  await form.selectTime(FIELDS.startAt, new Date(Date.now() + 86_400_000));
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'archive');
  await clickCardAction(ada, card, 'cancel');
  const canceledCard = await waitForCardAction(ada, 'request-again', card);
  const busyResponse = alterResponse((cluster: Cluster) => ({ ...cluster, status: 'OPERATING' }));
  faults.inject('hz.fetchCluster', busyResponse, 9);
  await clickCardAction(ada, canceledCard, 'request-again');
  const reopenedForm = await ada.waitForView((modal) => modal.hasButton(BUTTONS.checkAgain));
  faults.clear();
  await reopenedForm.click(BUTTONS.checkAgain);
  await reopenedForm.waitForText(/Change 4812/);
  expect(reopenedForm.values).toMatchObject({
    approvers: { approvers: { selected_users: ['U0GRACE'] } },
    key: { key: { value: null } },
  });
  expect(reopenedForm.getSelected(FIELDS.start)).toBe('at');
  expect(reopenedForm.getSelected(FIELDS.target)).toBe(NO_TARGET);
  await reopenedForm.close();
});

it('shows the date field when the start option changes during an OCP request', async () => {
  const form = await openForm(ada, 'orders:1002');
  await form.click(BUTTONS.withStandbys);
  await form.waitForField(FIELDS.phrase);
  const gate = { open: () => {} };
  const gateOpened = new Promise<void>((resolve) => {
    gate.open = resolve;
  });
  faults.inject('hz.listClusters', { kind: 'preceded', action: () => gateOpened }, 99);
  await form.select(FIELDS.target, 'sh');
  await form.select(FIELDS.start, 'at');
  gate.open();
  await form.waitForField(FIELDS.rootPassword);
  await submitMigrationForm(ada);
  await form.waitForField(FIELDS.startAt);
  await form.close();
});

it('preserves the input when storage fails', async () => {
  const form = await openMoveOutForm(ada, 'logistics');
  await fillRequestForm(form);
  const withBrokenDirectory = async (name: string, action: () => Promise<unknown>) => {
    const dir = join(dataDir, name);
    await rename(dir, `${dir}.away`);
    await writeFile(dir, '');
    await action();
    await rm(dir);
    await rename(`${dir}.away`, dir);
  };
  await withBrokenDirectory('unfinished', () => form.submit());
  expect(Object.keys(form.errors)).toHaveLength(1);
  // The secret store can be neither written nor read.
  await withBrokenDirectory('sealed', () => form.submit());
  expect(Object.keys(form.errors)).toHaveLength(1);
  await form.submit();
  await waitForCardAction(ada, 'approve', 'logistics');
  expect(await app.controls.listRejectedCalls()).toEqual([]);
});

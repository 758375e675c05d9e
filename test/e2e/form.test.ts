/** The request form: it reports blockers and preserves the user's input. */

import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Memory } from 'lowdb';
import { afterAll, expect, it } from 'vitest';
import type { Cluster } from '../../src/domain/cluster/cluster.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { openOcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import type { Inventory } from '../../src/simulators/ocp/state/inventory.ts';
import { START_WIRE_IDS } from '../../src/slack/wire-ids.ts';
import {
  fillRequestForm,
  openMoveOutForm,
  selectClusters,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { alterResponse, NO_RESPONSE } from '../support/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';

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

it('offers the standby of a blocked primary, and Check Again reruns the preflight', async () => {
  await ada.runCommand('/moveout orders:1002');
  const blockedForm = await ada.waitForView(/^🚫/m);
  expect(blockedForm.view.submit).toBeUndefined();
  await blockedForm.click(BUTTONS.checkAgain);
  await blockedForm.waitForText(/^🚫/m);
  await blockedForm.click(BUTTONS.firstStandby);
  await blockedForm.waitForText(/✓ .*orders:1003/);
  expect(blockedForm.view.submit).toBeDefined();
  await blockedForm.close();
});

it('asks which cluster is meant when two OCPs have the same name', async () => {
  await ada.runCommand('/moveout loyalty');
  const picker = await ada.waitForView(/Which clusters/);
  expect(picker.text().match(/loyalty:1007/g)).toHaveLength(2);
  await picker.check(FIELDS.picker, /loyalty/);
  await picker.submit();
  await picker.waitForText(/loyalty:1007 can move/);
  // There are two possible targets, so none is preselected.
  expect(picker.text()).not.toMatch(/\[x\] (OCP|I take)/);
  await picker.close();
});

it('excludes a cluster while another request migrates one with the same name and ID to the same target', async () => {
  await selectClusters(ada, 'loyalty:1007 — OCP hz');
  const firstForm = await ada.waitForView(/Type move out/);
  await firstForm.select(FIELDS.target, 'sh');
  await firstForm.waitForText(/root@sys/);
  await submitMigrationForm(ada);
  expect(firstForm.errors).toEqual({});
  const card = await waitForCardAction(ada, 'approve', 'loyalty');
  const id = /MO-\w{6}/.exec(getMessageText(card))?.[0] ?? '';

  const secondForm = await selectClusters(ada, 'huge', 'loyalty:1007 — OCP bj');
  await secondForm.waitForText(/Type move out/);
  await secondForm.select(FIELDS.target, 'sh');
  await secondForm.waitForText(new RegExp(`^loyalty stays .*${id}`, 'm'));
  await secondForm.close();
  await clickCardAction(ada, card, 'cancel');
});

it('reports an unreachable OCP instead of an unknown cluster, and Check Again remembers the name', async () => {
  faults.inject('hz.listClusters', NO_RESPONSE, 99);
  await ada.runCommand('/moveout payments');
  const modal = await ada.waitForView(/not answer/);
  expect(modal.text()).not.toContain('No cluster');
  faults.clear();
  await modal.click(BUTTONS.checkAgain);
  await modal.waitForText(/payments:1001 can move/);
  await modal.close();
});

it('reports a restart when a form that was opened before it is submitted or changed', async () => {
  const form = await openMoveOutForm(ada, 'payments');
  await fillRequestForm(form);
  await app.restart();
  await form.submit();
  // The error appears at the last field, right above the submit button.
  expect(form.errors).toEqual({ 'Type move out to confirm': expect.stringContaining('restarted') });
  await form.select(FIELDS.start, START_WIRE_IDS.at);
  await form.waitForText(/restarted/);
  await form.close();
});

it('asks which hosts to retain when a cluster has 300', async () => {
  const form = await openMoveOutForm(ada, 'huge');
  expect(form.listChecked(FIELDS.hosts)).toEqual([]);
  expect(form.text()).toMatch(/^300 hosts leave .*\nKeep these hosts in OCP/m);
  await fillRequestForm(form);
  for (const host of [/^huge-7 /, /^huge-299 /]) await form.check(FIELDS.hosts, host);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'huge');
  expect(getMessageText(card)).toMatch(/298 of .*300 hosts/);
});

it('preserves the input when the start option changes and after Ask Again, even if the cluster is busy', async () => {
  const form = await openMoveOutForm(ada, 'archive_2024');
  await fillRequestForm(form, { reason: 'Change 4812' });
  await form.select(FIELDS.start, START_WIRE_IDS.at);
  await form.waitForText(/Date and time/);
  await form.selectTime(FIELDS.startAt, new Date(Date.now() + 86_400_000));
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'archive');
  await clickCardAction(ada, card, 'cancel');
  const canceledCard = await waitForCardAction(ada, 'request-again', card);
  const busyResponse = alterResponse((cluster: Cluster) => ({ ...cluster, status: 'OPERATING' }));
  faults.inject('hz.fetchCluster', busyResponse, 9);
  await clickCardAction(ada, canceledCard, 'request-again');
  const reopenedForm = await ada.waitForView(/^🚫/m);
  faults.clear();
  await reopenedForm.click(BUTTONS.checkAgain);
  await reopenedForm.waitForText(/Change 4812/);
  expect(reopenedForm.values).toMatchObject({
    ask: { ask: { selected_users: ['U0GRACE'] } },
    key: { key: { value: null } },
  });
  for (const option of ['At a date and time', 'I take it over myself'])
    expect(reopenedForm.text()).toContain(`[x] ${option}`);
  await reopenedForm.close();
});

it('shows the date field when the start option changes during an OCP request', async () => {
  await ada.runCommand('/moveout orders:1002');
  const form = await ada.waitForView(/Move Both/);
  await form.click(BUTTONS.withStandbys);
  await form.waitForText(/Type move out/);
  const gate = { open: () => {} };
  const gateOpened = new Promise<void>((resolve) => {
    gate.open = resolve;
  });
  faults.inject('hz.listClusters', { kind: 'preceded', action: () => gateOpened }, 99);
  await form.select(FIELDS.target, 'sh');
  await form.select(FIELDS.start, START_WIRE_IDS.at);
  gate.open();
  await form.waitForText(/Password of root/);
  await submitMigrationForm(ada);
  await form.waitForText(/^Date and time/m);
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

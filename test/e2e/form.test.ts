/** The form: what stands in a cluster's way, and what people typed stays. */
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Memory } from 'lowdb';
import { afterAll, expect, it } from 'vitest';
import type { Cluster } from '../../src/domain/cluster/cluster.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { openOcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import type { Inventory } from '../../src/simulators/ocp/state/inventory.ts';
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

/** `huge:2000` has 300 hosts in 12 zones. */
function withHuge({ clusters, hosts, ...others }: Inventory): Inventory {
  const [host] = hosts;
  const cluster = clusters.find(({ name }) => name === 'loyalty');
  const [zone] = cluster?.zones ?? [];
  const [server] = zone?.servers ?? [];
  if (!host || !cluster || !zone || !server) throw new Error('The example has changed.');
  const many = Array.from({ length: 300 }, (_, at) => ({
    ...host,
    id: 9_000 + at,
    name: `huge-${at}`,
    innerIpAddress: `10.9.${at % 3}.${at}`,
    services: [{ type: 'OB_CLUSTER', name: 'huge:2000' }],
  }));
  const zones = Array.from({ length: 12 }, (_, at) => ({
    ...zone,
    name: `zone${at + 1}`,
    servers: many.slice(at * 25, at * 25 + 25).map(({ id, innerIpAddress: ip }) => ({ ...server, id, ip })),
  }));
  const huge = { ...cluster, id: 99, name: 'huge', obClusterId: 2_000, zones };
  return { ...others, clusters: [cluster, huge], hosts: [...hosts, ...many] };
}

/** A second OCP, which has a cluster `loyalty:1007`, too. */
async function otherOcp(): Promise<OcpClient> {
  const opened = await openOcpSimulator({
    file: 'other',
    adapter: new Memory(),
    name: 'bj',
    subtaskDurationMs: 0,
    onWriteError: () => undefined,
    inventory: async () => withHuge(createExampleInventory()),
    clock: { now: () => new Date() },
  });
  return opened.ocp;
}

const scene = await startAppHarness({ otherOcps: [await otherOcp()] });
afterAll(() => scene.stop());
const { ada, faults, dataDir } = scene;

it('a primary offers its standby, and Check Again reads the rules again', async () => {
  await ada.runCommand('/moveout orders:1002');
  const blocked = await ada.waitForView(/^🚫/m);
  expect(blocked.view.submit).toBeUndefined();
  await blocked.click('Check Again');
  await blocked.waitForText(/^🚫/m);
  await blocked.click('Move Out orders:1003');
  await blocked.waitForText(/✓ .*orders:1003/);
  expect(blocked.view.submit).toBeDefined();
  await blocked.close();
});

it('a name in two OCPs is a choice', async () => {
  await ada.runCommand('/moveout loyalty');
  const choice = await ada.waitForView(/Which clusters/);
  expect(choice.text().match(/loyalty:1007/g)).toHaveLength(2);
  await choice.check(/loyalty/);
  await choice.submit();
  await choice.waitForText(/loyalty:1007 can move/);
  // Two others may take it over, so people choose.
  expect(choice.text()).not.toMatch(/\[x\] (OCP|I take)/);
  await choice.close();
});

it('one of two clusters with the same name and number stays while a request brings the other one', async () => {
  await selectClusters(ada, 'loyalty:1007 — OCP hz');
  const first = await ada.waitForView(/Type move out/);
  await first.select('OCP sh', { label: 'To' });
  await first.waitForText(/root@sys/);
  await submitMigrationForm(ada);
  expect(first.errors).toEqual({});
  const card = await waitForCardAction(ada, 'approve', 'loyalty');
  const id = /MO-\w{6}/.exec(getMessageText(card))?.[0] ?? '';

  const second = await selectClusters(ada, 'huge', 'loyalty:1007 — OCP bj');
  await second.waitForText(/Type move out/);
  await second.select('OCP sh', { label: 'To' });
  await second.waitForText(new RegExp(`^loyalty stays .*${id}`, 'm'));
  await second.close();
  await clickCardAction(ada, card, 'cancel');
});

it('an OCP that is down is no unknown cluster, and Check Again knows the name', async () => {
  faults.inject('hz.listClusters', NO_RESPONSE, 99);
  await ada.runCommand('/moveout payments');
  const view = await ada.waitForView(/not answer/);
  expect(view.text()).not.toContain('No cluster');
  faults.clear();
  await view.click('Check Again');
  await view.waitForText(/payments:1001 can move/);
  await view.close();
});

it('a form that stayed open over a restart says so, and so does every choice in it', async () => {
  const form = await openMoveOutForm(ada, 'payments');
  await fillRequestForm(form);
  await scene.restart();
  await form.submit();
  // Right above the button.
  expect(form.errors).toEqual({ 'Type move out to confirm': expect.stringContaining('restarted') });
  await form.select('At a date and time');
  await form.waitForText(/restarted/);
  await form.close();
});

it('of 300 hosts people choose those to keep', async () => {
  const form = await openMoveOutForm(ada, 'huge');
  expect(form.listChecked()).toEqual([]);
  expect(form.text()).toMatch(/^300 hosts leave .*\nKeep these hosts in OCP/m);
  await fillRequestForm(form);
  for (const host of [/^huge-7 /, /^huge-299 /]) await form.check(host);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'huge');
  expect(getMessageText(card)).toMatch(/298 of .*300 hosts/);
});

it('a choice of the start and Ask Again keep what was typed, also while the cluster is busy', async () => {
  const form = await openMoveOutForm(ada, 'archive_2024');
  await fillRequestForm(form, { reason: 'Change 4812' });
  await form.select('At a date and time');
  await form.waitForText(/Date and time/);
  await form.selectTime('Date and time', new Date(Date.now() + 86_400_000));
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'archive');
  await clickCardAction(ada, card, 'cancel');
  const ended = await waitForCardAction(ada, 'request-again', card);
  const busy = alterResponse((cluster: Cluster) => ({ ...cluster, status: 'OPERATING' }));
  faults.inject('hz.fetchCluster', busy, 9);
  await clickCardAction(ada, ended, 'request-again');
  const again = await ada.waitForView(/^🚫/m);
  faults.clear();
  await again.click('Check Again');
  await again.waitForText(/Change 4812/);
  expect(again.values).toMatchObject({
    ask: { ask: { selected_users: ['U0GRACE'] } },
    key: { key: { value: null } },
  });
  for (const chosen of ['At a date and time', 'I take it over myself'])
    expect(again.text()).toContain(`[x] ${chosen}`);
  await again.close();
});

it('a start that is chosen while an OCP is asked brings its field, too', async () => {
  await ada.runCommand('/moveout orders:1002');
  const form = await ada.waitForView(/Move Both/);
  await form.click('Move Both');
  await form.waitForText(/Type move out/);
  const gate = { open: () => {} };
  const held = new Promise<void>((resolve) => {
    gate.open = resolve;
  });
  faults.inject('hz.listClusters', { kind: 'preceded', action: () => held }, 99);
  await form.select('OCP sh', { label: 'To' });
  await form.select('At a date and time');
  gate.open();
  await form.waitForText(/Password of root/);
  await submitMigrationForm(ada);
  await form.waitForText(/^Date and time/m);
  await form.close();
});

it('a disk that refuses loses nothing that was typed', async () => {
  const form = await openMoveOutForm(ada, 'logistics');
  await fillRequestForm(form);
  const without = async (name: string, act: () => Promise<unknown>) => {
    const folder = join(dataDir, name);
    await rename(folder, `${folder}.away`);
    await writeFile(folder, '');
    await act();
    await rm(folder);
    await rename(`${folder}.away`, folder);
  };
  await without('unfinished', () => form.submit());
  expect(Object.keys(form.errors)).toHaveLength(1);
  // It can be neither written nor read.
  await without('sealed', () => form.submit());
  expect(Object.keys(form.errors)).toHaveLength(1);
  await form.submit();
  await waitForCardAction(ada, 'approve', 'logistics');
  expect(await scene.controls.listRejectedCalls()).toEqual([]);
});

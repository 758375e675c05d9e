/** All clusters of an OCP in one request: 50 with names of 60 characters, within Slack's limits. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { buildInventory } from '../fixtures/large-inventory.ts';
import {
  selectClusters,
  selectNoTarget,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction, waitForConfirmation } from '../support/slack/card-driver.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const PASSWORD = /^Password of root@sys/m;
const names = Array.from({ length: 53 }, (_, at) => `${`${at}`.padStart(2, '0')}-${'x'.repeat(57)}`);
// Slack would take the end of this one for a format.
names[7] = '07_';
const folder = await mkdtemp(join(tmpdir(), 'moveout-inventory-'));
const inventory = join(folder, 'inventory.json');
const { clusters, ...others } = buildInventory(names);
const [busy, ...free] = clusters;
await writeFile(
  inventory,
  JSON.stringify({ ...others, clusters: [{ ...busy, status: 'OPERATING' }, ...free] }),
);

/** How many of the clusters have a password of their own, such as `own-7`. */
let own = 0;
let wrongLogins = 0;
/** OCP reports a wrong password as "cannot connect", so each of the three hosts is tried once. */
const HOSTS_TRIED = 3;
function wrapOcp(ocp: OcpClient): OcpClient {
  return {
    ...ocp,
    async precheckTakeover(order) {
      const at = Number(order.address.split('.')[2]);
      const isRight = order.rootSysPassword === (at <= own ? `own-${at}` : 'example-sys');
      wrongLogins += Number(!isRight);
      return ocp.precheckTakeover({ ...order, rootSysPassword: isRight ? 'example-sys' : 'wrong' });
    },
  };
}

const scene = await startAppHarness({ env: { MOVEOUT_INVENTORY: inventory }, wrapOcp });
afterAll(async () => {
  await scene.stop();
  await rm(folder, { recursive: true });
});
const { ada, grace } = scene;

async function openAll(label: string): Promise<ModalDriver> {
  await ada.runCommand('/moveout');
  const picker = await ada.waitForView(/\[Next\]/);
  await picker.click(label);
  return picker.waitForText(/Type move out/);
}

it('the next 50 of 52 are one form and one card, and the others follow in the next one', async () => {
  const form = await openAll('The next 50 of 52');
  const read = () =>
    scene.faults.calls.flatMap(({ name, args }) => (name.endsWith('fetchCluster') ? `${name} ${args}` : []));
  // Each is read once, also the one that stays.
  expect(read()).toHaveLength(51);
  expect(new Set(read()).size).toBe(51);
  expect(form.text()).toMatch(/^00-x+ stays in OCP hz: another task works on it/m);
  expect(form.text()).toMatch(/ 07_ · 08-x/);
  // Another choice reads them no more.
  await selectNoTarget(form);
  await form.select('OCP sh', { label: 'To' });
  await form.waitForText(PASSWORD);
  expect(read()).toHaveLength(51);
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', '50 clusters');
  // So many names hide the question.
  expect(getMessageText(card)).not.toContain('50-x');
  await clickCardAction(grace, card, 'details');
  await grace.waitForView(/50-x+:1/);
  await grace.clickButton(card, 'Approve');
  const question = await waitForConfirmation(grace, 'approve');
  expect(question.text()).toMatch(/After the first one the others wait.*50-x+:1/s);
  await question.close();

  await ada.runCommand('/moveout status hz');
  await ada.waitForMessage('C0ONCALL', /All 2 that can go/);
  await clickCardAction(ada, card, 'cancel');
});

const numbered = (count: number) => names.slice(1, count + 1).map((name) => name.slice(0, 3));

it('up to five clusters with other passwords have a field each', async () => {
  [own, wrongLogins] = [6, 0];
  await selectClusters(ada, ...numbered(own));
  const form = await submitMigrationForm(ada, { password: 'own-1' });
  await form.waitForText(/root@sys in 06/);
  expect(form.text()).not.toContain('root@sys in 01');
  for (const at of [2, 3, 4, 5, 6]) await form.type(new RegExp(`root@sys in 0${at}`), `own-${at}`);
  await form.type(/root@sys in 04/, 'own-5');
  await form.submit();
  expect(Object.keys(form.errors)).toEqual([expect.stringContaining('root@sys in 04')]);
  await form.type(/root@sys in 04/, 'own-4');
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', '6 clusters');
  expect(wrongLogins).toBe(6 * HOSTS_TRIED);
  await clickCardAction(ada, card, 'cancel');
  await clickCardAction(ada, await waitForCardAction(ada, 'request-again', card), 'request-again');
  const again = await ada.waitForView(PASSWORD);
  for (const name of numbered(own)) expect(again.text()).toContain(name);
  await again.close();
});

it('more of them stay, and each has refused one password only', async () => {
  [own, wrongLogins] = [12, 0];
  await selectClusters(ada, ...numbered(own));
  const first = await ada.waitForView(PASSWORD);
  // Before anything is typed.
  expect(first.text()).toContain('MOVEOUT_PASSWORD_COMMAND');
  const form = await submitMigrationForm(ada, { password: 'own-1' });
  await form.waitForText(/12-x+: each stays in OCP hz: its password .*01-x+:1\?$/m);
  await form.submit();
  await waitForCardAction(ada, 'approve', '01-');
  expect(wrongLogins).toBe(11 * HOSTS_TRIED);
  // None of that was a guess.
  expect(scene.log()).not.toContain('a wrong password');
  expect(await scene.controls.listRejectedCalls()).toEqual([]);
});

/** The form asks for all that the new OCP needs, and nobody is asked to approve what it cannot take. */
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import type { PrecheckResult } from '../../src/ports/ocp-client.ts';
import {
  captureEphemeralReply,
  ENCRYPTION_KEY,
  fillRequestForm,
  selectClusters,
  selectNoTarget,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { alterResponse, NO_RESPONSE, rejectWith } from '../support/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const scene = await startAppHarness();
afterAll(() => scene.stop());
const { ada, linus, faults } = scene;

/** With OCP sh under "To": there is no other one. */
async function openFor(cluster: string): Promise<ModalDriver> {
  await ada.runCommand(`/moveout ${cluster}`);
  return ada.waitForView(/Type move out/);
}

it('of several clusters the number of hosts is read', async () => {
  const several = await selectClusters(ada, 'payments', 'loyalty');
  await several.waitForText(/^5 hosts leave [^:]*$/m);
  await several.close();
});

it('applications that reach it through an OBProxy need the password of proxyro', async () => {
  const form = await openFor('analytics');
  await form.waitForText(/root@sys/);
  expect(form.text()).not.toContain('proxyro');
  await form.select(/through an OBProxy/);
  await form.waitForText(/proxyro/);
  await form.type(/proxyro/, 'wrong');
  await form.type('Password of root@sys', 'example-sys');
  await fillRequestForm(form);
  await form.submit();
  expect(Object.keys(form.errors)).toEqual([expect.stringContaining('proxyro')]);
  // Alone it needs none of that.
  await selectNoTarget(form);
  await form.submit();
  expect(form.errors).toEqual({});
});

it('one password of proxyro serves all clusters', async () => {
  const form = await selectClusters(ada, 'payments', 'billing', 'loyalty');
  await form.waitForText(/Type move out/);
  await form.select(/through an OBProxy/);
  await form.waitForText(/proxyro/);
  expect(form.text().match(/Password of/g)).toHaveLength(2);
  await form.close();
});

it('all online hosts must leave, and an offline one stays', async () => {
  await scene.setHostStatus(5002, 'OFFLINE');
  const form = await openFor('billing');
  await form.waitForText(/root@sys/);
  expect(form.listChecked()).toEqual([
    expect.stringMatching(/^billing-a1 /),
    expect.stringMatching(/^billing-b1 /),
  ]);
  await form.uncheck(/^billing-a1 /);
  await submitMigrationForm(ada);
  expect(Object.entries(form.errors)).toEqual([
    [expect.stringMatching(/hosts/), expect.stringMatching(/hosts/)],
  ]);
  await form.check(/^billing-a1 /);
  await form.submit();
  expect(getMessageText(await waitForCardAction(ada, 'approve', 'billing'))).toMatch(/2 of 3 hosts/);
});

it('what the new OCP says beside its yes is read before the approval', async () => {
  const conflicts = ['pay-service'];
  faults.inject(
    'sh.precheckTakeover',
    alterResponse((check: PrecheckResult) => ({ ...check, conflicts })),
    99,
  );
  const form = await openFor('payments');
  // Before the first cluster is there.
  await form.waitForText(/OCP sh, Alert Center/);
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', 'payments');
  expect(getMessageText(card)).toMatch(/^⚠ .*pay-service/m);
  faults.clear();
  await clickCardAction(ada, card, 'cancel');
});

describe('a wrong password is told before anybody is asked', () => {
  it('at the field, and nothing that was typed is lost', async () => {
    const { ada } = scene;
    await ada.runCommand('/moveout loyalty');
    const form = await submitMigrationForm(ada, { password: 'wrong' });
    expect(Object.keys(form.errors)).toEqual(['Password of root@sys']);
    await form.type('Password of root@sys', 'example-sys');
    await form.submit();
    await waitForCardAction(ada, 'approve', 'loyalty');
  });

  it('in the form again, when it takes its time', async () => {
    await ada.runCommand('/moveout payments');
    faults.inject('sh.precheckTakeover', { kind: 'preceded', action: () => pause(2_700) }, 99);
    const form = await submitMigrationForm(ada, { password: 'wrong' });
    await form.waitForText(/🚫/);
    // Right above the button.
    expect(JSON.stringify(form.view.blocks.at(-1))).toContain('password of root@sys');
    expect(form.text()).not.toContain(ENCRYPTION_KEY);
    // The reason is still there.
    expect(form.text()).toContain('It moves to the new OCP');
    await form.close();
  });

  it('privately, when the form was closed meanwhile', async () => {
    const { ada } = scene;
    await ada.runCommand('/moveout payments');
    const form = await submitMigrationForm(ada, { password: 'wrong' });
    expect(await captureEphemeralReply(ada, () => form.close())).toMatch(/^🚫/);
    faults.clear();
  });
});

it('a form never moves a cluster out alone while it says "To OCP sh"', async () => {
  faults.inject('sh.fetchHostOptions', NO_RESPONSE, 99);
  await ada.runCommand('/moveout logistics');
  const form = await ada.waitForView(/🚫/);
  await form.submit();
  expect(Object.keys(form.errors)).toEqual(['To']);
  await form.waitForText(/🚫/);
  faults.clear();
  await form.select('I take it over myself', { label: 'To' });
  await form.waitForText(/✓ .*logistics/);
  await form.close();
});

it('a host with an OBProxy of the old OCP goes into no other one', async () => {
  await ada.runCommand('/moveout archive_2024');
  const form = await ada.waitForView(/🚫.*obproxy_history/);
  // Nobody fills in what cannot be asked for: only another OCP can be chosen.
  expect(Object.keys(form.values)).toEqual(['to']);
  await form.submit();
  expect(Object.keys(form.errors)).toEqual(['To']);
  await form.close();
});

it('an OCP that lists no SSH credential is told its number', async () => {
  faults.inject(
    'sh.fetchHostOptions',
    alterResponse((choices: object) => ({ ...choices, credentials: [] })),
    99,
  );
  const form = await openFor('logistics');
  await form.waitForText(/SSH credential/);

  await form.type(/SSH credential/, '7');
  faults.clear();
  await form.close();
});

it('doctor says who may take no clusters over', async () => {
  faults.inject('sh.precheckTakeover', rejectWith('No permission.', 'permission-denied'), 9);
  const told = await captureEphemeralReply(ada, () => ada.runCommand('/moveout doctor'));
  expect(told).toMatch(/❌ .*OCP sh.*No permission/);
  faults.clear();
});

it('who guesses passwords is stopped', async () => {
  await linus.runCommand('/moveout payments');
  const form = await submitMigrationForm(linus, { password: 'guess' });
  for (let guess = 0; guess < 5; guess += 1) {
    await form.type('Password of root@sys', `guess ${guess}`);
    await form.submit();
  }
  // The right one would not help now.
  await form.type('Password of root@sys', 'example-sys');
  await form.submit();
  expect(Object.keys(form.errors)).toHaveLength(1);
});

/** Migrations to another OCP, and the recovery actions when the target rejects the takeover. */

import { afterAll, expect, it } from 'vitest';
import { SEVERITY_ICONS } from '../../src/slack/text/icons.ts';
import {
  captureEphemeralReply,
  openForm,
  startAppHarness,
  submitMigrationForm,
  waitForForm,
} from '../support/app-harness.ts';
import { alterResponse, NO_RESPONSE, rejectWith } from '../support/fault-injector.ts';
import { findFreePort } from '../support/free-port.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  confirmCredentialImport,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';

const port = await findFreePort();
const app = await startAppHarness({ env: { MOVEOUT_METRICS_PORT: String(port) } });
afterAll(() => app.stop());
const { ada, grace, guest, faults } = app;
const diskFull = rejectWith('Its disk is full.');

async function submitAndApprove(name: string, values = {}) {
  const form = await submitMigrationForm(ada, values);
  const card = await waitForCardAction(ada, 'approve', name);
  await form.close();
  await clickCardAction(grace, card, 'approve');
  return card;
}

it('migrates a cluster whose password changed after the form was submitted', async () => {
  await ada.runCommand('/moveout payments');
  const form = await submitMigrationForm(ada);
  const wrongPassword = () => ({ valid: false, objections: [{ kind: 'wrong-password' }], unknownHosts: [] });
  faults.inject('sh.precheckTakeover', alterResponse(wrongPassword), 99);
  const card = await waitForCardAction(ada, 'approve', 'payments:1001');
  await form.close();
  await clickCardAction(grace, card, 'approve');
  await clickCardAction(grace, await waitForCardAction(ada, 'retry-blocked', card), 'retry-blocked');
  const confirmation = await waitForConfirmation(grace, 'retry-blocked');
  faults.clear();
  await confirmation.type(FIELDS.rootPassword, 'example-sys');
  await confirmation.submit();
  await waitForCardAction(ada, 'summary', card);
  await confirmCredentialImport(ada, card);
  expect((await app.getStatus(card)).followUps).toEqual([]);
  const list = await captureEphemeralReply(ada, () => ada.runCommand('/moveout list payments'));
  expect(list).toMatch(/OCP sh.*payments:1001/s);
  expect(list.match(/payments:1001/g)).toHaveLength(1);
});

it('requires only the rejected input when the takeover of a primary and its standby is retried', async () => {
  await (await openForm(ada, 'orders:1002')).click(BUTTONS.withStandbys);
  const card = await submitAndApprove('orders:1003', { credential: 'old-ssh' });
  const stalledCard = await waitForCardAction(ada, 'retry', card, { timeoutMs: 40_000 });
  await clickCardAction(ada, stalledCard, 'retry');
  const primaryRetry = await waitForConfirmation(ada, 'retry');
  expect(primaryRetry.listMissingFields()).toMatchObject([{ blockId: FIELDS.credential }]);
  await primaryRetry.select(FIELDS.credential, /ops-ssh/);
  // The target takes over the primary and rejects the standby.
  faults.inject('sh.takeOver', {
    kind: 'preceded',
    action: async () => faults.inject('sh.takeOver', diskFull),
  });
  await primaryRetry.submit();
  await clickCardAction(ada, await ada.waitForUpdate(card, /disk is full/), 'retry');
  const standbyRetry = await waitForConfirmation(ada, 'retry');
  expect(standbyRetry.listMissingFields()).toEqual([]);
  await standbyRetry.submit();
  await waitForCardAction(ada, 'summary', card, { timeoutMs: 40_000 });
});

it('rolls back a cluster that the target keeps rejecting, and allows a new request for it', async () => {
  faults.inject('sh.takeOver', diskFull, 9);
  await ada.runCommand('/moveout analytics');
  const stalledCard = await waitForCardAction(ada, 'roll-back', await submitAndApprove('analytics'), {
    timeoutMs: 60_000,
  });
  expect(getMessageText(stalledCard)).toContain('disk is full');
  // The health result is cached for a few seconds.
  await expect
    .poll(async () => (await fetch(`http://127.0.0.1:${port}/healthz`)).status, { timeout: 10_000 })
    .toBe(503);
  await clickAndReadDenial(guest, stalledCard, 'retry');
  faults.inject('sh.listClusters', NO_RESPONSE, 99);
  await clickCardAction(grace, stalledCard, 'roll-back');
  const confirmation = await waitForConfirmation(grace, 'roll-back');
  // The modal warns that someone may have taken the cluster over in the unreachable target's console.
  expect(confirmation.text()).toMatch(new RegExp(`${SEVERITY_ICONS.warning}.*OCP sh`));
  faults.clear();
  // The stored password is reused for the rollback.
  expect(confirmation.listMissingFields()).toMatchObject([{ blockId: FIELDS.credential }]);
  await confirmation.select(FIELDS.credential, /ops-ssh/);
  await confirmation.submit();
  await confirmCredentialImport(ada, stalledCard);
  await clickCardAction(ada, await waitForCardAction(ada, 'request-again', stalledCard), 'request-again');
  const reopenedForm = await waitForForm(ada);
  expect(reopenedForm.text()).toContain('analytics:1009');
  expect(reopenedForm.hasField(FIELDS.rootPassword)).toBe(true);
  await reopenedForm.close();
  expect(await app.controls.listRejectedCalls()).toEqual([]);
});

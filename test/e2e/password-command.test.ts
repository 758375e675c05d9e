/** With MOVEOUT_PASSWORD_COMMAND set, users never type a password into Slack. */

import { resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { TRANSITIONS } from '../../src/domain/migration/state-machine.ts';
import {
  CHANNEL,
  fillRequestForm,
  openMoveOutForm,
  selectClusters,
  startAppHarness,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction } from '../support/slack/card-driver.ts';
import { FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const app = await startAppHarness({
  env: { MOVEOUT_PASSWORD_COMMAND: resolve('test/fixtures/password.sh') },
});
afterAll(() => app.stop());
const { ada, grace } = app;

async function openMigrationForm(cluster: string) {
  const form = await openMoveOutForm(ada, cluster);
  await form.select(FIELDS.target, 'sh');
  return form;
}

async function fillAndSubmit(form: ModalDriver) {
  await form.waitForText(/Applications reach/);
  expect(form.text()).not.toMatch(/Password of/);
  await form.select(FIELDS.connectionMode, 'direct');
  await fillRequestForm(form);
  await form.submit();
  return form;
}

it('reports a failing password command in the form, before approval', async () => {
  const form = await fillAndSubmit(await openMigrationForm('loyalty'));
  expect(form.errors).toEqual({ To: expect.stringMatching(/root@sys.*loyalty:1007.*OCP hz.*code 3/) });
  await form.close();
});

it('migrates with the password from the command, and logs the transitions but not the password', async () => {
  await fillAndSubmit(await openMigrationForm('payments'));
  const card = await ada.waitForMessage(CHANNEL, /^⏳/);
  await clickCardAction(grace, card, 'approve');
  await ada.waitForMessage(CHANNEL, /payments:1001 is in OCP sh/);
  expect(app.log()).not.toMatch(/example-sys|secret-2/);
  const loggedTransitions = TRANSITIONS.filter(([operationState, condition]) =>
    app.log().includes(`"${operationState}: ${condition}"`),
  );
  expect(new Set(loggedTransitions.map(([operationState]) => operationState))).toEqual(
    new Set(['none', 'task', 'succeeded']),
  );
});

it('excludes a cluster whose password command fails, and shows the reason', async () => {
  await selectClusters(ada, 'analytics', 'loyalty');
  const form = await fillAndSubmit(await ada.waitForView(/Type move out/));
  await form.waitForText(/^loyalty stays .*code 3/m);
  await form.submit();
  const card = await ada.waitForMessage(CHANNEL, /^⏳.*analytics/);
  expect(getMessageText(card)).toMatch(/loyalty stays in OCP hz.*root@sys.*code 3/);
});

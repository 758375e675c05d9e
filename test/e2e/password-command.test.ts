/** With MOVEOUT_PASSWORD_COMMAND set, users never type a password into Slack. */

import { resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { fillRequestForm, selectClusters, startAppHarness, waitForForm } from '../support/app/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import { skipWithout } from '../support/system/system-features.ts';

const app = await startAppHarness({
  env: { MOVEOUT_PASSWORD_COMMAND: resolve('test/e2e/password-command.sh') },
});
afterAll(() => app.stop());
const { ada, grace } = app;

async function fillAndSubmit(form: ModalDriver) {
  await form.waitForField(FIELDS.proxyroPassword);
  expect(form.hasField(FIELDS.rootPassword)).toBe(false);
  // The command does not know this password.
  await form.type(FIELDS.proxyroPassword, 'example-sys');
  await fillRequestForm(form);
  await form.submit();
  return form;
}

it('excludes a cluster whose password command fails, and migrates the other without logging its password', async (context) => {
  skipWithout(context, 'executable scripts');

  await selectClusters(ada, 'payments', 'loyalty');
  const form = await fillAndSubmit(await waitForForm(ada));
  await form.waitForText(/loyalty.*code 3/);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'payments');
  expect((await app.getStatus(card)).clusters).toMatchObject([{ key: 'payments:1001' }]);
  expect(getMessageText(card)).toMatch(/loyalty.*code 3/);
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'summary', card);
  expect(app.log()).not.toMatch(/example-sys|secret-2/);
  expect(app.log()).toMatch(/"none: .*"task: .*"succeeded: /s);
});

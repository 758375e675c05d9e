/**
 * A complete migration in the Slack simulator's web UI, at the width of a phone. Both passwords of `payments` are
 * `example-sys`.
 */

import { afterAll, expect } from 'vitest';
import { isObject } from '../../../src/simulators/slack/shared/json.ts';
import { formatActionLabel } from '../../../src/slack/text/actions.ts';
import { startAppHarness, waitForForm } from '../../support/app/app-harness.ts';
import { test } from '../../support/browser/browser-test.ts';
import { ENCRYPTION_KEY } from '../../support/ocp/example-secrets.ts';
import { getMessageText } from '../../support/slack/block-text.ts';
import { waitForCardAction, waitForConfirmation } from '../../support/slack/card-driver.ts';
import { FIELDS } from '../../support/slack/ids.ts';
import { waitUntil } from '../../support/system/wait-until.ts';

const app = await startAppHarness();
afterAll(() => app.stop());

test('completes a migration that is requested and approved on a phone, after a wrong password is corrected', async ({
  browser,
}) => {
  const page = await browser.newPage({ viewport: { width: 390, height: 800 } });
  page.setDefaultTimeout(60_000);
  await page.goto(app.slack.url);

  await page.getByLabel('Message #database-oncall').fill('/moveout payments');
  await page.getByRole('button', { name: 'Send' }).click();

  const dialog = page.getByRole('dialog');
  // The labels come from the view, so that the test does not depend on their wording.
  const form = await waitForForm(app.ada);
  const getLabel = (id: string | RegExp) => form.getFieldText(id).split('\n')[0] ?? '';
  const getInput = (id: string | RegExp) => dialog.getByLabel(getLabel(id), { exact: true });
  const submitButton = dialog.getByRole('button', { name: form.view.submit ?? '' });

  // She fills it in, with a wrong root password.
  await getInput(FIELDS.target).selectOption('OCP sh');
  await getInput(FIELDS.rootPassword).fill('not-this-one');
  await dialog.getByRole('textbox', { name: 'proxyro@sys' }).fill('example-sys');
  await getInput(FIELDS.key).fill(ENCRYPTION_KEY);
  await getInput(FIELDS.reason).fill('It moves to the new OCP');
  await getInput(FIELDS.phrase).fill('move out');
  await submitButton.click();

  // The error appears at the password field, and the other fields keep their values.
  const { errors } = await waitUntil(
    async () => (await app.controls.listAcks()).find((ack) => isObject(ack.errors)),
    () => 'The wrong password was not rejected.',
  );
  await dialog.getByText(String(Object.values(errors ?? {})[0])).waitFor();
  await getInput(FIELDS.rootPassword).fill('example-sys');
  await submitButton.click();
  await dialog.waitFor({ state: 'detached' });

  await page.getByRole('link', { name: 'Switch to Grace' }).click();
  const card = await waitForCardAction(app.ada, 'approve', 'payments');
  await page.getByRole('button', { name: formatActionLabel('approve', await app.getStatus(card)) }).click();
  const confirmation = await waitForConfirmation(app.grace, 'approve');
  await dialog.getByRole('button', { name: confirmation.view.submit ?? '' }).click();

  // The request completes, and its thread, which the approval has opened, shows the final card's title.
  const finishedCard = await waitForCardAction(app.ada, 'summary', card);
  expect((await app.getStatus(card)).phase).toBe('completed');
  const [title = ''] = getMessageText(finishedCard).replaceAll('*', '').split('\n');
  await page.getByRole('complementary', { name: 'Thread' }).getByText(title).first().waitFor();
});

/** A complete migration in the Slack simulator's web UI, at the width of a phone. */
import { afterAll, it } from 'vitest';
import { startAppHarness } from '../../support/app-harness.ts';
import { launchBrowser } from '../../support/browser.ts';
import { waitForCardAction } from '../../support/slack/card-driver.ts';

const launched = await launchBrowser();
const app = await startAppHarness();
afterAll(async () => {
  if ('browser' in launched) await launched.browser.close();
  await app.stop();
});

it.skipIf('skipReason' in launched)('migrates a cluster between two OCPs in the browser', async () => {
  if ('skipReason' in launched) return;
  const page = await launched.browser.newPage({ viewport: { width: 390, height: 800 } });
  page.setDefaultTimeout(20_000);
  // The harness's Slack simulator does not serve the UI, so its files come from the build.
  await page.route(/\/(\?.*)?$|\.(js|css|woff2|svg)$/, (route) => {
    const { pathname } = new URL(route.request().url());
    return route.fulfill({ path: `dist/page${pathname === '/' ? '/index.html' : pathname}` });
  });
  await page.goto(app.slack.url);
  await page.getByLabel('Message #database-oncall').fill('/moveout payments');
  await page.getByRole('button', { name: 'Send' }).click();

  const dialog = page.getByRole('dialog');
  const submitButton = dialog.getByRole('button', { name: 'Ask for Approval' });
  await dialog.getByLabel('To', { exact: true }).selectOption('OCP sh');
  await dialog.getByLabel('Password of root@sys').fill('not-this-one');
  await dialog.getByLabel('directly').check();
  await dialog.getByLabel('Encryption key').fill('Correct-Horse-7-Battery');
  await dialog.getByLabel('Reason').fill('It moves to the new OCP');
  await dialog.getByText('Who should approve?').click();
  await dialog.getByLabel('Grace Hopper').check();
  await dialog.getByLabel('Type move out').fill('move out');
  await submitButton.click();
  // The error appears at the password field, and the other fields keep their values.
  await dialog.getByText('The password of root@sys is wrong').waitFor();
  await dialog.getByLabel('Password of root@sys').fill('example-sys');
  await submitButton.click();
  await dialog.waitFor({ state: 'detached' });

  await page.getByText('Harbour Database Team').click();
  await page.getByRole('link', { name: 'Grace Hopper' }).click();
  await page.getByRole('button', { name: 'Approve' }).click();
  await dialog.getByRole('button', { name: 'Approve' }).click();
  await waitForCardAction(app.ada, 'summary', 'payments');
  await page.getByText('is in OCP sh').first().waitFor();
});

/** A whole migration on the page, as wide as a phone. */
import { afterAll, it } from 'vitest';
import { startAppHarness } from '../../support/app-harness.ts';
import { launchBrowser } from '../../support/browser.ts';
import { waitForCardAction } from '../../support/slack/card-driver.ts';

const launched = await launchBrowser();
const scene = await startAppHarness();
afterAll(async () => {
  if ('browser' in launched) await launched.browser.close();
  await scene.stop();
});

it.skipIf('skipReason' in launched)('moves a cluster from one OCP into another', async () => {
  if ('skipReason' in launched) return;
  const page = await launched.browser.newPage({ viewport: { width: 390, height: 800 } });
  page.setDefaultTimeout(20_000);
  // The Slack of a scene has no page of its own.
  await page.route(/\/(\?.*)?$|\.(js|css|woff2|svg)$/, (route) => {
    const { pathname } = new URL(route.request().url());
    return route.fulfill({ path: `dist/page${pathname === '/' ? '/index.html' : pathname}` });
  });
  await page.goto(scene.slack.url);
  await page.getByLabel('Message #database-oncall').fill('/moveout payments');
  await page.getByRole('button', { name: 'Send' }).click();

  const dialog = page.getByRole('dialog');
  const ask = dialog.getByRole('button', { name: 'Ask for Approval' });
  await dialog.getByLabel('To', { exact: true }).selectOption('OCP sh');
  await dialog.getByLabel('Password of root@sys').fill('not-this-one');
  await dialog.getByLabel('directly').check();
  await dialog.getByLabel('Encryption key').fill('Correct-Horse-7-Battery');
  await dialog.getByLabel('Reason').fill('It moves to the new OCP');
  await dialog.getByText('Who should approve?').click();
  await dialog.getByLabel('Grace Hopper').check();
  await dialog.getByLabel('Type move out').fill('move out');
  await ask.click();
  // At its field, with everything else as it was typed.
  await dialog.getByText('The password of root@sys is wrong').waitFor();
  await dialog.getByLabel('Password of root@sys').fill('example-sys');
  await ask.click();
  await dialog.waitFor({ state: 'detached' });

  await page.getByText('Harbour Database Team').click();
  await page.getByRole('link', { name: 'Grace Hopper' }).click();
  await page.getByRole('button', { name: 'Approve' }).click();
  await dialog.getByRole('button', { name: 'Approve' }).click();
  await waitForCardAction(scene.ada, 'summary', 'payments');
  await page.getByText('is in OCP sh').first().waitFor();
});

/** The demo's welcome and OCP panel, in a browser. */
import { afterAll, expect, it } from 'vitest';
import { startAppHarness } from '../../support/app-harness.ts';
import { launchBrowser } from '../../support/browser.ts';
import {
  hasFocus,
  isInView,
  locateCluster,
  locatePanel,
  openDemoPage,
  tabTo,
} from '../../support/demo-page.ts';

const launched = await launchBrowser();
const app = await startAppHarness();
afterAll(async () => {
  if ('browser' in launched) await launched.browser.close();
  await app.stop();
});

it.skipIf('skipReason' in launched)('runs a console action by keyboard, and keeps the focus', async () => {
  if ('skipReason' in launched) return;
  const page = await openDemoPage(launched.browser, app.slack.url, 'desktop');
  const archive = locateCluster(page, 'OCP hz', 'archive_2024:1004');
  const proxyButton = archive.getByRole('button', { name: 'Move OBProxy Out' });
  await tabTo(proxyButton);
  // Someone else changes the focused cluster.
  await app.controls.runConsoleActions('start-cluster/hz/archive_2024:1004');
  await archive.getByText('Running').waitFor();
  expect(await hasFocus(proxyButton)).toBe(true);
  expect(await locatePanel(page).getByRole('status').textContent()).toBe(
    'archive_2024:1004 in OCP hz: Running.',
  );

  await page.keyboard.press('Enter');
  await proxyButton.waitFor({ state: 'detached' });
  expect(await hasFocus(archive)).toBe(true);
  expect(app.getOcpState().proxyClusters.map(({ name }) => name)).toEqual(['obproxy_orders']);
});

it.skipIf('skipReason' in launched)(
  'keeps an active failure in view on a phone, until it is undone',
  async () => {
    if ('skipReason' in launched) return;
    const page = await openDemoPage(launched.browser, app.slack.url, 'phone');
    expect(await isInView(page.getByRole('button', { name: 'Run /moveout payments' }))).toBe(true);
    await page.getByRole('button', { name: 'Show OCPs' }).click();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    const stopButton = page.getByRole('button', { name: 'Stop OCP: OCP hz' });
    expect(await stopButton.isVisible()).toBe(false);
    await page.getByText('Simulate a failure').click();
    await stopButton.click();
    await page.getByRole('button', { name: 'Hide OCPs' }).click();

    const undoButton = page.getByRole('button', { name: 'Undo: OCP hz is stopped.' });
    await undoButton.waitFor();
    expect(app.getOcpState().habits.isOff).toBe(true);
    await undoButton.click();
    await undoButton.waitFor({ state: 'detached' });
    expect(app.getOcpState().habits.isOff).toBe(false);
  },
);

/**
 * The demo's welcome and OCP panel, in a browser. OCP hz has the OBProxies `obproxy_orders` and `obproxy_history`. The
 * latter serves the stopped cluster `archive_2024`.
 */

import type { Locator, Page } from 'playwright-core';
import { afterAll, describe, expect } from 'vitest';
import { openForm, startAppHarness, submitMigrationForm } from '../../support/app/app-harness.ts';
import { startApp, writeInventory } from '../../support/app/test-app.ts';
import { test } from '../../support/browser/browser-test.ts';
import {
  hasFocus,
  isInView,
  locateCluster,
  locatePanel,
  openDemoPage,
  tabTo,
  VIEWPORTS,
} from '../../support/browser/demo-page.ts';
import { buildInventory } from '../../support/ocp/large-inventory.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { CHANNEL } from '../../support/slack/ids.ts';
import { callApi } from '../../support/slack/simulator-harness.ts';

const app = await startAppHarness();
afterAll(() => app.stop());

describe("the demo's page", () => {
  test('keeps the keyboard focus during an update, and moves it to the group when its button disappears', async ({
    browser,
  }) => {
    const page = await openDemoPage(browser, app.slack.url, 'desktop');
    const archive = locateCluster(page, 'OCP hz', 'archive_2024:1004');
    const proxyButton = page.getByRole('button', { name: 'Move OBProxy Out: obproxy_history' });
    await tabTo(proxyButton);

    // Someone else starts a cluster in the same group, which the panel announces.
    await app.controls.runConsoleActions('start-cluster/hz/archive_2024:1004');
    await archive.getByText('Running').waitFor();
    expect(await hasFocus(proxyButton)).toBe(true);
    expect(await locatePanel(page).getByRole('status').textContent()).toBe(
      'archive_2024:1004 in OCP hz: Running.',
    );

    await page.keyboard.press('Enter');
    await proxyButton.waitFor({ state: 'detached' });
    expect(await hasFocus(page.getByRole('region', { name: 'OCP hz', exact: true }))).toBe(true);
    await locateCluster(page, 'Unmanaged', 'obproxy_history').getByText('archive_2024:1004').waitFor();
    expect(await locatePanel(page).textContent()).toContain('Unmanaged: 1');
    expect(app.getOcpState().proxyClusters.map(({ name }) => name)).toEqual(['obproxy_orders']);
  });

  test('keeps the Undo button of a simulated failure in view on a phone, even while the panel is hidden', async ({
    browser,
  }) => {
    const page = await openDemoPage(browser, app.slack.url, 'phone');
    expect(await isInView(page.getByRole('button', { name: 'Run /moveout payments' }))).toBe(true);

    // The panel fits the screen's width, and its failures are folded away at first.
    await page.getByRole('button', { name: 'Show OCPs' }).click();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(VIEWPORTS.phone.width);
    const stopButton = page.getByRole('button', { name: 'Stop OCP: OCP hz' });
    expect(await stopButton.isVisible()).toBe(false);

    await page.getByText('Simulate a failure').click();
    await stopButton.click();
    await page.getByRole('button', { name: 'Hide OCPs' }).click();

    const undoButton = page.getByRole('button', { name: 'Undo: OCP hz is stopped.' });
    await undoButton.waitFor();
    expect(app.getOcpState().behavior.isOff).toBe(true);

    await undoButton.click();
    await undoButton.waitFor({ state: 'detached' });
    expect(app.getOcpState().behavior.isOff).toBe(false);
  });

  test('ignores the second click of a double-click, which would hit another button', async ({ browser }) => {
    const page = await openDemoPage(browser, app.slack.url, 'desktop');
    // Of two Undo buttons, the first click removes one.
    await app.controls.runConsoleActions('fail-host/sh', 'block-icmp/sh');
    const undoButtons = page.getByRole('button', { name: /^Undo/ });
    await undoButtons.nth(1).waitFor();
    await undoButtons.nth(1).click();
    await undoButtons.nth(1).waitFor({ state: 'detached' });

    // From here on, the actions that the page sends are only recorded.
    const requests: unknown[] = [];
    await page.route('**/ocp-action', (route) => {
      requests.push(route.request().postDataJSON());
      return route.fulfill({ json: { ok: false, error: 'Rejected' } });
    });

    // The other button has moved under the pointer, where it receives the second click.
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });

    // An ordinary click follows. Once its response is shown, any earlier action would have been recorded too.
    // The button of `search` finishes the task that keeps it busy.
    await locateCluster(page, 'OCP hz', 'search:1006').getByRole('button').click();
    await locatePanel(page).getByText('Rejected').waitFor();
    await app.controls.runConsoleActions('undo-fail-host/sh');

    expect(requests).toEqual([{ id: 'finish-task/hz/search:1006' }]);
  });

  test('shows long cluster and host names in full on a laptop and a phone, without interpreting HTML', async ({
    browser,
  }) => {
    // The cluster's first host is offline, so that a button shows the host's name.
    const name = `<b>${'a'.repeat(57)}`;
    const { hosts, ...rest } = buildInventory([name]);
    const offlineHosts = hosts.map((host, index) => (index === 0 ? { ...host, status: 'OFFLINE' } : host));
    const inventory = await writeInventory({ ...rest, hosts: offlineHosts });
    const longApp = await startApp({ env: { MOVEOUT_INVENTORY: inventory } });
    const expectFullNames = async (page: Page) => {
      const row = locateCluster(page, 'OCP hz', `${name}:1`);
      const measureOverflow = (part: Locator) =>
        part.evaluate((element) => element.scrollWidth - element.clientWidth);
      expect(await row.getByRole('button').textContent()).toBe(`Bring ${name}-a1 Online`);
      expect(await measureOverflow(row)).toBe(0);
      expect(await measureOverflow(row.getByTitle(`${name}:1`))).toBe(0);
    };

    await expectFullNames(await openDemoPage(browser, longApp.slack.url, 'laptop'));

    const phone = await openDemoPage(browser, longApp.slack.url, 'phone');
    await phone.getByRole('button', { name: 'Show OCPs' }).click();
    await expectFullNames(phone);
  });

  test('shows the welcome if the address names a thread that no longer exists, as after a restart', async ({
    browser,
  }) => {
    const page = await openDemoPage(browser, `${app.slack.url}?thread=1700000000.000001`, 'laptop');

    expect(await page.getByRole('region', { name: 'Welcome' }).isVisible()).toBe(true);
  });

  test('reports a lost connection while a thread covers the channel', async ({ browser }) => {
    const page = await openDemoPage(browser, app.slack.url, 'laptop');
    await page.getByRole('link', { name: '#general' }).click();
    await page.getByLabel('Message #general').fill('Hello');
    await page.keyboard.press('Enter');
    const ts = await page.locator('main [data-ts]').last().getAttribute('data-ts');
    await page.goto(`${page.url()}&thread=${ts}`);
    await page.getByLabel('Reply in this thread').waitFor();

    // A change ends the page's pending request, and its next one fails.
    await page.route('**/local/workspace?*', (route) => route.abort());
    await app.controls.runConsoleActions('block-icmp/hz', 'undo-block-icmp/hz');

    const banner = page.getByText('The Slack simulator is not responding.');
    await banner.waitFor({ state: 'attached' });
    expect(await isInView(banner)).toBe(true);
  });

  test('opens and focuses the OCP panel on a phone when a link to an OCP console is clicked', async ({
    browser,
  }) => {
    const page = await openDemoPage(browser, app.slack.url, 'phone');
    const text = `<${app.slack.ocpPanelUrl}/task/7|Task 7>`;
    await callApi(app.slack, 'chat.postMessage', { channel: CHANNEL, text });

    await page.getByRole('link', { name: 'Task 7' }).click();

    await page.getByRole('button', { name: 'Hide OCPs' }).waitFor();
    expect(await hasFocus(locatePanel(page))).toBe(true);
  });

  test('mounts an unreachable backup storage, after which Retry Backups succeeds', async ({ browser }) => {
    // In the demo, the target cannot reach the backup storage of `loyalty`, so its migration stalls.
    await openForm(app.ada, 'loyalty');
    await submitMigrationForm(app.ada);
    const card = await waitForCardAction(app.ada, 'approve', 'loyalty');
    await clickCardAction(app.grace, card, 'approve');
    await waitForCardAction(app.ada, 'retry-backups', card);

    const page = await openDemoPage(browser, app.slack.url, 'desktop');
    const mountButton = page.getByRole('button', { name: 'Mount Backup Storage' });
    await locatePanel(page).getByText('Backup storage unreachable', { exact: true }).waitFor();
    await mountButton.click();
    await mountButton.waitFor({ state: 'detached' });

    await page.locator(`[data-ts="${card.ts}"]`).getByRole('button', { name: 'Retry Backups' }).click();
    await app.waitForStatus(card, 'completed');
  });
});

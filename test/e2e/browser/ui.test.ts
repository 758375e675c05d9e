/** The Slack simulator's web UI, in a browser at the width of a phone. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { actions, button, many, plain } from '../../simulators/slack/block-kit-builders.ts';
import { type SlackSimulatorHarness, startSlackHarness } from '../../simulators/slack/harness.ts';
import { launchBrowser } from '../../support/browser.ts';

const launched = await launchBrowser();
const test = it.skipIf('skipReason' in launched);

let harness: SlackSimulatorHarness;
let browser: Browser | undefined;
let page: Page;
const browserErrors: string[] = [];
let offlineHost: string | undefined = 'logistics-c1';

beforeAll(async () => {
  if ('skipReason' in launched) return;
  browser = launched.browser;
  const restoreHostAction = {
    label: `Bring ${offlineHost} back`,
    async run() {
      offlineHost = undefined;
    },
  };
  harness = await startSlackHarness({
    pageDir: 'dist/page',
    actions: () => (offlineHost === undefined ? [] : [restoreHostAction]),
  });
  page = await browser.newPage({ viewport: { width: 390, height: 800 } });
  page.setDefaultTimeout(20_000);
  page.on('console', (message) => message.type() === 'error' && browserErrors.push(message.text()));
  page.on('pageerror', (error) => browserErrors.push(error.message));
  await page.goto(harness.slack.url);
});
afterAll(async () => {
  await browser?.close();
  await harness?.stop();
});

test('shows the slash command in an empty channel, without horizontal overflow', async () => {
  await page.getByText('/moveout').waitFor();
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
});

test('shows a simulator action button until its action has run', async () => {
  const restoreButton = page.getByRole('button', { name: 'Bring logistics-c1 back' });
  await restoreButton.click();
  await restoreButton.waitFor({ state: 'detached' });
});

test('escapes HTML in messages and collapses three of eight buttons', async () => {
  const row = actions(...many(8, (index) => button({ action_id: `${index}`, text: plain(`Do ${index}`) })));
  const section = {
    type: 'section',
    text: { type: 'mrkdwn', text: '*<b>bold</b>* <javascript:alert(1)|x>' },
  };
  await harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks: [section, row] });
  await page.getByText('<b>bold</b>').waitFor();
  expect(await page.getByRole('list', { name: 'Messages' }).locator('b, [href^=javascript]').count()).toBe(0);
  expect(await page.getByRole('button', { name: 'Do 5' }).isVisible()).toBe(false);
  await page.getByText('+ 3 more').click();
  await page.getByRole('button', { name: 'Do 5' }).click();
  expect(await harness.bot.waitForPayload('block_actions')).toMatchObject({ actions: [{ action_id: '5' }] });
});

test('logs no errors in the browser', () => {
  expect(browserErrors).toEqual([]);
});

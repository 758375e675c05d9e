/** The page of the local Slack in a browser as wide as a phone. */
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
const troubles: string[] = [];
let down: string | undefined = 'logistics-c1';

beforeAll(async () => {
  if ('skipReason' in launched) return;
  browser = launched.browser;
  const bringBack = {
    label: `Bring ${down} back`,
    async run() {
      down = undefined;
    },
  };
  harness = await startSlackHarness({
    pageDir: 'dist/page',
    actions: () => (down === undefined ? [] : [bringBack]),
  });
  page = await browser.newPage({ viewport: { width: 390, height: 800 } });
  page.setDefaultTimeout(20_000);
  page.on('console', (message) => message.type() === 'error' && troubles.push(message.text()));
  page.on('pageerror', (error) => troubles.push(error.message));
  await page.goto(harness.slack.url);
});
afterAll(async () => {
  await browser?.close();
  await harness?.stop();
});

test('the empty channel says what to type, and nothing is wider than the phone', async () => {
  await page.getByText('/moveout').waitFor();
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
});

test('a button of whoever started it is there until it has done its work', async () => {
  const bringBack = page.getByRole('button', { name: 'Bring logistics-c1 back' });
  await bringBack.click();
  await bringBack.waitFor({ state: 'detached' });
});

test('markup is text, and of eight buttons three are folded', async () => {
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

test('nothing went wrong in the browser', () => {
  expect(troubles).toEqual([]);
});

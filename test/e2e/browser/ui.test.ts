/** The Slack simulator's web UI, in a browser at the width of a phone. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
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

beforeAll(async () => {
  if ('skipReason' in launched) return;
  browser = launched.browser;
  harness = await startSlackHarness({ pageDir: 'dist/page' });
  page = await browser.newPage({ viewport: { width: 390, height: 800 } });
  page.setDefaultTimeout(60_000);
  page.on('console', (message) => message.type() === 'error' && browserErrors.push(message.text()));
  page.on('pageerror', (error) => browserErrors.push(error.message));
  await page.goto(harness.slack.url);
});
afterAll(async () => {
  await browser?.close();
  await harness?.stop();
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

test('shows section fields in two columns on a desktop, and in one on a phone', async () => {
  const labels = ['Database', 'Managed by', 'Impact'];
  const fields = labels.map((label) => ({ type: 'mrkdwn', text: `*${label}*\nA value` }));
  await harness.call('chat.postMessage', {
    channel: 'C0ONCALL',
    text: 'x',
    blocks: [{ type: 'section', fields }],
  });
  const measureLayout = async (width: number) => {
    await page.setViewportSize({ width, height: 800 });
    const boxes = await Promise.all(
      labels.map((label) => page.getByText(label, { exact: true }).boundingBox()),
    );
    const columns = [...new Set(boxes.map((box) => box?.x))];
    const rows = [...new Set(boxes.map((box) => box?.y))];
    return boxes.map((box) => `row ${rows.indexOf(box?.y)}, column ${columns.indexOf(box?.x)}`);
  };
  expect(await measureLayout(1280)).toEqual(['row 0, column 0', 'row 0, column 1', 'row 1, column 0']);
  expect(await measureLayout(390)).toEqual(['row 0, column 0', 'row 1, column 0', 'row 2, column 0']);
});

test('draws every symbol in src/slack with a bundled font', async () => {
  const sources = readdirSync('src/slack', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(join('src/slack', file), 'utf8'));
  // Letters and East Asian punctuation come from the system's text fonts.
  const symbolPattern = /[^\p{ASCII}\p{L}\p{M}\u3000-\u303f\uff00-\uffef]\ufe0f?/gu;
  const symbols = [...new Set(`${sources.join('')}🚨❌⚠️⏳🕙▶️⏸️✅↩️🚫⌛👍✓☐█░·…`.match(symbolPattern))];
  const text = symbols.map((symbol) => `<https://symbol.test|${symbol}>`).join(' ');
  await harness.call('chat.postMessage', { channel: 'C0ONCALL', text });
  const selector = 'a[href^="https://symbol.test"]';
  await page.locator(selector).last().waitFor();
  await page.evaluate(
    'Promise.all([...document.fonts].map((font) => font.load())).then(() => document.body.offsetWidth)',
  );

  // Only Chromium itself can tell which font it used for a character.
  const devTools = await page.context().newCDPSession(page);
  const { root } = await devTools.send('DOM.getDocument');
  await devTools.send('CSS.enable');
  const { nodeIds } = await devTools.send('DOM.querySelectorAll', { nodeId: root.nodeId, selector });
  const usages = await Promise.all(
    nodeIds.map((nodeId) => devTools.send('CSS.getPlatformFontsForNode', { nodeId })),
  );
  const isBundled = usages.map(({ fonts }) => fonts.length > 0 && fonts.every((font) => font.isCustomFont));
  expect(symbols.filter((_, index) => !isBundled[index])).toEqual([]);
});

test('logs no errors in the browser', () => {
  expect(browserErrors).toEqual([]);
});

/** The Slack simulator's web UI, in a browser at the width of a phone. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, expect } from 'vitest';
import { test as browserTest } from '../../support/browser/browser-test.ts';
import { actions, button, many, plain } from '../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../support/slack/simulator-harness.ts';
import { waitUntil } from '../../support/system/wait-until.ts';

const harness = await startSlackHarness({ pageDir: 'dist/page' });
afterAll(() => harness.stop());

/** A test with an open page. It fails if the browser logs an error. */
const test = browserTest.extend<{ page: Page }>({
  page: async ({ browser }, use) => {
    const errors: string[] = [];
    const page = await browser.newPage({ viewport: { width: 390, height: 800 } });
    page.setDefaultTimeout(60_000);
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(harness.slack.url);
    await use(page);
    expect(errors).toEqual([]);
  },
});

test('escapes HTML in messages and collapses three of eight buttons', async ({ page }) => {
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

test('folds a long section unless it sets `expand`', async ({ page }) => {
  const text = plain(many(8, (index) => `Step ${index}`).join('\n'));
  const blocks = [false, true].map((expand) => ({ type: 'section', text, expand }));
  await harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks });
  const listFolded = () =>
    page
      .getByText('Step 7')
      .evaluateAll((nodes) => nodes.map((node) => node.scrollHeight > node.clientHeight));
  await expect.poll(listFolded).toEqual([true, false]);
  await page.getByRole('button', { name: 'See more' }).click();
  expect(await listFolded()).toEqual([false, false]);
});

test('shows section fields in two columns on a desktop, and in one on a phone', async ({ page }) => {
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

test('draws every symbol in src/slack with a bundled font', async ({ page }) => {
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

test('renders links and dates inside bold text, and advances a relative time without an edit', async ({
  browser,
}) => {
  const clockPage = await browser.newPage({ timezoneId: 'UTC', locale: 'en-US' });
  const since = Date.parse('2026-11-02T21:04:05Z');
  await clockPage.clock.install({ time: since + 12 * 60_000 });
  const format = '{date_num}, {date_long}, {date_short_pretty} {time_secs} ({ago})';
  const text = `*<https://ocp.test/task/7|Task \`7\`> failed <!date^${since / 1_000}^${format}|earlier>*`;
  await harness.call('chat.postMessage', { channel: 'C0ONCALL', text: `${text} <!date^1^{typo}|Fallback>` });
  await clockPage.goto(harness.slack.url);
  const bold = clockPage.locator('strong:has(a[href="https://ocp.test/task/7"])');
  await bold.getByText('2026-11-02, Monday, November 2, 2026, today 9:04:05 PM (12 minutes ago)').waitFor();
  expect(await bold.locator('..').textContent()).toMatch(/^Task 7 failed .* Fallback$/);
  await clockPage.clock.fastForward('03:00:00');
  await bold.getByText('yesterday 9:04:05 PM (3 hours ago)').waitFor();
  await clockPage.close();
});

test('shows a broadcast reply, its edits and its buttons in both the channel and the thread', async ({
  page,
}) => {
  const channel = 'C0ONCALL';
  const { ts: thread_ts } = await harness.call('chat.postMessage', { channel, text: 'The card' });
  const reply = { channel, thread_ts, text: 'Alert' };
  const { ts } = await harness.call('chat.postMessage', { ...reply, reply_broadcast: true });
  await harness.call('chat.postEphemeral', { ...reply, user: 'U0ADA', text: 'Already answered' });
  const editAndClick = async (pane: string) => {
    const label = `Return ${pane}_${'x'.repeat(50)} to OCP hz`;
    const blocks = [actions(button({ action_id: pane, text: plain(label), style: 'danger' }))];
    await harness.call('chat.update', { channel, ts, blocks });
    const locator = page.locator(pane).getByRole('button', { name: label });
    await locator.click();
    expect((await locator.boundingBox())?.width).toBeLessThan(390);
    await waitUntil(
      () => harness.bot.envelopes.find(({ payload }) => JSON.stringify(payload).includes(label)),
      () => `The bot received no click from ${pane}.`,
    );
  };
  await editAndClick('main');
  expect(await page.getByText('Already answered').count()).toBe(0);
  await page.getByText('replied to a thread:').getByRole('link', { name: 'The card' }).click();
  await page.locator('aside').getByText('Also sent to the channel').waitFor();
  await page.locator('aside').getByText('Already answered').waitFor();
  await editAndClick('aside');
});

test('shows a whole menu at the top of a thread, and returns the focus when it closes', async ({ page }) => {
  const options = many(5, (index) => ({ text: plain(`Option ${index}`), value: `${index}` }));
  const blocks = [actions({ type: 'overflow', action_id: 'menu', options })];
  const { ts } = await harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks });
  await page.goto(`${harness.slack.url}?thread=${ts}`);
  const opener = page.locator('aside').getByLabel('More actions');
  const firstOption = page.locator('aside').getByRole('button', { name: 'Option 0' });
  await opener.press('Enter');
  await firstOption.click({ timeout: 10_000 });
  expect(await opener.and(page.locator(':focus')).count()).toBe(1);
  await opener.press('Enter');
  await page.keyboard.press('Escape');
  expect(await firstOption.isVisible()).toBe(false);
});

test('keeps the scroll position while later messages arrive, grow and shrink', async ({ page }) => {
  const channel = 'C0ONCALL';
  const toLines = (label: string, count: number) => many(count, () => label).join('\n');
  await harness.call('chat.postMessage', { channel, text: toLines('Before', 20) });
  await harness.call('chat.postMessage', { channel, text: 'Being read' });
  const { ts } = await harness.call('chat.postMessage', { channel, text: toLines('After', 80) });
  await page.getByText('After').waitFor();
  const message = page.getByText('Being read');
  await message.evaluate((node) => node.scrollIntoView({ block: 'center' }));
  const measureTop = async () => (await message.boundingBox())?.y ?? Number.NaN;
  const top = await measureTop();
  for (const [label, count] of Object.entries({ Grown: 200, Shrunk: 40 })) {
    await harness.call('chat.update', { channel, ts, text: toLines(label, count) });
    await harness.call('chat.postMessage', { channel, text: `New after ${count}` });
    await page.getByText(`New after ${count}`).waitFor();
    expect(Math.abs((await measureTop()) - top), label).toBeLessThan(2);
  }
});

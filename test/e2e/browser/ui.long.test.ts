/** The Slack simulator's web UI, which must show messages as Slack does. The browser has the width of a phone. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, describe, expect } from 'vitest';
import { test } from '../../support/browser/browser-test.ts';
import { buildActions, buildButton, buildMany, buildPlain } from '../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../support/slack/simulator-harness.ts';
import { waitUntil } from '../../support/system/wait-until.ts';

const PHONE_WIDTH = 390;
const DESKTOP_WIDTH = 1_280;

const harness = await startSlackHarness({ pageDir: 'dist/page' });
afterAll(() => harness.stop());

/** A test with an open page. It fails if the browser logs an error. */
const pageTest = test.extend<{ page: Page }>({
  page: async ({ browser }, use) => {
    const errors: string[] = [];
    const page = await browser.newPage({ viewport: { width: PHONE_WIDTH, height: 800 } });
    page.setDefaultTimeout(60_000);
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(harness.slack.url);
    await use(page);
    expect(errors).toEqual([]);
  },
});

describe("the simulator's page", () => {
  pageTest(
    'shows HTML in a message as text, and makes no link of a javascript: address',
    async ({ page }) => {
      const text = { type: 'mrkdwn', text: '*<b>bold</b>* <javascript:alert(1)|x>' };

      await harness.call('chat.postMessage', {
        channel: 'C0ONCALL',
        text: 'x',
        blocks: [{ type: 'section', text }],
      });

      await page.getByText('<b>bold</b>').waitFor();
      expect(
        await page.getByRole('list', { name: 'Messages' }).locator('b, [href^=javascript]').count(),
      ).toBe(0);
    },
  );

  pageTest(
    'shows five of eight buttons, and the other three on request, where they work too',
    async ({ page }) => {
      // The buttons are numbered from 0, so "Do 5" is the sixth.
      const row = buildActions(
        ...buildMany(8, (index) => buildButton({ action_id: `${index}`, text: buildPlain(`Do ${index}`) })),
      );
      await harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks: [row] });
      await page.getByRole('button', { name: 'Do 4' }).waitFor();
      expect(await page.getByRole('button', { name: 'Do 5' }).isVisible()).toBe(false);

      await page.getByText('+ 3 more').click();
      await page.getByRole('button', { name: 'Do 5' }).click();

      expect(await harness.bot.waitForPayload('block_actions')).toMatchObject({
        actions: [{ action_id: '5' }],
      });
    },
  );

  pageTest('folds a long section until "See more" is clicked, unless it sets `expand`', async ({ page }) => {
    const text = buildPlain(buildMany(8, (index) => `Step ${index}`).join('\n'));
    const blocks = [false, true].map((expand) => ({ type: 'section', text, expand }));
    await harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks });

    // Says for each of the two sections whether its text is cut off.
    const listFolded = () =>
      page
        .getByText('Step 7')
        .evaluateAll((nodes) => nodes.map((node) => node.scrollHeight > node.clientHeight));
    await expect.poll(listFolded).toEqual([true, false]);

    await page.getByRole('button', { name: 'See more' }).click();
    expect(await listFolded()).toEqual([false, false]);
  });

  pageTest('shows section fields in two columns on a desktop, and in one on a phone', async ({ page }) => {
    const labels = ['Database', 'Managed by', 'Impact'];
    const fields = labels.map((label) => ({ type: 'mrkdwn', text: `*${label}*\nA value` }));
    await harness.call('chat.postMessage', {
      channel: 'C0ONCALL',
      text: 'x',
      blocks: [{ type: 'section', fields }],
    });
    await page.getByText('Impact', { exact: true }).waitFor();
    const measureLayout = async (width: number) => {
      await page.setViewportSize({ width, height: 800 });
      const boxes = await Promise.all(
        labels.map((label) => page.getByText(label, { exact: true }).boundingBox()),
      );
      const columns = [...new Set(boxes.map((box) => box?.x))];
      const rows = [...new Set(boxes.map((box) => box?.y))];
      return boxes.map((box) => ({ row: rows.indexOf(box?.y), column: columns.indexOf(box?.x) }));
    };

    expect(await measureLayout(DESKTOP_WIDTH)).toEqual([
      { row: 0, column: 0 },
      { row: 0, column: 1 },
      { row: 1, column: 0 },
    ]);
    expect(await measureLayout(PHONE_WIDTH)).toEqual([
      { row: 0, column: 0 },
      { row: 1, column: 0 },
      { row: 2, column: 0 },
    ]);
  });

  pageTest(
    'draws every symbol in src/slack with a bundled font, so that none depends on the fonts of the system',
    async ({ page }) => {
      const sources = readdirSync('src/slack', { recursive: true, encoding: 'utf8' })
        .filter((file) => file.endsWith('.ts'))
        .map((file) => readFileSync(join('src/slack', file), 'utf8'));
      // Letters and East Asian punctuation come from the system's text fonts.
      const symbolPattern = /[^\p{ASCII}\p{L}\p{M}\u3000-\u303f\uff00-\uffef]\ufe0f?/gu;
      const symbols = [...new Set(`${sources.join('')}🚨❌⚠️⏳🕙▶️⏸️✅↩️🚫⌛👍✓☐█░·…`.match(symbolPattern))];

      // Each symbol is posted as a link, which gives it an element of its own.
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

      const isBundled = usages.map(
        ({ fonts }) => fonts.length > 0 && fonts.every((font) => font.isCustomFont),
      );
      expect(symbols.filter((_, index) => !isBundled[index])).toEqual([]);
    },
  );

  pageTest(
    'renders links and dates inside bold text, and advances a relative time without an edit',
    async ({ browser }) => {
      const clockPage = await browser.newPage({ timezoneId: 'UTC', locale: 'en-US' });
      const since = Date.parse('2026-11-02T21:04:05Z');
      await clockPage.clock.install();
      await clockPage.clock.setFixedTime(since + 12 * 60_000);

      // The second date has an unknown token, so its fallback text must appear.
      const format = '{date_num}, {date_long}, {date_short_pretty} {time_secs} ({ago})';
      const text = `*<https://ocp.test/task/7|Task \`7\`> failed <!date^${since / 1_000}^${format}|earlier>*`;
      await harness.call('chat.postMessage', {
        channel: 'C0ONCALL',
        text: `${text} <!date^1^{typo}|Fallback>`,
      });
      await clockPage.goto(harness.slack.url);

      const bold = clockPage.locator('strong:has(a[href="https://ocp.test/task/7"])');
      await bold
        .getByText('2026-11-02, Monday, November 2, 2026, today 9:04:05 PM (12 minutes ago)')
        .waitFor();
      expect(await bold.locator('..').textContent()).toMatch(/^Task 7 failed .* Fallback$/);

      // Three hours later, it is past midnight.
      await clockPage.clock.setFixedTime(since + 3 * 60 * 60_000);
      await clockPage.clock.fastForward('03:00:00');
      await bold.getByText('yesterday 9:04:05 PM (3 hours ago)').waitFor();
      await clockPage.close();
    },
  );

  pageTest(
    'shows a broadcast reply, its edits and its buttons in both the channel and the thread',
    async ({ page }) => {
      const channel = 'C0ONCALL';
      const { ts: thread_ts } = await harness.call('chat.postMessage', { channel, text: 'The card' });
      const reply = { channel, thread_ts, text: 'Alert' };
      const { ts } = await harness.call('chat.postMessage', { ...reply, reply_broadcast: true });
      await harness.call('chat.postEphemeral', { ...reply, user: 'U0ADA', text: 'Already answered' });

      // Gives the reply a button with a long label, which must fit the screen and reach the bot from this pane.
      const editAndClick = async (pane: string) => {
        const label = `Return ${pane}_${'x'.repeat(50)} to OCP hz`;
        const blocks = [
          buildActions(buildButton({ action_id: pane, text: buildPlain(label), style: 'danger' })),
        ];
        await harness.call('chat.update', { channel, ts, blocks });
        const locator = page.locator(pane).getByRole('button', { name: label });
        await locator.click();
        expect((await locator.boundingBox())?.width).toBeLessThan(PHONE_WIDTH);
        await waitUntil(
          () => harness.bot.envelopes.find(({ payload }) => JSON.stringify(payload).includes(label)),
          () => `The bot received no click from ${pane}.`,
        );
      };

      // The channel shows the broadcast reply, but not the thread's ephemeral message.
      await editAndClick('main');
      expect(await page.getByText('Already answered').count()).toBe(0);

      await page.getByText('replied to a thread:').getByRole('link', { name: 'The card' }).click();
      await page.locator('aside').getByText('Also sent to the channel').waitFor();
      await page.locator('aside').getByText('Already answered').waitFor();
      await editAndClick('aside');
    },
  );

  pageTest(
    'shows a whole menu at the top of a thread, and returns the focus when it closes',
    async ({ page }) => {
      const options = buildMany(5, (index) => ({ text: buildPlain(`Option ${index}`), value: `${index}` }));
      const blocks = [buildActions({ type: 'overflow', action_id: 'menu', options })];
      const { ts } = await harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks });
      await page.goto(`${harness.slack.url}?thread=${ts}`);
      const opener = page.locator('aside').getByLabel('More actions');
      const firstOption = page.locator('aside').getByRole('button', { name: 'Option 0' });

      // The first option can be clicked only if the thread's upper edge does not cut it off.
      await opener.press('Enter');
      await firstOption.click();
      expect(await opener.and(page.locator(':focus')).count()).toBe(1);

      await opener.press('Enter');
      await page.keyboard.press('Escape');
      expect(await firstOption.isVisible()).toBe(false);
    },
  );

  pageTest('scrolls to the newest message when the user sends something', async ({ page }) => {
    await harness.call('chat.postMessage', {
      channel: 'C0ONCALL',
      text: buildMany(80, () => 'Older').join('\n'),
    });
    await page.getByText('Older').evaluate((node) => node.scrollIntoView({ block: 'start' }));

    const composer = page.getByRole('textbox', { name: /^Message/ });
    await composer.fill('Just sent');
    await composer.press('Enter');

    const message = await page.getByText('Just sent').boundingBox();
    expect(message?.y).toBeLessThan((await composer.boundingBox())?.y ?? 0);
  });

  pageTest('keeps the scroll position while later messages arrive, grow and shrink', async ({ page }) => {
    const channel = 'C0ONCALL';
    const toLines = (label: string, count: number) => buildMany(count, () => label).join('\n');
    await harness.call('chat.postMessage', { channel, text: toLines('Before', 20) });
    await harness.call('chat.postMessage', { channel, text: 'Being read' });
    const { ts } = await harness.call('chat.postMessage', { channel, text: toLines('After', 80) });
    await page.getByText('After').waitFor();

    const message = page.getByText('Being read');
    await message.evaluate((node) => node.scrollIntoView({ block: 'center' }));
    const measureTop = async () => (await message.boundingBox())?.y ?? Number.NaN;
    const top = await measureTop();

    // Resizes the 80 lines below, posts another message, and returns by how many pixels the one being read has moved.
    const measureShiftAfterResize = async (lineCount: number) => {
      await harness.call('chat.update', { channel, ts, text: toLines('Resized', lineCount) });
      await harness.call('chat.postMessage', { channel, text: `New after ${lineCount}` });
      await page.getByText(`New after ${lineCount}`).waitFor();
      return Math.abs((await measureTop()) - top);
    };

    // Rounding may account for one pixel.
    expect(await measureShiftAfterResize(200)).toBeLessThan(2);
    expect(await measureShiftAfterResize(40)).toBeLessThan(2);
  });
});

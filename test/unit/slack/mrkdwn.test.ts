/** Text from outside is shown as it is, mentions nobody, and fits. */
import { expect, it } from 'vitest';
import { parseMessageBlocks } from '../../../src/simulators/slack/block-kit/block-parser.ts';
import type { Json } from '../../../src/simulators/slack/shared/protocol.ts';
import { buildSections } from '../../../src/slack/blocks/builders.ts';
import {
  escapeText,
  formatCode,
  formatMention,
  getTextLength,
  toSingleLine,
  truncate,
} from '../../../src/slack/blocks/mrkdwn.ts';
import { stripMrkdwn } from '../../support/slack/block-text.ts';

it.each([
  ['ob_shop_1.db-2 at 10.1.0.11, 12:30:45', 'ob_shop_1.db-2 at 10.1.0.11, 12:30:45'],
  ['a & b < c > d', 'a &amp; b &lt; c &gt; d'],
  ['<!channel> <@U0ADA>', '&lt;!channel&gt; &lt;@U0ADA&gt;'],
  ['*bold* :skull: said', '`*bold* :skull: said`'],
  ['a\nb\r\n\tc\u2028d\u0000', 'a b c d'],
  ['abc\u202egpj.exe', 'abcgpj.exe'],
])('%j becomes %j', (text, shown) => {
  expect(escapeText(text)).toBe(shown);
  expect(stripMrkdwn(shown)).toBe(toSingleLine(text));
});

it('a reason makes no block of its own', () => {
  expect(escapeText('Upgrade ```shop:7 moves```')).toBe("`Upgrade '''shop:7 moves'''`");
});

it.each([
  ['&'.repeat(100), 30],
  ['𝒳'.repeat(100), 31],
  [`:${'a'.repeat(100_000)}`, 20],
])('a long text is cut with a mark, never within an entity', (text, limit) => {
  const shown = escapeText(text, limit);
  expect(getTextLength(stripMrkdwn(shown))).toBeLessThanOrEqual(limit);
  expect(shown).toMatch(/^:?(&amp;|𝒳|a)+…$/u);
});

it.each([
  [formatCode('a`b\n<c>'), "`a'b &lt;c&gt;`"],
  [formatCode(' '), '`(no name)`'],
  [formatMention('U0ADA'), '<@U0ADA>'],
  [formatMention('U0ADA> <!here'), 'U0ADA&gt; &lt;!here'],
  [truncate('𝒳𝒳𝒳𝒳', 3), '𝒳𝒳…'],
])('%s', (shown, wanted) => {
  expect(shown).toBe(wanted);
});

it('a list that is too long says how much is missing', () => {
  const blocks = buildSections(Array(1_000).fill('x'.repeat(99)), { maxBlocks: 2 });
  expect(blocks).toHaveLength(2);
  for (const { text } of blocks) expect(getTextLength(text?.text ?? '')).toBeLessThanOrEqual(3_000);
  expect(blocks[1]?.text?.text).toMatch(/942 more$/);
});

it.each([
  [
    '60 long names',
    Array.from({ length: 60 }, (_, at) => formatCode(`${at} ${'x'.repeat(70)}`)).join(', '),
    60,
  ],
  ['one endless word', `⚠ ${'x'.repeat(9_000)}`, 0],
])('a line that no section takes is broken, but no name in it: %s', (_, line, names) => {
  const blocks = buildSections(['first', line, 'last'], { maxBlocks: 10 });
  expect(parseMessageBlocks(blocks as unknown as Json)).toHaveLength(blocks.length);
  const texts = blocks.map(({ text }) => text?.text ?? '');
  expect(texts.flatMap((text) => text.match(/`\d+ x+`/g) ?? [])).toHaveLength(names);
  expect(texts.at(-1)).toMatch(/last$/);
});

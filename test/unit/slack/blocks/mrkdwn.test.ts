/** Untrusted text is displayed literally, cannot mention anyone, and fits Slack's limits. */
import { expect, it } from 'vitest';
import { buildSections, formatLink } from '../../../../src/slack/blocks/builders.ts';
import {
  escapeText,
  formatChannel,
  formatCode,
  formatMention,
  getTextLength,
  toSingleLine,
  truncate,
} from '../../../../src/slack/blocks/mrkdwn.ts';
import { stripMrkdwn } from '../../../support/slack/block-text.ts';

it.each([
  ['ob_shop_1.db-2 at 10.1.0.11, 12:30:45', 'ob_shop_1.db-2 at 10.1.0.11, 12:30:45'],
  ['a & b < c > d', 'a &amp; b &lt; c &gt; d'],
  ['<!channel> <@U0ADA>', '&lt;!channel&gt; &lt;@U0ADA&gt;'],
  ['*bold* :skull: said', '`*bold* :skull: said`'],
  ['a\nb\r\n\tc\u2028d\u0000', 'a b c d'],
  ['abc\u202egpj\u2066.exe', 'abcgpj.exe'],
  ['~a', '`~a`'],
  ['a_', '`a_`'],
  [':x:', '`:x:`'],
])('escapes %j as %j', (text, formatted) => {
  expect(escapeText(text)).toBe(formatted);
  expect(stripMrkdwn(formatted)).toBe(toSingleLine(text));
});

it.each([
  ['&'.repeat(100), 30],
  ['𝒳'.repeat(100), 31],
  [`:${'a'.repeat(100_000)}`, 20],
])('truncates long text with an ellipsis, never inside an entity', (text, limit) => {
  const formatted = escapeText(text, limit);
  expect(getTextLength(stripMrkdwn(formatted))).toBeLessThanOrEqual(limit);
  expect(formatted).toMatch(/^:?(&amp;|𝒳|a)+…$/u);
});

it.each([
  [formatCode('a`b\n<c>'), "`a'b &lt;c&gt;`"],
  [escapeText('a ```b```'), "`a '''b'''`"],
  [formatMention('W0ADA'), '<@W0ADA>'],
  [formatChannel('C1> <!here'), 'C1&gt; &lt;!here'],
  [formatLink('https://a?b&c&d', 'e'), '<https://a?b&amp;c&amp;d|e>'],
  [truncate('𝒳𝒳𝒳', 3), '𝒳𝒳𝒳'],
  [formatCode(' '), '`(no name)`'],
  [formatMention('U0ADA'), '<@U0ADA>'],
  [formatMention('U0ADA> <!here'), 'U0ADA&gt; &lt;!here'],
  [truncate('𝒳𝒳𝒳𝒳', 3), '𝒳𝒳…'],
])('formats code, mentions and truncated text: %s', (formatted, expected) => {
  expect(formatted).toBe(expected);
});

it('reports how many lines of an oversized list were omitted', () => {
  const blocks = buildSections(Array(1_000).fill('x'.repeat(99)), { maxBlocks: 2 });
  expect(blocks).toHaveLength(2);
  for (const { text } of blocks) expect(getTextLength(text?.text ?? '')).toBeLessThanOrEqual(3_000);
  expect(blocks[1]?.text?.text).toMatch(/942 more$/);
});

it.each([
  [
    '60 long names',
    Array.from({ length: 60 }, (_, index) => formatCode(`${index} ${'x'.repeat(70)}`)).join(', '),
    60,
  ],
  ['one very long word', `⚠ ${'x'.repeat(9_000)}`, 0],
])('splits an oversized line across sections without splitting a name: %s', (_, line, nameCount) => {
  const blocks = buildSections(['first', line, 'last'], { maxBlocks: 10 });
  const texts = blocks.map(({ text }) => text?.text ?? '');
  expect(texts.flatMap((text) => text.match(/`\d+ x+`/g) ?? [])).toHaveLength(nameCount);
  expect(Math.max(...texts.map(getTextLength))).toBeLessThanOrEqual(3_000);
  expect(texts.at(-1)).toMatch(/last$/);
});

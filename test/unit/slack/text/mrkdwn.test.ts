/** Untrusted text is displayed literally, cannot mention anyone, and fits Slack's limits. */
import { expect, it } from 'vitest';
import { buildOption, buildSections, buildTextInput, formatLink } from '../../../../src/slack/text/blocks.ts';
import {
  escapeText,
  formatChannel,
  formatCode,
  formatMention,
  formatPlainName,
  getTextLength,
  toNotificationText,
  truncate,
  truncateFallback,
} from '../../../../src/slack/text/mrkdwn.ts';

it.each([
  ['ob_订单_1.db-2 at 10.1.0.11, 12:30:45', 'ob_订单_1.db-2 at 10.1.0.11, 12:30:45'],
  ['<!channel> && <@U0ADA>', '&lt;!channel&gt; &amp;&amp; &lt;@U0ADA&gt;'],
  ['*a', '`*a`'],
  ['a\nb\r\n\tc\u202e\u2028\u2066d\u0000', 'a b c d'],
  ['a ```b```', "`a '''b'''`"],
  ['~a', '`~a`'],
  ['a_', '`a_`'],
  [':1st_place:', '`:1st_place:`'],
])('escapes %j as %j', (text, formatted) => {
  expect(escapeText(text)).toBe(formatted);
});

it.each([
  [formatCode('a`b\n<c>'), "`a'b &lt;c&gt;`"],
  [escapeText('𝒳&&&', 3), '𝒳&amp;…'],
  [formatMention('W0ADA'), '<@W0ADA>'],
  [formatChannel('C1> <!here'), 'C1&gt; &lt;!here'],
  [formatLink('https://a?b&c&d', 'e'), '<https://a?b&amp;c&amp;d|e>'],
  [truncate('𝒳𝒳𝒳', 3), '𝒳𝒳𝒳'],
  [formatCode(' '), '`(no name)`'],
  [formatPlainName('a\n<b>'), 'a &lt;b&gt;'],
  [toNotificationText('`&lt;b&gt;` since <!date^1^21:14 ({ago})|21:14>'), '&lt;b&gt; since 21:14'],
  [formatCode('<<<', 2), '`&lt;…`'],
  [escapeText('*'.repeat(99)).length, 101],
  [truncateFallback('订'.repeat(2_000)).length, 1_333],
  [getTextLength('𝒳𝒳'), 2],
  [buildOption('\n', '').text.text, '(no name)'],
  [buildOption(':x:', '').text.emoji, false],
  [buildOption('', '', 'x'.repeat(99)).description?.text.length, 75],
  [formatMention('U0ADA> <!here'), 'U0ADA&gt; &lt;!here'],
])('formats code, mentions and truncated text: %s', (formatted, expected) => {
  expect(formatted).toBe(expected);
});

it('reports how many lines of an oversized list were omitted', () => {
  const blocks = buildSections(Array(1_000).fill('x'.repeat(99)), { maxBlocks: 2 });
  expect(blocks.at(-1)?.text?.text).toMatch(/^.{1,2991} 942 more$/s);
});

it.each(['`a b c d e f`, ', '<url|a b c d e>, '])('splits an oversized line, but never inside %s', (name) => {
  const blocks = buildSections([name.repeat(600), 'x'.repeat(9_000), 'last'], { maxBlocks: 10 });
  const texts = blocks.map(({ text }) => text?.text ?? '');
  expect(texts.join('\n').split(name)).toHaveLength(601);
  expect(Math.max(...texts.map(getTextLength))).toBeLessThanOrEqual(3_000);
  expect(texts.at(-1)).toMatch(/last$/);
});

it('passes the limits of a text input to Slack', () => {
  const limits = { multiline: true, max_length: 9 };
  expect(buildTextInput({ id: '', label: '', ...limits }).element).toMatchObject(limits);
});

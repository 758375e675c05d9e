/** Blocks and elements stay within Slack's limits, such as 3,000 characters for a section, whatever text they get. */
import { describe, expect, it } from 'vitest';
import { buildOption, buildSections, buildTextInput, formatLink } from '../../../../src/slack/text/blocks.ts';
import { getTextLength } from '../../../../src/slack/text/mrkdwn.ts';

describe('an option', () => {
  it('gets a placeholder if its text is blank, which Slack would reject', () => {
    expect(buildOption('\n', 'value').text.text).toBe('(no name)');
  });

  it('tells Slack not to turn a text with colons into an emoji', () => {
    expect(buildOption(':x:', 'value').text.emoji).toBe(false);
  });

  it("has its description truncated to Slack's 75 characters", () => {
    expect(buildOption('text', 'value', 'x'.repeat(99)).description?.text).toHaveLength(75);
  });
});

describe('a list of sections', () => {
  it('ends by counting the lines that do not fit, within the limit of its last section', () => {
    const lines = Array(1_000).fill('x'.repeat(99));

    const lastText = buildSections(lines, { maxBlocks: 2 }).at(-1)?.text?.text ?? '';

    // A line has 100 characters with its break. Every section leaves room for the count, and so holds 29 lines.
    expect(lastText).toMatch(new RegExp(` ${1_000 - 2 * 29} more$`));
    expect(lastText.length).toBeLessThanOrEqual(3_000);
  });

  it.each([
    { unit: 'a code span', item: '`a b c d e f`, ' },
    { unit: 'a link', item: '<url|a b c d e>, ' },
  ])(
    'splits an oversized line, but never inside $unit, and keeps the lines after an oversized word',
    ({ item }) => {
      const blocks = buildSections([item.repeat(600), 'x'.repeat(9_000), 'last'], { maxBlocks: 10 });

      const texts = blocks.map(({ text }) => text?.text ?? '');
      const intactCount = texts.join('\n').split(item).length - 1;
      expect(intactCount).toBe(600);
      expect(Math.max(...texts.map(getTextLength))).toBeLessThanOrEqual(3_000);
      expect(texts.at(-1)).toMatch(/last$/);
    },
  );
});

describe('a link', () => {
  it('has every ampersand of its URL escaped', () => {
    expect(formatLink('https://a?b&c&d', 'label')).toBe('<https://a?b&amp;c&amp;d|label>');
  });
});

describe('a text input', () => {
  it('passes its limits on to Slack', () => {
    const limits = { multiline: true, max_length: 9 };

    expect(buildTextInput({ id: '', label: '', ...limits }).element).toMatchObject(limits);
  });
});

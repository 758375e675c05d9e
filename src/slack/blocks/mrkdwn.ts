/** Texts in Slack's mrkdwn. What comes from outside passes {@link escapeText} or {@link formatCode}: it mentions and links nothing. */
import type { MrkdwnElement } from '@slack/types';

/** `verbatim`: Slack would otherwise make links and mentions of words like `@here` by itself. */
export function buildMrkdwn(text: string): MrkdwnElement {
  return { type: 'mrkdwn', text, verbatim: true };
}

export function toSingleLine(text: string): string {
  return text
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ')
    .replaceAll(/\p{Bidi_Control}/gu, '')
    .trim();
}

/** `*`, `_` or `~` at the edge of a word, a backquote, or `:emoji:`. Reads a long text in linear time. */
const FORMATTING_PATTERN = /(?<![\p{L}\p{N}])[*_~]|[*_~](?![\p{L}\p{N}])|`|:(?=[\d_+'-]*[a-z][\w+'-]*:)/iu;

/** Text from outside in one line of mrkdwn, shown and copied as it is; at most `limit` characters of it. */
export function escapeText(text: string, limit: number = SLACK_LIMITS.sectionText): string {
  const line = truncate(toSingleLine(text), limit);
  // mrkdwn cannot escape its format characters, so such a text is shown as code.
  return FORMATTING_PATTERN.test(line) ? formatCode(line, limit) : escapeEntities(line);
}

export function formatCode(text: string, limit = 80): string {
  const line = toSingleLine(text).replaceAll('`', "'");
  return `\`${escapeEntities(truncate(line, limit) || '(no name)')}\``;
}

function escapeEntities(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Notifies a person or a user group by its id; anything else is shown as text and mentions nobody. */
export function formatMention(id: string): string {
  if (/^S[A-Z0-9]+$/.test(id)) return `<!subteam^${id}>`;
  return /^[UW][A-Z0-9]+$/.test(id) ? `<@${id}>` : escapeText(id);
}

export function formatChannel(id: string): string {
  return /^[CGD][A-Z0-9]+$/.test(id) ? `<#${id}>` : escapeText(id);
}

/** Slack's limits as its Block Kit reference has them. Lengths count code points. */
export const SLACK_LIMITS = {
  viewTitle: 24,
  viewButton: 24,
  sectionText: 3000,
  inputLabel: 2000,
  inputHint: 2000,
  checkboxOptions: 10,
  selectOptions: 100,
  optionText: 75,
  optionDescription: 75,
  buttonText: 75,
} as const;

export function getTextLength(text: string): number {
  return Array.from(text).length;
}

/** At most `limit` code points, with a mark where it was cut. Escape afterwards: a cut could tear an entity. */
export function truncate(text: string, limit: number): string {
  const codePoints = Array.from(text);
  return codePoints.length <= limit ? text : `${codePoints.slice(0, limit - 1).join('')}…`;
}

/** What is there, so that a list can have `isNew && 'It is new.'` in it. */
export function compact<T>(items: readonly (T | false | '' | undefined)[]): T[] {
  return items.flatMap((item) => (item === false || item === '' || item === undefined ? [] : [item]));
}

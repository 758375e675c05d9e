/**
 * Formats mrkdwn. External text must go through {@link escapeText} or {@link formatCode}, so that it cannot
 * mention anyone or create links.
 */
import type { MrkdwnElement } from '@slack/types';

/** Builds a mrkdwn text object. `verbatim` stops Slack from turning words like `@here` into mentions. */
export function buildMrkdwn(text: string): MrkdwnElement {
  return { type: 'mrkdwn', text, verbatim: true };
}

/** Replaces line breaks and control characters with spaces, and removes bidirectional controls. */
export function toSingleLine(text: string): string {
  return text
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ')
    .replaceAll(/\p{Bidi_Control}/gu, '')
    .trim();
}

/** Matches `*`, `_` or `~` at a word boundary, a backtick, or `:emoji:`. It runs in linear time. */
const FORMATTING_PATTERN = /(?<![\p{L}\p{N}])[*_~]|[*_~](?![\p{L}\p{N}])|`|:(?=[\d_+'-]*[a-z][\w+'-]*:)/iu;

/** Escapes external text so that it appears verbatim on one line, truncated to `limit` characters. */
export function escapeText(text: string, limit: number = SLACK_LIMITS.sectionText): string {
  const line = truncate(toSingleLine(text), limit);
  // mrkdwn cannot escape its format characters, so such a text is shown as code.
  return FORMATTING_PATTERN.test(line) ? formatCode(line, limit) : escapeEntities(line);
}

/** Formats external text as an inline code span, truncated to `limit` characters. */
export function formatCode(text: string, limit = 80): string {
  const line = toSingleLine(text).replaceAll('`', "'");
  return `\`${escapeEntities(truncate(line, limit) || '(no name)')}\``;
}

/** Formats an external name without markup, for notification text. */
export function formatPlainName(name: string): string {
  return escapeEntities(truncate(toSingleLine(name), 80));
}

/** Removes the code spans and date tokens from a headline, because a notification may show them as they are. */
export function toNotificationText(mrkdwn: string): string {
  return mrkdwn.replaceAll('`', '').replaceAll(/<!date\^[^|]*\|([^>]*)>/g, '$1');
}

function escapeEntities(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Formats a mention of a user or user group. Any other ID is shown as plain text. */
export function formatMention(id: string): string {
  if (/^S[A-Z0-9]+$/.test(id)) return `<!subteam^${id}>`;
  return /^[UW][A-Z0-9]+$/.test(id) ? `<@${id}>` : escapeText(id);
}

/** Formats a link to a channel. Anything other than a channel ID is shown as plain text. */
export function formatChannel(id: string): string {
  return /^[CGD][A-Z0-9]+$/.test(id) ? `<#${id}>` : escapeText(id);
}

/** Slack's limits, from the Block Kit reference. Lengths are in code points. */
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

/** Returns the length of a text in code points, which is how Slack counts. */
export function getTextLength(text: string): number {
  return text.length - (text.match(/[\u{10000}-\u{10FFFF}]/gu)?.length ?? 0);
}

/** Truncates text to `limit` code points, ending in `…`. Call it before escaping, or it may split an entity. */
export function truncate(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const codePoints = Array.from(text);
  return codePoints.length <= limit ? text : `${codePoints.slice(0, limit - 1).join('')}…`;
}

/** Slack rejects the edit of a message whose `text` is longer. It is assumed to count bytes of UTF-8. */
const MAX_FALLBACK_BYTES = 4_000;

/** Truncates a message's fallback text to Slack's limit, ending in `…`. */
export function truncateFallback(text: string): string {
  if (Buffer.byteLength(text) <= MAX_FALLBACK_BYTES) return text;
  const { read } = new TextEncoder().encodeInto(
    text,
    new Uint8Array(MAX_FALLBACK_BYTES - Buffer.byteLength('…')),
  );
  return `${text.slice(0, read)}…`;
}

/** Sentences, lines or paragraphs, some of which may be absent; see {@link compact}. */
export type TextParts = readonly (string | false | undefined)[];

/** Removes `false`, `''` and `undefined`, so that a list can contain entries like `isNew && 'It is new.'`. */
export function compact<T>(items: readonly (T | false | '' | undefined)[]): T[] {
  return items.filter((item): item is T => item !== false && item !== '' && item !== undefined);
}

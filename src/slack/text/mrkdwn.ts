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

/** Slack's limits, each with its source. Lengths are in code points. */
export const SLACK_LIMITS = {
  /**
   * Socket Mode is reported to drop a message above 20,480 bytes (slack-go/slack#1196). The rest is for the envelope.
   */
  ackPayloadBytes: 20_000,
  /** See `ModalView.title` in `@slack/types`. */
  viewTitle: 24,
  /** See `ModalView.submit` and `ModalView.close` in `@slack/types`. */
  viewButton: 24,
  /** @see https://docs.slack.dev/reference/block-kit/blocks/section-block */
  sectionText: 3000,
  /** @see https://docs.slack.dev/reference/block-kit/blocks/input-block */
  inputLabel: 2000,
  /** @see https://docs.slack.dev/reference/block-kit/blocks/input-block */
  inputHint: 2000,
  /** @see https://docs.slack.dev/reference/block-kit/block-elements/checkboxes-element */
  checkboxOptions: 10,
  /** @see https://docs.slack.dev/reference/block-kit/block-elements/select-menu-element#static_select */
  selectOptions: 100,
  /** @see https://docs.slack.dev/reference/block-kit/composition-objects/option-object */
  optionText: 75,
  /** @see https://docs.slack.dev/reference/block-kit/composition-objects/option-object */
  optionDescription: 75,
  /** @see https://docs.slack.dev/reference/block-kit/block-elements/button-element */
  buttonText: 75,
} as const;

/** Returns the length of a text in code points, which is how Slack counts. */
export function getTextLength(text: string): number {
  // JavaScript counts a code point above U+FFFF, such as most emoji, as two.
  const surrogatePairCount = text.match(/[\u{10000}-\u{10FFFF}]/gu)?.length ?? 0;
  return text.length - surrogatePairCount;
}

/** Truncates text to `limit` code points, ending in `…`. Call it before escaping, or it may split an entity. */
export function truncate(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const codePoints = Array.from(text);
  return codePoints.length <= limit ? text : `${codePoints.slice(0, limit - 1).join('')}…`;
}

/**
 * Slack rejects the edit of a message whose `text` is longer. It counts bytes of UTF-8, not characters, as measured in
 * https://github.com/openclaw/openclaw/pull/115027.
 */
const MAX_FALLBACK_BYTES = 4_000;

/** Truncates a message's fallback text to Slack's limit, ending in `…`. */
export function truncateFallback(text: string): string {
  if (Buffer.byteLength(text) <= MAX_FALLBACK_BYTES) return text;

  // The encoder stops before the first character that does not fit whole, and reports how far it has read.
  const availableBytes = new Uint8Array(MAX_FALLBACK_BYTES - Buffer.byteLength('…'));
  const { read } = new TextEncoder().encodeInto(text, availableBytes);
  return `${text.slice(0, read)}…`;
}

/** A sentence, line or paragraph that may be absent; see {@link compact}. */
export type TextPart = string | false | undefined;
export type TextParts = readonly TextPart[];

/** Removes `false`, `''` and `undefined`, so that a list can contain entries like `isNew && 'It is new.'`. */
export function compact<T>(items: readonly (T | false | '' | undefined)[]): T[] {
  return items.filter((item): item is T => item !== false && item !== '' && item !== undefined);
}

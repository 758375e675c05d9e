/** Converts Moveout's own mrkdwn to plain text, for a file. */

import { uniq } from 'es-toolkit';

const MENTION_PATTERN = /<@(\w+)>/g;
const LINK_PATTERN = /<[^|>]*\|([^>]*)>/g;
/** Matches a code span, or an asterisk that starts or ends bold text. */
const MARKUP_PATTERN = /`([^`]*)`|(?<![\p{L}\p{N}])\*|\*(?![\p{L}\p{N}])/gu;

/** Lists the ID of each user whom a text mentions, once. */
export function listMentionedUsers(mrkdwn: string): string[] {
  const ids = [...mrkdwn.matchAll(MENTION_PATTERN)].flatMap(([, id]) => id ?? []);
  return uniq(ids);
}

/**
 * Removes the markup, but not the asterisks of external text. A link becomes its label, and a mention becomes the
 * user's name or ID.
 */
export function toPlainText(mrkdwn: string, userNames: ReadonlyMap<string, string>): string {
  return mrkdwn
    .replaceAll(LINK_PATTERN, '$1')
    .replaceAll(MARKUP_PATTERN, '$1')
    .replaceAll(MENTION_PATTERN, (_, id: string) => userNames.get(id) ?? id)
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');
}

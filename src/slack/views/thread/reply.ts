import type { KnownBlock } from '@slack/types';
import type { Problem } from '../../../domain/status/problem.ts';
import type { RequestView } from '../../text/view-context.ts';

export interface Reply {
  /** In mrkdwn. */
  readonly text: string;
  /**
   * Shows `text` in a layout of its own, so whoever changes one must change both. Without them, the text is packed into as
   * few sections as possible.
   */
  readonly blocks?: readonly KnownBlock[];
  /** The text of its notification, without markup. Defaults to `text`. */
  readonly notification?: string;
  readonly topic?: ReplyTopic;
  /** The ID of the request whose summary has whatever does not fit in the packed text. */
  readonly summaryId?: string;
  /** Whether it ends with a link to the checklist, if the thread has one. */
  readonly linksToChecklist?: boolean;
  /** Whether it also appears in the channel. */
  readonly isBroadcast?: boolean;
  /** Set for an alert, which has buttons and is kept up to date. Without a problem, it is about the pause. */
  readonly alert?: { readonly view: RequestView; readonly problem?: Problem };
}

/**
 * What a reply is about. It is sent as the ID of the first block, so that a program can recognize the message whatever
 * its wording.
 */
export type ReplyTopic =
  /** Reports the event with this sequence number. */
  | { readonly kind: 'event'; readonly seq: number }
  | ({ readonly kind: 'alert' } & Pick<Problem, 'migrationIndex' | 'state' | 'code'>)
  | { readonly kind: 'all-clear'; readonly migrationIndexes: readonly number[] }
  | { readonly kind: 'proxy-procedure' | 'proxy-move-out' | 'proxy-withdrawal' }
  | { readonly kind: 'pause' | 'unapproved-result' | 'progress' | 'checklist' | 'daily-reminder' };

/** Follows the count of the lines that do not fit in a reply about the request with this ID. */
export function formatSummaryHint(requestId: string): string {
  return `. Run \`/moveout history ${requestId}\` for all.`;
}

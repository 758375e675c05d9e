/** Alerts about what goes wrong with a cluster after its migration has ended. Before the end, that is a stall. */

import type { FollowUpRef } from '../../domain/follow-up/follow-up.ts';
import { getResultKey } from '../../domain/follow-up/unapproved-results.ts';
import type { Cursor } from '../../ports/storage.ts';
import { formatManagedTwiceEnd, formatResultAlert, groupFollowUps } from '../text/follow-ups.ts';
import type { RequestView } from '../text/view-context.ts';
import type { Reply } from '../views/thread/reply.ts';
import { formatOperatorMentions } from '../views/thread/timeline.ts';

/** Plans one mention for each new result that no one approved, and an all-clear once only one of two OCPs manages a cluster. */
export function planResultAlerts(
  view: RequestView,
  { alertedResults = [] }: Cursor,
  admins: readonly string[],
): { readonly replies: readonly Reply[]; readonly cursor: Pick<Cursor, 'alertedResults'> } {
  const { unapprovedResults: open, clusters } = view.status;
  const wasAlerted = (result: FollowUpRef) => alertedResults.includes(getResultKey(result));
  const replies = groupFollowUps(open.filter((result) => !wasAlerted(result))).map((group) =>
    formatResultAlert(group, view, formatOperatorMentions(view, admins)),
  );
  const recovered = clusters.filter(
    ({ key, management }) =>
      wasAlerted({ kind: 'managed-twice', cluster: key }) &&
      'ocps' in management &&
      management.ocps.length === 1,
  );
  if (recovered.length > 0)
    replies.unshift({
      text: formatManagedTwiceEnd(recovered),
      topic: { kind: 'managed-once' },
      isBroadcast: true,
    });
  return { replies, cursor: { alertedResults: open.length > 0 ? open.map(getResultKey) : undefined } };
}

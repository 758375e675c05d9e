/** Alerts about clusters that two OCPs manage after their migration has ended. Before the end, that is a stall. */

import type { Cursor } from '../../ports/storage.ts';
import { formatManagedTwiceAlert, formatManagedTwiceEnd } from '../messages/follow-ups.ts';
import type { Reply } from '../messages/reply.ts';
import { formatOperatorMentions } from '../messages/timeline.ts';
import type { RequestView } from '../messages/view-context.ts';

/** Plans one mention when two OCPs are found to manage a cluster, and an all-clear when only one does again. */
export function planManagedTwiceReplies(
  view: RequestView,
  { managedTwice: alerted = [] }: Cursor,
  admins: readonly string[],
): { readonly replies: readonly Reply[]; readonly cursor: Pick<Cursor, 'managedTwice'> } {
  const open = view.status.followUps.filter(({ kind }) => kind === 'managed-twice');
  const found = open.filter(({ cluster }) => !alerted.includes(cluster));
  const recovered = view.status.clusters.filter(
    ({ key, management }) => alerted.includes(key) && 'ocps' in management && management.ocps.length === 1,
  );

  const replies: Reply[] = [];
  if (recovered.length > 0)
    replies.push({
      text: formatManagedTwiceEnd(recovered),
      topic: { kind: 'managed-once' },
      isBroadcast: true,
    });
  if (found.length > 0) {
    const alert = formatManagedTwiceAlert(found, view, formatOperatorMentions(view, admins));
    replies.push({ ...alert, topic: { kind: 'managed-twice' }, isBroadcast: true });
  }
  return {
    replies,
    cursor: { managedTwice: open.length > 0 ? open.map(({ cluster }) => cluster) : undefined },
  };
}

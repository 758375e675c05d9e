/** Alerts about clusters that two OCPs manage after their migration has ended. Before the end, that is a stall. */
import { type ClusterFollowUps, mayBeManagedTwice } from '../../domain/status/follow-up-status.ts';
import type { Cursor } from '../../ports/storage.ts';
import { formatManagedTwiceAlert, formatManagedTwiceEnd } from '../messages/follow-ups.ts';
import type { Reply } from '../messages/reply.ts';
import { formatOperatorMentions } from '../messages/timeline.ts';
import type { RequestView } from '../messages/view-context.ts';

/**
 * Plans one mention when two OCPs are found to manage a cluster, and an all-clear when only one does again.
 *
 * @param trackedClusters All tracked clusters, not only those of this request.
 */
export function planManagedTwiceReplies(
  view: RequestView,
  trackedClusters: readonly ClusterFollowUps[],
  {
    alertedIds = [],
    admins,
  }: { readonly alertedIds: Cursor['managedTwice']; readonly admins: readonly string[] },
): { readonly replies: readonly Reply[]; readonly cursor: Pick<Cursor, 'managedTwice'> } {
  const { id, followUps } = view.status;
  // A cluster that a later request has claimed is reported in that request's thread.
  const alerted = trackedClusters.filter(
    ({ cluster }) => cluster.request === id && alertedIds.includes(cluster.id),
  );
  const ongoing = alerted.filter(mayBeManagedTwice);
  const recovered = alerted
    .filter((entry) => !ongoing.includes(entry) && entry.ocp !== undefined)
    .map(({ cluster }) => cluster);
  const found = followUps.filter(
    ({ cluster, followUp }) => followUp.kind === 'managed-twice' && !alertedIds.includes(cluster.id),
  );

  const replies: Reply[] = [];
  if (recovered.length > 0)
    replies.push({
      text: formatManagedTwiceEnd(recovered, view),
      topic: { kind: 'managed-once' },
      isBroadcast: true,
    });
  if (found.length > 0) {
    const alert = formatManagedTwiceAlert(found, view, formatOperatorMentions(view, admins));
    replies.push({ ...alert, topic: { kind: 'managed-twice' }, isBroadcast: true });
  }
  const openIds = [...ongoing, ...found].map(({ cluster }) => cluster.id);
  return { replies, cursor: { managedTwice: openIds.length > 0 ? openIds : undefined } };
}

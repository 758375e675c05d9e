import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { listClustersWithBackupsOff } from '../../domain/status/status.ts';
import type { Cursor } from '../../ports/storage.ts';
import { formatBackupsOffAlert } from '../messages/follow-ups.ts';
import { formatOperatorMentions, type Reply } from '../messages/timeline.ts';
import type { RequestView } from '../messages/view-context.ts';

/** Longer than a night's work, and shorter than the time until the next night. */
const QUIET_PERIOD_MS = 12 * HOUR_MS;

/** Plans a mention for the first cluster in a night whose backups turn out to be off. */
export function planBackupsOffReplies(
  view: RequestView,
  reported: Cursor['backupsOff'],
): { readonly replies: readonly Reply[]; readonly cursor: Pick<Cursor, 'backupsOff'> } {
  const found = listClustersWithBackupsOff(view.status).filter((key) => !reported?.clusters.includes(key));
  if (found.length === 0) return { replies: [], cursor: {} };
  const clusters = [...(reported?.clusters ?? []), ...found];
  if (reported && Math.abs(view.now.getTime() - Date.parse(reported.mentionedAt)) < QUIET_PERIOD_MS)
    return { replies: [], cursor: { backupsOff: { ...reported, clusters } } };
  const text = formatBackupsOffAlert(view, formatOperatorMentions(view));
  return {
    replies: [{ text, topic: { kind: 'backups-off' } }],
    cursor: { backupsOff: { clusters, mentionedAt: view.now.toISOString() } },
  };
}

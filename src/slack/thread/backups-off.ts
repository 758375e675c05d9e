import { areBackupsOff } from '../../domain/follow-up/follow-up.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import type { Cursor } from '../../ports/storage.ts';
import { formatBackupsOffAlert } from '../messages/follow-ups.ts';
import type { Reply } from '../messages/reply.ts';
import { formatOperatorMentions } from '../messages/timeline.ts';
import type { RequestView } from '../messages/view-context.ts';

/** Longer than a night's work, and shorter than the time until the next night. */
const QUIET_HOURS = 12;

/** Plans a mention for a request's first cluster in a night whose backups turn out to be off. */
export function planBackupsOffReplies(
  view: RequestView,
  reported: Cursor['backupsOff'],
): { readonly replies: readonly Reply[]; readonly cursor: Pick<Cursor, 'backupsOff'> } {
  const found = view.status.followUps
    .filter(areBackupsOff)
    .map(({ cluster, scope }) => `${cluster} ${scope}`)
    .filter((key) => !reported?.strategies.includes(key));
  if (found.length === 0) return { replies: [], cursor: {} };
  const strategies = [...(reported?.strategies ?? []), ...found];
  if (reported && Math.abs(view.now.getTime() - Date.parse(reported.mentionedAt)) < QUIET_HOURS * HOUR_MS)
    return { replies: [], cursor: { backupsOff: { ...reported, strategies } } };
  const alert = formatBackupsOffAlert(view, formatOperatorMentions(view), QUIET_HOURS);
  return {
    replies: [{ ...alert, topic: { kind: 'backups-off' } }],
    cursor: { backupsOff: { strategies, mentionedAt: view.now.toISOString() } },
  };
}

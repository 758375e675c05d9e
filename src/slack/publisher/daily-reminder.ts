import { isRoutine } from '../../domain/follow-up/follow-up.ts';
import { getLastMorning } from '../../domain/schedule/calendar.ts';
import type { Cursor } from '../../ports/storage.ts';
import { formatDailyReminder } from '../text/follow-ups.ts';
import { formatMention } from '../text/mrkdwn.ts';
import type { RequestView } from '../text/view-context.ts';
import type { Reply } from '../views/thread/reply.ts';
import { formatOperatorMentions } from '../views/thread/timeline.ts';

/** Plans the report of a request's open follow-ups, once for each 09:00 (requirement 19). */
export function planDailyReminder(
  view: RequestView,
  cursor: Cursor,
  admins: readonly string[],
): { readonly replies: readonly Reply[]; readonly cursor: Pick<Cursor, 'lastMorning'> } {
  const { followUps, requestedAt, endedAt } = view.status;
  const getMorning = (time: Date) => getLastMorning(time, view.timezone).toISOString();
  const lastMorning = getMorning(view.now);
  if (lastMorning === (cursor.lastMorning ?? getMorning(new Date(requestedAt))))
    return { replies: [], cursor: {} };
  const routineMentions = endedAt === undefined ? '' : formatMention(view.spec.requester);
  const mentions = followUps.every(isRoutine) ? routineMentions : formatOperatorMentions(view, admins);
  return {
    replies: followUps.length === 0 ? [] : [formatDailyReminder(view, mentions)],
    cursor: { lastMorning },
  };
}

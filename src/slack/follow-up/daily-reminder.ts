/** At nine in the morning the thread says what its clusters still need. */

import type { MigrationRequest } from '../../domain/request/request.ts';
import { DAY_MS, getLastMorning } from '../../domain/schedule/calendar.ts';
import { formatClusterNames } from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatOperatorMentions } from '../thread/event-messages.ts';
import { formatFollowUpSummary, listRequestClusters } from './messages.ts';

/** What the thread says this morning; undefined if that is not due, or not certain yet. `isLast`: no other morning follows. */
export function getDailyReminder(
  request: MigrationRequest,
  postedAt: string,
  about: RenderContext,
  admins: readonly string[],
) {
  const { spec, endedAt = '' } = request;
  const morning = getLastMorning(about.now, about.times.calendar.timezone);
  if (morning <= new Date(postedAt)) return undefined;
  // If a later request has moved a cluster, the thread of that request reports it.
  const own = listRequestClusters(request, about);
  // An OCP has just changed what it says. Its list may be old, so wait for the second look.
  if (own.some(({ isUnconfirmed }) => isUnconfirmed)) return undefined;
  const toDo = formatFollowUpSummary(request, about).map((text) => `⚠ ${text}`);
  if (toDo.length > 0) {
    const isLate = morning.getTime() - Date.parse(endedAt) > 7 * DAY_MS;
    return {
      isLast: false,
      text: isLate ? undefined : [formatOperatorMentions(request, admins), ...toDo].join('\n'),
    };
  }
  // Moveout has not asked the OCPs since it started.
  if (own.some(({ observedAt: at }) => at === undefined)) return undefined;
  // A person finishes the move by hand, and the old OCP still has the cluster.
  if (own.some(({ cluster: kept }) => kept.handoff !== undefined && kept.locations[kept.source]))
    return { isLast: false };
  const seen = own.map(({ cluster: kept }) => kept).filter(({ externalOcp }) => externalOcp === undefined);
  const text = `✅ ${formatClusterNames(spec, seen)}: watched, and backed up as before.`;
  return { isLast: true, text: seen.length === 0 ? undefined : text };
}

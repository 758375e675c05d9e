import type { MigrationRequest } from '../../domain/request/request.ts';
import { DAY_MS, getLastMorning } from '../../domain/schedule/calendar.ts';
import { formatClusterNames } from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatOperatorMentions } from '../thread/event-messages.ts';
import { formatFollowUpSummary, listRequestClusters } from './messages.ts';

/**
 * Decides what an ended request's thread says at 09:00 about its open follow-ups.
 *
 * Returns `undefined` if no reminder is due or the observations are not reliable yet. Otherwise `text` is the
 * message to post, if any, and `isLast` ends the reminders. Open follow-ups are repeated for a week.
 */
export function getDailyReminder(
  request: MigrationRequest,
  lastCheckedAt: string,
  context: RenderContext,
  admins: readonly string[],
) {
  const { spec, endedAt = '' } = request;
  const morning = getLastMorning(context.now, context.schedulePolicy.calendar.timezone);
  if (morning <= new Date(lastCheckedAt)) return undefined;
  // A cluster that a later request has migrated is reported in that request's thread.
  const clusters = listRequestClusters(request, context);
  // An OCP's list has just changed and may be stale, so the reminder waits for a confirming observation.
  if (clusters.some(({ isUnconfirmed }) => isUnconfirmed)) return undefined;
  const warnings = formatFollowUpSummary(request, context).map((text) => `⚠ ${text}`);
  if (warnings.length > 0) {
    const isExpired = morning.getTime() - Date.parse(endedAt) > 7 * DAY_MS;
    return {
      isLast: false,
      text: isExpired ? undefined : [formatOperatorMentions(request, admins), ...warnings].join('\n'),
    };
  }
  // The OCPs have not been observed since startup.
  if (clusters.some(({ observedAt }) => observedAt === undefined)) return undefined;
  // The migration was handed off, and the source OCP still manages the cluster.
  if (clusters.some(({ cluster }) => cluster.handoff !== undefined && cluster.locations[cluster.source]))
    return { isLast: false };
  const managed = clusters
    .map(({ cluster }) => cluster)
    .filter(({ externalOcp }) => externalOcp === undefined);
  const text = `✅ ${formatClusterNames(spec, managed)}: watched, and backed up as before.`;
  return { isLast: true, text: managed.length === 0 ? undefined : text };
}

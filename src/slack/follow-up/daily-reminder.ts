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
  lastCheckedAt: string,
  context: RenderContext,
  admins: readonly string[],
) {
  const { spec, endedAt = '' } = request;
  const morning = getLastMorning(context.now, context.times.calendar.timezone);
  if (morning <= new Date(lastCheckedAt)) return undefined;
  // If a later request has moved a cluster, the thread of that request reports it.
  const clusters = listRequestClusters(request, context);
  // An OCP has just changed what it says. Its list may be old, so wait for the second look.
  if (clusters.some(({ isUnconfirmed }) => isUnconfirmed)) return undefined;
  const warnings = formatFollowUpSummary(request, context).map((text) => `⚠ ${text}`);
  if (warnings.length > 0) {
    const isExpired = morning.getTime() - Date.parse(endedAt) > 7 * DAY_MS;
    return {
      isLast: false,
      text: isExpired ? undefined : [formatOperatorMentions(request, admins), ...warnings].join('\n'),
    };
  }
  // Moveout has not asked the OCPs since it started.
  if (clusters.some(({ observedAt }) => observedAt === undefined)) return undefined;
  // A person finishes the move by hand, and the old OCP still has the cluster.
  if (clusters.some(({ cluster }) => cluster.handoff !== undefined && cluster.locations[cluster.source]))
    return { isLast: false };
  const managed = clusters
    .map(({ cluster }) => cluster)
    .filter(({ externalOcp }) => externalOcp === undefined);
  const text = `✅ ${formatClusterNames(spec, managed)}: watched, and backed up as before.`;
  return { isLast: true, text: managed.length === 0 ? undefined : text };
}

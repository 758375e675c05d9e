import { DAY_MS, getLastMorning } from '../../domain/schedule/calendar.ts';
import type { ClusterFollowUps } from '../../domain/status/follow-up-status.ts';
import {
  formatDailyReminder,
  formatFollowUpsResolved,
  formatImportReminder,
} from '../messages/follow-ups.ts';
import type { Reply } from '../messages/reply.ts';
import { formatOperatorMentions } from '../messages/timeline.ts';
import type { RequestView } from '../messages/view-context.ts';

const REMINDER_PERIOD_MS = 7 * DAY_MS;

/**
 * Decides what an ended request's thread says at 09:00 about its open follow-ups. They are repeated for a week,
 * except for a credential import, which is mentioned on the first morning only.
 *
 * @param trackedClusters All tracked clusters, not only those of this request.
 * @returns `undefined` if no reminder is due or the observations are not reliable yet. Otherwise `reply` is the
 * message to post, if any, and `isLast` ends the reminders.
 */
export function planDailyReminder(
  view: RequestView,
  trackedClusters: readonly ClusterFollowUps[],
  { lastCheckedAt, admins }: { readonly lastCheckedAt: string; readonly admins: readonly string[] },
): { readonly isLast: boolean; readonly reply?: Reply | undefined } | undefined {
  const { id, followUps, pendingBackups, credentialImports, endedAt = '' } = view.status;
  const morning = getLastMorning(view.now, view.timezone);
  if (morning <= new Date(lastCheckedAt)) return undefined;
  // A cluster that a later request has migrated is reported in that request's thread.
  const clusters = trackedClusters.filter(({ cluster }) => cluster.request === id);
  // An OCP's list has just changed and may be stale, so the reminder waits for a confirming observation.
  if (clusters.some(({ isUnconfirmed }) => isUnconfirmed)) return undefined;
  const isFirstMorning = new Date(lastCheckedAt) <= new Date(endedAt);
  const imports = isFirstMorning ? credentialImports : [];
  if (followUps.length > 0) {
    if (morning.getTime() - Date.parse(endedAt) > REMINDER_PERIOD_MS) return { isLast: false };
    return { isLast: false, reply: formatDailyReminder(view, formatOperatorMentions(view, admins), imports) };
  }
  // The OCPs have not been observed since startup.
  if (clusters.some(({ observedAt }) => observedAt === undefined)) return undefined;
  const importReminder = imports.length > 0 ? formatImportReminder(view) : undefined;
  if (pendingBackups.length > 0) return { isLast: false, reply: importReminder };
  // The migration was handed off, and the source OCP still manages the cluster.
  if (clusters.some(({ cluster }) => cluster.handoff !== undefined && cluster.locations[cluster.source]))
    return { isLast: false, reply: importReminder };
  if (importReminder !== undefined) return { isLast: true, reply: importReminder };
  const managed = clusters
    .map(({ cluster }) => cluster)
    .filter(({ externalOcp }) => externalOcp === undefined);
  return {
    isLast: true,
    reply: managed.length === 0 ? undefined : { text: formatFollowUpsResolved(managed, view) },
  };
}

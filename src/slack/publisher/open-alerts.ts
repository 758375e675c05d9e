/** Keeps the newest alert of each problem or pause as current as the card, and takes the buttons off all others. */
import { getProblemSeverity } from '../../domain/status/request-status.ts';
import type { Cursor, OpenAlert } from '../../ports/storage.ts';
import type { RequestView } from '../text/view-context.ts';
import { formatAlert, formatClosedAlert, formatReplacedAlert } from '../views/thread/alerts.ts';
import type { Reply } from '../views/thread/reply.ts';
import { formatPauseNotice } from '../views/thread/timeline.ts';
import { isSameEpisode } from './alerts.ts';
import type { Thread } from './thread.ts';

/** Describes an alert that is about to be posted. The first critical one of a problem also goes to the channel. */
export function toOpenAlert(
  { view, problem, mentions }: NonNullable<Reply['alert']>,
  alerts: readonly OpenAlert[],
): Omit<OpenAlert, 'ts'> {
  const closedText = formatClosedAlert(view, problem, mentions);
  if (problem === undefined) return { mentions, closedText, isBroadcast: false };
  const { migrationIndex, code, state } = problem;
  const isBroadcast =
    getProblemSeverity(problem, view.status) === 'critical' &&
    !alerts.some((alert) => alert.isBroadcast && isAbout(alert, problem));
  return { problem: { migrationIndex, code, state }, mentions, closedText, isBroadcast };
}

/** Edits the open alerts, and forgets those that will not change again. */
export async function syncAlerts(thread: Thread, view: RequestView): Promise<void> {
  const { alerts = [], episodes = [] } = thread.getCursor();
  const remaining: OpenAlert[] = [];
  for (const alert of alerts) {
    const isNewest = isNewestAlert(alert, alerts);
    const isOngoing = alert.problem
      ? episodes.some((episode) => isAbout(alert, episode))
      : view.status.phase === 'paused';
    // The channel must not see an alert end while its problem lasts.
    const isOpen = isOngoing && (isNewest || alert.isBroadcast);
    const current = isOpen && formatCurrentAlert(alert, view, isNewest);
    const result = await thread.edit(alert.ts, current || { text: alert.closedText });
    if (isOpen && result !== 'deleted') remaining.push(alert);
  }
  await thread.save({ alerts: remaining.length > 0 ? remaining : undefined });
}

/** Returns `undefined` while the problem is gone but may still recur. */
function formatCurrentAlert(alert: OpenAlert, view: RequestView, isNewest: boolean): Reply | undefined {
  if (alert.problem === undefined) return formatPauseNotice(view, alert.mentions);
  const problem = view.status.problems.find((candidate) => isAbout(alert, candidate));
  const format = isNewest ? formatAlert : formatReplacedAlert;
  return problem && { ...format(view, problem, alert.mentions), isBroadcast: alert.isBroadcast };
}

function isAbout({ problem }: OpenAlert, other: OpenAlert['problem']): boolean {
  return problem && other ? isSameEpisode(problem, other) : problem === other;
}

/** Whether a newer alert has taken the place of the reply `ts`. A reply that is not stored yet counts as current. */
export function isAlertReplaced(ts: string, { alerts = [] }: Cursor): boolean {
  const alert = alerts.find((candidate) => candidate.ts === ts);
  return alert === undefined ? alerts.some((other) => other.ts > ts) : !isNewestAlert(alert, alerts);
}

function isNewestAlert(alert: OpenAlert, alerts: readonly OpenAlert[]): boolean {
  return alerts.findLast((other) => isAbout(other, alert.problem)) === alert;
}

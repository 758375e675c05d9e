/** Keeps the newest alert of each problem as current as the card, and takes the buttons off all others. */
import { getProblemSeverity } from '../../domain/status/request-status.ts';
import type { Cursor, OpenAlert } from '../../ports/storage.ts';
import { formatAlert, formatClosedAlert, formatReplacedAlert } from '../messages/alerts.ts';
import type { Reply } from '../messages/reply.ts';
import type { RequestView } from '../messages/view-context.ts';
import { isSameEpisode } from './alerts.ts';
import type { Thread } from './thread.ts';

/** Describes an alert that is about to be posted. The first critical one of a problem also goes to the channel. */
export function toOpenAlert(
  { view, problem, mentions }: NonNullable<Reply['alert']>,
  alerts: readonly OpenAlert[],
): Omit<OpenAlert, 'ts'> {
  const { migrationIndex, code, state } = problem;
  const isBroadcast =
    getProblemSeverity(problem, view.status) === 'critical' &&
    !alerts.some((alert) => alert.isBroadcast && isSameEpisode(alert, problem));
  return {
    migrationIndex,
    code,
    state,
    mentions,
    record: formatClosedAlert(view, problem, mentions),
    isBroadcast,
  };
}

/** Edits the open alerts, and forgets those that will not change again. */
export async function syncAlerts(thread: Thread, view: RequestView): Promise<void> {
  const { alerts = [], episodes = [] } = thread.getCursor();
  const remaining: OpenAlert[] = [];
  for (const alert of alerts) {
    const isNewest = isNewestAlert(alert, alerts);
    // The channel must not see an alert end while its problem lasts.
    const isOpen =
      (isNewest || alert.isBroadcast) && episodes.some((episode) => isSameEpisode(episode, alert));
    const problem = isOpen && view.status.problems.find((candidate) => isSameEpisode(alert, candidate));
    const format = isNewest ? formatAlert : formatReplacedAlert;
    const result = await thread.edit(
      alert.ts,
      problem ? format(view, problem, alert.mentions) : { text: alert.record },
    );
    if (isOpen && result !== 'deleted') remaining.push(alert);
  }
  await thread.save({ alerts: remaining.length > 0 ? remaining : undefined });
}

/** Whether a newer alert has taken the place of the reply `ts`. One that is newer than all was just posted. */
export function isAlertReplaced(ts: string, { alerts = [] }: Cursor): boolean {
  const alert = alerts.find((candidate) => candidate.ts === ts);
  return alert === undefined ? alerts.some((other) => other.ts > ts) : !isNewestAlert(alert, alerts);
}

function isNewestAlert(alert: OpenAlert, alerts: readonly OpenAlert[]): boolean {
  return alerts.findLast((other) => isSameEpisode(other, alert)) === alert;
}

/** Opens an alert, repeats it, and closes it, whatever its cause. */

import { union } from 'es-toolkit';
import { isAboutLocation, isUnknown } from '../../domain/follow-up/follow-up-rules.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { WAIT_LIMIT_MINUTES } from '../../domain/status/advice.ts';
import type { ClusterStatus, RequestStatus } from '../../domain/status/status.ts';
import type { AlertState } from '../../ports/storage.ts';
import type { RequestView } from '../text/view-context.ts';
import type { AlertEnding } from '../views/thread/alerts.ts';
import { formatAllClear, formatClosedAlert } from '../views/thread/alerts.ts';
import type { Reply } from '../views/thread/reply.ts';
import type { Alert } from './alerts.ts';
import { INTERNAL_ERROR_KEY, PAUSE_KEY } from './alerts.ts';

/** How long a problem must be gone before the thread says so. One that recurs sooner mentions nobody. */
export const ALL_CLEAR_DELAY_MS = 60_000;
const FIRST_REMINDER_DELAY_MS = WAIT_LIMIT_MINUTES * 60_000;

/** What the messages of one alert should become. */
export interface AlertUpdate {
  readonly kind: 'alert';
  readonly key: string;
  /** What its newest message and its copy in the channel should say. */
  readonly content: Reply;
  /** A new message: the alert, a reminder or the all-clear. */
  readonly post?: Reply | undefined;
  /** Absent once the alert is closed. */
  readonly state?: AlertState;
}

/**
 * Whether `durationMs` has passed since the ISO 8601 `time`.
 *
 * If the clock was set back, `time` is in the future. That counts as elapsed, because early is better than never.
 */
function hasElapsed(time: string, durationMs: number, now: Date): boolean {
  const elapsedMs = now.getTime() - Date.parse(time);
  return elapsedMs < 0 || elapsedMs >= durationMs;
}

/**
 * Plans an open alert. It is posted for each new cause, after 15 minutes, and then hourly. In between, it is edited.
 *
 * @param previous What the cursor has recorded about the alert; `undefined` if it has not been posted yet.
 */
export function planOpenAlert(
  alert: Alert,
  previous: AlertState | undefined,
  { now, seq, admins }: { readonly now: Date; readonly seq: number; readonly admins: readonly string[] },
): AlertUpdate {
  const { key, summary, migrationIndexes } = alert;

  // Earlier causes are remembered, so one that goes away and comes back mentions no one again.
  const causes = union(previous?.causes ?? [], alert.causes);
  const hasNewCause = previous === undefined || causes.length > previous.causes.length;
  const needsPost = hasNewCause || (alert.needsReminders && isReminderDue(previous, now));

  // A reminder also mentions the administrators, and keeps those mentions when it is edited.
  const { postedAt, isReminder } = needsPost
    ? { postedAt: now.toISOString(), isReminder: !hasNewCause }
    : previous;
  const content = alert.format(isReminder ? admins : undefined);

  const isBroadcast = alert.isCritical === true && previous?.channelTs === undefined;
  return {
    kind: 'alert',
    key,
    content,
    post: needsPost ? { ...content, isBroadcast } : undefined,
    state: {
      ...previous,
      postedAt,
      isReminder,
      causes,
      summary,
      migrationIndexes,
      // An internal error outlasts a hand-off until the running call returns. Its alert keeps the first number, so that
      // `planClosingAlert` still finds that hand-off.
      seenSeq: key === INTERNAL_ERROR_KEY ? (previous?.seenSeq ?? seq) : seq,
      goneAt: undefined,
    },
  };
}

function isReminderDue({ postedAt, isReminder }: AlertState, now: Date): boolean {
  return hasElapsed(postedAt, isReminder ? HOUR_MS : FIRST_REMINDER_DELAY_MS, now);
}

/**
 * Plans an alert whose cause is gone. It ends with a decision, with the end of its migrations, or with an all-clear.
 */
export function planClosingAlert(key: string, state: AlertState, view: RequestView): AlertUpdate {
  const { status, now } = view;
  const { summary, migrationIndexes, goneAt = now.toISOString() } = state;
  const clusters = status.clusters.filter(({ migrationIndex }) => migrationIndexes.includes(migrationIndex));
  const close = (ending: AlertEnding): AlertUpdate => ({
    kind: 'alert',
    key,
    content: formatClosedAlert(summary, ending),
  });

  // A user has responded since the cause was last seen. That decision has its own reply, so no all-clear follows.
  const laterDecisions = status.decisions.filter(
    ({ seq, action }) => seq > state.seenSeq && action !== 'pause',
  );
  if (key === PAUSE_KEY) return close(laterDecisions.length > 0 ? 'decided' : 'unconfirmed');
  const isDecided = laterDecisions.some((decision) =>
    clusters.some((cluster) => decision.clusters.includes(cluster.key)),
  );
  if (isDecided) return close('decided');

  // An internal error's alert has no clusters. A hand-off ends it without a fix, and may leave a cluster in no OCP.
  const isHandedOff = laterDecisions.some(({ action }) => action === 'hand-off');
  if (key === INTERNAL_ERROR_KEY && isHandedOff) return close('decided');

  // A problem also disappears when its migration is given up, which is no reason for an all-clear.
  const recovered = clusters.filter(({ phase }) => phase !== 'not-migrated');
  if (clusters.length > 0 && recovered.length === 0) return close('not-migrated');

  // The all-clear waits until the problem has been gone for a while without a break. Until then, the message only
  // points to the card, and the alert keeps its state so that it can be reopened. An ended request does not wait.
  if (mayStillFail(recovered, status)) {
    return { ...close('unconfirmed'), state: { ...state, goneAt: undefined } };
  }
  if (status.endedAt === undefined && !hasElapsed(goneAt, ALL_CLEAR_DELAY_MS, now)) {
    return { ...close('unconfirmed'), state: { ...state, goneAt } };
  }

  return { ...close('resolved'), post: formatAllClear(view, recovered) };
}

/**
 * Whether a cluster has another problem or cannot be checked, or OCP has yet to answer the attempt that is under way.
 */
function mayStillFail(clusters: readonly ClusterStatus[], status: RequestStatus): boolean {
  return clusters.some(
    ({ key, phase, migrationIndex }) =>
      phase === 'setting-up-backups' ||
      status.problems.some((problem) => problem.migrationIndex === migrationIndex) ||
      status.followUps.some((followUp) => followUp.cluster === key && isUnknown(followUp)) ||
      status.unapprovedResults.some((result) => result.cluster === key && isAboutLocation(result)) ||
      (status.isAwaitingAcceptance && migrationIndex === status.activeMigrationIndex),
  );
}

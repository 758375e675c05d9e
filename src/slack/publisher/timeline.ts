/** Plans the replies that a request's thread is still missing, in order. It does no I/O. */

import { countBackups } from '../../domain/follow-up/backup-counts.ts';
import type { RequestEvent } from '../../domain/request/events.ts';
import { applyEvent, foldRequest, type MigrationRequest } from '../../domain/request/request.ts';
import type { AlertEpisode, Cursor, StoredRequest } from '../../ports/storage.ts';
import { formatBackupResult } from '../text/backups.ts';
import { compact } from '../text/mrkdwn.ts';
import type { RequestView } from '../text/view-context.ts';
import type { Reply } from '../views/thread/reply.ts';
import {
  formatFinalMessage,
  formatLatestDecision,
  formatPauseNotice,
  formatRetainedHosts,
  formatReviewRequest,
  formatScheduledStart,
} from '../views/thread/timeline.ts';
import {
  type AlertPlan,
  closeDecidedEpisode,
  planAllClears,
  planObservedAlerts,
  planReminder,
  planStallAlert,
} from './alerts.ts';
import { planDailyReminder } from './daily-reminder.ts';
import { planResultAlerts } from './unapproved-results.ts';

/** One step of a thread: replies to post, and what to record in the cursor afterward. */
export interface TimelineEntry {
  /** If set, the progress message must show this state before the replies are posted. */
  readonly progress?: RequestView | undefined;
  readonly replies: readonly Reply[];
  readonly cursor: Partial<
    Pick<Cursor, 'postedSeq' | 'episodes' | 'lastReminder' | 'alertedResults' | 'lastMorning'>
  >;
}

/** What planning needs besides the request. */
export interface TimelineContext {
  /** Returns the view of a request, which may be in an earlier state. */
  readonly createView: (request: MigrationRequest) => RequestView;
  readonly admins: readonly string[];
}

/** The events that get no reply, other than the report of the decision that caused them. */
const ROUTINE_TYPES = [
  'approved',
  'closed',
  'resumed',
  'recovery-chosen',
  'follow-ups-closed',
  'cluster-checked',
  'strategies-read',
  'strategy-updated',
  'started',
  'credentials-delivered',
  'operation-intended',
  'operation-accepted',
  'operation-deferred',
  'operation-succeeded',
  'operation-confirmed',
  'host-deletion-requested',
  'host-deletion-answered',
  'host-deletion-deferred',
  'cluster-returned',
  'hosts-deleted',
  'hosts-reappeared',
  'sightings-changed',
  'backups-awaited',
  'backups-recreated',
  'task-recovery-sent',
  'stall-cleared',
] as const;

function isRoutineEvent(
  event: RequestEvent,
): event is Extract<RequestEvent, { type: (typeof ROUTINE_TYPES)[number] }> {
  return ROUTINE_TYPES.some((type) => type === event.type);
}

/** Plans the replies for all events after the cursor, and then the alerts and all-clears that are due. */
export function planTimeline(
  { request, events }: StoredRequest,
  cursor: Cursor,
  { createView, admins }: TimelineContext,
): TimelineEntry[] {
  const entries: TimelineEntry[] = [];
  let { episodes = [] } = cursor;
  const add = (plan: AlertPlan, changes: TimelineEntry['cursor'] = {}, progress?: RequestView) => {
    episodes = plan.episodes;
    entries.push({
      progress,
      replies: plan.replies,
      cursor: { ...changes, episodes: episodes.length > 0 ? episodes : undefined },
    });
  };
  let before: MigrationRequest | undefined;
  for (const [index, event] of events.entries()) {
    if (index < cursor.postedSeq) continue;
    if (index > 0) before ??= foldRequest(request.id, events.slice(0, index));
    const time = new Date(event.at);
    // A problem may have been gone for a minute before this event, which matters if it is posted late.
    if (before && episodes.some(({ state, goneAt }) => goneAt !== undefined && state !== 'delayed'))
      add(planAllClears(createView(before), episodes, time));
    const after: MigrationRequest = before ? applyEvent(before, event) : foldRequest(request.id, [event]);
    const reportsBackups = before?.endedAt !== undefined && haveFirstBackupsFinished(before, after);
    before = after;
    const seq = index + 1;
    // Most events need no reply, and so no view, which is expensive.
    if (
      isRoutineEvent(event) &&
      event.action === undefined &&
      episodes.length === 0 &&
      after.endedAt === undefined
    ) {
      add({ replies: [], episodes }, { postedSeq: seq });
      continue;
    }
    const view = createView(after);
    if (event.type === 'recovery-chosen') episodes = closeDecidedEpisode(episodes, event.migration);
    add(planAllClears(view, episodes, time));
    const plan = planEvent(event, after, view, episodes);
    const followsProgress =
      isStall(event) || ['ended', 'scheduled'].includes(event.type) || endsRequest(event, view);
    const replies = plan.replies.map((reply): Reply => ({ topic: { kind: 'event', seq }, ...reply }));
    const backupResult = reportsBackups && formatBackupResult(view.status);
    if (backupResult) replies.push({ text: backupResult, topic: { kind: 'event', seq } });
    add({ ...plan, replies }, { postedSeq: seq }, followsProgress && replies.length > 0 ? view : undefined);
  }
  const view = createView(request);
  add(planAllClears(view, episodes, view.now));
  add(planObservedAlerts(view, episodes, admins));
  const reminder = planReminder(view, { ...cursor, episodes }, admins);
  if (reminder !== undefined) add(reminder, { lastReminder: reminder.lastReminder });
  entries.push(planResultAlerts(view, cursor, admins), planDailyReminder(view, cursor, admins));
  return entries;
}

function endsRequest(event: RequestEvent, { status }: RequestView): boolean {
  return (
    status.endedAt === event.at && event.type !== 'follow-ups-closed' && event.type !== 'cluster-checked'
  );
}

/** Whether the last pending first backup has just succeeded. */
function haveFirstBackupsFinished(before: MigrationRequest, after: MigrationRequest): boolean {
  const [earlier, current] = [countBackups(before), countBackups(after)];
  return earlier.pending > 0 && current.pending === 0 && current.succeeded > earlier.succeeded;
}

function isStall(event: RequestEvent): boolean {
  return ['operation-rejected', 'stalled', 'operation-rolled-back'].includes(event.type);
}

function planEvent(
  event: RequestEvent,
  { migrations }: MigrationRequest,
  view: RequestView,
  episodes: readonly AlertEpisode[],
): AlertPlan {
  if (endsRequest(event, view)) return { replies: [formatFinalMessage(view)], episodes };
  const replies = compact([event.action && formatLatestDecision(view), ...listEventReplies(event, view)]);
  if (!('migration' in event && isStall(event))) return { replies, episodes };
  const problem = view.status.problems.find(
    ({ migrationIndex, state }) => migrationIndex === event.migration && state !== 'delayed',
  );
  // The migration of a metadata cluster ends right after this event.
  if (problem === undefined || problem.failure?.kind === 'metadata-cluster') return { replies, episodes };
  return planStallAlert(
    view,
    episodes,
    problem,
    migrations[event.migration]?.history.stall?.isRepeat === true,
  );
}

/** Lists the replies for an event that is neither a stall nor the end. */
function listEventReplies(event: RequestEvent, view: RequestView): Reply[] {
  if (isRoutineEvent(event)) return [];
  switch (event.type) {
    case 'requested':
    case 'reminded':
      return [formatReviewRequest(view, event.type === 'reminded')];
    case 'paused':
      return event.actor === 'moveout' ? [formatPauseNotice(view)] : [];
    case 'scheduled':
      return [formatScheduledStart(view, event.migration, event.until)];
    case 'hosts-retained': {
      const { hosts, reason } = event;
      return [formatRetainedHosts(view, hosts, reason.code === 'in-use' ? [] : reason.unreadableOcps)];
    }
    case 'ended': {
      const { pauses, activeMigrationIndex } = view.status;
      const isSetback = event.outcome === 'rolled-back' || event.outcome === 'handed-off';
      const causesPause =
        pauses.some((pause) => 'migrationIndex' in pause || pause.reason === 'unapproved-result') &&
        event.outcome !== 'not-migrated';
      // A pause takes effect only once no other migration is in progress.
      const announcesPause = (isSetback || causesPause) && activeMigrationIndex === undefined;
      return announcesPause ? [formatPauseNotice(view)] : [];
    }
    // The alerts cover these.
    case 'operation-rejected':
    case 'operation-rolled-back':
    case 'stalled':
      return [];
  }
}

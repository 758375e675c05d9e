/**
 * Decides which alerts and all-clears a thread gets.
 *
 * An alert opens an episode. The episode ends with an operator's decision, with the migration's result, or
 * with an all-clear once the problem has been gone for a minute. A problem that recurs sooner mentions nobody.
 */
import { isDeepStrictEqual } from 'node:util';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { WAIT_LIMIT_MINUTES } from '../../domain/status/advice.ts';
import type { Problem } from '../../domain/status/problem.ts';
import { getProblemOcp } from '../../domain/status/problem.ts';
import { findProblemRule, isBriefOutage } from '../../domain/status/problem-rules.ts';
import { findCurrentStep } from '../../domain/status/progress-steps.ts';
import { findMainProblem, getProblemSeverity } from '../../domain/status/request-status.ts';
import {
  isManagedTwice,
  isUnmanaged,
  listMigrationClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import type { AlertEpisode, Cursor } from '../../ports/storage.ts';
import type { RequestView } from '../text/view-context.ts';
import { formatAlert, formatAllClear, formatSharedAlert } from '../views/thread/alerts.ts';
import type { Reply } from '../views/thread/reply.ts';
import { formatOperatorMentions, formatPauseNotice } from '../views/thread/timeline.ts';

/** How long a problem must be gone before the thread says so. */
export const ALL_CLEAR_DELAY_MS = 60_000;
const FIRST_REMINDER_DELAY_MS = WAIT_LIMIT_MINUTES * 60_000;
/** Migrations that are blocked in the same way within this time share one mention. */
const SHARED_ALERT_MS = 5 * 60_000;

/** Replies to post, and the open episodes after them. */
export interface AlertPlan {
  readonly replies: readonly Reply[];
  readonly episodes: readonly AlertEpisode[];
}

/** If the clock was set back, `time` is in the future. That counts as elapsed, because early is better than never. */
function hasElapsed(time: string, durationMs: number, now: Date): boolean {
  const elapsedMs = now.getTime() - Date.parse(time);
  return elapsedMs < 0 || elapsedMs >= durationMs;
}

type AlertSubject = Pick<AlertEpisode, 'migrationIndex' | 'code' | 'state'>;

/** A migration has one episode for its stalls and the watchdog, whatever the codes, and one for each other delay. */
export function isSameEpisode(episode: AlertSubject, problem: AlertSubject): boolean {
  if (problem.code === 'internal-error') return episode.code === problem.code;
  const getKind = ({ state, code }: AlertSubject) =>
    state === 'delayed' && code !== 'no-progress' ? code : 'standstill';
  return episode.migrationIndex === problem.migrationIndex && getKind(episode) === getKind(problem);
}

function recordAlert(
  episodes: readonly AlertEpisode[],
  problem: Problem,
  { status, now }: RequestView,
  notice: AlertEpisode['notice'] = 'mention',
): AlertEpisode[] {
  const { migrationIndex, code, state } = problem;
  const previous = episodes.find((episode) => isSameEpisode(episode, problem));
  const step = code === 'slow-subtask' ? findCurrentStep(status.steps[migrationIndex]) : undefined;
  const episode: AlertEpisode = {
    migrationIndex,
    code,
    state,
    ocp: getProblemOcp(problem),
    isCritical: getProblemSeverity(problem, status) === 'critical',
    notice,
    since: previous?.since ?? problem.since ?? now.toISOString(),
    alertedAt: now.toISOString(),
    slowStep: step && { kind: step.kind, position: step.subtask?.position },
  };
  return [...episodes.filter((other) => other !== previous), episode];
}

/**
 * Plans the alert for a migration that has just stalled or was just blocked.
 *
 * @param isRepeat Whether an automatic retry of a blocked migration has failed too.
 */
export function planStallAlert(
  view: RequestView,
  episodes: readonly AlertEpisode[],
  problem: Problem,
  isRepeat: boolean,
): AlertPlan {
  const episode = episodes.find((candidate) => isSameEpisode(candidate, problem));
  if (episode !== undefined && (isRepeat || isSameStall(episode, problem, view.status)))
    return { replies: [], episodes };
  const notice = chooseNotice(view.status, episodes, problem);
  const reply =
    notice === 'mention'
      ? formatAlert(view, problem, formatOperatorMentions(view))
      : formatSharedAlert(view, problem);
  return {
    replies: notice === 'none' ? [] : [reply],
    episodes: recordAlert(episodes, problem, view, notice),
  };
}

function isSameStall(episode: AlertEpisode, problem: Problem, status: RequestStatus): boolean {
  return (
    episode.code === problem.code &&
    episode.ocp === getProblemOcp(problem) &&
    !hasEscalated(episode, problem, status)
  );
}

function hasEscalated(episode: AlertEpisode, problem: Problem, status: RequestStatus): boolean {
  return !episode.isCritical && getProblemSeverity(problem, status) === 'critical';
}

/** After users were mentioned for one blocked migration, similar ones get a line, and identical ones nothing. */
function chooseNotice(
  { problems }: RequestStatus,
  episodes: readonly AlertEpisode[],
  problem: Problem,
): AlertEpisode['notice'] {
  if (problem.state !== 'blocked') return 'mention';
  const similar = problems.filter(
    (other) =>
      other !== problem &&
      other.state === 'blocked' &&
      other.code === problem.code &&
      other.failure?.kind === problem.failure?.kind &&
      Date.parse(problem.since ?? '') - Date.parse(other.since ?? '') <= SHARED_ALERT_MS &&
      episodes.some((episode) => isSameEpisode(episode, other)),
  );
  if (similar.length === 0) return 'mention';
  return similar.some(({ failure }) => isDeepStrictEqual(failure, problem.failure)) ? 'none' : 'line';
}

/** Plans the alerts that no event causes: for a delay at once and then hourly, and for a stall that has become critical. */
export function planObservedAlerts(
  view: RequestView,
  openEpisodes: readonly AlertEpisode[],
  admins: readonly string[],
): AlertPlan {
  const replies: Reply[] = [];
  let episodes = openEpisodes;
  for (const problem of view.status.problems) {
    if (problem.state === 'blocked' || isBriefOutage(problem)) continue;
    const episode = episodes.find((candidate) => isSameEpisode(candidate, problem));
    const isRepeat = episode !== undefined && !hasEscalated(episode, problem, view.status);
    // A single failed read makes a location unknown, so that alone does not repeat the alert about a stall.
    const isHarmed = listMigrationClusters(view.status, problem.migrationIndex).some(
      (cluster) => isUnmanaged(cluster) || isManagedTwice(cluster),
    );
    if (problem.state === 'stalled' && (episode === undefined || isRepeat || !isHarmed)) continue;
    if (isRepeat && !hasElapsed(episode.alertedAt, HOUR_MS, view.now)) continue;
    replies.push(formatAlert(view, problem, formatOperatorMentions(view, isRepeat ? admins : [])));
    episodes = recordAlert(episodes, problem, view);
  }
  return { replies, episodes };
}

/**
 * Plans the reminder for a request that waits for an operator: after 15 minutes, and then hourly.
 * It never follows an alert about the same problem by less than 15 minutes, however late that was posted.
 */
export function planReminder(
  view: RequestView,
  { episodes = [], lastReminder }: Pick<Cursor, 'episodes' | 'lastReminder'>,
  admins: readonly string[],
): (AlertPlan & Pick<Cursor, 'lastReminder'>) | undefined {
  const { status, now } = view;
  if (status.attentionSince === undefined) return undefined;
  const problem =
    status.phase === 'paused'
      ? undefined
      : findMainProblem({ ...status, problems: status.problems.filter(({ state }) => state !== 'delayed') });
  const episode = problem && episodes.find((candidate) => isSameEpisode(candidate, problem));
  if (episode !== undefined && !hasElapsed(episode.alertedAt, FIRST_REMINDER_DELAY_MS, now)) return undefined;
  // A stall that keeps clearing and recurring counts from its first time.
  const since = episode?.state === 'stalled' ? episode.since : status.attentionSince;
  const isDue =
    lastReminder?.since === since
      ? hasElapsed(lastReminder.at, HOUR_MS, now)
      : hasElapsed(since, FIRST_REMINDER_DELAY_MS, now);
  if (!isDue) return undefined;
  const reminder = { lastReminder: { since, at: now.toISOString() } };
  if (problem === undefined)
    return {
      ...reminder,
      episodes,
      replies: [formatPauseNotice(view, formatOperatorMentions(view, admins))],
    };
  return {
    ...reminder,
    episodes: recordAlert(episodes, problem, view),
    replies: [formatAlert(view, problem, formatOperatorMentions(view, admins))],
  };
}

/** Ends the episode that an operator's decision about a stalled or blocked migration answers. */
export function closeDecidedEpisode(
  episodes: readonly AlertEpisode[],
  migrationIndex: number,
): AlertEpisode[] {
  return episodes.filter(
    (episode) =>
      episode.migrationIndex !== migrationIndex ||
      (episode.state === 'delayed' && episode.code !== 'slow-subtask'),
  );
}

/**
 * Notes which problems are gone, and plans the all-clears that are due.
 *
 * @param time When the status applied. For an event that is posted late, this is earlier than `view.now`.
 */
export function planAllClears(
  view: RequestView,
  openEpisodes: readonly AlertEpisode[],
  time: Date,
): AlertPlan {
  const { status } = view;
  const recoveries: AlertEpisode[] = [];
  const episodes = openEpisodes.flatMap((episode): AlertEpisode[] => {
    const [cluster] = listMigrationClusters(status, episode.migrationIndex);
    const isMoveoutFault = findProblemRule(episode.code)?.fault === 'moveout';
    // These migrations have not recovered. The message or the result line for their end answers the alert.
    if (!isMoveoutFault && ['not-migrated', 'handed-off'].includes(cluster?.phase ?? '')) return [];
    if (isPresent(episode, status)) return [{ ...episode, goneAt: undefined }];
    const { goneAt = time.toISOString() } = episode;
    // The problem cannot recur after the end, and the all-clear belongs before the result.
    const hasEnded = (isMoveoutFault ? status.endedAt : cluster?.endedAt) !== undefined;
    const isSettled = Math.abs(time.getTime() - Date.parse(goneAt)) >= ALL_CLEAR_DELAY_MS;
    if (!hasEnded && !isSettled) return [{ ...episode, goneAt }];
    if (episode.notice !== 'none') recoveries.push(episode);
    return [];
  });
  const mentioned = recoveries.find(({ notice }) => notice === 'mention');
  const lines = recoveries.map(
    (recovery) =>
      formatAllClear(view, recovery, recovery === mentioned ? formatOperatorMentions(view) : '').text,
  );
  const migrations = [...new Set(recoveries.map(({ migrationIndex }) => migrationIndex))];
  const reply: Reply = { text: lines.join('\n'), topic: { kind: 'all-clear', migrations } };
  return { replies: lines.length === 0 ? [] : [reply], episodes };
}

/** Whether an episode's problem still exists, or it is too early to tell. */
function isPresent(episode: AlertEpisode, status: RequestStatus): boolean {
  const { migrationIndex, code, state, slowStep } = episode;
  if (status.problems.some((problem) => isSameEpisode(episode, problem))) return true;
  if (code === 'internal-error') return false;
  // A migration that has run into another problem has not recovered.
  if (
    status.problems.some((other) => other.migrationIndex === migrationIndex && other.code !== 'slow-subtask')
  )
    return true;
  // The attempt that is under way may still fail in the same way.
  if (status.isAwaitingAcceptance && migrationIndex === status.activeMigrationIndex) return true;
  // After a rejection, or once the migration has started, only OCP's acceptance of the move-out counts as
  // a recovery. Until then, its clusters are still queued.
  const step = findCurrentStep(status.steps[migrationIndex]);
  const isRejection = !findProblemRule(code)?.isClearedByPreflight;
  if (state === 'blocked' && (isRejection || step !== undefined))
    return listMigrationClusters(status, migrationIndex).some(({ phase }) => phase === 'queued');
  // After a restart the task is unknown at first, so only progress shows that the subtask has ended.
  if (slowStep === undefined || step?.kind !== slowStep.kind) return false;
  return step.subtask === undefined || step.subtask.position === slowStep.position;
}

/** The summary's timeline: what went wrong, and what users decided. It is a record, so it gives no advice. */

import type { MissingBackup, RequestEvent } from '../../domain/events/events.ts';
import type { ProblemCode } from '../../domain/status/problem.ts';
import { listStallRecords, type StallRecord } from '../../domain/status/stall-log.ts';
import { listMigrationClusters } from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import { sortBy } from '../../lib/sorting.ts';
import { formatDuration, formatFullTime } from './dates.ts';
import { formatDecision } from './decisions.ts';
import { formatPastFailure } from './failures.ts';
import { formatClusters, selectPlural } from './lists.ts';
import { compact } from './mrkdwn.ts';
import { describeProblem } from './problem-descriptions.ts';
import { createSubjectPhrases } from './problem-phrases.ts';
import type { RequestView } from './view-context.ts';

/** Formats a line for each stall and decision, in the order of the request's events. */
export function formatTimeline(view: RequestView, events: readonly RequestEvent[]): string[] {
  const { id, decisions } = view.status;
  const stalls = listStallRecords(id, events, view.now).map((record) => ({
    seq: record.seq,
    text: formatStallRecord(record, view),
  }));

  // The summary begins with the approvals. One retry of several blocked migrations is stored as a decision for each.
  const clicks = groupBy(
    decisions.filter(({ action }) => action !== 'approve'),
    ({ action, at, seq }) => (action === 'retry-blocked' ? at : seq),
  ).map((group) => {
    const decision = { ...group[0], clusters: group.flatMap(({ clusters }) => clusters) };
    return {
      seq: decision.seq,
      text: `${formatFullTime(decision.at, view)}: ${formatDecision(decision, view)}`,
    };
  });

  return sortBy([...stalls, ...clicks], ({ seq }) => seq).map(({ text }) => text);
}

function formatStallRecord(record: StallRecord, view: RequestView): string {
  const { migrationIndexes, count, since, until, isOngoing } = record;
  const period = (count > 1 && !isOngoing ? [since, until] : [since])
    .map((time) => formatFullTime(time, view))
    .join(' to ');

  const clusters = migrationIndexes.flatMap((index) => listMigrationClusters(view.status, index));
  const subject = `The ${selectPlural(migrationIndexes.length, 'migration', 'migrations')} of ${formatClusters(clusters, clusters.length)}`;
  return `${period}: ${subject} ${formatWait(record)}. ${formatPastProblem(record, view)}`;
}

/** The problems whose description does not name their task, because a card's next step does. */
const TASK_CODES: readonly ProblemCode[] = ['task-failed', 'host-check-failed', 'task-rolled-back'];

/** A description is in the present tense, so its label keeps it from being read as today's. */
function formatPastProblem({ problem, migrationIndexes, isVarying }: StallRecord, view: RequestView): string {
  const phrases = createSubjectPhrases(problem, view);
  const isShared = migrationIndexes.length > 1;
  const isPair = phrases.clusters.length > 1;
  const isHalfKnown = isPair && 'cluster' in problem && problem.cluster !== undefined;

  let { names } = phrases;
  if (isPair && !isHalfKnown) names = 'at least one of these clusters';
  if (isShared && !isVarying) names = 'each of these clusters';

  const description = describeProblem(problem, {
    ...phrases,
    names,
    detail: formatPastFailure(problem.failure),
    formatBackups: (missing) => phrases.formatBackups(missing.map(omitAdvice)),
  });

  const places = compact([
    (isShared ? isVarying : isHalfKnown) && phrases.names,
    TASK_CODES.includes(problem.code) && problem.task && phrases.taskLink,
  ]);
  const label = isVarying ? 'Problem the first time' : 'Problem at the time';
  return `${label}${places.length > 0 ? ` (${places.join(', ')})` : ''}: ${description.replaceAll('\n', ' ')}`;
}

/** Keeps only OCP's words of a rejected strategy's reason. They are stored in one text with any advice, in quotes. */
function omitAdvice(missing: MissingBackup): MissingBackup {
  const { state } = missing;
  if (state.kind !== 'rejected') return missing;
  const [reason = state.reason] = /OCP \S+ reported: ".*"/.exec(state.reason) ?? [];
  return { ...missing, state: { ...state, reason } };
}

/** Completes a sentence about the migrations, such as with `was blocked 3 times, for a total of 30m`. */
function formatWait({ problem, migrationIndexes, count, durationMs, isOngoing }: StallRecord): string {
  if (durationMs === undefined) return 'was interrupted';

  const duration = `${formatDuration(durationMs)}${isOngoing ? ' so far' : ''}`;
  if (migrationIndexes.length > 1) {
    return `${isOngoing ? 'have been' : 'were'} ${problem.state}, the longest for ${duration}`;
  }
  const wait = `${isOngoing ? 'has been' : 'was'} ${problem.state}`;
  return count > 1 ? `${wait} ${count} times, for a total of ${duration}` : `${wait} for ${duration}`;
}

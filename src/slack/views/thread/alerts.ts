/** The wording of the thread's alerts and all-clears. */

import { describeProblemClusters } from '../../../domain/status/advice.ts';
import type { Problem } from '../../../domain/status/problem.ts';
import { getProblemOcp } from '../../../domain/status/problem.ts';
import { getProblemSeverity } from '../../../domain/status/request-status.ts';
import { listMigrationClusters } from '../../../domain/status/status.ts';
import { formatHeadline } from '../../text/headline.ts';
import { getStatusIcon, PHASE_ICONS } from '../../text/icons.ts';
import { formatClusters } from '../../text/lists.ts';
import { compact, type TextParts } from '../../text/mrkdwn.ts';
import { formatProblem, formatProblemEnd } from '../../text/problems.ts';
import type { RequestView } from '../../text/view-context.ts';
import type { Reply } from './reply.ts';
import { formatFactLines, formatHeadlineReply } from './timeline.ts';

/** Formats an alert: the severity icon, `mentions`, a headline, the facts, the problem and the next step. */
export function formatAlert(view: RequestView, problem: Problem, mentions: string): Reply {
  const { status } = view;
  const text = formatProblem(problem, view);
  const otherBlocked = status.clusters.filter(
    ({ phase, migrationIndex }) => phase === 'blocked' && migrationIndex !== problem.migrationIndex,
  );
  const reply = formatProblemReply(view, problem, mentions, [
    ...formatFactLines(describeProblemClusters(problem, status), view),
    `*Problem:* ${text.problem}`,
    `*Next step:* ${text.nextStep}`,
    problem.state === 'blocked' &&
      otherBlocked.length > 0 &&
      `*Also blocked:* ${formatClusters(otherBlocked)}`,
  ]);
  return { ...reply, alert: { view, problem, mentions } };
}

/** Formats the line about a blocked migration that shares the alert of a similar one. */
export function formatSharedAlert(view: RequestView, problem: Problem): Reply {
  return formatProblemReply(view, problem, '', [
    `*Problem:* ${formatProblem(problem, view).problem}`,
    "The request's card has the next step and the buttons.",
  ]);
}

/** Formats an alert in the channel whose problem has a newer alert in the thread. */
export function formatReplacedAlert(view: RequestView, problem: Problem, mentions: string): Reply {
  return formatProblemReply(view, problem, mentions, [
    'This is *still open*. The newest alert in the thread has the next step and the buttons.',
  ]);
}

/** Formats what remains of an alert once it is out of date: a record without an icon or instructions. */
export function formatClosedAlert(view: RequestView, problem: Problem | undefined, mentions: string): string {
  const dated = { ...view, hasFullDates: true, consoles: {} };
  if (problem === undefined) return `*Earlier notice* for ${mentions}\n> ${formatHeadline(dated)}`;
  return [
    `*Earlier alert* for ${mentions}. The request's card has the current state.`,
    `> ${formatHeadline(focusOnProblem(dated, problem))}. ${formatProblem(problem, dated).problem}`,
  ].join('\n');
}

/** Formats the response to a click on an alert that is out of date. `cardLink` is mrkdwn. */
export function formatStaleClickNotice(view: RequestView, cardLink: string): string[] {
  return [
    'This alert is out of date, so your click had no effect. The current state is:',
    `${getStatusIcon(view.status)} *${formatHeadline(view)}*`,
    `Use the card of ${cardLink}.`,
  ];
}

function formatProblemReply(view: RequestView, problem: Problem, mentions: string, lines: TextParts): Reply {
  const { migrationIndex, state, code } = problem;
  return {
    ...formatHeadlineReply(focusOnProblem(view, problem), mentions, lines),
    topic: { kind: 'alert', migrationIndex, state, code, ocp: getProblemOcp(problem) },
  };
}

/** Narrows a view to one problem, because the request's own headline may be about another migration. */
function focusOnProblem(view: RequestView, problem: Problem): RequestView {
  const { status } = view;
  const clusters = listMigrationClusters(status, problem.migrationIndex);
  const severity = getProblemSeverity(problem, status);
  return {
    ...view,
    status: { ...status, phase: 'needs-attention', severity, clusters, problems: [problem] },
  };
}

/** A problem that was alerted and is over. */
export interface Recovery {
  readonly migrationIndex: number;
  readonly code: string;
  readonly ocp?: string | undefined;
  readonly state: Problem['state'];
}

/**
 * Formats the all-clear for a problem: what has changed, and whether the migration goes on. It gives no duration,
 * because a problem begins before its alert, and a restart forgets when.
 */
export function formatAllClear({ status }: RequestView, recovery: Recovery, mentions: string): Reply {
  const clusters = listMigrationClusters(status, recovery.migrationIndex);
  const names = formatClusters(clusters);
  const isRunning = clusters.some(({ phase }) =>
    ['moving-out', 'taking-over', 'rolling-back'].includes(phase),
  );
  const wasBlocked = recovery.state === 'blocked';
  const change = wasBlocked
    ? `The migration of ${names} is no longer blocked.`
    : formatProblemEnd(recovery, names);
  return {
    text: compact([
      PHASE_ICONS.completed,
      mentions,
      'Recovered.',
      change,
      isRunning && !wasBlocked && `The migration of ${names} continues.`,
    ]).join(' '),
  };
}

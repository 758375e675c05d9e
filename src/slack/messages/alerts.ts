/** The wording of the thread's alerts and all-clears. */
import type { Problem } from '../../domain/status/problem.ts';
import { getProblemOcp } from '../../domain/status/problem.ts';
import { getProblemSeverity } from '../../domain/status/request-status.ts';
import { listMigrationClusters } from '../../domain/status/status.ts';
import { compact } from '../blocks/mrkdwn.ts';
import { PHASE_ICONS } from './icons.ts';
import { formatClusters } from './lists.ts';
import { formatProblem, formatProblemEnd } from './problems.ts';
import type { Reply } from './reply.ts';
import { formatFactLines, formatHeadlineReply } from './timeline.ts';
import type { RequestView } from './view-context.ts';

/** Formats an alert: the severity icon, `mentions`, a headline, the facts, the problem and the next step. */
export function formatAlert(view: RequestView, problem: Problem, mentions: string): Reply {
  const { status } = view;
  const clusters = listMigrationClusters(status, problem.migrationIndex);
  const text = formatProblem(problem, view);
  // The request's own headline may be about another migration.
  const severity = getProblemSeverity(problem, status);
  const ownStatus = { ...status, phase: 'needs-attention', severity, clusters, problems: [problem] } as const;
  const otherBlocked = status.clusters.filter(
    ({ phase, migrationIndex }) => phase === 'blocked' && migrationIndex !== problem.migrationIndex,
  );
  const reply = formatHeadlineReply({ ...view, status: ownStatus }, mentions, [
    ...formatFactLines(clusters, view),
    `*Problem:* ${text.problem}`,
    text.nextStep && `*Next step:* ${text.nextStep}`,
    problem.state === 'blocked' &&
      otherBlocked.length > 0 &&
      `*Also blocked:* ${formatClusters(otherBlocked)}`,
  ]);
  const { migrationIndex, state, code } = problem;

  return { ...reply, topic: { kind: 'alert', migrationIndex, state, code, ocp: getProblemOcp(problem) } };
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

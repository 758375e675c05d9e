/** How urgent a request, its problems and its follow-ups are, and whether they page someone. */

import { type FollowUp, includesFollowUp } from '../follow-up/follow-up.ts';
import { getFollowUpRule, isRoutine } from '../follow-up/follow-up-rules.ts';
import type { Problem } from './problem.ts';
import { isBriefOutage, PROBLEMS } from './problem-rules.ts';
import { isAboutProxy } from './proxy-status.ts';
import {
  isAtRisk,
  isManagedTwice,
  isUnmanaged,
  listMigrationClusters,
  type RequestStatus,
  type Severity,
} from './status.ts';

/** Orders severities, the most urgent first. */
export const SEVERITY_RANK: Readonly<Record<Severity, number>> = {
  critical: 0,
  error: 1,
  warning: 2,
  none: 3,
};

/** Whether a problem has or may have left a cluster unmanaged, or managed twice. */
export function isEndangering(problem: Problem, status: Pick<RequestStatus, 'clusters'>): boolean {
  const clusters = listMigrationClusters(status, problem.migrationIndex);
  return (
    problem.code === 'managed-twice' ||
    problem.code === 'no-progress' ||
    clusters.some((cluster) => isUnmanaged(cluster) || isManagedTwice(cluster)) ||
    // Before a stall, the watchdog decides when an unknown location has lasted too long.
    (problem.state === 'stalled' && clusters.some(isAtRisk))
  );
}

/** Returns how urgent a problem is. It is critical if someone must act now. */
export function getProblemSeverity(problem: Problem, status: Pick<RequestStatus, 'clusters'>): Severity {
  const { isUrgent, fault } = PROBLEMS[problem.code];
  // OCP finishes a move-out even while Moveout is unable to follow it with the takeover.
  const isUnattended = fault === 'moveout' && status.clusters.some(({ phase }) => phase === 'moving-out');
  if (isUrgent || isUnattended || isEndangering(problem, status)) return 'critical';
  return isBriefOutage(problem) || problem.code === 'slow-subtask' ? 'warning' : 'error';
}

/**
 * Returns the problem that a request waits for.
 * A blocked migration is that problem only if nothing else in the request can proceed.
 */
export function findMainProblem({
  phase,
  problems,
}: Pick<RequestStatus, 'phase' | 'problems'>): Problem | undefined {
  return (
    problems.find(({ state }) => state !== 'blocked') ??
    (phase === 'needs-attention' ? problems[0] : undefined)
  );
}

/** Returns the main problem, unless a cluster's follow-up is more severe. */
export function findHeadlineProblem(status: RequestStatus): Problem | undefined {
  const problem = findMainProblem(status);
  if (problem === undefined || getProblemSeverity(problem, status) === 'critical') return problem;

  // An OBProxy's takeover waits for its clusters, so their problem remains the thing to fix.
  const followUps = status.followUps.filter((followUp) => !isAboutProxy(followUp));
  return listUrgentFollowUps({ ...status, followUps }).length > 0 ? undefined : problem;
}

/** Whether a request pages because it cannot go on. Its unapproved results page in their own right. */
export function isRequestAlerting({
  attentionSince,
  problems,
}: Pick<RequestStatus, 'attentionSince' | 'problems'>): boolean {
  const hasLastingDelay = problems.some((problem) => problem.state === 'delayed' && !isBriefOutage(problem));
  return attentionSince !== undefined || hasLastingDelay;
}

/** Lists the follow-ups that matter more than the request's progress, whether or not they page. */
export function listUrgentFollowUps(status: Pick<RequestStatus, 'followUps' | 'target'>): FollowUp[] {
  return status.followUps.filter((followUp) => getFollowUpRule(followUp, status).urgency === 'critical');
}

type FollowUpStatus = Pick<
  RequestStatus,
  'followUps' | 'target' | 'unapprovedResults' | 'attentionSince' | 'problems'
>;

/**
 * Returns the severity of the most urgent follow-up. Only what pages is critical. For example, a cluster that an
 * operator has chosen to take over manually is a warning, unless its request pages.
 */
export function getFollowUpSeverity(status: FollowUpStatus): Severity {
  const isPaging = listUrgentFollowUps(status).some(
    (followUp) => includesFollowUp(status.unapprovedResults, followUp) || isRequestAlerting(status),
  );
  if (isPaging) return 'critical';
  return status.followUps.every(isRoutine) ? 'none' : 'warning';
}

export function deriveSeverity(
  status: FollowUpStatus & Pick<RequestStatus, 'phase' | 'clusters' | 'endedAt'>,
): Severity {
  const { phase, problems, followUps, endedAt } = status;
  if (getFollowUpSeverity(status) === 'critical') return 'critical';
  const mainProblem = findMainProblem(status);
  if (mainProblem !== undefined) return getProblemSeverity(mainProblem, status);

  // An OBProxy that follows its clusters is meant to stay in the source until the request has ended.
  const dueFollowUps = followUps.filter(
    ({ kind }) => endedAt !== undefined || kind !== 'obproxy-left-behind',
  );
  const hasWarning =
    problems.length > 0 ||
    listUrgentFollowUps(status).length > 0 ||
    phase === 'incomplete' ||
    ((phase === 'paused' || endedAt !== undefined) && !dueFollowUps.every(isRoutine));
  return hasWarning ? 'warning' : 'none';
}

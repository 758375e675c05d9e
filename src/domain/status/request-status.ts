import { sortBy } from '../../lib/sorting.ts';
import { getAvailableActions } from '../actions/actions.ts';
import { createVersionToken } from '../actions/decision.ts';
import { listBackupRemedies } from '../backup/backup-remedy.ts';
import type { ActionKind, PauseCause } from '../events/events.ts';
import { countBackups } from '../follow-up/backup-counts.ts';
import { type FollowUp, includesFollowUp } from '../follow-up/follow-up.ts';
import { getFollowUpRule, isRoutine } from '../follow-up/follow-up-rules.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import { listClustersInSource } from '../follow-up/proxy-follow-ups.ts';
import { hasSucceeded } from '../migration/migration.ts';
import { isCanaryPending } from '../request/canary.ts';
import {
  countMissingApprovals,
  findActiveMigrationIndex,
  hasEnded,
  type MigrationRequest,
} from '../request/request.ts';
import { selectNextMigration } from '../request/sequencing.ts';
import { listUnapprovedResults } from '../request/unapproved-results.ts';
import { getApprovalDeadline } from '../schedule/deadlines.ts';
import { estimateSchedule } from '../schedule/estimate.ts';
import { getNextStartTime } from '../schedule/start-time.ts';
import { listClusterStatuses, listRequestableClusters } from './cluster-status.ts';
import { listManualSteps } from './manual-steps.ts';
import type { RequestObservations, StatusContext } from './observations.ts';
import { findStall, listMigrationProblems, type Problem } from './problem.ts';
import { isBriefOutage, isRetriedAutomatically, PROBLEMS } from './problem-rules.ts';
import { listProgressSteps } from './progress-steps.ts';
import { isAboutProxy, listClusterResults } from './proxy-status.ts';
import { deriveRecoveryStatus, isOverride } from './recovery-status.ts';
import {
  type ClusterStatus,
  type Estimate,
  findActiveStall,
  isAtRisk,
  isManagedTwice,
  isUnmanaged,
  listMigrationClusters,
  type Pause,
  type RequestPhase,
  type RequestStatus,
  type Severity,
} from './status.ts';

/** Derives where a request stands. Every view, the health check and the metrics use this one result. */
export function deriveRequestStatus(
  request: MigrationRequest,
  observations: RequestObservations,
  context: StatusContext,
): RequestStatus {
  const { id, spec, migrations, requestedAt, endedAt, approvals, closed } = request;
  const clusters = listClusterStatuses(request, observations);
  const problems = listProblems(request, observations, clusters, context.now);
  const startsAt = findFutureStart(request, context);
  const phase = deriveRequestPhase(request, clusters, startsAt);
  const followUps = listFollowUps(request);
  const unapprovedResults = listUnapprovedResults(request);
  const pauses = derivePauses(request);
  const [pause] = pauses;
  const activeMigrationIndex = findActiveMigrationIndex(request);
  const actions = getAvailableActions(
    request,
    observations.migrations?.[activeMigrationIndex ?? -1]?.locations,
  );
  const recovery = deriveRecoveryStatus(request, observations);
  const safeActions = actions.filter((kind) => !isOverride(kind, { ...spec, recovery }));
  // The last observation of an ended migration is never updated.
  const isUnconfirmed = migrations.some(
    ({ outcome }, index) => outcome === undefined && observations.migrations?.[index]?.isUnconfirmed,
  );
  const attentionSince = findAttentionStart({ phase, pause, problems, unapprovedResults });

  return {
    id,
    phase,
    severity: deriveSeverity({
      phase,
      clusters,
      problems,
      followUps,
      unapprovedResults,
      attentionSince,
      endedAt,
      target: spec.target,
    }),
    source: spec.source,
    target: spec.target,
    requestedAt,
    approvedBy: approvals.map(({ user }) => user),
    decisions: request.decisions,
    recovery,
    approval: phase === 'awaiting-approval' ? deriveApproval(request, context) : undefined,
    startsAt,
    startedAt: migrations.flatMap(({ history }) => history.startedAt ?? []).toSorted()[0],
    endedAt,
    attentionSince,
    pause,
    pauses,
    isCanaryPending: isCanaryPending(request) && migrations.length > 1,
    closed,
    progress: {
      done: clusters.filter((cluster) => isAtDestination(cluster, spec)).length,
      total: clusters.length,
    },
    estimate: deriveEstimate(request, context, problems),
    activeMigrationIndex,
    isAwaitingAcceptance: migrations[activeMigrationIndex ?? -1]?.operation.kind === 'sent',
    hasTask: migrations.some(({ history }) => history.task !== undefined),
    clusters,
    requestableClusters: listRequestableClusters(spec, clusters),
    proxies: (spec.proxies ?? []).map((proxy) => ({
      ...proxy,
      check: request.proxyChecks[proxy.name],
      clustersInSource: listClustersInSource(request, proxy),
    })),
    proxyWait: request.proxyWait,
    steps: migrations.map((migration, index) =>
      listProgressSteps(spec, migration, observations.migrations?.[index] ?? {}),
    ),
    problems,
    followUps,
    backupCounts: countBackups(request),
    unapprovedResults,
    closedFollowUps: request.closedFollowUps,
    manualSteps: listManualSteps(request),
    actions: actions.map((kind) => ({ kind, versionToken: createVersionToken(request, kind) })),
    recommendedAction: isUnconfirmed
      ? undefined
      : recommendAction(safeActions, { problems, activeMigrationIndex, pause, clusters }),
  };
}

/** Whether a cluster reached its approved destination. One that was handed off must have been seen there. */
export function isAtDestination(
  { phase, management }: ClusterStatus,
  { target }: { readonly target?: string | undefined },
): boolean {
  if (phase === 'migrated' || phase === 'moved-out') return true;
  return phase === 'handed-off' && 'ocps' in management && management.ocps.join() === target;
}

function deriveRequestPhase(
  request: MigrationRequest,
  clusters: readonly ClusterStatus[],
  startsAt: string | undefined,
): RequestPhase {
  if (hasEnded(request)) return deriveFinalPhase(request, clusters);
  const next = selectNextMigration(request);
  if (next === 'approval') return 'awaiting-approval';
  if (next === 'operator') return 'needs-attention';
  if (next === 'resume') return 'paused';
  return startsAt === undefined ? 'running' : 'scheduled';
}

function deriveFinalPhase(
  { spec, closed }: MigrationRequest,
  clusters: readonly ClusterStatus[],
): RequestPhase {
  if (clusters.every((cluster) => isAtDestination(cluster, spec))) return 'completed';
  if (clusters.every(({ phase }) => phase === 'not-migrated')) return closed?.outcome ?? 'incomplete';
  return clusters.every(({ phase }) => phase === 'not-migrated' || phase === 'rolled-back')
    ? 'rolled-back'
    : 'incomplete';
}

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

function listProblems(
  request: MigrationRequest,
  { migrations = [], hasInternalError }: RequestObservations,
  clusters: readonly ClusterStatus[],
  now: Date,
): Problem[] {
  const activeIndex = findActiveMigrationIndex(request);
  const problems = request.migrations.flatMap((migration, index) =>
    // After an internal error, the timers behind the delays are no longer updated.
    listMigrationProblems(
      request.spec,
      migration,
      index,
      (!hasInternalError && migrations[index]) || {},
      now,
    ),
  );
  if (hasInternalError) {
    problems.push({
      code: 'internal-error',
      state: 'delayed',
      migrationIndex: activeIndex ?? 0,
    });
  }
  // At the same severity, a stall comes first, because it delays the whole request.
  const rank = (problem: Problem) =>
    2 * SEVERITY_RANK[getProblemSeverity(problem, { clusters })] + Number(problem.state !== 'stalled');
  // Among equals, the headline and the reminders follow the buttons.
  const activeFirst = sortBy(problems, ({ migrationIndex }) => Number(migrationIndex !== activeIndex));
  return sortBy(sortBy(activeFirst, rank), (problem) => Number(!isEndangering(problem, { clusters })));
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

function deriveSeverity(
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

function deriveApproval(
  request: MigrationRequest,
  { approvalTtlMs }: StatusContext,
): RequestStatus['approval'] {
  const deadline = getApprovalDeadline(request, approvalTtlMs);
  return { missing: countMissingApprovals(request), expiresAt: deadline.toISOString() };
}

/** For a request that awaits approval or is paused, this assumes that it is approved or resumed now. */
function findFutureStart(request: MigrationRequest, { now, calendar }: StatusContext): string | undefined {
  if (hasEnded(request) || findActiveMigrationIndex(request) !== undefined) return undefined;

  const at = now.toISOString();
  const approvals = request.isApproved ? request.approvals : [{ user: request.spec.requester, at }];
  const since = request.isApproved && request.paused === undefined ? request.since : at;
  const start = getNextStartTime({ spec: request.spec, approvals, since }, now, calendar);
  return start !== 'never' && start > now ? start.toISOString() : undefined;
}

const PAUSE_RANKS: Readonly<Record<Pause['reason'], number>> = {
  downtime: 0,
  'after-failure': 1,
  'unapproved-result': 2,
  'manual-first-backups': 3,
  canary: 4,
  operator: 5,
};

function derivePauses(request: MigrationRequest): Pause[] {
  // An upgrade can pause a request that still lacks an approval. That pause begins with the last one.
  if (request.paused === undefined || !request.isApproved || hasEnded(request)) return [];
  const pauses = request.paused.map((cause) => toPause(cause, request));
  return sortBy(pauses, ({ reason }) => PAUSE_RANKS[reason]);
}

function toPause(cause: PauseCause, { migrations }: MigrationRequest): Pause {
  const { at: since, by, migration: migrationIndex, downSince } = cause;
  if (cause.isUnapproved) return { reason: 'unapproved-result', since };
  if (cause.hasManualFirstBackups) return { reason: 'manual-first-backups', since };
  if (migrationIndex === undefined) {
    return by === 'moveout' ? { reason: 'downtime', since, downSince } : { reason: 'operator', since, by };
  }
  const isCanary = hasSucceeded(migrations[migrationIndex] ?? {});
  return { reason: isCanary ? 'canary' : 'after-failure', since, migrationIndex };
}

/** Whether a pause pages someone. One that a user asked for does not, and neither does one whose cause is gone. */
function isPauseAlerting({
  pause,
  unapprovedResults,
}: Pick<RequestStatus, 'pause' | 'unapprovedResults'>): boolean {
  if (pause?.reason === 'unapproved-result') return listClusterResults({ unapprovedResults }).length > 0;
  return pause?.reason === 'downtime' || pause?.reason === 'after-failure';
}

function findAttentionStart(
  status: Pick<RequestStatus, 'phase' | 'pause' | 'problems' | 'unapprovedResults'>,
): string | undefined {
  const { phase, pause, problems } = status;
  if (phase === 'paused') return isPauseAlerting(status) ? pause?.since : undefined;
  if (phase !== 'needs-attention') return undefined;
  const stall = findStall(problems);
  return (stall ?? problems.findLast(({ state }) => state === 'blocked'))?.since;
}

function deriveEstimate(
  request: MigrationRequest,
  { now, calendar }: StatusContext,
  problems: readonly Problem[],
): Estimate | undefined {
  const schedule = estimateSchedule(request, now, calendar);
  if (schedule === undefined) return undefined;
  const isRollingBack = request.migrations.some(
    ({ outcome, destination }) => !outcome && destination === 'source',
  );
  return {
    ...schedule,
    isLowerBound:
      request.paused !== undefined ||
      request.proxyWait !== undefined ||
      isCanaryPending(request) ||
      isRollingBack ||
      problems.length > 0,
  };
}

function recommendAction(
  available: readonly ActionKind[],
  status: Pick<RequestStatus, 'problems' | 'activeMigrationIndex' | 'pause' | 'clusters'>,
): ActionKind | undefined {
  const findAvailable = (kinds: readonly ActionKind[]) => kinds.find((kind) => available.includes(kind));
  const stall = findActiveStall(status);
  if (
    stall?.code === 'backups-failed' &&
    !listBackupRemedies(stall.missingBackups).includes('retry-backups')
  ) {
    return undefined;
  }
  if (stall !== undefined) return findAvailable(PROBLEMS[stall.code].recommended);
  // Only a user can tell whether the request is still wanted, or whether a bad result will recur.
  if (status.pause?.reason === 'downtime' || status.pause?.reason === 'unapproved-result') return undefined;
  // Resuming would look like the remedy for a cluster that still awaits its takeover.
  if (status.pause !== undefined && status.clusters.some(isUnmanaged)) return undefined;
  const needsRetry = status.problems.some(
    (problem) => problem.state === 'blocked' && !isRetriedAutomatically(problem),
  );
  return findAvailable(needsRetry ? ['resume', 'retry-blocked'] : ['approve', 'resume']);
}

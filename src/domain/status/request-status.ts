import { sortBy } from '../../lib/sorting.ts';
import { getAvailableActions } from '../actions/actions.ts';
import { createVersionToken } from '../actions/decision.ts';
import { listBackupRemedies } from '../backup/backup-remedy.ts';
import type { ActionKind } from '../events/events.ts';
import { countBackups } from '../follow-up/backup-counts.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import { listClustersInSource } from '../follow-up/proxy-follow-ups.ts';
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
import { derivePauses, isPauseAlerting } from './pauses.ts';
import { findStall, listMigrationProblems, type Problem } from './problem.ts';
import { isRetriedAutomatically, PROBLEMS } from './problem-rules.ts';
import { listProgressSteps } from './progress-steps.ts';
import { deriveRecoveryStatus, isOverride } from './recovery-status.ts';
import { deriveSeverity, getProblemSeverity, isEndangering, SEVERITY_RANK } from './severity.ts';
import {
  type ClusterStatus,
  type Estimate,
  findActiveStall,
  isUnmanaged,
  type RequestPhase,
  type RequestStatus,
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

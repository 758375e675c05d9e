/**
 * The status as monitoring sees it. The monitoring port is unauthenticated, so a report holds only IDs, codes,
 * cluster names and times. Each field is copied explicitly, so that a new field of the status cannot leak.
 */

import type { ClusterLocation } from '../events/events.ts';
import type { FollowUpKind } from '../events/follow-up-ref.ts';
import { includesFollowUp } from '../follow-up/follow-up.ts';
import type { Problem, ProblemCode } from './problem.ts';
import { getProblemSeverity, isRequestAlerting } from './severity.ts';
import {
  type ClusterPhase,
  type ClusterStatus,
  listMigrationClusters,
  type RequestStatus,
  type Severity,
} from './status.ts';

interface ClusterReport {
  readonly cluster: string;
  readonly phase: ClusterPhase;
  readonly location: ClusterLocation;
  readonly unmanagedSince?: string | undefined;
  readonly endedAt?: string | undefined;
}

interface ProblemReport extends Pick<Problem, 'state' | 'since'> {
  readonly code: ProblemCode;
  readonly severity: Severity;
  readonly clusters: readonly string[];
}

interface RequestReport
  extends Pick<
    RequestStatus,
    'id' | 'phase' | 'severity' | 'requestedAt' | 'startsAt' | 'attentionSince' | 'progress'
  > {
  readonly estimatedEnd?: string | undefined;
  /** Whether someone should be paged. */
  readonly isAlerting: boolean;
  readonly clusters: readonly ClusterReport[];
  readonly problems: readonly ProblemReport[];
}

/** The body of `GET /status`. The health check and the gauges are computed from it too. */
export interface StatusReport {
  /** Whether stored records could not be read, so that the lists may be incomplete. */
  readonly hasSkippedRecords: boolean;
  /** The open requests. */
  readonly requests: readonly RequestReport[];
  /** The open follow-ups of all requests, including ended ones. */
  readonly followUps: readonly {
    readonly kind: FollowUpKind;
    readonly cluster: string | undefined;
    readonly proxy: string | undefined;
    readonly request: string;
    /** Whether someone should be paged, because no one has approved or accepted this result. */
    readonly isAlerting: boolean;
  }[];
}

/** Creates the report for monitoring. An ended request is included only while it has a problem. */
export function createStatusReport(
  statuses: readonly RequestStatus[],
  hasSkippedRecords: boolean,
): StatusReport {
  const reported = statuses.filter(({ endedAt, problems }) => endedAt === undefined || problems.length > 0);
  return {
    hasSkippedRecords,
    requests: reported.map(toRequestReport),
    followUps: statuses.flatMap(listFollowUpReports),
  };
}

function listFollowUpReports({ id, followUps, unapprovedResults }: RequestStatus): StatusReport['followUps'] {
  return followUps.map((followUp) => ({
    kind: followUp.kind,
    cluster: followUp.cluster,
    proxy: followUp.proxy,
    request: id,
    isAlerting: includesFollowUp(unapprovedResults, followUp),
  }));
}

function toRequestReport(status: RequestStatus): RequestReport {
  const { id, phase, severity, requestedAt, startsAt, attentionSince, progress, estimate, problems } = status;
  return {
    id,
    phase,
    severity,
    isAlerting: isRequestAlerting(status),
    requestedAt,
    startsAt,
    attentionSince,
    estimatedEnd: estimate?.endsAt,
    progress,
    clusters: status.clusters.map((cluster) => ({
      cluster: cluster.key,
      phase: cluster.phase,
      location: toLocation(cluster, status),
      unmanagedSince: cluster.management.kind === 'unmanaged' ? cluster.management.since : undefined,
      endedAt: cluster.endedAt,
    })),
    problems: problems.map((problem) => ({
      code: problem.code,
      state: problem.state,
      severity: getProblemSeverity(problem, status),
      since: problem.since,
      clusters: listMigrationClusters(status, problem.migrationIndex).map(({ key }) => key),
    })),
  };
}

/** Says where a cluster is by the role of its OCP, because a report holds no OCP names. */
function toLocation({ management }: ClusterStatus, { source, target }: RequestStatus): ClusterLocation {
  if (management.kind === 'unknown') return 'unknown';
  if (management.kind === 'unmanaged') return 'none';
  if (management.kind === 'elsewhere') return 'other';

  // The cluster is managed, or no longer watched. In that case, it may have been in no OCP when last seen, and where it
  // is now is unknown.
  const [ocpName, ...otherOcpNames] = management.ocps;
  if (ocpName === undefined) return 'unknown';
  if (otherOcpNames.length > 0) return 'both';
  if (ocpName === source) return 'source';
  return ocpName === target ? 'target' : 'other';
}

/** Why no OCP manages a cluster. */
type UnmanagedReason =
  /** The normal minutes between a move-out and its takeover. */
  | 'migrating'
  /** Its migration has a critical problem. */
  | 'stalled'
  /** The migration has ended, for example because it had no target. */
  | 'awaiting-takeover';

/** Counts the clusters that no OCP manages, by why that is so. */
export function countUnmanagedClusters({
  requests,
  followUps,
}: StatusReport): Record<UnmanagedReason, number> {
  let migrating = 0;
  let stalled = 0;
  for (const { clusters, problems } of requests) {
    const criticalKeys = problems
      .filter(({ severity }) => severity === 'critical')
      .flatMap((problem) => problem.clusters);
    const unmanaged = clusters.filter(
      ({ location, endedAt }) => location === 'none' && endedAt === undefined,
    );

    for (const { cluster: key } of unmanaged) {
      if (criticalKeys.includes(key)) stalled += 1;
      else migrating += 1;
    }
  }

  // After the migration, the `unmanaged` follow-ups are counted instead, because `requests` lacks most ended requests.
  const awaitingTakeover = followUps.filter(({ kind }) => kind === 'unmanaged').length;

  return { migrating, stalled, 'awaiting-takeover': awaitingTakeover };
}

import { uniqBy } from 'es-toolkit';
import type { ActionKind } from '../events/events.ts';
import type { Problem } from './problem.ts';
import { isBriefOutage, isWaitingForGroup } from './problem-rules.ts';
import { findMainProblem } from './severity.ts';
import {
  type ClusterStatus,
  isUnmanaged,
  listEndedClusters,
  listMigrationClusters,
  listWaitingClusters,
  type RequestStatus,
} from './status.ts';

/** How long an operator should wait for a problem to end by itself. The first reminder is due at the same time. */
export const WAIT_LIMIT_MINUTES = 15;

/** The actions that answer no stall, because they concern the request or a blocked migration. */
const UNRELATED_TO_STALLS: readonly ActionKind[] = ['retry-blocked', 'pause', 'cancel', 'close-follow-ups'];

/** Lists the available actions that answer a problem. The others concern the request, or another migration. */
export function listProblemActions(
  { code, state, migrationIndex }: Problem,
  status: RequestStatus,
): ActionKind[] {
  const kinds = status.actions.map(({ kind }) => kind);
  if (state === 'blocked' && code === 'request-outdated') {
    return isOnlyCancelLeft(status) ? kinds.filter((kind) => kind === 'cancel') : [];
  }
  if (state === 'blocked') return kinds.filter((kind) => kind === 'retry-blocked');

  // Moveout is still working on a delayed migration, and the recovery buttons act only on the active one.
  if (state === 'delayed' || migrationIndex !== status.activeMigrationIndex) return [];
  return kinds.filter((kind) => !UNRELATED_TO_STALLS.includes(kind));
}

/** Whether migrations are blocked, and all of them need a new request, or wait for one that does. */
export function isRetryFutile({ problems }: RequestStatus): boolean {
  const blockers = problems.filter((problem) => problem.state === 'blocked' && !isWaitingForGroup(problem));
  return blockers.length > 0 && blockers.every(({ code }) => code === 'request-outdated');
}

/** Whether no waiting migration can still start. Cancel ends them all, so it is suggested only then. */
export function isOnlyCancelLeft(status: RequestStatus): boolean {
  return isRetryFutile(status) && listWaitingClusters(status).every(({ phase }) => phase === 'blocked');
}

/**
 * Whether a hand-off may be the only way to end a move-out without a target. A source that has released its last
 * cluster lists nothing, and without having seen the task succeed, Moveout cannot tell that from a restart.
 */
export function mayNeedHandOff({ failure }: Problem, { target, recovery }: RequestStatus): boolean {
  return (
    target === undefined && recovery?.operation?.kind === 'move-out' && failure?.cause?.code === 'empty-lists'
  );
}

/** Lists a problem's clusters for display. If an OCP may have taken them over unseen, their manager is unknown. */
export function describeProblemClusters(
  { migrationIndex, code, failure }: Problem,
  status: RequestStatus,
): ClusterStatus[] {
  // An OCP that falls silent during its takeover may have finished it unseen. While a move-out is open, however, no
  // takeover has been sent yet.
  const { ocpsInDoubt = [], operation } = status.recovery ?? {};
  const isActive = migrationIndex === status.activeMigrationIndex;
  const maySilentOcpHaveThem = isActive && operation?.kind !== 'move-out' && ocpsInDoubt.length > 0;

  // Whoever moved a cluster out in a console may have taken it to an OCP that Moveout does not know.
  const mayBeTakenOver = maySilentOcpHaveThem || code === 'moved-externally';

  const cause = failure?.cause;
  return listMigrationClusters(status, migrationIndex).map((cluster) => {
    // While the source has a cluster, its location says nothing about a third OCP. Only the blocker does.
    if (cause?.code === 'managed-elsewhere' && cause.cluster === cluster.key) {
      return { ...cluster, management: { kind: 'managed', ocps: [cause.ocp, cause.manager] } };
    }

    // The checks stop at the first blocker, so that OCP may manage the rest of a pair too.
    if (cause?.code === 'managed-elsewhere' && cluster.management.kind === 'managed') {
      return { ...cluster, management: { kind: 'unknown' } };
    }
    return mayBeTakenOver && isUnmanaged(cluster) ? { ...cluster, management: { kind: 'unknown' } } : cluster;
  });
}

/**
 * Lists the clusters that lack an OCP or backups while their request is held up, for display. A migration that runs as
 * planned is about to restore both, so its clusters are left out.
 */
export function listLackingClusters(status: RequestStatus): ClusterStatus[] {
  const lastingProblems = status.problems.filter((problem) => !isBriefOutage(problem));
  const isWaitingForFix = lastingProblems.length > 0 && findMainProblem(status) !== undefined;
  if (!isWaitingForFix && status.attentionSince === undefined) return [];

  const troubled = lastingProblems.flatMap((problem) => describeProblemClusters(problem, status));
  const clusters = uniqBy([...troubled, ...listEndedClusters(status)], ({ key }) => key);
  return clusters.filter(({ lack }) => lack !== undefined);
}

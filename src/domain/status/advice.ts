/** The rules behind a problem's next step: how soon it is needed, how long to wait, and which actions answer it. */
import type { ActionKind } from '../request/events.ts';
import type { Problem } from './problem.ts';
import { isBriefOutage, PROBLEMS } from './problem-rules.ts';
import { getProblemSeverity } from './request-status.ts';
import {
  type ClusterStatus,
  findActiveStall,
  isAtRisk,
  isUnmanaged,
  listMigrationClusters,
  type RequestStatus,
} from './status.ts';

/** How long an operator should wait for a problem to end by itself. The first reminder is due at the same time. */
export const WAIT_LIMIT_MINUTES = 15;

/** When someone must act. `automatic`: no one has been alerted yet, because the outage is brief. */
export type Urgency = 'now' | 'later' | 'automatic';

/** A problem can wait only if exactly one OCP is known to manage each of its clusters. */
export function getUrgency(problem: Problem, status: RequestStatus): Urgency {
  // Another stalled migration gets its buttons only after the active one.
  const dependents =
    problem === findActiveStall(status)
      ? status.problems.filter(({ state }) => state === 'stalled')
      : [problem];
  if (dependents.some((dependent) => getProblemSeverity(dependent, status) === 'critical')) return 'now';
  if (problem.code === 'backups-failed') return 'now';
  if (isBriefOutage(problem)) return 'automatic';
  // OCP finishes a move-out even while Moveout is unable to follow it with the takeover.
  const isUnattended =
    PROBLEMS[problem.code].fault === 'moveout' && status.activeMigrationIndex !== undefined;
  return isUnattended || listMigrationClusters(status, problem.migrationIndex).some(isAtRisk)
    ? 'now'
    : 'later';
}

/** Lists the available actions that answer a problem. The others concern the request, or another migration. */
export function listProblemActions({ state, migrationIndex }: Problem, status: RequestStatus): ActionKind[] {
  const kinds = status.actions.map(({ kind }) => kind);
  if (state === 'blocked') return kinds.filter((kind) => kind === 'retry-blocked');
  if (state === 'delayed' || migrationIndex !== status.activeMigrationIndex) return [];
  return kinds.filter((kind) => !['retry-blocked', 'pause', 'cancel', 'close-follow-ups'].includes(kind));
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
  { migrationIndex, code }: Problem,
  status: RequestStatus,
): ClusterStatus[] {
  const { ocpsInDoubt = [], operation } = status.recovery ?? {};
  const isInDoubt =
    migrationIndex === status.activeMigrationIndex &&
    operation?.kind !== 'move-out' &&
    ocpsInDoubt.length > 0;
  return listMigrationClusters(status, migrationIndex).map((cluster) =>
    (isInDoubt || code === 'moved-externally') && isUnmanaged(cluster)
      ? { ...cluster, management: { kind: 'unknown' } }
      : cluster,
  );
}

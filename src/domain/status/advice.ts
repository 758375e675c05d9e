/** The rules behind a problem's next step: how soon it is needed, how long to wait, and which buttons are risky. */
import type { ActionKind } from '../request/events.ts';
import type { Problem } from './problem.ts';
import { isBriefOutage, PROBLEMS } from './problem-rules.ts';
import { getProblemSeverity } from './request-status.ts';
import { findActiveStall, isAtRisk, listMigrationClusters, type RequestStatus } from './status.ts';

/** How long an operator should wait for a problem to end by itself. The first reminder is due at the same time. */
export const WAIT_LIMIT_MINUTES = 15;

/** When someone must act. `automatic`: Moveout is retrying, and alerts if that does not help. */
export type Urgency = 'now' | 'later' | 'automatic';

/** A problem can wait only if exactly one OCP is known to manage each of its clusters. */
export function getUrgency(problem: Problem, status: RequestStatus): Urgency {
  // Another stalled migration gets its buttons only after the active one.
  const dependents =
    problem === findActiveStall(status)
      ? status.problems.filter(({ state }) => state === 'stalled')
      : [problem];
  if (dependents.some((dependent) => getProblemSeverity(dependent, status) === 'critical')) return 'now';
  if (isBriefOutage(problem)) return 'automatic';
  // OCP finishes a move-out even while Moveout is unable to follow it with the takeover.
  const isUnattended =
    PROBLEMS[problem.code].fault === 'moveout' && status.activeMigrationIndex !== undefined;
  return isUnattended || listMigrationClusters(status, problem.migrationIndex).some(isAtRisk)
    ? 'now'
    : 'later';
}

/** Whether the active migration is stalled without knowing whether a takeover has succeeded. */
export function isTakeoverInDoubt(status: RequestStatus): boolean {
  const stall = findActiveStall(status);
  if (stall === undefined || !status.recovery?.mayBeTakenOver) return false;
  return PROBLEMS[stall.code].fault === 'outage' || stall.code === 'outcome-unknown';
}

/** Whether an action would now override a check, or leave a cluster without an OCP. */
export function isOverride(kind: ActionKind, status: RequestStatus): boolean {
  if (kind === 'roll-back') return isTakeoverInDoubt(status);
  if (kind === 'roll-forward')
    return status.target === undefined || !status.recovery?.isReturning || isTakeoverInDoubt(status);
  return kind === 'take-over-anyway' || kind === 'skip' || kind === 'resend';
}

/** Lists the available actions that answer a problem. The others concern the request, or another migration. */
export function listProblemActions({ state, migrationIndex }: Problem, status: RequestStatus): ActionKind[] {
  const kinds = status.actions.map(({ kind }) => kind);
  if (state === 'blocked') return kinds.filter((kind) => kind === 'retry-blocked');
  if (state === 'delayed' || migrationIndex !== status.activeMigrationIndex) return [];
  return kinds.filter((kind) => kind !== 'retry-blocked' && kind !== 'pause' && kind !== 'cancel');
}

/** Which buttons a request has now. Who may press them is in who-may.ts. */

import { getClusterKey } from '../cluster/cluster.ts';
import { type FailedSubtask, isCredentialFailure } from '../migration/failure.ts';
import type { Migration } from '../migration/history.ts';
import { isTakenOverByOther } from '../migration/location.ts';
import {
  isPending,
  isStalledOnHosts,
  type MigrationState,
  mayHaveLeftSource,
} from '../migration/migration.ts';
import { isCanaryPending } from '../request/canary.ts';
import type { ClusterLocation, ClusterLocations, RecoveryAction } from '../request/events.ts';
import { findActiveMigration, hasEnded, type MigrationRequest } from '../request/request.ts';

/** In the order in which a card has them. */
export const ACTION_KINDS = [
  'approve',
  'reject',
  'retry',
  'roll-back',
  'roll-forward',
  /** OCP leaves out the steps that failed. */
  'skip',
  /** Those that could not begin are tried again. */
  'retry-blocked',
  'resume',
  'pause',
  /** What has not left stays where it is. */
  'cancel',
  'hand-off',
] as const;
export type ActionKind = (typeof ACTION_KINDS)[number];

/** `places`: where the clusters of the part that is on its way were last seen. */
export function getAvailableActions(
  request: MigrationRequest,
  places?: ClusterLocations,
): readonly ActionKind[] {
  const { migrations, isApproved, isClosed, isPaused } = request;
  const part = findActiveMigration(request);
  const ways = part === undefined ? [] : listRecoveryActions(part, places);
  const isVote = !isApproved && !isClosed;
  const isAnyWaiting = migrations.some(isPending);
  const can: Readonly<Record<ActionKind, boolean>> = {
    approve: isVote,
    reject: isVote,
    retry: ways.includes('retry'),
    'roll-back': ways.includes('roll-back') && !isMoveOutIrreversible(part),
    'roll-forward': ways.includes('roll-forward'),
    skip: part !== undefined && listSkippableSubtasks(part).length > 0,
    'retry-blocked': listBlockedIndexes(request).length > 0,
    resume: isAnyWaiting && isPaused && part === undefined,
    pause: isAnyWaiting && !isPaused && !isCanaryPending(request) && part !== undefined,
    cancel: isAnyWaiting,
    'hand-off': part !== undefined,
  };
  return hasEnded(request) ? [] : ACTION_KINDS.filter((kind) => can[kind]);
}

/** What can be done about a part that has stopped. Finish by Hand is always there. */
export function listRecoveryActions(
  part: MigrationState,
  places: ClusterLocations = {},
): readonly RecoveryAction[] {
  const { operation, stallReason, destination, clusters, knownLocations } = part;
  const seen = Object.entries(places).filter(([, place]) => place !== 'unknown');
  const placesNow = { ...knownLocations, ...Object.fromEntries(seen) };
  const isAny = (place: ClusterLocation) => clusters.some((cluster) => placesNow[cluster] === place);
  if (stallReason === undefined || stallReason === 'managed-twice' || isAny('both') || isAny('other'))
    return [];
  const isLeaving = operation.kind !== 'none' && operation.intent.kind === 'move-out';
  const isTaken = operation.kind !== 'none' && isTakenOverByOther(operation.intent, placesNow);
  const can: Readonly<Record<RecoveryAction, boolean>> = {
    // Not for one that left and is still listed: the list may be late.
    retry: !isTaken && !(operation.kind === 'succeeded' && isLeaving),
    // Not if a cluster may have arrived in the new OCP: then both would have it.
    'roll-back':
      destination !== 'source' &&
      mayHaveLeftSource(part) &&
      !isAny('target') &&
      operation.kind !== 'succeeded',
    // Also if the old OCP has stopped answering during the move-out: the person goes on without it.
    'roll-forward':
      (destination === 'source' && operation.kind !== 'succeeded') ||
      (isLeaving && stallReason === 'unreachable'),
  };
  return (['retry', 'roll-back', 'roll-forward'] as const).filter((way) => can[way]);
}

/** There is no way back from a move-out that OCP cannot roll back. A take-over can be aborted instead. */
function isMoveOutIrreversible(part?: Migration): boolean {
  const isFinal = part?.history.stall?.task?.prohibitRollback === true;
  return isFinal && part.operation.kind === 'task' && part.operation.intent.kind === 'move-out';
}

/** The parts that could not begin. The others go on without them. */
export function listBlockedIndexes({ migrations }: Pick<MigrationRequest, 'migrations'>): readonly number[] {
  return migrations.flatMap((part, at) => (isPending(part) && part.stallReason !== undefined ? [at] : []));
}

export function listSkippableSubtasks({ stallReason, history }: Migration): readonly FailedSubtask[] {
  const subtasks = stallReason === 'task-failed' ? (history.stall?.task?.subtasks ?? []) : [];
  return subtasks.filter(({ prohibitSkip }) => prohibitSkip !== true);
}

/** The OCP that may need new answers before it takes clusters over, and these clusters. Undefined if there is none. */
export function findTakeoverNeedingInput(kind: ActionKind, request: MigrationRequest) {
  if (kind === 'retry-blocked') {
    const held = listBlockedIndexes(request).flatMap((at) => request.migrations[at] ?? []);
    const wrong = held.filter(({ history }) => isCredentialFailure(history.stall?.failure));
    if (wrong.length === 0) return undefined;
    return { side: 'target' as const, clusterSpecs: wrong.flatMap(({ clusterSpecs }) => clusterSpecs) };
  }
  const part = findActiveMigration(request);
  if (part === undefined || !Object.values(part.knownLocations).includes('none')) return undefined;
  const goals: Partial<Record<ActionKind, Migration['destination']>> = {
    // Retry continues a failed task, which needs no passwords, and Take Over Anyway follows no rejection.
    ...(part.operation.kind === 'task' || isStalledOnHosts(part) ? {} : { retry: part.destination }),
    'roll-back': 'source',
    'roll-forward': part.approvedDestination,
  };
  const side = goals[kind] ?? 'none';
  if (side === 'none') return undefined;
  return {
    side,
    clusterSpecs: part.clusterSpecs.filter((move) => part.knownLocations[getClusterKey(move)] !== side),
  };
}

/** A request as it stands after its events: a vote, and a row of parts. */
import { formatError } from '../../lib/errors.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import { EMPTY_HISTORY, foldHistory, type Migration } from '../migration/history.ts';
import {
  createMigrationState,
  foldMigration,
  hasSucceeded,
  isInProgress,
  isPending,
  mayHaveLeftSource,
} from '../migration/migration.ts';
import { isCanaryPending } from './canary.ts';
import type {
  ClusterSpec,
  LifecycleEvent,
  MigrationEvent,
  RequestEvent,
  RequestSpec,
  StoredLifecycleEvent,
  StoredMigrationEvent,
} from './events.ts';
import { endWaitingIfClosed, type MigrationSequence, shouldPauseRequest } from './sequencing.ts';

export interface MigrationRequest extends MigrationSequence {
  readonly id: string;
  readonly seq: number;
  readonly spec: RequestSpec;
  readonly requestedAt: string;
  readonly isReminded: boolean;
  readonly approvals: readonly Readonly<{ user: string; at: string }>[];
  readonly closed?: Readonly<Omit<Extract<LifecycleEvent, { type: 'closed' }>, 'type'> & { by: string }>;
  /** By a person, or by Moveout: because a part did not arrive, or after a gap. `part`: the one after which the others wait. */
  readonly paused?:
    | Readonly<{ by: string; at: string; migration?: number; downSince?: string | undefined }>
    | undefined;
  /** From when on the next part may begin, such as the last approval or the end of the part before. */
  readonly since: string;
  readonly migrations: readonly Migration[];
  readonly endedAt?: string;
}

/** Events in an order that Moveout never writes: the data are damaged, or from another version. */
export class InvalidHistoryError extends Error {
  override readonly name = 'InvalidHistoryError';
}

export function foldRequest(id: string, events: readonly RequestEvent[]): MigrationRequest {
  const [first, ...rest] = events;
  if (first?.type !== 'requested') throw new InvalidHistoryError(`${id}: the first event is not "requested"`);
  const { at, spec } = first;
  const destination = spec.target === undefined ? 'none' : 'target';
  const migrations = spec.migrations.map((clusterSpecs) => ({
    ...createMigrationState(clusterSpecs.map(getClusterKey), destination),
    clusterSpecs,
    history: EMPTY_HISTORY,
  }));
  const vote = { isApproved: false, isPaused: false, isClosed: false, isReminded: false, approvals: [] };
  return rest.reduce(applyEvent, { id, seq: 1, spec, requestedAt: at, since: at, migrations, ...vote });
}

export function applyEvent(before: MigrationRequest, event: RequestEvent): MigrationRequest {
  const request = { ...before, seq: before.seq + 1 };
  try {
    return endIfComplete(
      'migration' in event ? applyMigrationEvent(request, event) : applyLifecycleEvent(request, event),
      event.at,
    );
  } catch (error) {
    const why = formatError(error);
    throw new InvalidHistoryError(`${before.id}: event ${request.seq} "${event.type}" cannot be (${why})`, {
      cause: error,
    });
  }
}

function endIfComplete(request: MigrationRequest, at: string): MigrationRequest {
  const migrations = endWaitingIfClosed(request.migrations, request.isClosed);
  const isOver = request.endedAt === undefined && migrations.every(({ outcome }) => outcome !== undefined);
  return { ...request, migrations, ...(isOver ? { endedAt: at } : {}) };
}

function applyLifecycleEvent(request: MigrationRequest, event: StoredLifecycleEvent): MigrationRequest {
  const { at, actor } = event;
  switch (event.type) {
    case 'requested':
      throw new Error('it was requested before');
    case 'approved': {
      const approvals = [...request.approvals, { user: actor, at }];
      const isApproved = countMissingApprovals({ ...request, approvals }) === 0;
      return { ...request, approvals, since: at, isApproved };
    }
    case 'reminded':
      return { ...request, isReminded: true };
    case 'closed':
      return { ...request, isClosed: true, closed: { ...event, by: actor } };
    case 'paused':
      return { ...request, isPaused: true, paused: { by: actor, at, downSince: event.downSince } };
    case 'resumed':
      return {
        ...request,
        isPaused: false,
        paused: undefined,
        since: at,
        migrations: request.migrations.map(resetFailures),
      };
  }
}

/** A migration that recovered during a pause gets two new hours if it fails again after Resume. */
function resetFailures(part: Migration): Migration {
  if (part.stallReason !== undefined || part.history.firstFailureAt === undefined) return part;
  return { ...part, history: { ...part.history, firstFailureAt: undefined } };
}

function applyMigrationEvent(request: MigrationRequest, event: StoredMigrationEvent): MigrationRequest {
  const was = request.migrations[event.migration];
  if (was === undefined) throw new Error(`there is no part ${event.migration}`);
  const state = foldMigration(was, event);
  const clusterSpecs = state.clusters.map((key) => getClusterSpec(was, key));
  const history = { ...was.history, ...foldHistory(was, state, event, request.seq) };
  const now: Migration = { ...state, clusterSpecs, history };
  const migrations = request.migrations.with(event.migration, now);
  // This counts as a Pause that the requester has pressed.
  const isFirst = isCanaryPending(request) && hasSucceeded(now) && migrations.some(isPending);
  const by = shouldPauseRequest(was, now) ? 'moveout' : isFirst ? request.spec.requester : undefined;
  return {
    ...request,
    migrations,
    since: releasesNextMigration(event, was) ? event.at : request.since,
    ...(by && !request.isPaused
      ? { isPaused: true, paused: { by, at: event.at, migration: event.migration } }
      : {}),
  };
}

/** Then the data may be an old copy: its clusters may have moved since, or their move was cancelled. */
export function isPausedAfterDowntime({ paused }: Pick<MigrationRequest, 'paused'>): boolean {
  return paused?.by === 'moveout' && paused.migration === undefined;
}

/** Whether this event lets the next part begin. After a part that never left, the next one keeps the time that it had. */
function releasesNextMigration({ type }: MigrationEvent, was: Migration): boolean {
  return (
    type === 'operation-rejected' ||
    type === 'recovery-chosen' ||
    (type === 'ended' && mayHaveLeftSource(was))
  );
}

export function getClusterSpec({ clusterSpecs }: Pick<Migration, 'clusterSpecs'>, key: string): ClusterSpec {
  const move = clusterSpecs.find((one) => getClusterKey(one) === key);
  if (move === undefined) throw new Error(`there is no cluster ${key}`);
  return move;
}

export function hasEnded({ endedAt }: Pick<MigrationRequest, 'endedAt'>): boolean {
  return endedAt !== undefined;
}

/** The part that has left, or is leaving, and has not ended; there is one at most. */
export function findActiveMigrationIndex({
  migrations,
}: Pick<MigrationRequest, 'migrations'>): number | undefined {
  const at = migrations.findIndex(isInProgress);
  return at < 0 ? undefined : at;
}

export function findActiveMigration(request: Pick<MigrationRequest, 'migrations'>): Migration | undefined {
  return request.migrations[findActiveMigrationIndex(request) ?? -1];
}

/** Whether its clusters may lack something: one of them has left an OCP, or people finish the move by hand. */
export function mayNeedFollowUp({ outcome, history }: Migration): boolean {
  return outcome === 'handed-off' || (outcome !== undefined && history.movedOutAt !== undefined);
}

interface ApprovalState {
  readonly spec: Pick<RequestSpec, 'requiredApprovals'>;
  readonly approvals: readonly Readonly<{ user: string; at: string }>[];
}

export function countMissingApprovals({ spec, approvals }: ApprovalState): number {
  return Math.max(0, spec.requiredApprovals - approvals.length);
}

export function hasApproved({ approvals }: Pick<ApprovalState, 'approvals'>, person: string): boolean {
  return approvals.some((approval) => approval.user === person);
}

/** A request as it stands after its events: a vote, and a row of parts. */

import { clusterKey } from './cluster.ts';
import type { Move, PartEvent, RequestEvent, StampedPart, StampedVote, Terms, VoteEvent } from './events.ts';
import { goesAlone } from './first-cluster-alone.ts';
import { pausesOthers, type Row, settled } from './next-part-and-pause.ts';
import { foldPart, hasMoved, isOnItsWay, isWaiting, mayHaveLeft, newPart } from './part.ts';
import { NO_NOTES, noted, type RequestPart } from './part-history.ts';
import { reasonOf } from './sentence.ts';
import { missingApprovals } from './vote.ts';

export interface MoveRequest extends Row {
  readonly id: string;
  readonly seq: number;
  readonly spec: Terms;
  readonly requestedAt: string;
  readonly isReminded: boolean;
  readonly approvals: readonly Readonly<{ user: string; at: string }>[];
  readonly closed?: Readonly<Omit<Extract<VoteEvent, { type: 'closed' }>, 'type'> & { by: string }>;
  /** By a person, or by Moveout: because a part did not arrive, or after a gap. `part`: the one after which the others wait. */
  readonly paused?:
    | Readonly<{ by: string; at: string; migration?: number; downSince?: string | undefined }>
    | undefined;
  /** From when on the next part may begin, such as the last approval or the end of the part before. */
  readonly since: string;
  readonly migrations: readonly RequestPart[];
  readonly endedAt?: string;
}

/** Events in an order that Moveout never writes: the data are damaged, or from another version. */
export class BrokenHistory extends Error {
  override readonly name = 'BrokenHistory';
}

export function fold(id: string, events: readonly RequestEvent[]): MoveRequest {
  const [first, ...rest] = events;
  if (first?.type !== 'requested') throw new BrokenHistory(`${id}: the first event is not "requested"`);
  const { at, spec } = first;
  const destination = spec.target === undefined ? 'none' : 'target';
  const migrations = spec.migrations.map((clusterSpecs) => ({
    ...newPart(clusterSpecs.map(clusterKey), destination),
    clusterSpecs,
    history: NO_NOTES,
  }));
  const vote = { isApproved: false, isPaused: false, isClosed: false, isReminded: false, approvals: [] };
  return rest.reduce(apply, { id, seq: 1, spec, requestedAt: at, since: at, migrations, ...vote });
}

export function apply(before: MoveRequest, event: RequestEvent): MoveRequest {
  const request = { ...before, seq: before.seq + 1 };
  try {
    return ended('migration' in event ? moved(request, event) : voted(request, event), event.at);
  } catch (error) {
    const why = reasonOf(error);
    throw new BrokenHistory(`${before.id}: event ${request.seq} "${event.type}" cannot be (${why})`, {
      cause: error,
    });
  }
}

function ended(request: MoveRequest, at: string): MoveRequest {
  const migrations = settled(request.migrations, request.isClosed);
  const isOver = request.endedAt === undefined && migrations.every(({ outcome }) => outcome !== undefined);
  return { ...request, migrations, ...(isOver ? { endedAt: at } : {}) };
}

function voted(request: MoveRequest, event: StampedVote): MoveRequest {
  const { at, actor } = event;
  switch (event.type) {
    case 'requested':
      throw new Error('it was requested before');
    case 'approved': {
      const approvals = [...request.approvals, { user: actor, at }];
      const isApproved = missingApprovals({ ...request, approvals }) === 0;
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
function resetFailures(part: RequestPart): RequestPart {
  if (part.stallReason !== undefined || part.history.firstFailureAt === undefined) return part;
  return { ...part, history: { ...part.history, firstFailureAt: undefined } };
}

function moved(request: MoveRequest, event: StampedPart): MoveRequest {
  const was = request.migrations[event.migration];
  if (was === undefined) throw new Error(`there is no part ${event.migration}`);
  const state = foldPart(was, event);
  const clusterSpecs = state.clusters.map((key) => moveIn(was, key));
  const history = { ...was.history, ...noted(was, state, event, request.seq) };
  const now: RequestPart = { ...state, clusterSpecs, history };
  const migrations = request.migrations.with(event.migration, now);
  // This counts as a Pause that the requester has pressed.
  const isFirst = goesAlone(request) && hasMoved(now) && migrations.some(isWaiting);
  const by = pausesOthers(was, now) ? 'moveout' : isFirst ? request.spec.requester : undefined;
  return {
    ...request,
    migrations,
    since: isTurnOf(event, was) ? event.at : request.since,
    ...(by && !request.isPaused
      ? { isPaused: true, paused: { by, at: event.at, migration: event.migration } }
      : {}),
  };
}

/** Then the data may be an old copy: its clusters may have moved since, or their move was cancelled. */
export function isPausedAfterGap({ paused }: Pick<MoveRequest, 'paused'>): boolean {
  return paused?.by === 'moveout' && paused.migration === undefined;
}

/** Whether this event lets the next part begin. After a part that never left, the next one keeps the time that it had. */
function isTurnOf({ type }: PartEvent, was: RequestPart): boolean {
  return (
    type === 'operation-rejected' || type === 'recovery-chosen' || (type === 'ended' && mayHaveLeft(was))
  );
}

export function moveIn({ clusterSpecs }: Pick<RequestPart, 'clusterSpecs'>, key: string): Move {
  const move = clusterSpecs.find((one) => clusterKey(one) === key);
  if (move === undefined) throw new Error(`there is no cluster ${key}`);
  return move;
}

export function hasEnded({ endedAt }: Pick<MoveRequest, 'endedAt'>): boolean {
  return endedAt !== undefined;
}

/** The part that has left, or is leaving, and has not ended; there is one at most. */
export function partOnItsWay({ migrations }: Pick<MoveRequest, 'migrations'>): number | undefined {
  const at = migrations.findIndex(isOnItsWay);
  return at < 0 ? undefined : at;
}

export function movingPart(request: Pick<MoveRequest, 'migrations'>): RequestPart | undefined {
  return request.migrations[partOnItsWay(request) ?? -1];
}

/** Whether its clusters may lack something: one of them has left an OCP, or people finish the move by hand. */
export function mayNeedSomething({ outcome, history }: RequestPart): boolean {
  return outcome === 'handed-off' || (outcome !== undefined && history.movedOutAt !== undefined);
}

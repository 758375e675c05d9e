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
  readonly terms: Terms;
  readonly requestedAt: string;
  readonly isReminded: boolean;
  readonly approvals: readonly Readonly<{ person: string; at: string }>[];
  readonly closed?: Readonly<Omit<Extract<VoteEvent, { type: 'closed' }>, 'type'> & { by: string }>;
  /** By a person, or by Moveout: because a part did not arrive, or after a gap. `part`: the one after which the others wait. */
  readonly paused?:
    | Readonly<{ by: string; at: string; part?: number; awaySince?: string | undefined }>
    | undefined;
  /** From when on the next part may begin, such as the last approval or the end of the part before. */
  readonly since: string;
  readonly parts: readonly RequestPart[];
  readonly endedAt?: string;
}

/** Events in an order that Moveout never writes: the data are damaged, or from another version. */
export class BrokenHistory extends Error {
  override readonly name = 'BrokenHistory';
}

export function fold(id: string, events: readonly RequestEvent[]): MoveRequest {
  const [first, ...rest] = events;
  if (first?.type !== 'requested') throw new BrokenHistory(`${id}: the first event is not "requested"`);
  const { at, terms } = first;
  const goal = terms.to === undefined ? 'neither' : 'new';
  const parts = terms.parts.map((moves) => ({
    ...newPart(moves.map(clusterKey), goal),
    moves,
    notes: NO_NOTES,
  }));
  const vote = { isApproved: false, isPaused: false, isClosed: false, isReminded: false, approvals: [] };
  return rest.reduce(apply, { id, seq: 1, terms, requestedAt: at, since: at, parts, ...vote });
}

export function apply(before: MoveRequest, event: RequestEvent): MoveRequest {
  const request = { ...before, seq: before.seq + 1 };
  try {
    return ended('part' in event ? moved(request, event) : voted(request, event), event.at);
  } catch (error) {
    const why = reasonOf(error);
    throw new BrokenHistory(`${before.id}: event ${request.seq} "${event.type}" cannot be (${why})`, {
      cause: error,
    });
  }
}

function ended(request: MoveRequest, at: string): MoveRequest {
  const parts = settled(request.parts, request.isClosed);
  const isOver = request.endedAt === undefined && parts.every(({ end }) => end !== undefined);
  return { ...request, parts, ...(isOver ? { endedAt: at } : {}) };
}

function voted(request: MoveRequest, event: StampedVote): MoveRequest {
  const { at, actor } = event;
  switch (event.type) {
    case 'requested':
      throw new Error('it was requested before');
    case 'approved': {
      const approvals = [...request.approvals, { person: actor, at }];
      const isApproved = missingApprovals({ ...request, approvals }) === 0;
      return { ...request, approvals, since: at, isApproved };
    }
    case 'reminded':
      return { ...request, isReminded: true };
    case 'closed':
      return { ...request, isClosed: true, closed: { ...event, by: actor } };
    case 'paused':
      return { ...request, isPaused: true, paused: { by: actor, at, awaySince: event.awaySince } };
    case 'resumed':
      return {
        ...request,
        isPaused: false,
        paused: undefined,
        since: at,
        parts: request.parts.map(resetFailures),
      };
  }
}

/** A migration that recovered during a pause gets two new hours if it fails again after Resume. */
function resetFailures(part: RequestPart): RequestPart {
  if (part.halt !== undefined || part.notes.firstFailureAt === undefined) return part;
  return { ...part, notes: { ...part.notes, firstFailureAt: undefined } };
}

function moved(request: MoveRequest, event: StampedPart): MoveRequest {
  const was = request.parts[event.part];
  if (was === undefined) throw new Error(`there is no part ${event.part}`);
  const state = foldPart(was, event);
  const moves = state.clusters.map((key) => moveIn(was, key));
  const notes = { ...was.notes, ...noted(was, state, event, request.seq) };
  const now: RequestPart = { ...state, moves, notes };
  const parts = request.parts.with(event.part, now);
  // This counts as a Pause that the requester has pressed.
  const isFirst = goesAlone(request) && hasMoved(now) && parts.some(isWaiting);
  const by = pausesOthers(was, now) ? 'moveout' : isFirst ? request.terms.requester : undefined;
  return {
    ...request,
    parts,
    since: isTurnOf(event, was) ? event.at : request.since,
    ...(by && !request.isPaused ? { isPaused: true, paused: { by, at: event.at, part: event.part } } : {}),
  };
}

/** Then the data may be an old copy: its clusters may have moved since, or their move was cancelled. */
export function isPausedAfterGap({ paused }: Pick<MoveRequest, 'paused'>): boolean {
  return paused?.by === 'moveout' && paused.part === undefined;
}

/** Whether this event lets the next part begin. After a part that never left, the next one keeps the time that it had. */
function isTurnOf({ type }: PartEvent, was: RequestPart): boolean {
  return type === 'refused' || type === 'decided' || (type === 'ended' && mayHaveLeft(was));
}

export function moveIn({ moves }: Pick<RequestPart, 'moves'>, key: string): Move {
  const move = moves.find((one) => clusterKey(one) === key);
  if (move === undefined) throw new Error(`there is no cluster ${key}`);
  return move;
}

export function hasEnded({ endedAt }: Pick<MoveRequest, 'endedAt'>): boolean {
  return endedAt !== undefined;
}

/** The part that has left, or is leaving, and has not ended; there is one at most. */
export function partOnItsWay({ parts }: Pick<MoveRequest, 'parts'>): number | undefined {
  const at = parts.findIndex(isOnItsWay);
  return at < 0 ? undefined : at;
}

export function movingPart(request: Pick<MoveRequest, 'parts'>): RequestPart | undefined {
  return request.parts[partOnItsWay(request) ?? -1];
}

/** Whether its clusters may lack something: one of them has left an OCP, or people finish the move by hand. */
export function mayNeedSomething({ end, notes }: RequestPart): boolean {
  return end === 'by hand' || (end !== undefined && notes.outAt !== undefined);
}

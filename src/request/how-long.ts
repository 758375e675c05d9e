/** How long a request takes: from what earlier moves between the same OCPs took, and the hours in which parts may begin. */
import { type Calendar, latest } from './calendar.ts';
import type { Terms } from './events.ts';
import { hasMoved, isOnItsWay } from './part.ts';
import type { RequestPart } from './part-history.ts';
import type { MoveRequest } from './request.ts';
import { beginOfNext } from './when-it-begins.ts';

/** How long one part took from one OCP to another, without the time in which it was stopped. */
export interface PastMove extends Pick<Terms, 'ocp' | 'to'> {
  readonly ms: number;
}

/** Only the last ones count: the clusters of an OCP move in the order of their size. */
const LAST_MOVES = 20;

export function pastMovesOf({ terms, parts }: Pick<MoveRequest, 'terms' | 'parts'>): readonly PastMove[] {
  return parts.filter(hasMoved).flatMap(({ notes: { begunAt, endedAt, stoppedMs } }) => {
    if (begunAt === undefined || endedAt === undefined) return [];
    return { ocp: terms.ocp, to: terms.to, ms: Date.parse(endedAt) - Date.parse(begunAt) - stoppedMs };
  });
}

/** The median of the last moves between these two OCPs; undefined if there were none. `past`: the oldest first. */
export function usualMs({ ocp, to }: Pick<Terms, 'ocp' | 'to'>, past: readonly PastMove[]) {
  const own = past.filter((one) => one.ocp === ocp && one.to === to).slice(-LAST_MOVES);
  return own.map(({ ms }) => ms).sort((a, b) => a - b)[Math.floor(own.length / 2)];
}

interface Night {
  readonly begin: Date;
  /** How many clusters arrive in it. */
  clusters: number;
}

/**
 * The nights that the parts that are left still take if each takes `ms`, as if it were approved or continued now.
 * Undefined if none is left, or if there is no time for one of them.
 */
export function nightsOf(
  { terms, parts, approvals, isApproved }: MoveRequest,
  ms: number,
  now: Date,
  times: { readonly calendar: Calendar },
) {
  const votes = isApproved ? approvals : [{ person: '', at: now.toISOString() }];
  const left = parts.filter(({ end }) => end === undefined);
  const nights: Night[] = [];
  let end = now;
  for (const part of left.toSorted((a, b) => Number(isOnItsWay(b)) - Number(isOnItsWay(a)))) {
    const since = end.toISOString();
    const begin = countsFrom(part, now) ?? beginOfNext({ terms, approvals: votes, since }, end, times);
    if (begin === 'stays') return undefined;
    const night = nights.at(-1);
    if (night === undefined || begin > end) nights.push({ begin, clusters: part.moves.length });
    else night.clusters += part.moves.length;
    end = latest(end, new Date(begin.getTime() + ms));
  }
  return nights.length === 0 ? undefined : { nights: nights as readonly Night[], end, ms: left.length * ms };
}

/** Undefined if it has not begun. One that has stopped may take the whole time again. */
function countsFrom(part: RequestPart, now: Date): Date | undefined {
  const { begunAt, stoppedMs } = part.notes;
  if (!isOnItsWay(part)) return undefined;
  return part.halt === undefined && begunAt ? new Date(Date.parse(begunAt) + stoppedMs) : now;
}

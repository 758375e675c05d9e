/** How long a request takes: from what earlier moves between the same OCPs took, and the hours in which parts may begin. */
import { type Calendar, latest } from './calendar.ts';
import type { Terms } from './events.ts';
import { hasMoved, isOnItsWay } from './part.ts';
import type { RequestPart } from './part-history.ts';
import type { MoveRequest } from './request.ts';
import { beginOfNext } from './when-it-begins.ts';

/** How long one part took from one OCP to another, without the time in which it was stopped. */
export interface PastMove extends Pick<Terms, 'source' | 'target'> {
  readonly ms: number;
}

/** Only the last ones count: the clusters of an OCP move in the order of their size. */
const LAST_MOVES = 20;

export function pastMovesOf({
  spec,
  migrations,
}: Pick<MoveRequest, 'spec' | 'migrations'>): readonly PastMove[] {
  return migrations.filter(hasMoved).flatMap(({ history: { startedAt, endedAt, stalledMs } }) => {
    if (startedAt === undefined || endedAt === undefined) return [];
    return {
      source: spec.source,
      target: spec.target,
      ms: Date.parse(endedAt) - Date.parse(startedAt) - stalledMs,
    };
  });
}

/** The median of the last moves between these two OCPs; undefined if there were none. `past`: the oldest first. */
export function usualMs({ source, target }: Pick<Terms, 'source' | 'target'>, past: readonly PastMove[]) {
  const own = past.filter((one) => one.source === source && one.target === target).slice(-LAST_MOVES);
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
  { spec, migrations, approvals, isApproved }: MoveRequest,
  ms: number,
  now: Date,
  times: { readonly calendar: Calendar },
) {
  const votes = isApproved ? approvals : [{ user: '', at: now.toISOString() }];
  const left = migrations.filter(({ outcome }) => outcome === undefined);
  const nights: Night[] = [];
  let end = now;
  for (const part of left.toSorted((a, b) => Number(isOnItsWay(b)) - Number(isOnItsWay(a)))) {
    const since = end.toISOString();
    const begin = countsFrom(part, now) ?? beginOfNext({ spec, approvals: votes, since }, end, times);
    if (begin === 'never') return undefined;
    const night = nights.at(-1);
    if (night === undefined || begin > end) nights.push({ begin, clusters: part.clusterSpecs.length });
    else night.clusters += part.clusterSpecs.length;
    end = latest(end, new Date(begin.getTime() + ms));
  }
  return nights.length === 0 ? undefined : { nights: nights as readonly Night[], end, ms: left.length * ms };
}

/** Undefined if it has not begun. One that has stopped may take the whole time again. */
function countsFrom(part: RequestPart, now: Date): Date | undefined {
  const { startedAt, stalledMs } = part.history;
  if (!isOnItsWay(part)) return undefined;
  return part.stallReason === undefined && startedAt ? new Date(Date.parse(startedAt) + stalledMs) : now;
}

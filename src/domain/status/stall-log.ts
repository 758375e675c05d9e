/**
 * The stalls and blockages that a request has had. A history keeps only the last one, so this replays the events. Only
 * the summary needs that, and so it is no part of a status.
 */

import { omit, sumBy } from 'es-toolkit';
import { groupBy } from '../../lib/grouping.ts';
import type { RequestEvent } from '../events/events.ts';
import { applyEvent, foldRequest } from '../request/request-fold.ts';
import { describeLastStall, getProblemOcp, type Problem, type ProblemCode } from './problem.ts';

/** One stall or blockage. Times are ISO 8601. */
interface Stall {
  /** The sequence number of its event. */
  readonly seq: number;
  /** How many decisions precede it. */
  readonly decisionCount: number;
  /** What was wrong at the time. It has no times of its own, so that equal problems compare as equal. */
  readonly problem: Problem;
  readonly since: string;
  /** Absent while it lasts. */
  until?: string;
  /** False if someone undid a move-out that had not failed, because the migration then ends at once. */
  readonly isHeldUp: boolean;
}

/** The stalls that one problem has caused between two decisions. `seq`, `problem` and `since` are those of the first. */
export interface StallRecord extends Pick<Stall, 'seq' | 'problem' | 'since'> {
  readonly migrationIndexes: readonly number[];
  readonly count: number;
  /** When the last one ended, or else the present time. */
  readonly until: string;
  readonly isOngoing: boolean;
  /** The longest total of any of the migrations; `undefined` if there was no wait. */
  readonly durationMs: number | undefined;
  /** Whether the later problems differ from the first in their details, such as OCP's words. */
  readonly isVarying: boolean;
}

/** If one cause has more variants than this, as when OCP names each cluster, they share one record. */
const MAX_VARIANTS = 3;

/** The problems whose description says enough without the failure's message. */
const SELF_EXPLANATORY_CODES: readonly ProblemCode[] = ['ocp-unreachable', 'hosts-unreadable'];

/** Lists the records of a request's stalls and blockages. */
export function listStallRecords(id: string, events: readonly RequestEvent[], now: Date): StallRecord[] {
  // A problem that repeats in one migration is the same problem, even if OCP words it differently each time.
  const series = groupBy(listStalls(id, events), ({ decisionCount, problem }) => [
    decisionCount,
    { ...problem, failure: omit(problem.failure ?? {}, ['detail']) },
  ]);

  // One cause can block every migration. Only blockages are merged, because the others each put a cluster at risk.
  const seriesByCause = groupBy(series, (stalls) => {
    const [{ seq, decisionCount, problem }] = stalls;
    return problem.state === 'blocked' ? [decisionCount, getCauseKey(problem), isOngoing(stalls)] : seq;
  });

  return seriesByCause.flatMap((allVariants) => {
    const variants = groupBy(allVariants, ([first]) => getVariantKey(first));
    const groups = variants.length > MAX_VARIANTS ? [allVariants] : variants;
    return groups.map((group) => toRecord(group[0][0], group.flat(), now));
  });
}

function listStalls(id: string, events: readonly RequestEvent[]): Stall[] {
  const stalls: Stall[] = [];
  const openStalls = new Map<number, Stall>();

  let request = foldRequest(id, events.slice(0, 1));
  for (const event of events.slice(1)) {
    request = applyEvent(request, event);
    const { spec, seq, decisions } = request;

    // A cancellation ends migrations without naming them, so each is looked at.
    for (const [index, migration] of request.migrations.entries()) {
      const isNew = migration.history.stall?.seq === seq;
      const isHeldUp = migration.stallReason !== undefined && migration.outcome === undefined;

      const open = openStalls.get(index);
      if (open !== undefined && (isNew || !isHeldUp)) open.until ??= event.at;

      const problem = isNew ? describeLastStall(spec, migration, index) : undefined;
      if (problem === undefined) continue;
      const stall = {
        seq,
        decisionCount: decisions.length,
        problem: toPastProblem(problem),
        since: event.at,
        isHeldUp,
      };
      stalls.push(stall);
      openStalls.set(index, stall);
    }
  }
  return stalls;
}

/** Drops a problem's times. It also drops the failure's message, which can hold advice, unless that is the only cause. */
function toPastProblem({ since, firstStallAt, retryUntil, retriedAt, ...problem }: Problem): Problem {
  const { message, ...failure } = problem.failure ?? {};
  const isExplained =
    failure.cause !== undefined ||
    failure.detail !== undefined ||
    SELF_EXPLANATORY_CODES.includes(problem.code);
  return isExplained ? { ...problem, failure } : problem;
}

function getCauseKey(problem: Problem): unknown {
  const { cause, kind, code } = problem.failure ?? {};
  return [problem.code, getProblemOcp(problem), cause?.code, kind, code];
}

/** Returns a value that is equal for problems that differ only in whose they are. */
function getVariantKey({ problem }: Stall): unknown {
  return { ...problem, migrationIndex: undefined, cluster: undefined };
}

function isOngoing(stalls: readonly Stall[]): boolean {
  return stalls.some(({ until }) => until === undefined);
}

function toRecord(first: Stall, stalls: readonly Stall[], now: Date): StallRecord {
  const getEndMs = ({ until }: Stall) => new Date(until ?? now).getTime();
  const byMigration = groupBy(stalls, ({ problem }) => problem.migrationIndex);
  const totalsMs = byMigration.map((group) =>
    sumBy(group, (stall) => getEndMs(stall) - Date.parse(stall.since)),
  );

  return {
    seq: first.seq,
    problem: first.problem,
    since: first.since,
    migrationIndexes: byMigration.map(([{ problem }]) => problem.migrationIndex),
    count: stalls.length,
    until: new Date(Math.max(...stalls.map(getEndMs))).toISOString(),
    isOngoing: isOngoing(stalls),
    isVarying: groupBy(stalls, getVariantKey).length > 1,
    durationMs: first.isHeldUp ? Math.max(...totalsMs) : undefined,
  };
}

/** How long a request takes: from what earlier moves between the same OCPs took, and the hours in which parts may begin. */

import type { Migration } from '../migration/history.ts';
import { hasSucceeded, isInProgress } from '../migration/migration.ts';
import type { RequestSpec } from '../request/events.ts';
import type { MigrationRequest } from '../request/request.ts';
import { type Calendar, maxDate } from './calendar.ts';
import { getNextStartTime } from './start-time.ts';

/** How long one part took from one OCP to another, without the time in which it was stopped. */
export interface PastMigration extends Pick<RequestSpec, 'source' | 'target'> {
  readonly ms: number;
}

/** Only the last ones count: the clusters of an OCP move in the order of their size. */
const ESTIMATE_SAMPLE_SIZE = 20;

export function listPastMigrations({
  spec,
  migrations,
}: Pick<MigrationRequest, 'spec' | 'migrations'>): readonly PastMigration[] {
  return migrations.filter(hasSucceeded).flatMap(({ history: { startedAt, endedAt, stalledMs } }) => {
    if (startedAt === undefined || endedAt === undefined) return [];
    return {
      source: spec.source,
      target: spec.target,
      ms: Date.parse(endedAt) - Date.parse(startedAt) - stalledMs,
    };
  });
}

/** The median of the last moves between these two OCPs; undefined if there were none. `past`: the oldest first. */
export function getMedianDurationMs(
  { source, target }: Pick<RequestSpec, 'source' | 'target'>,
  past: readonly PastMigration[],
) {
  const own = past
    .filter((one) => one.source === source && one.target === target)
    .slice(-ESTIMATE_SAMPLE_SIZE);
  return own.map(({ ms }) => ms).sort((a, b) => a - b)[Math.floor(own.length / 2)];
}

interface EstimatedNight {
  readonly begin: Date;
  /** How many clusters arrive in it. */
  clusters: number;
}

/**
 * The nights that the parts that are left still take if each takes `ms`, as if it were approved or continued now.
 * Undefined if none is left, or if there is no time for one of them.
 */
export function estimateSchedule(
  { spec, migrations, approvals, isApproved }: MigrationRequest,
  ms: number,
  now: Date,
  times: { readonly calendar: Calendar },
) {
  const votes = isApproved ? approvals : [{ user: '', at: now.toISOString() }];
  const left = migrations.filter(({ outcome }) => outcome === undefined);
  const nights: EstimatedNight[] = [];
  let end = now;
  for (const part of left.toSorted((a, b) => Number(isInProgress(b)) - Number(isInProgress(a)))) {
    const since = end.toISOString();
    const begin =
      getEffectiveStart(part, now) ?? getNextStartTime({ spec, approvals: votes, since }, end, times);
    if (begin === 'never') return undefined;
    const night = nights.at(-1);
    if (night === undefined || begin > end) nights.push({ begin, clusters: part.clusterSpecs.length });
    else night.clusters += part.clusterSpecs.length;
    end = maxDate(end, new Date(begin.getTime() + ms));
  }
  return nights.length === 0
    ? undefined
    : { nights: nights as readonly EstimatedNight[], end, ms: left.length * ms };
}

/** Undefined if it has not begun. One that has stopped may take the whole time again. */
function getEffectiveStart(part: Migration, now: Date): Date | undefined {
  const { startedAt, stalledMs } = part.history;
  if (!isInProgress(part)) return undefined;
  return part.stallReason === undefined && startedAt ? new Date(Date.parse(startedAt) + stalledMs) : now;
}

/** Estimates how long a request will take, from earlier migrations between the same OCPs and the calendar. */

import { sortBy } from '../../lib/sorting.ts';
import type { Migration } from '../migration/migration.ts';
import { hasSucceeded, isInProgress, isUnfinished } from '../migration/migration.ts';
import type { RequestSpec } from '../request/events.ts';
import type { MigrationRequest } from '../request/request.ts';
import { type Calendar, maxDate } from './calendar.ts';
import { getNextStartTime } from './start-time.ts';

/** The duration of a successful migration between two OCPs, excluding the time it was stalled. */
export interface PastMigration extends Pick<RequestSpec, 'source' | 'target'> {
  readonly ms: number;
}

/** Only recent migrations count, because an OCP's clusters are migrated in order of size. */
const ESTIMATE_SAMPLE_SIZE = 20;

/** The time to allow for one cluster until a migration has been timed. It is a guess, not a measurement. */
export const ROUGH_CLUSTER_DURATION_MS = 15 * 60_000;

/** Returns the time to allow for a request's remaining clusters if there is no history. */
export function getRoughDurationMs({ migrations }: Pick<MigrationRequest, 'migrations'>): number {
  const remaining = migrations.filter(isUnfinished);
  return remaining.flatMap(({ clusterSpecs }) => clusterSpecs).length * ROUGH_CLUSTER_DURATION_MS;
}

/** Lists the durations of a request's successful migrations. */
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

/**
 * Returns the median duration of recent migrations between two OCPs, or `undefined` if there were none.
 *
 * @param past Earlier migrations, oldest first.
 */
export function getMedianDurationMs(
  { source, target }: Pick<RequestSpec, 'source' | 'target'>,
  past: readonly PastMigration[],
) {
  const recent = past
    .filter((migration) => migration.source === source && migration.target === target)
    .slice(-ESTIMATE_SAMPLE_SIZE);
  return recent.map(({ ms }) => ms).sort((a, b) => a - b)[Math.floor(recent.length / 2)];
}

interface EstimatedNight {
  readonly begin: Date;
  /** How many clusters are migrated that night. */
  clusters: number;
}

/**
 * Estimates when a request's remaining migrations will run, as if it were approved or resumed now.
 *
 * @param durationMs The expected duration of one migration.
 * @returns `undefined` if no migration remains, or if one of them could never start.
 */
export function estimateSchedule(
  { spec, migrations, approvals, isApproved }: MigrationRequest,
  durationMs: number,
  now: Date,
  settings: { readonly calendar: Calendar },
) {
  const assumedApprovals = isApproved ? approvals : [{ user: '', at: now.toISOString() }];
  const remaining = migrations.filter(isUnfinished);
  const nights: EstimatedNight[] = [];
  let end = now;
  for (const migration of sortBy(remaining, (other) => Number(!isInProgress(other)))) {
    const since = end.toISOString();
    const start =
      getEffectiveStart(migration, now) ??
      getNextStartTime({ spec, approvals: assumedApprovals, since }, end, settings);
    if (start === 'never') return undefined;
    const night = nights.at(-1);
    if (night === undefined || start > end)
      nights.push({ begin: start, clusters: migration.clusterSpecs.length });
    else night.clusters += migration.clusterSpecs.length;
    end = maxDate(end, new Date(start.getTime() + durationMs));
  }
  return nights.length === 0
    ? undefined
    : { nights: nights as readonly EstimatedNight[], end, ms: remaining.length * durationMs };
}

/**
 * Returns the start time shifted by earlier stalls, or `undefined` if the migration is not in progress. A
 * stalled migration counts as starting now, because it may need its full duration again.
 */
function getEffectiveStart(migration: Migration, now: Date): Date | undefined {
  const { startedAt, stalledMs } = migration.history;
  if (!isInProgress(migration)) return undefined;
  return migration.stallReason === undefined && startedAt ? new Date(Date.parse(startedAt) + stalledMs) : now;
}

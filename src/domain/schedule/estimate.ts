/** Estimates how long a request will take, from its finished migrations and the calendar. */

import { sortBy } from '../../lib/sorting.ts';
import type { Migration } from '../migration/migration.ts';
import { hasSucceeded, isInProgress, isUnfinished } from '../migration/migration.ts';
import type { MigrationRequest } from '../request/request.ts';
import { type Calendar, maxDate } from './calendar.ts';
import { getNextStartTime } from './start-time.ts';

/** The time to allow for one cluster until a migration has been timed. It is a guess, not a measurement. */
const GUESSED_CLUSTER_MS = 15 * 60_000;

/** Returns the median duration of the successful migrations without their stalls; `undefined` if there are none. */
function getMedianDurationMs(migrations: readonly Migration[]): number | undefined {
  const durations = migrations
    .filter(hasSucceeded)
    .flatMap(({ history: { startedAt, endedAt, stalledMs } }) =>
      startedAt && endedAt ? Date.parse(endedAt) - Date.parse(startedAt) - stalledMs : [],
    );
  return durations.sort((a, b) => a - b)[Math.floor(durations.length / 2)];
}

interface EstimatedNight {
  readonly startsAt: string;
  /** How many clusters are migrated that night. */
  clusters: number;
}

/**
 * Estimates when a request's remaining migrations will run, as if it were approved or resumed now.
 *
 * @returns `undefined` if no migration remains, or if one of them could never start.
 */
export function estimateSchedule(
  { spec, migrations, approvals, isApproved }: MigrationRequest,
  now: Date,
  calendar: Calendar,
) {
  const assumedApprovals = isApproved ? approvals : [{ user: '', at: now.toISOString() }];
  const remaining = migrations.filter(isUnfinished);
  const nights: EstimatedNight[] = [];
  const medianMs = getMedianDurationMs(migrations);
  let end = now;
  let totalMs = 0;
  for (const migration of sortBy(remaining, (other) => Number(!isInProgress(other)))) {
    const since = end.toISOString();
    const start =
      getEffectiveStart(migration, now) ??
      getNextStartTime({ spec, approvals: assumedApprovals, since }, end, calendar);
    if (start === 'never') return undefined;
    const night = nights.at(-1);
    if (night === undefined || start > end) {
      nights.push({ startsAt: start.toISOString(), clusters: migration.clusterSpecs.length });
    } else night.clusters += migration.clusterSpecs.length;
    const durationMs = medianMs ?? migration.clusters.length * GUESSED_CLUSTER_MS;
    totalMs += durationMs;
    end = maxDate(end, new Date(start.getTime() + durationMs));
  }
  return nights.length === 0
    ? undefined
    : { nights, endsAt: end.toISOString(), durationMs: totalMs, isGuess: medianMs === undefined };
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

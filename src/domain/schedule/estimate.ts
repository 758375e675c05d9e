import { sumBy } from 'es-toolkit';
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
  const durationsMs: number[] = [];
  for (const { history } of migrations.filter(hasSucceeded)) {
    // A migration that someone did in the consoles has no start.
    const { startedAt, endedAt, stalledMs } = history;
    if (startedAt && endedAt) durationsMs.push(Date.parse(endedAt) - Date.parse(startedAt) - stalledMs);
  }

  // Of two middle values, the longer one counts.
  const middleIndex = Math.floor(durationsMs.length / 2);
  return sortBy(durationsMs, (durationMs) => durationMs)[middleIndex];
}

/** Estimates how long the unfinished migrations at these indexes will take together. */
export function estimateDurationMs({ migrations }: MigrationRequest, indexes: readonly number[]): number {
  const medianMs = getMedianDurationMs(migrations);
  const remaining = migrations.filter(
    (migration, index) => indexes.includes(index) && isUnfinished(migration),
  );
  return sumBy(remaining, (migration) => medianMs ?? guessDurationMs(migration));
}

function guessDurationMs({ clusters }: Migration): number {
  return clusters.length * GUESSED_CLUSTER_MS;
}

/** A stretch of permitted hours in which migrations follow each other without a gap. */
interface EstimatedNight {
  readonly startsAt: string;
  /** How many clusters are migrated that night. */
  clusters: number;
}

/** When the remaining migrations are expected to run. Times are ISO 8601. */
export interface EstimatedSchedule {
  readonly nights: readonly Readonly<EstimatedNight>[];
  readonly endsAt: string;
  /** The time that the migrations themselves take, without the gaps between nights. */
  readonly durationMs: number;
  /** No migration of the request has been timed yet. */
  readonly isGuess: boolean;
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
): EstimatedSchedule | undefined {
  // A migration that is under way comes first, even if an earlier one still waits.
  const remaining = sortBy(migrations.filter(isUnfinished), (migration) => (isInProgress(migration) ? 0 : 1));
  if (remaining.length === 0) return undefined;

  // A migration can start only after the approval and until that expires, so a request that is not approved yet gets a
  // made-up approval at `now`. Only its time matters, not its user.
  const assumedApprovals = isApproved ? approvals : [{ user: '', at: now.toISOString() }];
  const medianMs = getMedianDurationMs(migrations);

  const nights: EstimatedNight[] = [];
  let end = now;
  let totalMs = 0;
  for (const migration of remaining) {
    const start = isInProgress(migration)
      ? getEffectiveStart(migration, now)
      : getNextStartTime(
          { spec, approvals: assumedApprovals, earliestStartAt: end.toISOString() },
          end,
          calendar,
        );
    if (start === 'never') return undefined;

    const clusterCount = migration.clusters.length;
    const currentNight = nights.at(-1);
    if (currentNight === undefined || start > end) {
      nights.push({ startsAt: start.toISOString(), clusters: clusterCount });
    } else {
      currentNight.clusters += clusterCount;
    }

    // A running migration that is already overdue must not move the end into the past.
    const durationMs = medianMs ?? guessDurationMs(migration);
    end = maxDate(end, new Date(start.getTime() + durationMs));
    totalMs += durationMs;
  }

  return { nights, endsAt: end.toISOString(), durationMs: totalMs, isGuess: medianMs === undefined };
}

/**
 * Returns the start of a migration in progress, shifted by its earlier stalls. A stalled migration counts as starting
 * now, because it may need its full duration again.
 */
function getEffectiveStart({ stallReason, history }: Migration, now: Date): Date {
  if (stallReason !== undefined || history.startedAt === undefined) return now;
  return new Date(Date.parse(history.startedAt) + history.stalledMs);
}

/** Computes when a migration may start. The same rule applies to every migration and start policy. */

import type { StartPolicy } from '../events/events.ts';
import type { MigrationRequest } from '../request/request.ts';
import { type Calendar, excludeFreezes, HOUR_MS, listOffPeakRanges, maxDate } from './calendar.ts';
import { APPROVAL_VALIDITY_MS, MAX_START_DELAY_MS } from './deadlines.ts';

/** A migration that keeps to the off-peak hours starts only if more than this is left of them. */
const MIN_OFF_PEAK_REMAINING_MS = HOUR_MS / 2;

/** Whether a time is within off-peak hours. Freezes are ignored, because such a time still means "at night". */
function isOffPeak(calendar: Calendar, time: Date): boolean {
  const [range] = listOffPeakRanges(
    { ...calendar, freeze: [] },
    { from: time, to: new Date(time.getTime() + 1) },
  );
  return range !== undefined;
}

/** Whether off-peak hours are configured but another start policy was chosen. The form and card warn of that. */
export function mayMissOffPeak(
  { kind }: Pick<StartPolicy, 'kind'>,
  offPeak: Calendar['offPeak'] = [],
): boolean {
  return offPeak.length > 0 && kind !== 'off-peak';
}

/** Whether a request's migrations start only in off-peak hours. Choosing a start time within them implies that. */
function keepsToOffPeak(start: StartPolicy, calendar: Calendar): boolean {
  return start.kind === 'off-peak' || (start.kind === 'at' && isOffPeak(calendar, new Date(start.at)));
}

/**
 * Returns until when a migration that is due now can still start, which is how long a user has to move its OBProxies
 * out first. That is two hours, the most that a start may be late, unless a freeze begins sooner. A nightly migration
 * must also start while more than 30 minutes of those are left.
 */
export function getLatestStartTime(
  { spec }: Pick<MigrationRequest, 'spec'>,
  now: Date,
  configuredCalendar: Calendar,
): Date {
  // The approved off-peak hours apply, even if the settings have changed since.
  const calendar = { ...configuredCalendar, ...spec.hours };
  const isNightly = keepsToOffPeak(spec.start, calendar);
  const minRemainingMs = isNightly ? MIN_OFF_PEAK_REMAINING_MS : 0;

  // A nightly migration that starts in two hours needs its window to last 30 minutes longer, so the search covers those
  // too, and the result subtracts them again. The migration is due, so a permitted window is open now, and it comes
  // first.
  const within = { from: now, to: new Date(now.getTime() + MAX_START_DELAY_MS + minRemainingMs) };
  const [currentWindow = within] = isNightly
    ? listOffPeakRanges(calendar, within)
    : excludeFreezes(within, calendar.freeze);

  const windowEndMs = Math.min(currentWindow.to.getTime(), within.to.getTime());
  return new Date(windowEndMs - minRemainingMs);
}

/** Returns the end of the current off-peak hours; `undefined` unless the request keeps to them. */
export function findOffPeakEnd(
  { spec }: Pick<MigrationRequest, 'spec'>,
  now: Date,
  configuredCalendar: Calendar,
): Date | undefined {
  const calendar = { ...configuredCalendar, ...spec.hours };
  if (!keepsToOffPeak(spec.start, calendar)) return undefined;

  const [currentWindow] = listOffPeakRanges(calendar, {
    from: now,
    to: new Date(now.getTime() + APPROVAL_VALIDITY_MS),
  });
  return currentWindow?.to;
}

interface StartConstraints {
  readonly start: StartPolicy;
  readonly calendar: Calendar;
  readonly approvedAt: Date;
}

/**
 * Computes when a migration may start.
 *
 * @param since The earliest start: the approval, the end of the previous migration, or the last resume.
 * @returns The start time, which is at or before `now` if the migration is due. `never` means that the start
 * was missed or that no window is left before the approval expires.
 */
export function getStartTime(constraints: StartConstraints, since: Date, now: Date): Date | 'never' {
  const { start, calendar, approvedAt } = constraints;

  const requestedStart = start.kind === 'at' ? new Date(start.at) : approvedAt;
  const expiresAt = new Date(approvedAt.getTime() + APPROVAL_VALIDITY_MS);
  const within = { from: maxDate(requestedStart, approvedAt), to: expiresAt };
  const isNightly = keepsToOffPeak(start, calendar);
  const minRemainingMs = isNightly ? MIN_OFF_PEAK_REMAINING_MS : 0;
  const windows = isNightly ? listOffPeakRanges(calendar, within) : excludeFreezes(within, calendar.freeze);

  for (const { from, to } of windows) {
    const startTime = maxDate(from, since);
    if (to.getTime() - startTime.getTime() <= minRemainingMs) continue;

    // The start may be in the past, for example because Moveout was down. Only the delay within this window counts.
    const delayMs = Math.min(now.getTime(), to.getTime()) - startTime.getTime();
    const isMissed = delayMs > MAX_START_DELAY_MS;
    const isOver = to.getTime() - now.getTime() <= minRemainingMs;

    // A nightly migration gets another chance, as if its turn came now: in this night, or else in the next.
    if (isNightly && (isMissed || isOver)) return getStartTime(constraints, now, now);

    // Any other one is given up if it is too late. If a freeze has ended its window first, it waits for the next.
    if (isMissed) return 'never';
    if (!isOver) return startTime;
  }
  return 'never';
}

/** Computes when a request's next migration may start. The result is that of {@link getStartTime}. */
export function getNextStartTime(
  { spec, approvals, earliestStartAt }: Pick<MigrationRequest, 'spec' | 'approvals' | 'earliestStartAt'>,
  now: Date,
  configuredCalendar: Calendar,
): Date | 'never' {
  // After the clock was set back, the stored times may be in the future. They must not delay the migration.
  const clampToNow = (time: string) => new Date(Math.min(Date.parse(time), now.getTime()));
  const approvedAt = clampToNow(approvals.at(-1)?.at ?? earliestStartAt);

  // A migration may start at most two hours late, so it never does if the approval comes later than that after a fixed
  // start time.
  const { start } = spec;
  const isApprovedTooLate =
    start.kind === 'at' && approvedAt.getTime() >= Date.parse(start.at) + MAX_START_DELAY_MS;
  if (isApprovedTooLate) return 'never';

  // The approved off-peak hours apply even if the settings have changed since, but the freezes are the current ones.
  const calendar = { ...configuredCalendar, ...spec.hours };
  return getStartTime({ start, calendar, approvedAt }, clampToNow(earliestStartAt), now);
}

/** Computes when a migration may start. The same rule applies to every migration and start policy. */

import type { StartPolicy } from '../events/events.ts';
import type { MigrationRequest } from '../request/request.ts';
import { type Calendar, excludeFreezes, HOUR_MS, listOffPeakRanges, maxDate } from './calendar.ts';
import { APPROVAL_VALIDITY_MS, MAX_START_DELAY_MS } from './deadlines.ts';

const MIN_OFF_PEAK_REMAINING_MS = HOUR_MS / 2;

/** Whether a time is within off-peak hours. Freezes are ignored, because such a time still means "at night". */
function isOffPeak(calendar: Calendar, time: Date): boolean {
  const [range] = listOffPeakRanges(
    { ...calendar, freeze: [] },
    { from: time, to: new Date(time.getTime() + 1) },
  );
  return range !== undefined;
}

/**
 * Whether off-peak hours are configured but another start policy was chosen. The form and card warn of that.
 */
export function mayMissOffPeak(
  { kind }: Pick<StartPolicy, 'kind'>,
  offPeak: Calendar['offPeak'] = [],
): boolean {
  return offPeak.length > 0 && kind !== 'off-peak';
}

function keepsToOffPeak(start: StartPolicy, calendar: Calendar): boolean {
  return start.kind === 'off-peak' || (start.kind === 'at' && isOffPeak(calendar, new Date(start.at)));
}

/** Returns until when a migration that is due now can still start: for two hours, unless its permitted hours end sooner. */
export function getLatestStartTime(
  { spec }: Pick<MigrationRequest, 'spec'>,
  now: Date,
  settings: Calendar,
): Date {
  const calendar = { ...settings, ...spec.hours };
  const isNightly = keepsToOffPeak(spec.start, calendar);
  const minRemainingMs = isNightly ? MIN_OFF_PEAK_REMAINING_MS : 0;

  const within = { from: now, to: new Date(now.getTime() + MAX_START_DELAY_MS + minRemainingMs) };
  const [window = within] = isNightly
    ? listOffPeakRanges(calendar, within)
    : excludeFreezes(within, calendar.freeze);
  return new Date(Math.min(window.to.getTime(), within.to.getTime()) - minRemainingMs);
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
  // A migration that misses one off-peak window waits for the next.
  const isNightly = keepsToOffPeak(start, calendar);
  const minRemainingMs = isNightly ? MIN_OFF_PEAK_REMAINING_MS : 0;
  const windows = isNightly ? listOffPeakRanges(calendar, within) : excludeFreezes(within, calendar.freeze);
  for (const { from, to } of windows) {
    const startTime = maxDate(from, since);
    if (to.getTime() - startTime.getTime() <= minRemainingMs) continue;
    // Only the time in which the migration was allowed to start counts toward its delay.
    const isMissed = Math.min(now.getTime(), to.getTime()) - startTime.getTime() > MAX_START_DELAY_MS;
    const isOver = to.getTime() - now.getTime() <= minRemainingMs;
    if (isNightly && (isMissed || isOver)) return getStartTime(constraints, now, now);
    if (isMissed) return 'never';
    if (!isOver) return startTime;
  }
  return 'never';
}

/**
 * Computes when a request's next migration may start, using the approved off-peak hours. See {@link
 * getStartTime}.
 */
export function getNextStartTime(
  { spec, approvals, since }: Pick<MigrationRequest, 'spec' | 'approvals' | 'since'>,
  now: Date,
  calendar: Calendar,
): Date | 'never' {
  // After the clock was set back, stored times may be in the future. They must not delay the migration.
  const clampToNow = (time: string) => new Date(Math.min(Date.parse(time), now.getTime()));
  const approvedAt = clampToNow(approvals.at(-1)?.at ?? since);
  // An approval after the deadline does not start a migration.
  const isLate =
    spec.start.kind === 'at' && approvedAt.getTime() >= Date.parse(spec.start.at) + MAX_START_DELAY_MS;
  const constraints = { start: spec.start, calendar: { ...calendar, ...spec.hours }, approvedAt };
  return isLate ? 'never' : getStartTime(constraints, clampToNow(since), now);
}

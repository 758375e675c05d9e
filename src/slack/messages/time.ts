/** Formats times, durations and estimates. */
import { DateTime } from 'luxon';
import prettyMilliseconds from 'pretty-ms';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { estimateSchedule, getMedianDurationMs, listPastMigrations } from '../../domain/schedule/estimate.ts';
import type { RenderContext } from './render-context.ts';

/** The warning for a start policy that does not guarantee off-peak hours. */
export const OUTSIDE_OFF_PEAK_WARNING = '⚠ It may start outside of off-peak hours.';

/** Formats a time such as `Tuesday 22:00 UTC+8`, adding the date if it is more than six days away. */
export function formatDayAndTime(
  date: Date | string,
  { now, schedulePolicy }: RenderContext,
  format?: string,
): string {
  const zone = schedulePolicy.calendar.timezone;
  const time = DateTime.fromJSDate(new Date(date), { zone });
  const daysAway = Math.abs(time.diff(DateTime.fromJSDate(now, { zone }), 'days').days);
  // Readers may live in another time zone.
  const offset = time.offset === 0 ? '' : time.toFormat('Z');
  return `${time.toFormat(format ?? (daysAway > 6 ? 'cccc d MMMM HH:mm' : 'cccc HH:mm'))} UTC${offset}`;
}

/** Formats a time such as `02:41 UTC+8`, adding the day if it is twelve or more hours away. */
export function formatTime(date: Date | string, context: RenderContext): string {
  return formatDayAndTime(date, context, isWithinHalfDay(date, context) ? 'HH:mm' : undefined);
}

function isWithinHalfDay(date: Date | string, { now }: RenderContext): boolean {
  return Math.abs(now.getTime() - new Date(date).getTime()) < 12 * HOUR_MS;
}

/** Formats the time between two moments in at most two units, such as `3m 20s`. The minimum is `1s`. */
export function formatElapsed(from: Date | string, to: Date | string): string {
  const ms = new Date(to).getTime() - new Date(from).getTime();
  return prettyMilliseconds(Math.max(1_000, ms || 0), { unitCount: 2, secondsDecimalDigits: 0 });
}

/** Estimates are rounded up to this step, so that a card is not edited every minute. */
const ESTIMATE_STEP_MS = 5 * 60_000;

const roundUpEstimate = (ms: number) => Math.ceil(ms / ESTIMATE_STEP_MS) * ESTIMATE_STEP_MS;

/** Estimates a request's schedule from past migrations. Returns `undefined` if none is comparable. */
export function estimateRequestSchedule(
  request: MigrationRequest,
  { pastMigrations = [], now, schedulePolicy }: RenderContext,
) {
  const ms = getMedianDurationMs(request.spec, [...pastMigrations, ...listPastMigrations(request)]);
  return ms === undefined ? undefined : estimateSchedule(request, ms, now, schedulePolicy);
}

/** Formats an estimated end, such as `about 03:10` or `on Thursday about 01:20`. */
export function formatEstimatedEnd(end: Date, context: RenderContext): string {
  const roundedEnd = new Date(roundUpEstimate(end.getTime()));
  const time = formatTime(roundedEnd, context);
  return isWithinHalfDay(roundedEnd, context) ? `about ${time}` : `on ${time.replace(/(?=\d\d:)/, 'about ')}`;
}

/** Returns `Tonight` for off-peak hours that start within twelve hours, and otherwise `Next night`. */
export function formatNight(startTime: Date, context: RenderContext): string {
  return isWithinHalfDay(startTime, context) ? 'Tonight' : 'Next night';
}

/** Formats the estimated duration and end. Returns `undefined` for one migration, or without an estimate. */
export function formatEstimatedDuration(
  request: MigrationRequest,
  context: RenderContext,
): string | undefined {
  const schedule = request.migrations.length === 1 ? undefined : estimateRequestSchedule(request, context);
  if (schedule === undefined) return undefined;
  const hours = Math.round(schedule.ms / HOUR_MS);
  const duration =
    hours < 2 ? prettyMilliseconds(roundUpEstimate(schedule.ms), { verbose: true }) : `${hours} hours`;
  const nights = schedule.nights.length === 1 ? '' : `, ${schedule.nights.length} nights`;
  return `about ${duration}${nights}: done ${formatEstimatedEnd(schedule.end, context)}`;
}

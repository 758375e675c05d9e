/** Times and durations as people read them, and {@link RenderContext}: what all texts about a request are made from. */
import { DateTime } from 'luxon';
import prettyMilliseconds from 'pretty-ms';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { estimateSchedule, getMedianDurationMs, listPastMigrations } from '../../domain/schedule/estimate.ts';
import type { RenderContext } from './render-context.ts';

export const OUTSIDE_OFF_PEAK_WARNING = '⚠ It may start outside of off-peak hours.';

/** `Tuesday 22:00 UTC+8`, and with the date when it is more than six days away. */
export function formatDayAndTime(
  date: Date | string,
  { now, times }: RenderContext,
  format?: string,
): string {
  const zone = times.calendar.timezone;
  const time = DateTime.fromJSDate(new Date(date), { zone });
  const daysAway = Math.abs(time.diff(DateTime.fromJSDate(now, { zone }), 'days').days);
  // Readers may live in another time zone.
  const offset = time.offset === 0 ? '' : time.toFormat('Z');
  return `${time.toFormat(format ?? (daysAway > 6 ? 'cccc d MMMM HH:mm' : 'cccc HH:mm'))} UTC${offset}`;
}

/** `02:41 UTC+8`, for what is less than twelve hours away; else with its day. */
export function formatTime(date: Date | string, context: RenderContext): string {
  return formatDayAndTime(date, context, isWithinHalfDay(date, context) ? 'HH:mm' : undefined);
}

function isWithinHalfDay(date: Date | string, { now }: RenderContext): boolean {
  return Math.abs(now.getTime() - new Date(date).getTime()) < 12 * HOUR_MS;
}

/** The time between two moments in at most two units, such as `3m 20s`. At least a second. */
export function formatElapsed(from: Date | string, to: Date | string): string {
  const ms = new Date(to).getTime() - new Date(from).getTime();
  return prettyMilliseconds(Math.max(1_000, ms || 0), { unitCount: 2, secondsDecimalDigits: 0 });
}

/** Times are estimates. So a card is not edited every minute. */
const ESTIMATE_STEP_MS = 5 * 60_000;

const roundUpEstimate = (ms: number) => Math.ceil(ms / ESTIMATE_STEP_MS) * ESTIMATE_STEP_MS;

/** Undefined before a cluster has moved between these OCPs. */
export function estimateRequestSchedule(
  request: MigrationRequest,
  { pastMigrations = [], now, times }: RenderContext,
) {
  const ms = getMedianDurationMs(request.spec, [...pastMigrations, ...listPastMigrations(request)]);
  return ms === undefined ? undefined : estimateSchedule(request, ms, now, times);
}

/** `about 03:10`, or `on Thursday about 01:20`. */
export function formatEstimatedEnd(end: Date, context: RenderContext): string {
  const roundedEnd = new Date(roundUpEstimate(end.getTime()));
  const time = formatTime(roundedEnd, context);
  return isWithinHalfDay(roundedEnd, context) ? `about ${time}` : `on ${time.replace(/(?=\d\d:)/, 'about ')}`;
}

/** It never says "tonight" of another day. */
export function formatNight(startTime: Date, context: RenderContext): string {
  return isWithinHalfDay(startTime, context) ? 'Tonight' : 'Next night';
}

/** `about 3 hours, 2 nights: done on Thursday about 01:20`, if it is approved now. Undefined for one cluster, and while nobody knows. */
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

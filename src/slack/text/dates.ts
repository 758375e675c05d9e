/** Formats times and durations. A time always carries its zone, because readers may live in another one. */
import { DateTime } from 'luxon';
import prettyMilliseconds from 'pretty-ms';
import { DAY_MS } from '../../domain/schedule/calendar.ts';
import type { ViewContext } from './view-context.ts';

const formatInZone = (time: DateTime, format: string) =>
  `${time.toFormat(format)} UTC${time.offset === 0 ? '' : time.toFormat('Z')}`;

const toDateTime = (date: Date | string, zone: string) =>
  DateTime.fromJSDate(new Date(date), { zone }).setLocale('en-US');

/** Numbers the calendar day of a time in its own zone, so that two days can be subtracted. */
const toDayNumber = ({ year, month, day }: DateTime) => Date.UTC(year, month - 1, day) / DAY_MS;

/** Formats a time: `21:14 UTC` today, `Thursday 01:20 UTC+8` within six days, and otherwise with its date. */
export function formatTime(date: Date | string, { now, timezone, hasFullDates }: ViewContext): string {
  if (hasFullDates) return formatFullTime(date, { timezone });

  const time = toDateTime(date, timezone);
  const daysAway = Math.abs(toDayNumber(time) - toDayNumber(toDateTime(now, timezone)));
  if (daysAway === 0) return formatInZone(time, 'HH:mm');
  return formatInZone(time, daysAway > 6 ? 'cccc, MMMM d, HH:mm' : 'cccc HH:mm');
}

/** Formats a time in an open problem as mrkdwn, such as `21:14 UTC (5 minutes ago)`. */
export function formatTimeAgo(date: Date | string, context: ViewContext): string {
  const time = formatTime(date, context);
  if (context.hasFullDates) return time;

  // Slack fills in `{ago}` when it shows the message. The part after the bar is for clients that cannot.
  const seconds = Math.floor(new Date(date).getTime() / 1_000);
  return `<!date^${seconds}^${time} ({ago})|${time}>`;
}

/** Formats a time with its full date, for text that is read much later: `2026-11-02 21:14 UTC`. */
export function formatFullTime(date: Date | string, { timezone }: Pick<ViewContext, 'timezone'>): string {
  return formatInZone(toDateTime(date, timezone), 'yyyy-MM-dd HH:mm');
}

/** Formats the time between two moments, as {@link formatDuration} does. */
export function formatElapsed(from: Date | string, to: Date | string): string {
  return formatDuration(new Date(to).getTime() - new Date(from).getTime());
}

/** Formats a duration in at most two units, such as `3m 20s`. The minimum is `1s`. */
export function formatDuration(durationMs: number): string {
  return prettyMilliseconds(Math.max(1_000, durationMs), { unitCount: 2, secondsDecimalDigits: 0 });
}

/** Estimates are rounded up to this step, so that a card is not edited every minute. */
const ESTIMATE_STEP_MS = 5 * 60_000;

const roundUp = (ms: number) => Math.ceil(ms / ESTIMATE_STEP_MS) * ESTIMATE_STEP_MS;

/** Formats an estimated time, rounded up to five minutes. */
export function formatEstimatedTime(date: Date | string, context: ViewContext): string {
  return formatTime(new Date(roundUp(new Date(date).getTime())), context);
}

/** Formats an estimated duration, such as `25 minutes` or `10 hours`. */
export function formatEstimatedDuration(durationMs: number): string {
  const hours = Math.round(durationMs / 3_600_000);
  return hours < 2
    ? prettyMilliseconds(roundUp(Math.max(1, durationMs)), { verbose: true })
    : `${hours} hours`;
}

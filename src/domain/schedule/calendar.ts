/** Off-peak hours, in which OCP advises to migrate, and freeze dates, on the clock of one time zone. */
import { DateTime, IANAZone } from 'luxon';
import type { DayWindow } from '../request/events.ts';

/** `from` belongs to it, `to` does not. */
export interface TimeRange {
  readonly from: Date;
  readonly to: Date;
}

export interface Calendar {
  readonly timezone: string;
  /** Sorted by `from`. Absent when none are configured; then every hour is as good as another. */
  readonly offPeak?: readonly DayWindow[] | undefined;
  /** Sorted by `from`. */
  readonly freeze: readonly TimeRange[];
}

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** The off-peak hours within a time, without a freeze. Lazy, since time zones are slow to compute. */
export function* listOffPeakRanges(calendar: Calendar, within: TimeRange): Generator<TimeRange> {
  let open: TimeRange = { from: within.from, to: within.from };
  for (const next of listDailyWindows(calendar, within)) {
    // Hours that meet are one window, also at midnight.
    if (next.from <= open.to) open = { from: open.from, to: maxDate(open.to, next.to) };
    else {
      yield* excludeFreezes(open, calendar.freeze);
      open = next;
    }
  }
  yield* excludeFreezes(open, calendar.freeze);
}

/** Day by day, as they are configured. */
function* listDailyWindows({ timezone, offPeak = [] }: Calendar, within: TimeRange): Generator<TimeRange> {
  const today = DateTime.fromJSDate(within.from, { zone: timezone }).startOf('day');
  // Those of yesterday may not be over.
  for (let day = today.minus({ days: 1 }); day.toJSDate() < within.to; day = day.plus({ days: 1 }))
    for (const window of offPeak.filter(({ weekday }) => weekday === day.weekday % 7)) {
      // More than 1,440 minutes lie in the next day. Some days begin at 01:00.
      const from = maxDate(day.set({ hour: 0, minute: window.from }).toJSDate(), within.from);
      const to = day.set({ hour: 0, minute: window.to }).toJSDate();
      yield { from, to: to < within.to ? to : within.to };
    }
}

/** What a freeze leaves of these hours. */
export function* excludeFreezes({ from, to }: TimeRange, freeze: readonly TimeRange[]): Generator<TimeRange> {
  let open = from;
  for (const frozen of freeze) {
    if (frozen.to <= open || frozen.from >= to) continue;
    if (frozen.from > open) yield { from: open, to: frozen.from };
    open = frozen.to;
  }
  if (open < to) yield { from: open, to };
}

export function maxDate(a: Date, b: Date): Date {
  return a > b ? a : b;
}

export function getLastMorning(now: Date, timezone: string): Date {
  const nine = DateTime.fromJSDate(now, { zone: timezone }).startOf('day').set({ hour: 9 });
  return (nine.toMillis() <= now.getTime() ? nine : nine.minus({ days: 1 })).toJSDate();
}

const WEEKDAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const WINDOW_PATTERN = /^([a-z,-]+) (\d\d?):([0-5]\d)-(\d\d?):([0-5]\d)$/i;
/** CST is Chicago or Beijing, and Etc/GMT+8 lies west of UTC: only areas and cities are clear. */
const UNAMBIGUOUS_TIMEZONE_PATTERN = /^(UTC|[A-Z]+\/[A-Z_/-]+)$/i;

export function validateTimezone(timezone: string): string | undefined {
  if (UNAMBIGUOUS_TIMEZONE_PATTERN.test(timezone) && IANAZone.isValidZone(timezone)) return undefined;
  return `"${timezone}" is no clear time zone; write UTC or an area and city such as Asia/Shanghai.`;
}

/** Reads `Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00`. */
export function parseOffPeak(text: string) {
  return parseList(
    text,
    parseWindows,
    'is not days and one time window; write for example Mon-Fri 22:00-06:00.',
  );
}

/** Reads `2026-11-11; 2026-12-24..2027-01-02`, both ends included. */
export function parseFreeze(text: string, timezone: string) {
  const hint = 'is no date, and no range of dates such as 2026-12-24..2027-01-02.';
  return parseList(text, (part) => parseDateRange(part, timezone), hint);
}

/** The parsed parts, sorted by `from`; or a sentence about the first one that cannot be read. */
function parseList<T extends { readonly from: Date | number }>(
  text: string,
  read: (part: string) => readonly T[],
  hint: string,
): readonly T[] | { readonly fault: string } {
  const parts = text
    .replace(/;$/, '')
    .split(';')
    .map((part) => part.trim());
  const wrong = parts.find((part) => read(part).length === 0);
  if (wrong !== undefined) return { fault: `"${wrong}" ${hint}` };
  return parts.flatMap(read).sort((a, b) => Number(a.from) - Number(b.from));
}

function parseDateRange(part: string, zone: string): readonly TimeRange[] {
  const dates = part.split('..').map((date) => DateTime.fromFormat(date, 'yyyy-MM-dd', { zone }));
  const [first, last = first, ...more] = dates;
  if (!first?.isValid || !last?.isValid || first > last || more.length > 0) return [];
  return [{ from: first.toJSDate(), to: last.plus({ days: 1 }).toJSDate() }];
}

/** A window that ends before its start lasts past midnight. */
function parseWindows(part: string): readonly DayWindow[] {
  const [, days = '', ...times] = WINDOW_PATTERN.exec(part) ?? [];
  const [hour = 0, minute = 0, endHour = 0, endMinute = 0] = times.map(Number);
  const [from, end] = [hour * 60 + minute, endHour * 60 + endMinute];
  const weekdays = days.split(',').map(parseWeekdays);
  if (from >= 1_440 || end > 1_440 || from === end || weekdays.some((range) => range.length === 0)) return [];
  return weekdays.flat().map((weekday) => ({ weekday, from, to: end > from ? end : end + 1_440 }));
}

/** `Fri-Mon`, or one day; none for what is no day. */
function parseWeekdays(range: string): number[] {
  const [first = -1, last = first, ...more] = range
    .split('-')
    .map((day) => WEEKDAYS.indexOf(day.toLowerCase()));
  if (first < 0 || last < 0 || more.length > 0) return [];
  return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, day) => (first + day) % 7);
}

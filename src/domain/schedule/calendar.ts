/** Parses and evaluates off-peak hours and change freezes in one time zone. */
import { DateTime, IANAZone } from 'luxon';
import type { DayWindow } from '../events/events.ts';

/** A period that includes `from` and excludes `to`. */
export interface TimeRange {
  readonly from: Date;
  readonly to: Date;
}

/** The configured off-peak hours and change freezes. */
export interface Calendar {
  readonly timezone: string;
  /** Sorted by `from`. Absent if no off-peak hours are configured. */
  readonly offPeak?: readonly DayWindow[] | undefined;
  /** Sorted by `from`. */
  readonly freeze: readonly TimeRange[];
}

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** Yields the off-peak periods within a range, minus freezes. It is lazy because time zone math is slow. */
export function* listOffPeakRanges(calendar: Calendar, within: TimeRange): Generator<TimeRange> {
  let current: TimeRange = { from: within.from, to: within.from };
  for (const next of listDailyWindows(calendar, within)) {
    // Windows that touch or overlap are merged, even across midnight.
    if (next.from <= current.to) current = { from: current.from, to: maxDate(current.to, next.to) };
    else {
      yield* excludeFreezes(current, calendar.freeze);
      current = next;
    }
  }
  yield* excludeFreezes(current, calendar.freeze);
}

/** Yields the configured windows day by day, without merging them. */
function* listDailyWindows({ timezone, offPeak = [] }: Calendar, within: TimeRange): Generator<TimeRange> {
  const today = DateTime.fromJSDate(within.from, { zone: timezone }).startOf('day');
  // A window that started yesterday may still be open.
  for (let day = today.minus({ days: 1 }); day.toJSDate() < within.to; day = day.plus({ days: 1 })) {
    for (const window of offPeak.filter(({ weekday }) => weekday === day.weekday % 7)) {
      // Minutes beyond 1,440 roll over to the next day. The hour is set because daylight saving time makes some
      // days start at 01:00.
      const from = maxDate(day.set({ hour: 0, minute: window.from }).toJSDate(), within.from);
      const to = day.set({ hour: 0, minute: window.to }).toJSDate();
      yield { from, to: to < within.to ? to : within.to };
    }
  }
}

/** Yields the pieces of a range that lie outside all freezes, which must be sorted by `from`. */
export function* excludeFreezes({ from, to }: TimeRange, freeze: readonly TimeRange[]): Generator<TimeRange> {
  let start = from;
  for (const frozen of freeze) {
    if (frozen.to <= start || frozen.from >= to) continue;
    if (frozen.from > start) yield { from: start, to: frozen.from };
    start = frozen.to;
  }
  if (start < to) yield { from: start, to };
}

export function maxDate(a: Date, b: Date): Date {
  return a > b ? a : b;
}

/** Returns the most recent 09:00 in a time zone, at or before `now`. */
export function getLastMorning(now: Date, timezone: string): Date {
  const morning = DateTime.fromJSDate(now, { zone: timezone }).startOf('day').set({ hour: 9 });
  return (morning.toMillis() <= now.getTime() ? morning : morning.minus({ days: 1 })).toJSDate();
}

const WEEKDAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const WINDOW_PATTERN = /^([a-z,-]+) (\d\d?):([0-5]\d)-(\d\d?):([0-5]\d)$/i;
/** Only area/city names are unambiguous: CST may mean Chicago or Beijing, and Etc/GMT+8 is west of UTC. */
const UNAMBIGUOUS_TIMEZONE_PATTERN = /^(UTC|[A-Z]+\/[A-Z_/-]+)$/i;

/** Whether the time zone is UTC or a valid area/city name. */
export function isValidTimezone(timezone: string): boolean {
  return UNAMBIGUOUS_TIMEZONE_PATTERN.test(timezone) && IANAZone.isValidZone(timezone);
}

/** Parses off-peak hours such as `Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00`, or returns the invalid entry. */
export function parseOffPeak(text: string) {
  return parseList(text, parseWindows);
}

/** Parses freeze dates such as `2026-11-11; 2026-12-24..2027-01-02` (inclusive), or returns the invalid entry. */
export function parseFreeze(text: string, timezone: string) {
  return parseList(text, (entry) => parseDateRange(entry, timezone));
}

/**
 * Parses semicolon-separated entries and sorts them by `from`. `parseEntry` returns nothing for an invalid
 * one.
 */
function parseList<T extends { readonly from: Date | number }>(
  text: string,
  parseEntry: (entry: string) => readonly T[],
): readonly T[] | { readonly invalidEntry: string } {
  const entries = text
    .replace(/;$/, '')
    .split(';')
    .map((entry) => entry.trim());
  const invalid = entries.find((entry) => parseEntry(entry).length === 0);
  if (invalid !== undefined) return { invalidEntry: invalid };
  return entries.flatMap(parseEntry).sort((a, b) => Number(a.from) - Number(b.from));
}

function parseDateRange(entry: string, zone: string): readonly TimeRange[] {
  const dates = entry.split('..').map((date) => DateTime.fromFormat(date, 'yyyy-MM-dd', { zone }));
  const [first, last = first, ...extra] = dates;
  if (!first?.isValid || !last?.isValid || first > last || extra.length > 0) return [];
  return [{ from: first.toJSDate(), to: last.plus({ days: 1 }).toJSDate() }];
}

/** Parses an entry such as `Mon-Fri 22:00-06:00`. An end before the start means the next day. */
function parseWindows(entry: string): readonly DayWindow[] {
  const [, days = '', ...times] = WINDOW_PATTERN.exec(entry) ?? [];
  const [hour = 0, minute = 0, endHour = 0, endMinute = 0] = times.map(Number);
  const [from, end] = [hour * 60 + minute, endHour * 60 + endMinute];
  const weekdays = days.split(',').map(parseWeekdays);
  if (from >= 1_440 || end > 1_440 || from === end || weekdays.some((range) => range.length === 0)) return [];
  return weekdays.flat().map((weekday) => ({ weekday, from, to: end > from ? end : end + 1_440 }));
}

/** Parses a weekday or a range such as `Fri-Mon`. Returns an empty list if it is invalid. */
function parseWeekdays(range: string): number[] {
  const [first = -1, last = first, ...extra] = range
    .split('-')
    .map((day) => WEEKDAYS.indexOf(day.toLowerCase()));
  if (first < 0 || last < 0 || extra.length > 0) return [];
  return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, day) => (first + day) % 7);
}

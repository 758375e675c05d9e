/** Parses and evaluates off-peak hours and change freezes in one time zone. */
import { DateTime, IANAZone } from 'luxon';
import { sortBy } from '../../lib/sorting.ts';
import type { DayWindow } from '../events/events.ts';

/** A period that includes `from` and excludes `to`. */
export interface TimeRange {
  readonly from: Date;
  readonly to: Date;
}

export interface Calendar {
  readonly timezone: string;
  /** Sorted by `from`. Absent if no off-peak hours are configured. */
  readonly offPeak?: readonly DayWindow[] | undefined;
  /** Sorted by `from`. */
  readonly freeze: readonly TimeRange[];
}

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
const MINUTES_PER_DAY = 1_440;

/** Yields the off-peak periods within a range, minus freezes. It is lazy because time zone math is slow. */
export function* listOffPeakRanges(calendar: Calendar, within: TimeRange): Generator<TimeRange> {
  // Windows that touch or overlap are merged, even across midnight. A period is therefore complete only once a later
  // window leaves a gap. The first period starts empty, and yields nothing if it stays so.
  let period: TimeRange = { from: within.from, to: within.from };
  for (const window of listDailyWindows(calendar, within)) {
    if (window.from <= period.to) {
      period = { from: period.from, to: maxDate(period.to, window.to) };
    } else {
      yield* excludeFreezes(period, calendar.freeze);
      period = window;
    }
  }
  yield* excludeFreezes(period, calendar.freeze);
}

/**
 * Yields the configured windows day by day, cut to `within`, without merging them. A window that lies outside `within`
 * comes out empty, with `to` at or before `from`, and {@link listOffPeakRanges} drops it.
 */
function* listDailyWindows({ timezone, offPeak = [] }: Calendar, within: TimeRange): Generator<TimeRange> {
  const today = DateTime.fromJSDate(within.from, { zone: timezone }).startOf('day');
  // A window that started yesterday may still be open.
  for (let day = today.minus({ days: 1 }); day.toJSDate() < within.to; day = day.plus({ days: 1 })) {
    // Luxon counts Sunday as 7, and the windows count it as 0.
    const windowsOfDay = offPeak.filter(({ weekday }) => weekday === day.weekday % 7);
    for (const window of windowsOfDay) {
      // A window's times are minutes after midnight, and those beyond 1,440 roll over to the next day. The hour is set
      // to 0 because daylight saving time makes some days start at 01:00.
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

export function isValidTimezone(timezone: string): boolean {
  return UNAMBIGUOUS_TIMEZONE_PATTERN.test(timezone) && IANAZone.isValidZone(timezone);
}

/** The entries of a setting, or the text of the first one that is invalid. */
type ParsedEntries<T> =
  | { readonly kind: 'valid'; readonly entries: readonly T[] }
  | { readonly kind: 'invalid'; readonly entry: string };

/** Parses off-peak hours such as `Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00`, or returns the invalid entry. */
export function parseOffPeak(text: string): ParsedEntries<DayWindow> {
  return parseList(text, parseWindows);
}

/** Parses freeze dates such as `2026-11-11; 2026-12-24..2027-01-02` (inclusive), or returns the invalid entry. */
export function parseFreeze(text: string, timezone: string): ParsedEntries<TimeRange> {
  return parseList(text, (entry) => parseDateRange(entry, timezone));
}

/**
 * Parses semicolon-separated entries, and sorts the results by `from`. A final semicolon is allowed.
 *
 * @param parseEntry Returns an empty list for an invalid entry.
 */
function parseList<T extends { readonly from: Date | number }>(
  text: string,
  parseEntry: (entry: string) => readonly T[],
): ParsedEntries<T> {
  const entries = text
    .replace(/;$/, '')
    .split(';')
    .map((entry) => entry.trim());

  const invalidEntry = entries.find((entry) => parseEntry(entry).length === 0);
  if (invalidEntry !== undefined) return { kind: 'invalid', entry: invalidEntry };

  const sortedEntries = sortBy(entries.flatMap(parseEntry), ({ from }) => Number(from));
  return { kind: 'valid', entries: sortedEntries };
}

/** Parses a date, or a range that includes the whole of its last day. Returns an empty list if it is invalid. */
function parseDateRange(entry: string, zone: string): readonly TimeRange[] {
  const dates = entry.split('..').map((date) => DateTime.fromFormat(date, 'yyyy-MM-dd', { zone }));
  const [first, last = first, ...extra] = dates;
  if (!first?.isValid || !last?.isValid || first > last || extra.length > 0) return [];
  return [{ from: first.toJSDate(), to: last.plus({ days: 1 }).toJSDate() }];
}

/** Parses an entry such as `Mon-Fri 22:00-06:00` into one window for each day. Empty if it is invalid. */
function parseWindows(entry: string): readonly DayWindow[] {
  const match = WINDOW_PATTERN.exec(entry);
  if (match === null) return [];
  const [, days = '', startHour, startMinute, endHour, endMinute] = match;

  // Times are minutes after midnight. A window may end at 24:00, but not start then.
  const from = Number(startHour) * 60 + Number(startMinute);
  const end = Number(endHour) * 60 + Number(endMinute);
  if (from >= MINUTES_PER_DAY || end > MINUTES_PER_DAY || from === end) return [];

  const weekdayRanges = days.split(',').map(parseWeekdays);
  if (weekdayRanges.some((range) => range.length === 0)) return [];

  // An end before the start means the next day.
  const to = end > from ? end : end + MINUTES_PER_DAY;
  return weekdayRanges.flat().map((weekday) => ({ weekday, from, to }));
}

/** Parses a weekday or a range such as `Fri-Mon` into numbers, with 0 for Sunday. Empty if it is invalid. */
function parseWeekdays(range: string): number[] {
  const [firstName = '', lastName = firstName, ...extra] = range.toLowerCase().split('-');
  if (!WEEKDAYS.includes(firstName) || !WEEKDAYS.includes(lastName) || extra.length > 0) return [];

  // A range may continue into the next week.
  const first = WEEKDAYS.indexOf(firstName);
  const last = WEEKDAYS.indexOf(lastName);
  const dayCount = ((last - first + 7) % 7) + 1;
  return Array.from({ length: dayCount }, (_, offset) => (first + offset) % 7);
}

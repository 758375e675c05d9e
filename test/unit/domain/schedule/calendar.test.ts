import { describe, expect, it } from 'vitest';
import {
  isValidTimezone,
  listOffPeakRanges,
  parseFreeze,
  parseOffPeak,
} from '../../../../src/domain/schedule/calendar.ts';
import { createTestCalendar } from '../../../fixtures/calendars.ts';

const MONDAY = Date.parse('2026-11-23T00:00Z');
const WEEK_MS = 7 * 24 * 3_600_000;
const YEAR_MS = 53 * WEEK_MS;
const formatMinute = (time: Date) => time.toISOString().slice(0, 16);

/** Lists the windows that start within one week, formatted like `Mon 22:00-Tue 06:00`. */
function listWeekWindows(text: string): string[] {
  const formatTime = (time: Date) => `${time.toUTCString().slice(0, 3)} ${time.toISOString().slice(11, 16)}`;
  const within = { from: new Date(MONDAY - WEEK_MS), to: new Date(MONDAY + 2 * WEEK_MS) };
  return [...listOffPeakRanges(createTestCalendar(text), within)]
    .filter(({ from }) => from.getTime() >= MONDAY && from.getTime() < MONDAY + WEEK_MS)
    .map(({ from, to }) => `${formatTime(from)}-${formatTime(to)}`);
}

/** Returns the current or next off-peak window at a time in 2026. All times are `MM-DDThh:mm` in UTC. */
function findNextWindow(hours: string, dates: string, now: string, zone = 'UTC'): string | undefined {
  const from = new Date(`2026-${now}Z`);
  const [next] = listOffPeakRanges(createTestCalendar(hours, dates, zone), {
    from,
    to: new Date(from.getTime() + YEAR_MS),
  });
  return next && [next.from, next.to].map((time) => formatMinute(time).slice(5)).join(' ');
}

const WORK_WEEK = 'Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00';
// 2026-11-09 is a Monday.
it.each([
  ['none configured', '', '', '11-09T12:00', undefined],
  ['just before a window', WORK_WEEK, '', '11-09T21:59', '11-09T22:00 11-10T06:00'],
  ['during a window', WORK_WEEK, '', '11-10T05:59', '11-10T05:59 11-10T06:00'],
  ['just after a window', WORK_WEEK, '', '11-10T06:00', '11-10T22:00 11-11T06:00'],
  ['start is frozen', 'Tue 22:00-06:00', '2026-11-10', '11-10T12:00', '11-11T00:00 11-11T06:00'],
  ['end is frozen', 'Tue 22:00-06:00', '2026-11-11', '11-10T12:00', '11-10T22:00 11-11T00:00'],
  ['the rest is frozen', 'Tue,Thu 22:00-06:00', '2026-11-11', '11-11T01:00', '11-12T22:00 11-13T06:00'],
  ['all frozen for years', WORK_WEEK, '2026-11-01..2029-12-31', '11-10T12:00', undefined],
])('finds the next off-peak window: %s', (_, hours, dates, now, expected) => {
  expect(findNextWindow(hours, dates, now)).toBe(expected);
});

it.each([
  // Shanghai is eight hours ahead with no daylight saving time, so its Monday starts on Sunday in UTC.
  ['Mon 00:00-06:00', 'Asia/Shanghai', '11-22T15:59', '11-22T16:00 11-22T22:00'],
  // 02:00 becomes 03:00 at 01:00 UTC; in the fall 03:00 becomes 02:00.
  ['Sun 01:00-05:00', 'Europe/Berlin', '03-28T12:00', '03-29T00:00 03-29T03:00'],
  ['Sat 22:00-06:00', 'Europe/Berlin', '10-24T12:00', '10-24T20:00 10-25T05:00'],
  // That Friday starts at 01:00.
  ['Sat 22:00-06:00', 'Africa/Cairo', '04-24T12:00', '04-25T19:00 04-26T03:00'],
])('applies the off-peak hours %s in the time zone %s', (hours, zone, now, expected) => {
  expect(findNextWindow(hours, '', now, zone)).toBe(expected);
});

describe('off-peak hours', () => {
  it.each([
    ['Wed 01:00-05:30', ['Wed 01:00-Wed 05:30']],
    [
      'Fri-Mon 1:00-2:00',
      ['Mon 01:00-Mon 02:00', 'Fri 01:00-Fri 02:00', 'Sat 01:00-Sat 02:00', 'Sun 01:00-Sun 02:00'],
    ],
    ['Tue 22:00-00:00', ['Tue 22:00-Wed 00:00']],
    ['Sat,Sun 00:00-24:00', ['Sat 00:00-Mon 00:00']],
    ['Fri 22:00-06:00; Sat 00:00-24:00; Sat 08:00-09:00', ['Fri 22:00-Sun 00:00']],
    ['Sun 22:00-06:00; Mon 12:00-13:00', ['Mon 12:00-Mon 13:00', 'Sun 22:00-Mon 06:00']],
    ['fri,Mon 01:00-02:00', ['Mon 01:00-Mon 02:00', 'Fri 01:00-Fri 02:00']],
  ])('parses %s', (text, windows) => {
    expect(listWeekWindows(text)).toEqual(windows);
  });

  it.each([
    ['', ''],
    ['always', 'always'],
    ['22:00-06:00 Mon', '22:00-06:00 Mon'],
    ['Mon 22:00-06:00 UTC', 'Mon 22:00-06:00 UTC'],
    ['Mon 01:00-02:00; Tue', 'Tue'],
    ...['Mo 01:00-02:00', 'Mon,,Tue 01:00-02:00', 'Mon-Wed-Fri 01:00-02:00'].map((text) => [text, text]),
    ...['Mon 22-06', 'Mon 24:00-06:00', 'Mon 22:00-24:01', 'Mon 22:00-22:00'].map((text) => [text, text]),
  ])('rejects %j and names the invalid entry', (text, entry) => {
    expect(parseOffPeak(text)).toEqual({ invalidEntry: entry });
  });
});

describe('freeze dates', () => {
  it.each([
    ['2026-11-11', 'UTC', ['2026-11-11T00:00 2026-11-12T00:00']],
    ['2026-12-24..2027-01-02', 'UTC', ['2026-12-24T00:00 2027-01-03T00:00']],
    [
      '2026-12-24..2026-12-25; 2026-11-11;',
      'UTC',
      ['2026-11-11T00:00 2026-11-12T00:00', '2026-12-24T00:00 2026-12-26T00:00'],
    ],
    ['2026-11-11', 'Asia/Shanghai', ['2026-11-10T16:00 2026-11-11T16:00']],
    // A day of 23 hours and one of 25.
    ['2026-03-29', 'Europe/Berlin', ['2026-03-28T23:00 2026-03-29T22:00']],
    ['2026-10-25', 'Europe/Berlin', ['2026-10-24T22:00 2026-10-25T23:00']],
  ])('parses %s in the time zone %s', (text, timezone, expected) => {
    const parsed = parseFreeze(text, timezone);
    const dates = 'invalidEntry' in parsed ? [] : parsed;
    expect(dates.map(({ from, to }) => [from, to].map(formatMinute).join(' '))).toEqual(expected);
  });

  it.each([
    ...['24.12.2026', '2026-02-30', '2026-12-24..Christmas', '2026-12-24..2026-12-20'],
    '2026-12-24..2026-12-25..2026-12-26',
  ])('rejects %j', (text) => {
    expect(parseFreeze(text, 'UTC')).toEqual({ invalidEntry: text });
  });
});

it.each(['Asia/Shanghai', 'Europe/Berlin', 'America/Argentina/Buenos_Aires', 'UTC', 'Etc/UTC'])(
  'accepts the time zone %s',
  (zone) => {
    expect(isValidTimezone(zone)).toBe(true);
  },
);

// CST may mean Chicago or Beijing, and IST India or Israel. Etc/GMT+8 is eight hours behind UTC.
it.each([
  ...['Mars/Olympus', 'Shanghai', '+08:00', 'UTC+8', 'local', '', 'Europe'],
  ...['CST', 'IST', 'EST', 'BST', 'CST6CDT', 'Etc/GMT+8'],
])('rejects the invalid or ambiguous time zone %j', (zone) => {
  expect(isValidTimezone(zone)).toBe(false);
});

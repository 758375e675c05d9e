import { expect, it } from 'vitest';
import {
  DAY_MS,
  getLastMorning,
  isValidTimezone,
  listOffPeakRanges,
  parseFreeze,
  parseOffPeak,
} from '../../../../src/domain/schedule/calendar.ts';
import { createTestCalendar } from '../../../support/domain/calendars.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

// Columns: hours, freezes, time zone and the current time in UTC. 2026-11-09 is a Monday.
testRule(
  'lists the off-peak windows of the next six days',
  (hours, freezes, zone, now) => {
    const from = new Date(`2026-${now}Z`);
    return [
      ...listOffPeakRanges(createTestCalendar(hours, freezes, zone), {
        from,
        to: new Date(from.getTime() + 6 * DAY_MS),
      }),
    ];
  },
  [
    'Wed 01:15-05:30 | | UTC | 11-09T12:00 | 11-11T01:15 11-11T05:30',
    'Mon 22:00-06:00 | | UTC | 11-10T05:59 | 11-10T05:59 11-10T06:00',
    'Mon 22:00-06:00 | | UTC | 11-10T06:00 |',
    'Sun-Sun,tue 22:00-00:00 | | UTC | 11-09T23:00 | 11-10T22:00 11-11T00:00, 11-15T22:00 11-15T23:00',
    'Sat-Mon 0:00-24:00 | | UTC | 11-12T12:00 | 11-14T00:00 11-17T00:00',
    'Fri 22:00-06:00; Sat 00:00-24:00; Sat 08:00-09:00 | | UTC | 11-09T12:00 | 11-13T22:00 11-15T00:00',
    'Tue 12:00-13:00; Tue 1:00-2:00 | | UTC | 11-09T12:00 | 11-10T01:00 11-10T02:00, 11-10T12:00 11-10T13:00',
    'Tue 22:00-06:00 | 2026-11-10 | UTC | 11-10T12:00 | 11-11T00:00 11-11T06:00',
    'Tue,Thu 22:00-06:00 | 2026-11-11 | UTC | 11-10T12:00 | 11-10T22:00 11-11T00:00, 11-12T22:00 11-13T06:00',
    'Mon-Fri 22:00-06:00 | 2026-11-01..2029-12-31; 2026-11-11 | UTC | 11-10T12:00 |',
    'Mon 00:00-06:00 | | Asia/Shanghai | 11-22T15:59 | 11-22T16:00 11-22T22:00',
    // 02:00 becomes 03:00 at 01:00 UTC; in the fall 03:00 becomes 02:00.
    'Sun 01:00-05:00 | | Europe/Berlin | 03-28T12:00 | 03-29T00:00 03-29T03:00',
    'Sun 22:00-06:00 | | Europe/Berlin | 03-29T23:00 | 03-29T23:00 03-30T04:00',
    'Sun 22:00-23:00 | | Europe/Berlin | 03-28T12:00 | 03-29T20:00 03-29T21:00',
    'Sat 22:00-06:00 | | Europe/Berlin | 10-24T12:00 | 10-24T20:00 10-25T05:00',
    // That Friday starts at 01:00.
    'Sat 22:00-06:00 | | Africa/Cairo | 04-24T12:00 | 04-25T19:00 04-26T03:00',
  ],
);

it.each([
  '22:00-06:00 Mon',
  'Mon 22:00-06:00 UTC',
  'On Mon 22:00-06:00',
  'Mo-Fri 01:00-02:00',
  'Mon-Fr 01:00-02:00',
  'Mon,,Tue 01:00-02:00',
  'Mon-Wed-Fri 01:00-02:00',
  'Mon 22-06',
  'Mon 22:60-06:00',
  'Mon 24:00-06:00',
  'Mon 22:00-24:01',
  'Mon 22:00-22:00',
  '',
])('names the invalid off-peak entry %j', (invalidEntry) => {
  expect(parseOffPeak(`Mon 01:00-02:00; ${invalidEntry}`)).toEqual({ invalidEntry });
});

testRule('parses freeze dates', parseFreeze, [
  '2026-12-24..2027-01-02; 2026-11-11; | UTC | 11-11T00:00 11-12T00:00, 12-24T00:00 2027-01-03T00:00',
  // A day of 23 hours and one of 25.
  '2026-03-29; 2026-10-25 | Europe/Berlin | 03-28T23:00 03-29T22:00, 10-24T22:00 10-25T23:00',
]);

it.each([
  '24.12.2026',
  '2026-02-30..2026-03-05',
  '2026-12-24..Christmas',
  '2026-12-24..2026-12-20',
  '2026-12-24..2026-12-25..2026-12-26',
])('rejects the freeze %j', (invalidEntry) => {
  expect(parseFreeze(invalidEntry, 'UTC')).toEqual({ invalidEntry });
});

// CST may mean Chicago or Beijing. Etc/GMT+8 is eight hours behind UTC.
testRule('accepts only unambiguous time zones', isValidTimezone, [
  'UTC | true',
  'America/Argentina/Buenos_Aires | true',
  'America/Port-au-Prince | true',
  'Mars/Olympus | false',
  '+08:00 | false',
  'CST | false',
  'Etc/GMT+8 | false',
]);

testRule('finds the last 09:00', (now, zone) => getLastMorning(new Date(now), zone), [
  '2026-11-10T01:00Z | Asia/Shanghai | 11-10T01:00',
  '2026-11-10T00:59Z | Asia/Shanghai | 11-09T01:00',
  '2026-10-25T07:30Z | Europe/Berlin | 10-24T07:00',
  '2026-10-25T08:00Z | Europe/Berlin | 10-25T08:00',
]);

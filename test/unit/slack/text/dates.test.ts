import { expect, it } from 'vitest';
import { formatElapsed, formatTime } from '../../../../src/slack/text/dates.ts';

it.each([
  ['today', '2026-12-22T22:00Z', 'UTC', '2026-12-22T10:00Z', '22:00 UTC'],
  ['six days ahead', '2026-12-28T10:00Z', 'UTC', '2026-12-22T10:00Z', 'Monday 10:00 UTC'],
  [
    'more than six days ahead',
    '2026-12-29T00:01Z',
    'UTC',
    '2026-12-22T10:00Z',
    'Tuesday, December 29, 00:01 UTC',
  ],
  ['yesterday', '2026-12-21T09:05Z', 'Etc/UTC', '2026-12-22T10:00Z', 'Monday 09:05 UTC'],
  ['two weeks ago', '2026-12-08T22:00Z', 'UTC', '2026-12-22T10:00Z', 'Tuesday, December 8, 22:00 UTC'],
  [
    'in the configured time zone',
    '2026-12-22T22:00Z',
    'Asia/Shanghai',
    '2026-12-22T10:00Z',
    'Wednesday 06:00 UTC+8',
  ],
  [
    'in another year',
    '2027-01-05T14:00Z',
    'Asia/Shanghai',
    '2026-12-22T10:00Z',
    'Tuesday, January 5, 22:00 UTC+8',
  ],
  // Sunday has only 23 hours, so six times 24 hours after Tuesday 23:30 is already the next Tuesday.
  [
    'across a daylight saving change',
    '2026-03-30T22:30Z',
    'Europe/Berlin',
    '2026-03-24T22:30Z',
    'Tuesday, March 31, 00:30 UTC+2',
  ],
  ['in winter', '2026-12-22T22:00Z', 'Europe/London', '2026-12-22T10:00Z', '22:00 UTC'],
  ['with a half-hour UTC offset', '2026-12-22T10:00Z', 'Asia/Kolkata', '2026-12-22T10:00Z', '15:30 UTC+5:30'],
])('formats a day and time %s', (_, time, timezone, now, expected) => {
  expect(formatTime(time, { now: new Date(now), timezone })).toBe(expected);
});

it.each([
  [929, '1s'],
  [200_100, '3m 20s'],
])('formats %d ms as %s', (ms, expected) => {
  expect(formatElapsed(new Date(0), new Date(ms))).toBe(expected);
});

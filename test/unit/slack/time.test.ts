import { expect, it } from 'vitest';
import { formatDayAndTime, formatElapsed } from '../../../src/slack/messages/time.ts';

it.each([
  ['today', '2026-12-22T22:00Z', 'UTC', '2026-12-22T10:00Z', 'Tuesday 22:00 UTC'],
  ['six days ahead', '2026-12-28T10:00Z', 'UTC', '2026-12-22T10:00Z', 'Monday 10:00 UTC'],
  ['farther', '2026-12-28T10:01Z', 'UTC', '2026-12-22T10:00Z', 'Monday 28 December 10:01 UTC'],
  ['yesterday', '2026-12-21T09:05Z', 'Etc/UTC', '2026-12-22T10:00Z', 'Monday 09:05 UTC'],
  ['two weeks ago', '2026-12-08T22:00Z', 'UTC', '2026-12-22T10:00Z', 'Tuesday 8 December 22:00 UTC'],
  [
    'on the clock of the zone',
    '2026-12-22T22:00Z',
    'Asia/Shanghai',
    '2026-12-22T10:00Z',
    'Wednesday 06:00 UTC+8',
  ],
  [
    'another year',
    '2027-01-05T14:00Z',
    'Asia/Shanghai',
    '2026-12-22T10:00Z',
    'Tuesday 5 January 22:00 UTC+8',
  ],
  // Six times 24 hours after Monday 23:30 it is Tuesday again, since Sunday has 23 hours.
  [
    'over a short day',
    '2026-03-30T22:30Z',
    'Europe/Berlin',
    '2026-03-24T22:30Z',
    'Tuesday 31 March 00:30 UTC+2',
  ],
  ['in winter', '2026-12-22T22:00Z', 'Europe/London', '2026-12-22T10:00Z', 'Tuesday 22:00 UTC'],
  ['half an hour apart', '2026-12-22T10:00Z', 'Asia/Kolkata', '2026-12-22T10:00Z', 'Tuesday 15:30 UTC+5:30'],
])('%s', (_, when, timezone, now, text) => {
  expect(formatDayAndTime(when, { now: new Date(now), times: { calendar: { timezone, freeze: [] } } })).toBe(
    text,
  );
});

it.each([
  [929, '1s'],
  [200_100, '3m 20s'],
])('%d ms are %s', (ms, text) => {
  expect(formatElapsed(new Date(0), new Date(ms))).toBe(text);
});

import { describe, expect, it } from 'vitest';
import { getApprovalDeadline } from '../../../src/domain/request/deadlines.ts';
import type { StartPolicy } from '../../../src/domain/request/events.ts';
import { getNextStartTime, getStartTime } from '../../../src/domain/schedule/start-time.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';
import { EXAMPLE_SPEC } from '../../fixtures/requests.ts';

/** Day and time in December 2026. */
const at = (text: string) => new Date(`2026-12-${text}:00Z`);
const startOf = (text: string): StartPolicy =>
  text === 'on-approval' || text === 'off-peak' ? { kind: text } : { kind: 'at', at: at(text).toISOString() };
const shown = (when: Date | 'never') => (when === 'never' ? when : when.toISOString().slice(8, 16));

const NIGHTS = 'Mon-Sun 22:00-05:00';
const FREEZE = '2026-12-10..2026-12-11; 2026-12-20..2026-12-21';
const calendar = createTestCalendar(NIGHTS, FREEZE);

describe('a part begins', () => {
  // Approved on 1 December at 00:00. What it waits for is there since the second time, the third one is now.
  it.each([
    ['on-approval', 'on-approval', '01T10:00', '01T10:00', '01T10:00'],
    ['when the one before ends, by day as well', 'on-approval', '02T14:00', '02T14:00', '02T14:00'],
    ['Moveout was away for an hour', 'on-approval', '01T10:00', '01T11:00', '01T10:00'],
    ['and for three: nobody meant that time', 'on-approval', '01T10:00', '01T13:01', 'never'],
    ['approved in a freeze', 'on-approval', '10T15:00', '10T15:00', '12T00:00'],
    ['approved a moment before it', 'on-approval', '09T23:59', '09T23:59', '09T23:59'],
    ['held up until the freeze has begun', 'on-approval', '09T23:59', '10T00:30', 'never'],
    ['a pause that lasts for 30 days', 'on-approval', '31T00:00', '31T00:00', 'never'],

    ['approved in the day, for the night', 'off-peak', '01T10:00', '01T10:00', '01T22:00'],
    ['approved in the night', 'off-peak', '01T23:10', '01T23:10', '01T23:10'],
    ['a minute before the night ends', 'off-peak', '02T04:59', '02T04:59', '02T22:00'],
    ['half an hour before it ends', 'off-peak', '02T04:30', '02T04:30', '02T22:00'],
    ['the one before ends in the morning', 'off-peak', '02T05:20', '02T05:20', '02T22:00'],
    ['Resume in the day', 'off-peak', '05T12:00', '05T12:00', '05T22:00'],
    ['Moveout was away all night', 'off-peak', '01T10:00', '02T09:00', '02T22:00'],
    ['away for half of the night, and there is time left', 'off-peak', '01T10:00', '02T01:00', '02T01:00'],
    ['away until a minute before the night ends', 'off-peak', '02T03:30', '02T04:59', '02T22:00'],
    ['the night is cut by a freeze', 'off-peak', '09T23:40', '09T23:40', '12T00:00'],
    ['no night is left within 30 days', 'off-peak', '30T23:40', '30T23:40', 'never'],

    ['at a chosen time in the day', '03T14:00', '01T10:00', '01T10:00', '03T14:00'],
    ['approved an hour after it', '03T14:00', '03T15:00', '03T15:00', '03T15:00'],
    ['the others after it, at any hour', '03T14:00', '04T09:00', '04T09:00', '04T09:00'],
    ['Moveout was away for 13 hours', '03T14:00', '01T10:00', '04T03:00', 'never'],
    ['at a chosen time in the night', '03T02:00', '01T10:00', '01T10:00', '03T02:00'],
    ['at a chosen time just before morning', '03T04:45', '01T10:00', '01T10:00', '03T22:00'],
    ['the others after it, when morning has come', '03T02:00', '03T05:10', '03T05:10', '03T22:00'],
    ['approved when that night is over', '03T04:00', '03T05:30', '03T05:30', '03T22:00'],
    ['at a chosen time in a night of the freeze', '11T02:00', '01T10:00', '01T10:00', '12T00:00'],
    ['the others after that', '11T02:00', '12T06:00', '12T06:00', '12T22:00'],
    ['at a chosen day of the freeze', '11T14:00', '01T10:00', '01T10:00', '12T00:00'],
    ['a chosen time after the 30 days', '31T14:00', '01T10:00', '01T10:00', 'never'],
  ])('%s (%s)', (_, start, since, now, begin) => {
    const choice = { start: startOf(start), calendar, approvedAt: at('01T00:00') };
    expect(shown(getStartTime(choice, at(since), at(now)))).toBe(begin);
  });

  it('never in off-peak hours that are configured no more', () => {
    const choice = {
      start: startOf('off-peak'),
      calendar: createTestCalendar(''),
      approvedAt: at('01T00:00'),
    };
    expect(getStartTime(choice, at('01T10:00'), at('01T10:00'))).toBe('never');
  });
});

it.each([
  [
    'other hours are set meanwhile',
    'off-peak',
    '01T10:00',
    createTestCalendar('Mon-Sun 08:00-18:00'),
    '01T22:00',
  ],
  ['none are set any more', 'off-peak', '01T10:00', createTestCalendar(''), '01T22:00'],
  ['a freeze comes', 'off-peak', '01T10:00', createTestCalendar(NIGHTS, '2026-12-01'), '02T00:00'],
  ['the clock is set back', 'on-approval', '01T02:00', calendar, '01T02:00'],
])('it begins when people were told, though %s', (_, start, now, settings, begin) => {
  const { timezone, offPeak = [] } = calendar;
  const spec = { ...EXAMPLE_SPEC, start: startOf(start), hours: { timezone, offPeak } };
  const approvedAt = at('01T10:00').toISOString();
  const request = { spec, approvals: [{ user: 'U0GRACE', at: approvedAt }], since: approvedAt };
  expect(shown(getNextStartTime(request, at(now), { calendar: settings }))).toBe(begin);
});

it.each([
  ['on-approval', '02T10:00'],
  ['off-peak', '02T10:00'],
  ['05T02:00', '05T04:00'],
  ['01T12:00', '01T14:00'],
])('voting for a start %s closes at %s', (start, closes) => {
  expect(shown(getApprovalDeadline(at('01T10:00'), startOf(start), 24 * 3_600_000))).toBe(closes);
});

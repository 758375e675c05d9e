import { expect, it } from 'vitest';
import type { StartPolicy } from '../../../../src/domain/events/events.ts';
import { getApprovalDeadline } from '../../../../src/domain/schedule/deadlines.ts';
import {
  getLatestStartTime,
  getNextStartTime,
  getStartTime,
  mayMissOffPeak,
} from '../../../../src/domain/schedule/start-time.ts';
import { createTestCalendar } from '../../../support/domain/calendars.ts';
import { EXAMPLE_SPEC } from '../../../support/domain/requests.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

/** Parses a day and time in December 2026. */
const parseTime = (text: string) => new Date(`2026-12-${text}:00Z`);
const parseStartPolicy = (text: string): StartPolicy =>
  text === 'on-approval' || text === 'off-peak'
    ? { kind: text }
    : { kind: 'at', at: parseTime(text).toISOString() };
const formatStart = (when: Date | 'never') => (when === 'never' ? when : when.toISOString().slice(8, 16));

const NIGHTS = 'Mon-Sun 22:00-05:00';
const FREEZE = '2026-12-10..2026-12-11; 2026-12-20..2026-12-21';
const calendar = createTestCalendar(NIGHTS, FREEZE);

// The request was approved on December 1 at 00:00. Columns: title, start policy, `since` and `now`.
testRule(
  'computes the start',
  (_, start, since, now) => {
    const constraints = { start: parseStartPolicy(start), calendar, approvedAt: parseTime('01T00:00') };
    return formatStart(getStartTime(constraints, parseTime(since), parseTime(now)));
  },
  [
    'right after the approval | on-approval | 01T10:00 | 01T10:00 | 01T10:00',
    'the previous migration ends in the daytime | on-approval | 02T14:00 | 02T14:00 | 02T14:00',
    'Moveout was down for two hours | on-approval | 01T10:00 | 01T12:00 | 01T10:00',
    'Moveout was down for over two hours | on-approval | 01T10:00 | 01T12:01 | never',
    'approved in a freeze | on-approval | 10T15:00 | 10T15:00 | 12T00:00',
    'approved just before a freeze | on-approval | 09T23:59 | 09T23:59 | 09T23:59',
    'a freeze begins before it has started | on-approval | 09T23:59 | 10T00:30 | 12T00:00',
    'that freeze has ended | on-approval | 09T23:59 | 12T01:00 | 12T00:00',
    'Moveout was down after that freeze | on-approval | 09T23:59 | 12T02:01 | never',
    'it was missed before the freeze began | on-approval | 09T21:59 | 10T00:30 | never',
    'a pause that lasts for 30 days | on-approval | 31T00:00 | 31T00:00 | never',

    'approved in the day, for the night | off-peak | 01T10:00 | 01T10:00 | 01T22:00',
    'approved in the night | off-peak | 01T23:10 | 01T23:10 | 01T23:10',
    '31 minutes before the night ends | off-peak | 02T04:29 | 02T04:29 | 02T04:29',
    'half an hour before the night ends | off-peak | 02T04:30 | 02T04:30 | 02T22:00',
    'the previous migration ends in the morning | off-peak | 02T05:20 | 02T05:20 | 02T22:00',
    'resumed in the daytime | off-peak | 05T12:00 | 05T12:00 | 05T22:00',
    'Moveout was down all night | off-peak | 01T10:00 | 02T09:00 | 02T22:00',
    'down for half of the night | off-peak | 01T10:00 | 02T01:00 | 02T01:00',
    'down until a minute before the night ends | off-peak | 02T03:30 | 02T04:59 | 02T22:00',
    'down from late in one night into the next | off-peak | 02T04:00 | 02T23:00 | 02T23:00',
    'the night is cut by a freeze | off-peak | 09T23:40 | 09T23:40 | 12T00:00',
    'no night is left within 30 days | off-peak | 30T23:40 | 30T23:40 | never',

    'at a chosen time in the day | 03T14:00 | 01T10:00 | 01T10:00 | 03T14:00',
    'approved an hour after the chosen time | 03T14:00 | 03T15:00 | 03T15:00 | 03T15:00',
    'a later migration after a daytime start | 03T14:00 | 04T09:00 | 04T09:00 | 04T09:00',
    'Moveout was down for 13 hours | 03T14:00 | 01T10:00 | 04T03:00 | never',
    'at a chosen time in the night | 03T02:00 | 01T10:00 | 01T10:00 | 03T02:00',
    'at a chosen time just before morning | 03T04:45 | 01T10:00 | 01T10:00 | 03T22:00',
    'a later migration when the night is over | 03T02:00 | 03T05:10 | 03T05:10 | 03T22:00',
    'approved when that night is over | 03T04:00 | 03T05:30 | 03T05:30 | 03T22:00',
    'at a chosen time in a night of the freeze | 11T02:00 | 01T10:00 | 01T10:00 | 12T00:00',
    'a later migration after the freeze | 11T02:00 | 12T06:00 | 12T06:00 | 12T22:00',
    'at a chosen day of the freeze | 11T14:00 | 01T10:00 | 01T10:00 | 12T00:00',
    'a chosen time after the 30 days | 31T14:00 | 01T10:00 | 01T10:00 | never',
  ],
);

// The last approval came on December 1 at 10:00. Columns: title, start policy, `now`, and the current settings.
testRule(
  'keeps the approved start policy',
  (_, start, now, hours, freeze, zone) => {
    const { timezone, offPeak = [] } = calendar;
    const spec = { ...EXAMPLE_SPEC, start: parseStartPolicy(start), hours: { timezone, offPeak } };
    const since = '2026-12-01T10:00Z';
    const approvals = ['2026-12-01T00:00Z', since].map((at) => ({ user: '', at }));
    return formatStart(
      getNextStartTime({ spec, approvals, since }, parseTime(now), createTestCalendar(hours, freeze, zone)),
    );
  },
  [
    'the hours and the time zone change | off-peak | 01T10:00 | Mon-Sun 08:00-18:00 | | Asia/Tokyo | 01T22:00',
    'the hours are removed, and a freeze is added | off-peak | 01T10:00 | | 2026-12-01 | UTC | 02T00:00',
    'the approval is almost two hours late | 01T08:01 | 01T10:05 | | | UTC | 01T10:00',
    'the approval is two hours late | 01T08:00 | 01T10:00 | | | UTC | never',
    'the clock is set back | on-approval | 01T02:00 | | | UTC | 01T02:00',
  ],
);

testRule(
  'closes the approval of a request from December 1 at 10:00',
  (start) =>
    getApprovalDeadline(
      { requestedAt: '2026-12-01T10:00Z', spec: { start: parseStartPolicy(start) } },
      86_400_000,
    ),
  ['off-peak | 12-02T10:00', '05T02:00 | 12-05T04:00', '01T12:00 | 12-01T14:00'],
);

testRule(
  'warns if a start may miss the configured off-peak hours',
  (start, hours) => mayMissOffPeak(parseStartPolicy(start), createTestCalendar(hours).offPeak),
  [
    'on-approval | Mon 1:00-2:00 | true',
    '03T14:00 | Mon 1:00-2:00 | true',
    'off-peak | Mon 1:00-2:00 | false',
    'on-approval | | false',
  ],
);

it.each([
  { limit: 'two hours', start: 'on-approval', now: '02T04:00', expected: '02T06:00' },
  { limit: 'a freeze', start: 'on-approval', now: '09T23:00', expected: '10T00:00' },
  { limit: 'two hours, across midnight', start: 'off-peak', now: '01T23:00', expected: '02T01:00' },
  { limit: 'the last half hour of the night', start: 'off-peak', now: '02T02:45', expected: '02T04:30' },
  { limit: 'the night of its fixed time', start: '02T04:00', now: '02T04:00', expected: '02T04:30' },
  { limit: 'a freeze during the night', start: 'off-peak', now: '09T23:00', expected: '09T23:30' },
])('limits the start of a due migration by $limit', ({ start, now, expected }) => {
  const spec = { ...EXAMPLE_SPEC, start: parseStartPolicy(start) };

  expect(getLatestStartTime({ spec }, parseTime(now), calendar)).toEqual(parseTime(expected));
});

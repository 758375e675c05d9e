/** How times and durations are written. Unless a test says otherwise, it is Tuesday, December 22, 2026, 10:00 UTC. */
import { describe, expect, it } from 'vitest';
import { formatElapsed, formatTime } from '../../../../src/slack/text/dates.ts';

interface TimeCase {
  readonly title: string;
  readonly now?: string;
  readonly time: string;
  readonly timezone: string;
  readonly expected: string;
}

describe('a time', () => {
  it.each<TimeCase>([
    {
      title: 'has no day if it is today',
      time: '2026-12-22T22:00Z',
      timezone: 'UTC',
      expected: '22:00 UTC',
    },
    {
      title: 'has only its weekday up to six days ahead',
      time: '2026-12-28T10:00Z',
      timezone: 'UTC',
      expected: 'Monday 10:00 UTC',
    },
    {
      title: 'has its date from the seventh day on, when the weekday would be ambiguous',
      time: '2026-12-29T00:01Z',
      timezone: 'UTC',
      expected: 'Tuesday, December 29, 00:01 UTC',
    },
    {
      title: 'has only its weekday if it was yesterday',
      time: '2026-12-21T09:05Z',
      timezone: 'Etc/UTC',
      expected: 'Monday 09:05 UTC',
    },
    {
      title: 'has its date if it was two weeks ago',
      time: '2026-12-08T22:00Z',
      timezone: 'UTC',
      expected: 'Tuesday, December 8, 22:00 UTC',
    },
    {
      title: 'has the day and the hour of the configured time zone, and names its offset',
      time: '2026-12-22T22:00Z',
      timezone: 'Asia/Shanghai',
      expected: 'Wednesday 06:00 UTC+8',
    },
    {
      title: 'has no year, even if it is in the next one',
      time: '2027-01-05T14:00Z',
      timezone: 'Asia/Shanghai',
      expected: 'Tuesday, January 5, 22:00 UTC+8',
    },
    {
      // In Berlin, it is Tuesday 23:30, and the coming Sunday has only 23 hours.
      title:
        'has its date after seven calendar days, even if daylight saving makes them only six times 24 hours',
      now: '2026-03-24T22:30Z',
      time: '2026-03-30T22:30Z',
      timezone: 'Europe/Berlin',
      expected: 'Tuesday, March 31, 00:30 UTC+2',
    },
    {
      title: 'says plain UTC in a zone whose offset is zero in winter',
      time: '2026-12-22T22:00Z',
      timezone: 'Europe/London',
      expected: '22:00 UTC',
    },
    {
      title: 'names the minutes of an offset that has some',
      time: '2026-12-22T10:00Z',
      timezone: 'Asia/Kolkata',
      expected: '15:30 UTC+5:30',
    },
  ])('$title', ({ now = '2026-12-22T10:00Z', time, timezone, expected }) => {
    expect(formatTime(time, { now: new Date(now), timezone })).toBe(expected);
  });
});

describe('an elapsed time', () => {
  it('is at least one second', () => {
    expect(formatElapsed('2026-12-22T10:00:00Z', '2026-12-22T10:00:00.929Z')).toBe('1s');
  });

  it('has minutes and whole seconds', () => {
    expect(formatElapsed('2026-12-22T10:00:00Z', '2026-12-22T10:03:20.100Z')).toBe('3m 20s');
  });
});

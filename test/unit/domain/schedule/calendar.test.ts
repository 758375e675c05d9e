/**
 * Off-peak hours, change freezes and time zones. A calendar is in UTC unless a test says otherwise, and a time that
 * ends in Z is in UTC. November 9, 2026 is a Monday.
 */
import { describe, expect, it } from 'vitest';
import {
  DAY_MS,
  getLastMorning,
  isValidTimezone,
  listOffPeakRanges,
  parseFreeze,
  parseOffPeak,
  type TimeRange,
} from '../../../../src/domain/schedule/calendar.ts';
import { buildCalendar, type CalendarSettings } from '../../../support/domain/calendars.ts';

const MONDAY_NOON = '2026-11-09T12:00Z';
const TUESDAY_NOON = '2026-11-10T12:00Z';

function buildRange(from: string, to: string): TimeRange {
  return { from: new Date(from), to: new Date(to) };
}

/** Lists the off-peak windows in the six days from `now`. */
function listWindows({ now, ...settings }: CalendarSettings & { now: string }): TimeRange[] {
  const from = new Date(now);
  const to = new Date(from.getTime() + 6 * DAY_MS);
  return [...listOffPeakRanges(buildCalendar(settings), { from, to })];
}

describe('the off-peak windows of the next six days', () => {
  it('fall on the configured weekday, to the minute', () => {
    const windows = listWindows({ offPeak: 'Wed 01:15-05:30', now: MONDAY_NOON });

    expect(windows).toEqual([buildRange('2026-11-11T01:15Z', '2026-11-11T05:30Z')]);
  });

  it("include the last minute of Monday's night on Tuesday morning", () => {
    const windows = listWindows({ offPeak: 'Mon 22:00-06:00', now: '2026-11-10T05:59Z' });

    expect(windows).toEqual([buildRange('2026-11-10T05:59Z', '2026-11-10T06:00Z')]);
  });

  it("do not include Monday's night at the moment when it ends", () => {
    expect(listWindows({ offPeak: 'Mon 22:00-06:00', now: '2026-11-10T06:00Z' })).toEqual([]);
  });

  it('understand a lowercase weekday, and 00:00 as the end of the day', () => {
    const windows = listWindows({ offPeak: 'tue 22:00-00:00', now: MONDAY_NOON });

    expect(windows).toEqual([buildRange('2026-11-10T22:00Z', '2026-11-11T00:00Z')]);
  });

  it('take Sun-Sun for one day, not for the whole week', () => {
    const windows = listWindows({ offPeak: 'Sun-Sun,Tue 01:00-02:00', now: MONDAY_NOON });

    expect(windows).toEqual([
      buildRange('2026-11-10T01:00Z', '2026-11-10T02:00Z'),
      buildRange('2026-11-15T01:00Z', '2026-11-15T02:00Z'),
    ]);
  });

  it('cut a window off where the six days end', () => {
    const mondayAt23 = '2026-11-09T23:00Z';

    const windows = listWindows({ offPeak: 'Sun 22:00-00:00', now: mondayAt23 });

    expect(windows).toEqual([buildRange('2026-11-15T22:00Z', '2026-11-15T23:00Z')]);
  });

  it('merge the whole days from Saturday to Monday into one window', () => {
    const thursdayNoon = '2026-11-12T12:00Z';

    const windows = listWindows({ offPeak: 'Sat-Mon 0:00-24:00', now: thursdayNoon });

    expect(windows).toEqual([buildRange('2026-11-14T00:00Z', '2026-11-17T00:00Z')]);
  });

  it('merge entries that overlap or contain each other', () => {
    const offPeak = 'Fri 22:00-06:00; Sat 00:00-24:00; Sat 08:00-09:00';

    const windows = listWindows({ offPeak, now: MONDAY_NOON });

    expect(windows).toEqual([buildRange('2026-11-13T22:00Z', '2026-11-15T00:00Z')]);
  });

  it('are in the order of time, whatever the order of the entries', () => {
    const windows = listWindows({ offPeak: 'Tue 12:00-13:00; Tue 1:00-2:00', now: MONDAY_NOON });

    expect(windows).toEqual([
      buildRange('2026-11-10T01:00Z', '2026-11-10T02:00Z'),
      buildRange('2026-11-10T12:00Z', '2026-11-10T13:00Z'),
    ]);
  });

  it("follow the calendar's time zone, so that Monday in Shanghai (UTC+8) begins on Sunday at 16:00 UTC", () => {
    const windows = listWindows({
      offPeak: 'Mon 00:00-06:00',
      timezone: 'Asia/Shanghai',
      now: '2026-11-22T15:59Z',
    });

    expect(windows).toEqual([buildRange('2026-11-22T16:00Z', '2026-11-22T22:00Z')]);
  });

  describe('with a change freeze', () => {
    it('begin at midnight if the evening is frozen', () => {
      const windows = listWindows({ offPeak: 'Tue 22:00-06:00', freeze: '2026-11-10', now: TUESDAY_NOON });

      expect(windows).toEqual([buildRange('2026-11-11T00:00Z', '2026-11-11T06:00Z')]);
    });

    it('end at midnight if the morning is frozen, and leave a later night whole', () => {
      const windows = listWindows({
        offPeak: 'Tue,Thu 22:00-06:00',
        freeze: '2026-11-11',
        now: TUESDAY_NOON,
      });

      expect(windows).toEqual([
        buildRange('2026-11-10T22:00Z', '2026-11-11T00:00Z'),
        buildRange('2026-11-12T22:00Z', '2026-11-13T06:00Z'),
      ]);
    });

    it('do not exist during a long freeze, even after a shorter one within it has ended', () => {
      const freeze = '2026-11-01..2029-12-31; 2026-11-11';

      expect(listWindows({ offPeak: 'Mon-Fri 22:00-06:00', freeze, now: TUESDAY_NOON })).toEqual([]);
    });
  });

  // Berlin goes from UTC+1 to UTC+2 on Sunday, March 29, and back on Sunday, October 25, both at 01:00 UTC.
  describe('when daylight saving time begins or ends', () => {
    const timezone = 'Europe/Berlin';

    it('are an hour shorter if the clocks go forward within them', () => {
      const windows = listWindows({ offPeak: 'Sun 01:00-05:00', timezone, now: '2026-03-28T12:00Z' });

      expect(windows).toEqual([buildRange('2026-03-29T00:00Z', '2026-03-29T03:00Z')]);
    });

    it('are an hour longer if the clocks go back within them', () => {
      const windows = listWindows({ offPeak: 'Sat 22:00-06:00', timezone, now: '2026-10-24T12:00Z' });

      expect(windows).toEqual([buildRange('2026-10-24T20:00Z', '2026-10-25T05:00Z')]);
    });

    it('keep their local time on the evening after the clocks went forward', () => {
      const windows = listWindows({ offPeak: 'Sun 22:00-23:00', timezone, now: '2026-03-28T12:00Z' });

      expect(windows).toEqual([buildRange('2026-03-29T20:00Z', '2026-03-29T21:00Z')]);
    });

    it('include the rest of a night that began on the day of 23 hours', () => {
      const mondayAt1InBerlin = '2026-03-29T23:00Z';

      const windows = listWindows({ offPeak: 'Sun 22:00-06:00', timezone, now: mondayAt1InBerlin });

      expect(windows).toEqual([buildRange(mondayAt1InBerlin, '2026-03-30T04:00Z')]);
    });

    it('keep their local time if today has no midnight', () => {
      // Cairo goes to UTC+3 at the start of Friday, April 24, so that day begins at 01:00.
      const windows = listWindows({
        offPeak: 'Sat 22:00-06:00',
        timezone: 'Africa/Cairo',
        now: '2026-04-24T12:00Z',
      });

      expect(windows).toEqual([buildRange('2026-04-25T19:00Z', '2026-04-26T03:00Z')]);
    });
  });
});

describe('parsing off-peak hours', () => {
  it.each<{ mistake: string; entry: string }>([
    { mistake: 'the day after the times', entry: '22:00-06:00 Mon' },
    { mistake: 'text after the times', entry: 'Mon 22:00-06:00 UTC' },
    { mistake: 'text before the day', entry: 'On Mon 22:00-06:00' },
    { mistake: 'a misspelled first day', entry: 'Mo-Fri 01:00-02:00' },
    { mistake: 'a misspelled last day', entry: 'Mon-Fr 01:00-02:00' },
    { mistake: 'a gap in its list of days', entry: 'Mon,,Tue 01:00-02:00' },
    { mistake: 'a range of three days', entry: 'Mon-Wed-Fri 01:00-02:00' },
    { mistake: 'no minutes', entry: 'Mon 22-06' },
    { mistake: 'the minute 60', entry: 'Mon 22:60-06:00' },
    { mistake: 'a start at 24:00', entry: 'Mon 24:00-06:00' },
    { mistake: 'an end after 24:00', entry: 'Mon 22:00-24:01' },
    { mistake: 'the same start and end', entry: 'Mon 22:00-22:00' },
    { mistake: 'nothing but the space after the semicolon', entry: '' },
  ])('names the invalid entry if it has $mistake', ({ entry }) => {
    expect(parseOffPeak(`Mon 01:00-02:00; ${entry}`)).toEqual({ kind: 'invalid', entry });
  });
});

describe('parsing change freezes', () => {
  it('sorts the entries, includes the whole last day of each, and allows a final semicolon', () => {
    expect(parseFreeze('2026-12-24..2027-01-02; 2026-11-11;', 'UTC')).toEqual({
      kind: 'valid',
      entries: [
        buildRange('2026-11-11T00:00Z', '2026-11-12T00:00Z'),
        buildRange('2026-12-24T00:00Z', '2027-01-03T00:00Z'),
      ],
    });
  });

  it('freezes from one local midnight to the next, even on the days when the clocks change', () => {
    // Berlin is at UTC+2 between these two days, and otherwise at UTC+1. They have 23 and 25 hours.
    expect(parseFreeze('2026-03-29; 2026-10-25', 'Europe/Berlin')).toEqual({
      kind: 'valid',
      entries: [
        buildRange('2026-03-28T23:00Z', '2026-03-29T22:00Z'),
        buildRange('2026-10-24T22:00Z', '2026-10-25T23:00Z'),
      ],
    });
  });

  it.each<{ mistake: string; entry: string }>([
    { mistake: 'another date format', entry: '24.12.2026' },
    { mistake: 'a first day that does not exist', entry: '2026-02-30..2026-03-05' },
    { mistake: 'an end that is not a date', entry: '2026-12-24..Christmas' },
    { mistake: 'an end before its start', entry: '2026-12-24..2026-12-20' },
    { mistake: 'three dates', entry: '2026-12-24..2026-12-25..2026-12-26' },
  ])('names the invalid entry if it has $mistake', ({ entry }) => {
    expect(parseFreeze(entry, 'UTC')).toEqual({ kind: 'invalid', entry });
  });
});

describe('a time zone', () => {
  it.each(['UTC', 'America/Argentina/Buenos_Aires', 'America/Port-au-Prince'])(
    'is valid if it is UTC or names an area and a city, like %s',
    (timezone) => {
      expect(isValidTimezone(timezone)).toBe(true);
    },
  );

  it.each<{ reason: string; timezone: string }>([
    { reason: 'does not exist', timezone: 'Mars/Olympus' },
    { reason: 'is an offset, which knows no daylight saving time', timezone: '+08:00' },
    { reason: 'is an abbreviation, which may mean Chicago or Beijing', timezone: 'CST' },
    { reason: 'looks like eight hours ahead of UTC, but is eight hours behind', timezone: 'Etc/GMT+8' },
  ])('is invalid if it $reason', ({ timezone }) => {
    expect(isValidTimezone(timezone)).toBe(false);
  });
});

describe('the last morning, at 09:00 local time', () => {
  it('is today from 09:00 on', () => {
    const currentTime = new Date('2026-11-10T09:00+08:00');

    expect(getLastMorning(currentTime, 'Asia/Shanghai')).toEqual(currentTime);
  });

  it('is yesterday until 08:59', () => {
    const currentTime = new Date('2026-11-10T08:59+08:00');

    expect(getLastMorning(currentTime, 'Asia/Shanghai')).toEqual(new Date('2026-11-09T09:00+08:00'));
  });

  it('is still in daylight saving time at 08:30 on the day when the clocks went back', () => {
    const currentTime = new Date('2026-10-25T08:30+01:00');

    expect(getLastMorning(currentTime, 'Europe/Berlin')).toEqual(new Date('2026-10-24T09:00+02:00'));
  });

  it('is in standard time at 09:00 on the day when the clocks went back', () => {
    const currentTime = new Date('2026-10-25T09:00+01:00');

    expect(getLastMorning(currentTime, 'Europe/Berlin')).toEqual(currentTime);
  });
});

/**
 * When a migration may start. The off-peak hours are 22:00 to 05:00 UTC every night, and December 10 and 11 are frozen,
 * as are December 20 and 21. A migration may start up to two hours late. One that keeps to the off-peak hours needs
 * more than half an hour of them.
 */
import { describe, expect, it } from 'vitest';
import type { StartPolicy } from '../../../../src/domain/events/events.ts';
import {
  getLatestStartTime,
  getNextStartTime,
  getStartTime,
  mayMissOffPeak,
} from '../../../../src/domain/schedule/start-time.ts';
import { buildCalendar } from '../../../support/domain/calendars.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { ADA, EXAMPLE_SPEC, GRACE } from '../../../support/domain/requests.ts';

const calendar = buildCalendar({
  offPeak: 'Mon-Sun 22:00-05:00',
  freeze: '2026-12-10..2026-12-11; 2026-12-20..2026-12-21',
});
const ON_APPROVAL: StartPolicy = { kind: 'on-approval' };
const OFF_PEAK: StartPolicy = { kind: 'off-peak' };

/** Returns a time in December 2026, in UTC. */
function inDecember(day: number, time: string): Date {
  return new Date(`2026-12-${String(day).padStart(2, '0')}T${time}Z`);
}

function startAt(time: Date): StartPolicy {
  return { kind: 'at', at: time.toISOString() };
}

interface StartCase {
  readonly title: string;
  /** When the migration's turn came: with the approval, the end of the previous migration, or Resume. */
  readonly since: Date;
  /** If this is later than `since`, the migration has not started in between. */
  readonly now: Date;
  /** The migration is due if this is not after `now`. */
  readonly expected: Date | 'never';
}

/** The approval is valid for 30 days, which is until December 31 at 00:00. */
const approvedAt = inDecember(1, '00:00');

describe('a migration that is to start on approval', () => {
  it.each<StartCase>([
    {
      title: 'starts at once after the approval',
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: inDecember(1, '10:00'),
    },
    {
      title: 'starts at once when the previous migration ends, even in the daytime',
      since: inDecember(2, '14:00'),
      now: inDecember(2, '14:00'),
      expected: inDecember(2, '14:00'),
    },
    {
      title: 'is still due after Moveout was down for exactly two hours',
      since: inDecember(1, '10:00'),
      now: inDecember(1, '12:00'),
      expected: inDecember(1, '10:00'),
    },
    {
      title: 'never starts after Moveout was down for more than two hours',
      since: inDecember(1, '10:00'),
      now: inDecember(1, '12:01'),
      expected: 'never',
    },
    {
      title: 'waits for the end of the freeze if its turn comes during it',
      since: inDecember(10, '15:00'),
      now: inDecember(10, '15:00'),
      expected: inDecember(12, '00:00'),
    },
    {
      title: 'starts in the last minute before the freeze',
      since: inDecember(9, '23:59'),
      now: inDecember(9, '23:59'),
      expected: inDecember(9, '23:59'),
    },
    {
      title: 'waits for the end of a freeze that began while the migration was due, but had not started',
      since: inDecember(9, '23:59'),
      now: inDecember(10, '00:30'),
      expected: inDecember(12, '00:00'),
    },
    {
      title: 'is due after the freeze, because frozen time does not count as a delay',
      since: inDecember(9, '23:59'),
      now: inDecember(12, '01:00'),
      expected: inDecember(12, '00:00'),
    },
    {
      title: 'never starts if Moveout was down for more than two hours after the freeze',
      since: inDecember(9, '23:59'),
      now: inDecember(12, '02:01'),
      expected: 'never',
    },
    {
      title: 'never starts if it was more than two hours late before the freeze began',
      since: inDecember(9, '21:59'),
      now: inDecember(10, '00:30'),
      expected: 'never',
    },
    {
      title: 'never starts if a pause has lasted until the approval expires after 30 days',
      since: inDecember(31, '00:00'),
      now: inDecember(31, '00:00'),
      expected: 'never',
    },
  ])('$title', ({ since, now, expected }) => {
    expect(getStartTime({ start: ON_APPROVAL, calendar, approvedAt }, since, now)).toEqual(expected);
  });
});

describe('a migration that is to start in the off-peak hours', () => {
  it.each<StartCase>([
    {
      title: 'waits for the evening if its turn comes in the daytime',
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: inDecember(1, '22:00'),
    },
    {
      title: 'starts at once if its turn comes at night',
      since: inDecember(1, '23:10'),
      now: inDecember(1, '23:10'),
      expected: inDecember(1, '23:10'),
    },
    {
      title: 'starts if 31 minutes of the night are left',
      since: inDecember(2, '04:29'),
      now: inDecember(2, '04:29'),
      expected: inDecember(2, '04:29'),
    },
    {
      title: 'waits for the next night if only 30 minutes are left',
      since: inDecember(2, '04:30'),
      now: inDecember(2, '04:30'),
      expected: inDecember(2, '22:00'),
    },
    {
      title: 'waits for the next night if the previous migration ends in the morning',
      since: inDecember(2, '05:20'),
      now: inDecember(2, '05:20'),
      expected: inDecember(2, '22:00'),
    },
    {
      title: 'waits for the evening if the request is resumed days later at noon',
      since: inDecember(5, '12:00'),
      now: inDecember(5, '12:00'),
      expected: inDecember(5, '22:00'),
    },
    {
      // The limit of two hours does not apply to an off-peak start, for which any night will do.
      title: 'waits for the next night if Moveout was down all night',
      since: inDecember(1, '10:00'),
      now: inDecember(2, '09:00'),
      expected: inDecember(2, '22:00'),
    },
    {
      // The limit of two hours does not apply to an off-peak start, for which any time in a night will do.
      title: 'starts now if Moveout was down for the first three hours of the night',
      since: inDecember(1, '10:00'),
      now: inDecember(2, '01:00'),
      expected: inDecember(2, '01:00'),
    },
    {
      title: 'waits for the next night if Moveout was down until a minute before the night ends',
      since: inDecember(2, '03:30'),
      now: inDecember(2, '04:59'),
      expected: inDecember(2, '22:00'),
    },
    {
      // The limit of two hours does not apply to an off-peak start, for which any time in a night will do.
      title: 'starts now if Moveout was down from late in one night into the next',
      since: inDecember(2, '04:00'),
      now: inDecember(2, '23:00'),
      expected: inDecember(2, '23:00'),
    },
    {
      title: 'waits for the end of a freeze that begins in 20 minutes, which leaves too little of the night',
      since: inDecember(9, '23:40'),
      now: inDecember(9, '23:40'),
      expected: inDecember(12, '00:00'),
    },
    {
      title: 'never starts if only 20 minutes are left until the approval expires after 30 days',
      since: inDecember(30, '23:40'),
      now: inDecember(30, '23:40'),
      expected: 'never',
    },
  ])('$title', ({ since, now, expected }) => {
    expect(getStartTime({ start: OFF_PEAK, calendar, approvedAt }, since, now)).toEqual(expected);
  });
});

// A chosen time within the off-peak hours means "at night", so the whole request then keeps to those hours.
describe('a migration that is to start at a chosen time', () => {
  it.each<StartCase & { readonly chosen: Date }>([
    {
      title: 'waits for a chosen time in the daytime',
      chosen: inDecember(3, '14:00'),
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: inDecember(3, '14:00'),
    },
    {
      title: 'starts at once if its turn comes an hour after the chosen time',
      chosen: inDecember(3, '14:00'),
      since: inDecember(3, '15:00'),
      now: inDecember(3, '15:00'),
      expected: inDecember(3, '15:00'),
    },
    {
      // Its delay counts from its own turn, not from the chosen time.
      title: 'follows the previous migration at any hour if the chosen time was in the daytime',
      chosen: inDecember(3, '14:00'),
      since: inDecember(4, '09:00'),
      now: inDecember(4, '09:00'),
      expected: inDecember(4, '09:00'),
    },
    {
      title: 'never starts if Moveout was down until 13 hours after a chosen time in the daytime',
      chosen: inDecember(3, '14:00'),
      since: inDecember(1, '10:00'),
      now: inDecember(4, '03:00'),
      expected: 'never',
    },
    {
      title: 'waits for a chosen time at night',
      chosen: inDecember(3, '02:00'),
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: inDecember(3, '02:00'),
    },
    {
      title: 'waits for the next night if the chosen time leaves only 15 minutes of its night',
      chosen: inDecember(3, '04:45'),
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: inDecember(3, '22:00'),
    },
    {
      title:
        'waits for the next night if the chosen time was at night, and the previous migration ends in the morning',
      chosen: inDecember(3, '02:00'),
      since: inDecember(3, '05:10'),
      now: inDecember(3, '05:10'),
      expected: inDecember(3, '22:00'),
    },
    {
      title: 'waits for the next night if the chosen night is over, although it is less than two hours late',
      chosen: inDecember(3, '04:00'),
      since: inDecember(3, '05:30'),
      now: inDecember(3, '05:30'),
      expected: inDecember(3, '22:00'),
    },
    {
      title: 'waits for the end of the freeze if the chosen time is in a frozen night',
      chosen: inDecember(11, '02:00'),
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: inDecember(12, '00:00'),
    },
    {
      title: 'keeps to the nights after the freeze if the chosen time was in a frozen night',
      chosen: inDecember(11, '02:00'),
      since: inDecember(12, '06:00'),
      now: inDecember(12, '06:00'),
      expected: inDecember(12, '22:00'),
    },
    {
      title: 'waits for the end of the freeze if the chosen time is on a frozen afternoon',
      chosen: inDecember(11, '14:00'),
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: inDecember(12, '00:00'),
    },
    {
      title: 'never starts if the approval expires after 30 days, before the chosen time',
      chosen: inDecember(31, '14:00'),
      since: inDecember(1, '10:00'),
      now: inDecember(1, '10:00'),
      expected: 'never',
    },
  ])('$title', ({ chosen, since, now, expected }) => {
    expect(getStartTime({ start: startAt(chosen), calendar, approvedAt }, since, now)).toEqual(expected);
  });
});

describe('the next start of a request whose last approval came on December 1 at 10:00', () => {
  const lastApprovedAt = inDecember(1, '10:00');

  /** Builds that request. Its spec holds the nightly off-peak hours that its two approvers saw. */
  function buildApprovedRequest(start: StartPolicy) {
    const hours = { timezone: 'UTC', offPeak: calendar.offPeak ?? [] };
    return buildRequest({ start, hours, requiredApprovals: 2 }, { requestedAt: inDecember(1, '00:00') })
      .approve(ADA)
      .waitMinutes(10 * 60)
      .approve(GRACE).request;
  }

  it('keeps to the approved hours and time zone after the settings have changed', () => {
    const settings = buildCalendar({ offPeak: 'Mon-Sun 08:00-18:00', timezone: 'Asia/Tokyo' });

    const start = getNextStartTime(buildApprovedRequest(OFF_PEAK), lastApprovedAt, settings);

    expect(start).toEqual(inDecember(1, '22:00'));
  });

  it('obeys a freeze that was added later, and keeps the approved hours although they were removed', () => {
    const settings = buildCalendar({ freeze: '2026-12-01' });

    const start = getNextStartTime(buildApprovedRequest(OFF_PEAK), lastApprovedAt, settings);

    expect(start).toEqual(inDecember(2, '00:00'));
  });

  it('is the time of that approval if it came less than two hours after the chosen time', () => {
    const request = buildApprovedRequest(startAt(inDecember(1, '08:01')));

    expect(getNextStartTime(request, inDecember(1, '10:05'), buildCalendar())).toEqual(lastApprovedAt);
  });

  // The approval must come before the latest start, which is two hours after the chosen time.
  it('never comes if that approval was two hours after the chosen time', () => {
    const request = buildApprovedRequest(startAt(inDecember(1, '08:00')));

    expect(getNextStartTime(request, lastApprovedAt, buildCalendar())).toBe('never');
  });

  it('is now if the clock was set back to before that approval', () => {
    const currentTime = inDecember(1, '02:00');

    expect(getNextStartTime(buildApprovedRequest(ON_APPROVAL), currentTime, buildCalendar())).toEqual(
      currentTime,
    );
  });
});

describe('the latest start of a migration that is due now', () => {
  it.each<{ title: string; start: StartPolicy; now: Date; expected: Date }>([
    {
      title: 'is in two hours if it starts on approval, even if the night ends before then',
      start: ON_APPROVAL,
      now: inDecember(2, '04:00'),
      expected: inDecember(2, '06:00'),
    },
    {
      title: 'is when the freeze begins, if that is less than two hours away',
      start: ON_APPROVAL,
      now: inDecember(9, '23:00'),
      expected: inDecember(10, '00:00'),
    },
    {
      title: 'is in two hours early in the night, even across midnight',
      start: OFF_PEAK,
      now: inDecember(1, '23:00'),
      expected: inDecember(2, '01:00'),
    },
    {
      title: 'is half an hour before the night ends, if that is less than two hours away',
      start: OFF_PEAK,
      now: inDecember(2, '02:45'),
      expected: inDecember(2, '04:30'),
    },
    {
      title: 'is half an hour before the night ends if its chosen time is in that night',
      start: startAt(inDecember(2, '04:00')),
      now: inDecember(2, '04:00'),
      expected: inDecember(2, '04:30'),
    },
    {
      title: 'is half an hour before the freeze cuts the night short',
      start: OFF_PEAK,
      now: inDecember(9, '23:00'),
      expected: inDecember(9, '23:30'),
    },
  ])('$title', ({ start, now, expected }) => {
    expect(getLatestStartTime({ spec: { ...EXAMPLE_SPEC, start } }, now, calendar)).toEqual(expected);
  });
});

// If off-peak hours are configured, it is shown for every other start policy.
describe('the warning that a start may miss the off-peak hours', () => {
  it('applies to a start on approval', () => {
    expect(mayMissOffPeak(ON_APPROVAL, calendar.offPeak)).toBe(true);
  });

  it('applies to a start at a chosen time', () => {
    expect(mayMissOffPeak(startAt(inDecember(3, '14:00')), calendar.offPeak)).toBe(true);
  });

  it('does not apply to an off-peak start', () => {
    expect(mayMissOffPeak(OFF_PEAK, calendar.offPeak)).toBe(false);
  });

  it('does not apply if no off-peak hours are configured', () => {
    expect(mayMissOffPeak(ON_APPROVAL, undefined)).toBe(false);
  });
});

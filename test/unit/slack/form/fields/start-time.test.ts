/**
 * The form's start time. All times are in UTC, and December 10 and 11, 2026 are a change freeze. A specific time need
 * not be in off-peak hours, but no migration starts in their last 30 minutes.
 */
import { describe, expect, it } from 'vitest';
import { applyViewState, validateFields } from '../../../../../src/slack/form/fields/fields.ts';
import { START_TIME_FIELD } from '../../../../../src/slack/form/fields/start-time.ts';
import { buildCalendar } from '../../../../support/domain/calendars.ts';
import { buildForm, buildViewState } from '../../../../support/views/forms.ts';

const NIGHTS = 'Mon-Sun 22:00-05:00';
const NO_OFF_PEAK_HOURS = '';

function buildFormAt(now: string, offPeak: string) {
  const calendar = buildCalendar({ offPeak, freeze: '2026-12-10..2026-12-11' });
  return buildForm([], undefined, { now: new Date(now), schedulePolicy: { calendar, approvalTtlMs: 0 } });
}

describe('a specific start time that is chosen on December 1 at 12:00', () => {
  /** Returns the error for this start time, if there is one. */
  function validateStart(time: string, offPeak: string): string | undefined {
    const state = buildViewState({ start: { option: 'at' }, 'start-at': { dateTime: new Date(time) } });
    return validateFields(state, applyViewState(buildFormAt('2026-12-01T12:00Z', offPeak), state))[
      'start-at'
    ];
  }

  it.each<{ title: string; offPeak: string; accepted: string; rejected: string }>([
    {
      title: 'may be the present, but not the past',
      offPeak: NIGHTS,
      accepted: '2026-12-01T12:00Z',
      rejected: '2026-12-01T11:59:59Z',
    },
    {
      title: 'must be less than 30 days ahead',
      offPeak: NIGHTS,
      accepted: '2026-12-31T11:59:59Z',
      rejected: '2026-12-31T12:00Z',
    },
    {
      title: 'must not be in the last 30 minutes of off-peak hours',
      offPeak: NIGHTS,
      accepted: '2026-12-03T04:29:59Z',
      rejected: '2026-12-03T04:30Z',
    },
    {
      title: 'may be outside off-peak hours, even right after their last 30 minutes',
      offPeak: NIGHTS,
      accepted: '2026-12-03T05:00Z',
      rejected: '2026-12-03T04:59:59Z',
    },
    {
      title: 'must not be in the last 30 minutes of off-peak hours that the freeze cuts short at midnight',
      offPeak: NIGHTS,
      accepted: '2026-12-09T23:29Z',
      rejected: '2026-12-09T23:30Z',
    },
    {
      title: 'may be just before the freeze without off-peak hours, but not at its start',
      offPeak: NO_OFF_PEAK_HOURS,
      accepted: '2026-12-09T23:59:59Z',
      rejected: '2026-12-10T00:00Z',
    },
    {
      title: 'may be right after the freeze, but not in its last second',
      offPeak: NO_OFF_PEAK_HOURS,
      accepted: '2026-12-12T00:00Z',
      rejected: '2026-12-11T23:59:59Z',
    },
    {
      // December 5 is a Saturday. The next off-peak hours after that Sunday begin on Monday at 22:00.
      title:
        'may be at 23:45 on a Saturday whose off-peak hours continue on Sunday, but not on that Sunday, when they end',
      offPeak: 'Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00',
      accepted: '2026-12-05T23:45Z',
      rejected: '2026-12-06T23:45Z',
    },
  ])('$title', ({ offPeak, accepted, rejected }) => {
    expect(validateStart(accepted, offPeak)).toBeUndefined();
    expect(validateStart(rejected, offPeak)).toBeDefined();
  });
});

describe('the option to start during off-peak hours', () => {
  const renderAt = (now: string) => JSON.stringify(START_TIME_FIELD.render(buildFormAt(now, NIGHTS)));

  it('says "from now" while they last', () => {
    expect(renderAt('2026-12-01T23:00Z')).toContain('from now');
  });

  it('names the next night in their last 30 minutes, when no migration starts', () => {
    expect(renderAt('2026-12-02T04:45Z')).toContain('from 22:00 UTC');
  });
});

import { expect, it } from 'vitest';
import { applyViewState, validateFields } from '../../../../../src/slack/form/fields/fields.ts';
import { START_TIME_FIELD } from '../../../../../src/slack/form/fields/start-time.ts';
import { createTestCalendar } from '../../../../support/domain/calendars.ts';
import { buildForm, enter } from '../../../../support/views/forms.ts';

const NIGHTS = 'Mon-Sun 22:00-05:00';
const inDecember = (time: string) => new Date(`2026-12-${time}Z`);

function openForm(now: string, offPeak = NIGHTS) {
  const calendar = createTestCalendar(offPeak, '2026-12-10..2026-12-11');
  return buildForm([], undefined, { now: inDecember(now), schedulePolicy: { calendar, approvalTtlMs: 0 } });
}

it.each([
  ['the present', '01T12:00', '01T11:59:59', NIGHTS],
  ['30 days', '31T11:59:59', '31T12:00', NIGHTS],
  ['the last 30 minutes of off-peak hours', '03T04:29:59', '03T04:30', NIGHTS],
  ['the end of off-peak hours', '03T05:00', '03T04:59:59', NIGHTS],
  ['off-peak hours that a freeze cuts short', '09T23:29', '09T23:30', NIGHTS],
  ['the start of a freeze', '09T23:59:59', '10T00:00', ''],
  ['the end of a freeze', '12T00:00', '11T23:59:59', ''],
  ['an off-peak weekend', '05T23:45', '06T23:45', 'Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00'],
])('at the edge of %s, accepts December %s and rejects %s', (_, valid, invalid, offPeak) => {
  const validate = (time: string) => {
    const state = enter({ start: 'at', 'start-at': inDecember(time).toISOString() });
    return validateFields(state, applyViewState(openForm('01T12:00', offPeak), state))['start-at'];
  };
  expect(validate(valid)).toBeUndefined();
  expect(validate(invalid)).toBeDefined();
});

it.each([
  ['01T23:00', 'from now'],
  ['02T04:45', 'from 22:00 UTC'],
])('on December %s, labels the off-peak option "%s"', (now, expected) => {
  expect(JSON.stringify(START_TIME_FIELD.render(openForm(now)))).toContain(expected);
});

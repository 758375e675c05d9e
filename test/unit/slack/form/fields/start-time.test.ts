import { expect, it } from 'vitest';
import { START_AT_FIELD, START_TIME_FIELD } from '../../../../../src/slack/form/fields/start-time.ts';
import type { FormModel } from '../../../../../src/slack/form/model.ts';
import type { ViewState } from '../../../../../src/slack/modals/view-state.ts';
import { createTestCalendar } from '../../../../fixtures/calendars.ts';

const schedulePolicy = {
  calendar: createTestCalendar('Mon-Sun 22:00-05:00', '2026-12-10'),
  approvalTtlMs: 0,
};
const form = { schedulePolicy, timezone: 'UTC', now: new Date('2026-12-01T12:00:00Z') } as FormModel;

function canStart(startTime: string, baseForm = form): boolean {
  const text = { type: 'plain_text', text: 'At a specific time' } as const;
  const state: ViewState = {
    start: { a: { type: 'static_select', selected_option: { text, value: 'at' } } },
    'start-at': { a: { type: 'datetimepicker', selected_date_time: Date.parse(startTime) / 1_000 } },
  };
  const filledForm = { ...baseForm, values: START_TIME_FIELD.parse?.(state, baseForm) } as FormModel;
  return START_AT_FIELD.validate?.(state, filledForm) === undefined;
}

it.each([
  ['2026-12-03T14:00:00Z', true],
  ['2026-12-03T02:00:00Z', true],
  ['2026-12-01T11:00:00Z', false],
  ['2026-12-03T04:45:00Z', false],
  ['2026-12-10T14:00:00Z', false],
  ['2027-01-02T14:00:00Z', false],
])('validates a start at %s (valid: %s)', (startTime, isValid) => {
  expect(canStart(startTime)).toBe(isValid);
});

it.each([
  ['a second ago', '2026-12-01T11:59:59Z', false],
  ['right now', '2026-12-01T12:00:00Z', true],
  ['a second before 30 days have passed', '2026-12-31T11:59:59Z', true],
  ['when 30 days have passed', '2026-12-31T12:00:00Z', false],
  ['a second before off-peak hours', '2026-12-02T21:59:59Z', true],
  ['when off-peak hours begin', '2026-12-02T22:00:00Z', true],
  ['a second before the last 30 minutes of off-peak hours', '2026-12-03T04:29:59Z', true],
  ['30 minutes before off-peak hours end', '2026-12-03T04:30:00Z', false],
  ['a second before off-peak hours end', '2026-12-03T04:59:59Z', false],
  ['when off-peak hours end', '2026-12-03T05:00:00Z', true],
  ['31 minutes before a freeze cuts off-peak hours short', '2026-12-09T23:29:00Z', true],
  ['30 minutes before a freeze cuts off-peak hours short', '2026-12-09T23:30:00Z', false],
])('validates a start %s (%s, valid: %s)', (_, startTime, isValid) => {
  expect(canStart(startTime)).toBe(isValid);
});

it.each([
  ['2026-12-09T23:59:59Z', true],
  ['2026-12-10T00:00:00Z', false],
  ['2026-12-11T23:59:59Z', false],
  ['2026-12-12T00:00:00Z', true],
])(
  'validates a start at %s, at the edge of a freeze on December 10 and 11 (valid: %s)',
  (startTime, isValid) => {
    const calendar = createTestCalendar('', '2026-12-10..2026-12-11');
    expect(canStart(startTime, { ...form, schedulePolicy: { ...schedulePolicy, calendar } })).toBe(isValid);
  },
);

it.each([
  // A Saturday, and the Sunday after it.
  ['2026-12-05T23:45:00Z', true],
  ['2026-12-06T23:45:00Z', false],
])('validates a start at %s when whole weekends are off-peak (valid: %s)', (startTime, isValid) => {
  const calendar = createTestCalendar('Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00');
  expect(canStart(startTime, { ...form, schedulePolicy: { ...schedulePolicy, calendar } })).toBe(isValid);
});

it.each([
  ['2026-12-01T12:00:00Z', 'from 22:00 UTC'],
  ['2026-12-01T23:00:00Z', 'from now'],
  ['2026-12-02T04:45:00Z', 'from 22:00 UTC'],
])('at %s, labels the off-peak option "%s"', (now, expected) => {
  const values = { start: { kind: 'off-peak' } };
  const [field] = START_TIME_FIELD.render({ ...form, now: new Date(now), values } as FormModel);
  expect(JSON.stringify(field)).toContain(`off-peak hours, ${expected}"`);
});

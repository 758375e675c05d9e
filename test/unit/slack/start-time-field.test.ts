import { expect, it } from 'vitest';
import { START_TIME_FIELD } from '../../../src/slack/form/fields/start-time.ts';
import type { FormModel } from '../../../src/slack/form/model.ts';
import type { ViewState } from '../../../src/slack/modals/view-state.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';

const times = { calendar: createTestCalendar('Mon-Sun 22:00-05:00', '2026-12-10'), approvalTtlMs: 0 };
const form = { times, now: new Date('2026-12-01T12:00:00Z') } as FormModel;

function canStart(at: string, within = form): boolean {
  const text = { type: 'plain_text', text: 'At a date and time' } as const;
  const state: ViewState = {
    start: { a: { type: 'static_select', selected_option: { text, value: 'at' } } },
    'start-at': { a: { type: 'datetimepicker', selected_date_time: Date.parse(at) / 1_000 } },
  };
  const filled = { ...within, values: START_TIME_FIELD.parse?.(state, within) } as FormModel;
  return START_TIME_FIELD.validate?.(state, filled) === undefined;
}

it.each([
  ['2026-12-03T14:00:00Z', true],
  ['2026-12-03T02:00:00Z', true],
  ['2026-12-01T11:00:00Z', false],
  ['2026-12-03T04:45:00Z', false],
  ['2026-12-10T14:00:00Z', false],
  ['2027-01-02T14:00:00Z', false],
])('a start at %s can be chosen: %s', (at, canBe) => {
  expect(canStart(at)).toBe(canBe);
});

it.each([
  // A Saturday, and the Sunday after it.
  ['2026-12-05T23:45:00Z', true],
  ['2026-12-06T23:45:00Z', false],
])('with whole weekends off-peak a start at %s can be chosen: %s', (at, canBe) => {
  const calendar = createTestCalendar('Mon-Fri 22:00-06:00; Sat,Sun 00:00-24:00');
  expect(canStart(at, { ...form, times: { ...times, calendar } })).toBe(canBe);
});

it.each([
  ['2026-12-01T12:00:00Z', 'from Tuesday 22:00 UTC'],
  ['2026-12-01T23:00:00Z', 'from now'],
  ['2026-12-02T04:45:00Z', 'from Wednesday 22:00 UTC'],
])('at %s off-peak hours are %s', (now, wanted) => {
  const typed = { start: { kind: 'off-peak' } };
  const [field] = START_TIME_FIELD.render({ ...form, now: new Date(now), values: typed } as FormModel);
  expect(JSON.stringify(field)).toContain(`off-peak hours, ${wanted}"`);
});

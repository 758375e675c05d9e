/** Estimating when a request will finish from the duration of earlier migrations. */
import { expect, it } from 'vitest';
import type { MigrationEvent, StartPolicy } from '../../../../src/domain/request/events.ts';
import {
  estimateSchedule,
  getMedianDurationMs,
  listPastMigrations,
} from '../../../../src/domain/schedule/estimate.ts';
import { createTestCalendar } from '../../../fixtures/calendars.ts';
import {
  buildClusterSpec,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  TAKEOVER_EVENTS,
} from '../../../fixtures/requests.ts';

const MINUTE_MS = 60_000;
const STARTED: MigrationEvent = { type: 'started', clusters: ['payments:1001'] };
const NIGHTS = 'Mon-Sun 22:00-02:00';
const parseTime = (time: string) => new Date(`2026-11-${time}Z`);
const buildMigrations = (count: number) =>
  Array.from({ length: count }, (_, index) => [buildClusterSpec({ id: index, name: `c${index}` })]);

it.each<[string, string, StartPolicy['kind'], number, number, string, number[]]>([
  ['at any hour', '', 'on-approval', 3, 20, '02T11:00', [3]],
  ['in one night', NIGHTS, 'off-peak', 4, 60, '03T02:00', [4]],
  // No migration starts in the last half hour of a window.
  ['in three nights', NIGHTS, 'off-peak', 11, 55, '05T00:45', [4, 4, 3]],
  ['in the nights after a fixed off-peak start', NIGHTS, 'at', 5, 60, '04T23:00', [4, 1]],
  ['never, if they do not fit into 30 days', 'Mon 22:00-23:00', 'off-peak', 9, 60, '', []],
])('schedules migrations requested at 10:00 %s', (_, hours, kind, count, minutes, end, nights) => {
  const start = kind === 'at' ? { kind, at: parseTime('03T22:00').toISOString() } : { kind };
  const request = buildRequest([], { start, migrations: buildMigrations(count) });
  const calendar = createTestCalendar(hours);
  const estimate = estimateSchedule(request, minutes * MINUTE_MS, parseTime('02T10:00'), { calendar });
  expect(estimate?.end).toEqual(end === '' ? undefined : parseTime(end));
  expect(estimate?.nights.map(({ clusters }) => clusters) ?? []).toEqual(nights);
});

const UNREACHABLE: MigrationEvent = { type: 'stalled', reason: 'unreachable' };

/** Each event comes a minute after the one before. */
it.each<[string, readonly MigrationEvent[]]>([
  ['without a stall', []],
  ['excluding a two-minute stall', [UNREACHABLE, UNREACHABLE]],
])('measures a nine-minute migration %s', (_, stalls) => {
  const events = [
    STARTED,
    ...MOVE_OUT_EVENTS,
    ...stalls,
    ...TAKEOVER_EVENTS,
    { type: 'ended', outcome: 'migrated' } as const,
  ];
  const { spec, ...request } = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)]);
  const past = listPastMigrations({ spec, ...request });
  expect(getMedianDurationMs(spec, past)).toBe(9 * MINUTE_MS);
  expect(getMedianDurationMs({ ...spec, target: 'bj' }, past)).toBeUndefined();
});

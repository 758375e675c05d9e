/** When a request is done: what earlier moves took, without their stops, in the hours in which parts may begin. */
import { expect, it } from 'vitest';
import type { MigrationEvent, StartPolicy } from '../../../src/domain/request/events.ts';
import {
  estimateSchedule,
  getMedianDurationMs,
  listPastMigrations,
} from '../../../src/domain/schedule/estimate.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';
import {
  buildClusterSpec,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  TAKEOVER_EVENTS,
} from '../../fixtures/requests.ts';

const MINUTE = 60_000;
const BEGAN: MigrationEvent = { type: 'started', clusters: ['payments:1001'], remainingHosts: [] };
const NIGHTS = 'Mon-Sun 22:00-02:00';
const at = (time: string) => new Date(`2026-11-${time}Z`);
const partsOf = (count: number) =>
  Array.from({ length: count }, (_, index) => [buildClusterSpec({ id: index, name: `c${index}` })]);

it.each<[string, string, StartPolicy['kind'], number, number, string, number[]]>([
  ['at any hour', '', 'on-approval', 3, 20, '02T11:00', [3]],
  ['in one night', NIGHTS, 'off-peak', 4, 60, '03T02:00', [4]],
  // The last half hour of a night begins nothing.
  ['in three nights', NIGHTS, 'off-peak', 11, 55, '05T00:45', [4, 4, 3]],
  ['in the nights after a time within one', NIGHTS, 'at', 5, 60, '04T23:00', [4, 1]],
  ['not at all in 30 days', 'Mon 22:00-23:00', 'off-peak', 9, 60, '', []],
])('asked for at ten in the morning, %s', (_, hours, kind, count, minutes, end, nights) => {
  const start = kind === 'at' ? { kind, at: at('03T22:00').toISOString() } : { kind };
  const request = buildRequest([], { start, migrations: partsOf(count) });
  const calendar = createTestCalendar(hours);
  const plan = estimateSchedule(request, minutes * MINUTE, at('02T10:00'), { calendar });
  expect(plan?.end).toEqual(end === '' ? undefined : at(end));
  expect(plan?.nights.map(({ clusters }) => clusters) ?? []).toEqual(nights);
});

const SILENT: MigrationEvent = { type: 'stalled', reason: 'unreachable' };

/** Each event comes a minute after the one before. */
it.each<[string, readonly MigrationEvent[]]>([
  ['without a stop', []],
  ['with a stop of two minutes', [SILENT, SILENT]],
])('a move took nine minutes, %s', (_, stops) => {
  const events = [
    BEGAN,
    ...MOVE_OUT_EVENTS,
    ...stops,
    ...TAKEOVER_EVENTS,
    { type: 'ended', outcome: 'migrated' } as const,
  ];
  const { spec, ...request } = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)]);
  const past = listPastMigrations({ spec, ...request });
  expect(getMedianDurationMs(spec, past)).toBe(9 * MINUTE);
  expect(getMedianDurationMs({ ...spec, target: 'bj' }, past)).toBeUndefined();
});

it('the median of the last moves counts', () => {
  const past = [90, 90, 90, ...Array<number>(18).fill(4), 60, 60].map((ms) => ({
    source: 'hz',
    target: 'sh',
    ms,
  }));
  expect(getMedianDurationMs({ source: 'hz', target: 'sh' }, past)).toBe(4);
});

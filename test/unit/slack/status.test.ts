/** When all is done is a guess from the clusters before, and some things end it. */
import { expect, it } from 'vitest';
import type { EventBody, MigrationEvent } from '../../../src/domain/request/events.ts';
import { formatRequestStatus } from '../../../src/slack/messages/status.ts';
import {
  atMinute,
  buildRequest,
  MOVE_OUT_OPERATION,
  TAKEOVER_OPERATION,
  TWO_MIGRATIONS,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const LOYALTY = 'loyalty:1001';
const of = (migration: number, ...events: readonly MigrationEvent[]): EventBody[] =>
  events.map((event) => ({ ...event, migration }));
const through: readonly MigrationEvent[] = [{ type: 'operation-succeeded' }, { type: 'operation-confirmed' }];
const out = (cluster: string): readonly MigrationEvent[] => [
  { type: 'started', clusters: [cluster], remainingHosts: [] },
  { type: 'operation-intended', intent: { ...MOVE_OUT_OPERATION, cluster }, lastTaskId: 0 },
  ...through,
];
const arrived: readonly MigrationEvent[] = [
  { type: 'operation-intended', intent: TAKEOVER_OPERATION, lastTaskId: 0 },
  ...through,
  { type: 'ended', outcome: 'migrated' },
];
const back: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-back',
  locations: {},
  clusters: [LOYALTY],
};

const STOPPED: MigrationEvent = { type: 'stalled', reason: 'task-failed' };

it.each<[string, string, readonly MigrationEvent[], 'unmanaged' | undefined]>([
  ['one moves', 'UTC', [], undefined],
  ['one is in no OCP, and the next does not answer', 'at the earliest', [], 'unmanaged'],
  ['one goes back', 'at the earliest', [back], undefined],
  ['one has stopped', 'at the earliest', [STOPPED], undefined],
])('while %s the card says when all is done', (_, end, events, kind) => {
  const bodies = [...of(0, ...out('payments:1001'), ...arrived), ...of(1, ...out(LOYALTY), ...events)];
  const request = buildRequest([{ type: 'approved' }, ...bodies], TWO_MIGRATIONS);
  const warnings = () =>
    kind === undefined ? [] : [{ kind, migrationIndex: 1, detail: 'OCP sh does not answer.' }];
  const textAt = (minute: number) =>
    formatRequestStatus(request, {
      now: atMinute(minute),
      times: UNRESTRICTED_SCHEDULE,
      warnings,
    }).details.join();
  expect(textAt(20)).toMatch(new RegExp(`Done about 10:.*${end}$`));
  // The card is not edited every minute.
  expect(new Set([21, 22, 23].map(textAt)).size).toBe(1);
});

it('while the first one goes alone, the others wait for Continue', () => {
  const request = buildRequest([{ type: 'approved' }, ...of(0, ...out('payments:1001'))], {
    ...TWO_MIGRATIONS,
    pauseAfterFirst: true,
  });
  const { details: more } = formatRequestStatus(request, { now: atMinute(20), times: UNRESTRICTED_SCHEDULE });
  expect(more.join()).toContain('Continue');
  expect(more.join()).not.toContain('Then: ');
});

it('the card keeps the reason of one that stays, while others move', () => {
  const why = 'OCP sh already has a payments:1001.';
  const stays = of(
    0,
    { type: 'stalled', reason: 'blocked', failure: { message: why } },
    { type: 'ended', outcome: 'not-migrated', reason: why },
  );
  const request = buildRequest([{ type: 'approved' }, ...stays, ...of(1, ...out(LOYALTY))], TWO_MIGRATIONS);
  const { details: more } = formatRequestStatus(request, { now: atMinute(20), times: UNRESTRICTED_SCHEDULE });
  expect(more.find((line) => line.includes(why))).toContain('payments');
});

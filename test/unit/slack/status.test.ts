/**
 * The status of a running request, including the completion time that is estimated from earlier migrations.
 */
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
const inMigration = (migration: number, ...events: readonly MigrationEvent[]): EventBody[] =>
  events.map((event) => ({ ...event, migration }));
const completionEvents: readonly MigrationEvent[] = [
  { type: 'operation-succeeded' },
  { type: 'operation-confirmed' },
];
const buildMoveOutEvents = (cluster: string): readonly MigrationEvent[] => [
  { type: 'started', clusters: [cluster], remainingHosts: [] },
  { type: 'operation-intended', intent: { ...MOVE_OUT_OPERATION, cluster }, lastTaskId: 0 },
  ...completionEvents,
];
const takeoverEvents: readonly MigrationEvent[] = [
  { type: 'operation-intended', intent: TAKEOVER_OPERATION, lastTaskId: 0 },
  ...completionEvents,
  { type: 'ended', outcome: 'migrated' },
];
const rollBack: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-back',
  locations: {},
  clusters: [LOYALTY],
};

const taskFailed: MigrationEvent = { type: 'stalled', reason: 'task-failed' };

it.each<[string, string, readonly MigrationEvent[], 'unmanaged' | undefined]>([
  ['a migration is running', 'UTC', [], undefined],
  ['a cluster is unmanaged and the target is unreachable', 'at the earliest', [], 'unmanaged'],
  ['a migration is rolling back', 'at the earliest', [rollBack], undefined],
  ['a migration is stalled', 'at the earliest', [taskFailed], undefined],
])('estimates the completion time while %s', (_, suffix, events, kind) => {
  const bodies = [
    ...inMigration(0, ...buildMoveOutEvents('payments:1001'), ...takeoverEvents),
    ...inMigration(1, ...buildMoveOutEvents(LOYALTY), ...events),
  ];
  const request = buildRequest([{ type: 'approved' }, ...bodies], TWO_MIGRATIONS);
  const warnings = () =>
    kind === undefined ? [] : [{ kind, migrationIndex: 1, detail: 'OCP sh does not answer.' }];
  const formatDetailsAtMinute = (minute: number) =>
    formatRequestStatus(request, {
      now: atMinute(minute),
      schedulePolicy: UNRESTRICTED_SCHEDULE,
      warnings,
    }).details.join();
  expect(formatDetailsAtMinute(20)).toMatch(new RegExp(`Done about 10:.*${suffix}$`));
  // The estimate is rounded, so that the card is not edited every minute.
  expect(new Set([21, 22, 23].map(formatDetailsAtMinute)).size).toBe(1);
});

it('shows that the other migrations wait for Continue while the canary runs', () => {
  const request = buildRequest(
    [{ type: 'approved' }, ...inMigration(0, ...buildMoveOutEvents('payments:1001'))],
    {
      ...TWO_MIGRATIONS,
      pauseAfterFirst: true,
    },
  );
  const { details } = formatRequestStatus(request, {
    now: atMinute(20),
    schedulePolicy: UNRESTRICTED_SCHEDULE,
  });
  expect(details.join()).toContain('Continue');
  expect(details.join()).not.toContain('Then: ');
});

it('keeps showing why a cluster was not migrated while others are running', () => {
  const reason = 'OCP sh already has a payments:1001.';
  const notMigratedEvents = inMigration(
    0,
    { type: 'stalled', reason: 'blocked', failure: { message: reason } },
    { type: 'ended', outcome: 'not-migrated', reason: { message: reason } },
  );
  const request = buildRequest(
    [{ type: 'approved' }, ...notMigratedEvents, ...inMigration(1, ...buildMoveOutEvents(LOYALTY))],
    TWO_MIGRATIONS,
  );
  const { details } = formatRequestStatus(request, {
    now: atMinute(20),
    schedulePolicy: UNRESTRICTED_SCHEDULE,
  });
  expect(details.find((line) => line.includes(reason))).toContain('payments');
});

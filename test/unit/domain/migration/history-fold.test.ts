/** What a migration remembers of its events. The first event of a row happens in minute 1, the second in minute 2. */
import { expect, it } from 'vitest';
import type { MigrationEvent } from '../../../../src/domain/events/events.ts';
import type { MigrationHistory } from '../../../../src/domain/migration/history.ts';
import { buildRecoveryEvent, buildStalledEvent } from '../../../support/domain/migration-states.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import {
  atMinute,
  foldEventBodies,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  MOVE_OUT_OPERATION,
  PAYMENTS,
  TAKEOVER_EVENTS,
} from '../../../support/domain/requests.ts';

const minute = (minutes: number) => atMinute(minutes).toISOString();
const STARTED: MigrationEvent = { type: 'started', clusters: [PAYMENTS] };
const SCHEDULED: MigrationEvent = { type: 'scheduled', until: minute(60) };
const SENT: MigrationEvent = {
  type: 'operation-intended',
  intent: MOVE_OUT_OPERATION,
  lastTaskId: 7,
  clusterId: 1,
  status: 'STOPPED',
};
const BLOCKED = buildStalledEvent('blocked');
const OUTAGE = buildStalledEvent('unreachable');
const RETAINED: MigrationEvent = { type: 'hosts-retained', hosts: ['a2'], reason: { code: 'in-use' } };
const deleted = (...remainingHosts: string[]): MigrationEvent => ({
  type: 'hosts-deleted',
  clusters: [PAYMENTS],
  remainingHosts,
});

it.each<[string, readonly MigrationEvent[], { [Field in keyof MigrationHistory]?: unknown }]>([
  [
    'keeps what identifies a lost operation',
    [SENT],
    { lastTaskId: 7, statuses: { [PAYMENTS]: 'STOPPED' }, progressAt: minute(1), departed: [] },
  ],
  [
    'keeps the record that its move-out removed',
    [STARTED, SENT, ...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS],
    { hasMovedOut: true, movedOutAt: minute(6), removedIds: { [PAYMENTS]: 1 }, task: { id: 9 } },
  ],
  [
    'does not take a move-out before the start for its own',
    MOVE_OUT_EVENTS,
    { hasMovedOut: false, departed: [PAYMENTS] },
  ],
  [
    'does not take a takeover for a move-out',
    [STARTED, ...TAKEOVER_EVENTS],
    { hasMovedOut: false, departed: [PAYMENTS] },
  ],
  [
    'sees no progress in an intent while a cluster is unmanaged',
    [...MOVE_OUT_EVENTS, SENT],
    { progressAt: minute(3) },
  ],
  [
    'counts a move to a third OCP as a departure',
    [buildStalledEvent('moved-externally', { locations: { [PAYMENTS]: 'other' } })],
    { departed: [PAYMENTS] },
  ],
  [
    'does not count observations as changes',
    [STARTED, { type: 'cluster-returned', cluster: PAYMENTS }, { type: 'sightings-changed', sightings: [] }],
    { changeSeq: 2, departed: [PAYMENTS] },
  ],
  [
    'dates repeated failures to start from the first',
    [BLOCKED, OUTAGE],
    { firstFailureAt: minute(1), stall: { at: minute(1) } },
  ],
  [
    'forgets a blocker once the checks pass',
    [BLOCKED, SCHEDULED],
    { firstFailureAt: undefined, scheduledFor: minute(60) },
  ],
  [
    'remembers a rejection although the checks pass',
    [SENT, { type: 'operation-rejected', failure: {} }, SCHEDULED],
    { firstFailureAt: minute(2) },
  ],
  [
    'starts over when a blocked migration is retried',
    [STARTED, BLOCKED, buildRecoveryEvent('retry-blocked')],
    { startedAt: undefined, firstFailureAt: undefined, retriedAt: minute(3) },
  ],
  [
    'counts the time of stalls since the start',
    [
      BLOCKED,
      STARTED,
      SENT,
      OUTAGE,
      OUTAGE,
      buildRecoveryEvent('retry'),
      OUTAGE,
      buildRecoveryEvent('resend'),
    ],
    { startedAt: minute(2), firstStallAt: minute(4), stalledMs: 180_000, retriedAt: minute(8) },
  ],
  [
    'notes a move-out that was given up',
    [SENT, OUTAGE, buildRecoveryEvent('roll-forward', { isOcpAbandoned: true })],
    { isMoveOutUnconfirmed: true, firstStallAt: undefined },
  ],
  [
    'notes a takeover that was given up',
    [...TAKEOVER_EVENTS.slice(0, 2), buildRecoveryEvent('roll-back', { isOcpAbandoned: true })],
    { isMoveOutUnconfirmed: false, unconfirmedTakeovers: ['target'] },
  ],
  [
    'keeps the reason for a rollback',
    [SENT, OUTAGE, { type: 'operation-rolled-back', location: 'source' }],
    { stall: { reason: 'unreachable' } },
  ],
  [
    'records an unexpected rollback as a new stall',
    [SENT, OUTAGE, { type: 'operation-rolled-back', location: 'none' }],
    { stall: { reason: 'task-rolled-back' } },
  ],
  [
    'forgets an offline host that was deleted later',
    [RETAINED, deleted('payments-a1', 'standby-a1'), deleted()],
    { remainingHosts: ['a2', 'standby-a1'], clustersWithDeletedHosts: [PAYMENTS] },
  ],
  [
    'lists the hosts that Take Over Anyway leaves',
    [
      RETAINED,
      { ...RETAINED, hosts: ['a3'] },
      buildStalledEvent('hosts-not-deleted', { hosts: ['a1'] }),
      buildRecoveryEvent('take-over-anyway'),
    ],
    { remainingHosts: ['a2', 'a3', 'a1'] },
  ],
])('the history %s', (_, events, history) => {
  expect(foldEventBodies(inFirstMigration(...events)).migrations).toMatchObject([{ history }]);
});

it('keeps the details of each cluster of a pair', () => {
  const { migrations } = playScript(
    'pair: move-out, primary, cluster-returned, move-out, taking-over',
  ).request;
  expect(migrations[0]?.history).toMatchObject({
    ids: { 'replica:1001': { source: 1 }, [PAYMENTS]: { source: 4, target: 5 } },
    removedIds: { 'replica:1001': 1, [PAYMENTS]: 4 },
    statuses: { 'replica:1001': 'STOPPED' },
    credentialFiles: { 'replica:1001': 'a.zip', [PAYMENTS]: 'a.zip' },
  });
});

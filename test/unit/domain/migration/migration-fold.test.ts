/** How each event changes the state of a migration. */
import { expect, it } from 'vitest';
import type { ClusterLocation, MigrationEvent, Operation } from '../../../../src/domain/events/events.ts';
import { type HostDeletion, NO_HOST_DELETION } from '../../../../src/domain/hosts/deletion.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import { foldMigration } from '../../../../src/domain/migration/migration-fold.ts';
import {
  buildLocations,
  buildPairMigration,
  buildRecoveryEvent,
  buildStalledEvent,
  MANAGED_BY_TARGET,
  MOVE_OUT_SENT,
  MOVE_OUT_SUCCEEDED,
  MOVING_OUT,
  PAYMENTS_HOST_REF,
  RESENDING,
  rollingBack,
  STANDBY,
  TAKEOVER_SENT,
  TAKEOVER_SUCCEEDED,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withClearance,
  withDeletion,
  withPendingAction,
  withStall,
} from '../../../support/domain/migration-states.ts';
import { MOVE_OUT_OPERATION, PAYMENTS, TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

const clusters = [PAYMENTS];
const rejection = { message: 'No.' };
const intend = (intent: Operation) => ({ type: 'operation-intended', intent, lastTaskId: 0 }) as const;
const rolledBackTo = (location: ClusterLocation): MigrationEvent => ({
  type: 'operation-rolled-back',
  location,
});
const FAILED = withStall(MOVING_OUT, 'task-failed');
const LOST = withStall(MOVE_OUT_SENT, 'outcome-unknown');
const WITHOUT_OCP = { isOcpAbandoned: true } as const;
const STANDBY_HOST = { cluster: STANDBY, name: 'standby-a1' };
const IN_HZ = { ocp: 'hz', cluster: PAYMENTS };
const IN_BJ = { ocp: 'bj', cluster: PAYMENTS };

it.each<[title: string, before: Migration, event: MigrationEvent, after: Migration]>([
  [
    'an intent opens an operation, which needs new backups',
    { ...UNMANAGED, areBackupsRecreated: true },
    intend(TAKEOVER_OPERATION),
    TAKEOVER_SENT,
  ],
  ['an accepted operation has a task', LOST, { type: 'operation-accepted', taskId: 8 }, MOVING_OUT],
  ['an unsent operation can be sent again', MOVE_OUT_SENT, { type: 'operation-deferred' }, WAITING],
  [
    'a rejected operation stalls',
    TAKEOVER_SENT,
    { type: 'operation-rejected', failure: rejection },
    withStall(UNMANAGED, 'rejected'),
  ],
  [
    'a successful task does not change the location',
    MOVING_OUT,
    { type: 'operation-succeeded' },
    MOVE_OUT_SUCCEEDED,
  ],
  [
    'a confirmed move-out leaves the cluster unmanaged',
    MOVE_OUT_SUCCEEDED,
    { type: 'operation-confirmed' },
    UNMANAGED,
  ],
  [
    'a confirmed takeover puts it in the target',
    TAKEOVER_SUCCEEDED,
    { type: 'operation-confirmed' },
    MANAGED_BY_TARGET,
  ],
  [
    'backups are recreated once',
    MANAGED_BY_TARGET,
    { type: 'backups-recreated' },
    { ...MANAGED_BY_TARGET, areBackupsRecreated: true },
  ],
  ['a rolled-back move-out is not repeated', MOVING_OUT, rolledBackTo('source'), rollingBack(WAITING)],
  [
    'a rolled-back move-out stalls if the standby has left',
    { ...buildPairMigration('source', 'none'), operation: MOVING_OUT.operation },
    rolledBackTo('source'),
    withStall(buildPairMigration('source', 'none'), 'task-rolled-back'),
  ],
  [
    'a rolled-back takeover stalls',
    TAKING_OVER,
    rolledBackTo('none'),
    withStall(UNMANAGED, 'task-rolled-back'),
  ],
  [
    'a requested rollback does not stall',
    rollingBack(TAKING_OVER),
    rolledBackTo('none'),
    rollingBack(UNMANAGED),
  ],
  ['a stall keeps the open operation', MOVING_OUT, buildStalledEvent('task-failed'), FAILED],
  [
    'a stall withdraws a resend',
    RESENDING,
    buildStalledEvent('unreachable'),
    withStall(WAITING, 'unreachable'),
  ],
  [
    'a move in a console changes the location',
    WAITING,
    buildStalledEvent('moved-externally', { locations: buildLocations('none') }),
    withStall(UNMANAGED, 'moved-externally'),
  ],
  [
    'a second manager does not change the location',
    WAITING,
    buildStalledEvent('managed-twice', { locations: buildLocations('both') }),
    withStall(WAITING, 'managed-twice'),
  ],
  [
    'the end of a stall withdraws a retry',
    withPendingAction(FAILED, 'retry'),
    { type: 'stall-cleared' },
    MOVING_OUT,
  ],
  [
    'the end of a stall keeps a rollback',
    withPendingAction(FAILED, 'roll-back'),
    { type: 'stall-cleared' },
    withPendingAction(MOVING_OUT, 'roll-back'),
  ],
  [
    'a sighting does not end a stall',
    FAILED,
    { type: 'sightings-changed', sightings: [IN_BJ] },
    { ...FAILED, sightings: [IN_BJ] },
  ],
  [
    'a retry is sent only once',
    withPendingAction(MOVING_OUT, 'retry'),
    { type: 'task-recovery-sent' },
    MOVING_OUT,
  ],
  [
    'an unsent skip stays pending',
    MOVING_OUT,
    { type: 'operation-deferred', pendingAction: 'retry', skip: [81] },
    withPendingAction(MOVING_OUT, 'retry', [81]),
  ],

  [
    'a skip retries the task without those subtasks',
    FAILED,
    buildRecoveryEvent('skip', { skip: [81] }),
    withPendingAction(MOVING_OUT, 'retry', [81]),
  ],
  [
    'a rollback undoes the failed task first',
    FAILED,
    buildRecoveryEvent('roll-back'),
    rollingBack(withPendingAction(MOVING_OUT, 'roll-back')),
  ],
  [
    'a retry during a rollback repeats the rollback',
    rollingBack(FAILED),
    buildRecoveryEvent('retry'),
    rollingBack(withPendingAction(MOVING_OUT, 'roll-back')),
  ],
  [
    'rolling forward withdraws an unsent rollback',
    withStall(rollingBack(withPendingAction(TAKING_OVER, 'roll-back')), 'unreachable'),
    buildRecoveryEvent('roll-forward'),
    TAKING_OVER,
  ],
  [
    'a retry during an outage resends nothing',
    withStall(MOVE_OUT_SENT, 'unreachable'),
    buildRecoveryEvent('retry'),
    MOVE_OUT_SENT,
  ],
  [
    'a resend permits another move-out',
    LOST,
    buildRecoveryEvent('resend', { locations: buildLocations('none') }),
    RESENDING,
  ],
  [
    'a resend permits another takeover',
    withStall(TAKEOVER_SENT, 'outcome-unknown'),
    buildRecoveryEvent('resend'),
    UNMANAGED,
  ],
  ['a rollback resends nothing', LOST, buildRecoveryEvent('roll-back'), rollingBack(WAITING)],
  ['a rollback withdraws a resend', RESENDING, buildRecoveryEvent('roll-back'), rollingBack(WAITING)],
  [
    'a decision accepts the current order and the known locations, and ends earlier waivers',
    { ...buildPairMigration('source', 'source'), clusters: [PAYMENTS, STANDBY], waivedOcps: ['hz'] },
    buildRecoveryEvent('retry', {
      clusters: [STANDBY, PAYMENTS],
      locations: buildLocations('unknown', 'none'),
    }),
    buildPairMigration('source', 'none'),
  ],
  [
    'a decision ends only the sightings that it waives',
    { ...UNMANAGED, sightings: [IN_HZ, IN_BJ] },
    buildRecoveryEvent('retry', { waivedOcps: ['hz'] }),
    { ...UNMANAGED, sightings: [IN_BJ], waivedOcps: ['hz'] },
  ],
  [
    'continuing without the source gives up its task and hosts',
    MOVING_OUT,
    buildRecoveryEvent('roll-forward', WITHOUT_OCP),
    withClearance('overridden'),
  ],
  [
    'returning without the target gives up its task',
    TAKING_OVER,
    buildRecoveryEvent('roll-back', WITHOUT_OCP),
    rollingBack(UNMANAGED),
  ],
  [
    'a task in the destination is never given up',
    rollingBack(TAKING_OVER),
    buildRecoveryEvent('roll-forward', WITHOUT_OCP),
    TAKING_OVER,
  ],

  [
    'Take Over Anyway ends the wait for hosts',
    withStall(UNMANAGED, 'hosts-not-deleted'),
    buildRecoveryEvent('take-over-anyway'),
    withClearance('overridden'),
  ],
  [
    'Take Over Anyway does not cover hosts that were seen gone',
    withClearance('confirmed'),
    buildRecoveryEvent('take-over-anyway'),
    withClearance('confirmed'),
  ],
  [
    'deleted hosts end the stall',
    withStall(UNMANAGED, 'hosts-not-deleted'),
    { type: 'hosts-deleted', clusters, remainingHosts: [] },
    withClearance('confirmed'),
  ],
  [
    'an offline host must be checked again',
    UNMANAGED,
    { type: 'hosts-deleted', clusters, remainingHosts: ['a1'], isProvisional: true },
    withClearance('provisional'),
  ],
  [
    'a reappeared host delays only its own cluster',
    withDeletion({ cleared: { [PAYMENTS]: 'confirmed', [STANDBY]: 'confirmed' } }),
    { type: 'hosts-reappeared', clusters: [STANDBY] },
    withClearance('confirmed'),
  ],
  [
    'a deletion must be confirmed',
    withClearance('provisional'),
    { type: 'host-deletion-requested', hosts: [STANDBY_HOST, PAYMENTS_HOST_REF] },
    withDeletion({ requests: [STANDBY_HOST, PAYMENTS_HOST_REF] }),
  ],
  [
    'an unsent deletion does not count',
    withDeletion({ requests: [PAYMENTS_HOST_REF, PAYMENTS_HOST_REF, STANDBY_HOST] }),
    { type: 'host-deletion-deferred', hosts: [PAYMENTS_HOST_REF, STANDBY_HOST] },
    withDeletion({ requests: [PAYMENTS_HOST_REF] }),
  ],
  [
    'a rejected deletion keeps its reason',
    UNMANAGED,
    { type: 'host-deletion-answered', rejection },
    withDeletion({ rejection }),
  ],
  [
    'retained hosts add up',
    withDeletion({ retained: ['a1'] }),
    { type: 'hosts-retained', hosts: ['a2'], reason: { code: 'in-use' } },
    withDeletion({ retained: ['a1', 'a2'] }),
  ],
  [
    'a stall remembers unreadable hosts',
    UNMANAGED,
    buildStalledEvent('hosts-not-deleted', { isInventoryUnreadable: true }),
    withStall(withDeletion({ wasInventoryUnreadable: true }), 'hosts-not-deleted'),
  ],
  [
    'a rollback during an outage stays pending',
    withStall(MOVING_OUT, 'unreachable'),
    buildRecoveryEvent('roll-back', { locations: buildLocations('none', 'none') }),
    {
      ...rollingBack(withPendingAction(MOVING_OUT, 'roll-back')),
      knownLocations: buildLocations('source', 'none'),
    },
  ],
])('%s', (_, before, event, after) => {
  expect(foldMigration(before, event)).toEqual(after);
});

const EARLIER: HostDeletion = {
  retained: ['a2'],
  requests: [PAYMENTS_HOST_REF, STANDBY_HOST],
  cleared: { [PAYMENTS]: 'overridden' },
};

it.each<[string, Migration, MigrationEvent, HostDeletion]>([
  ['is forgotten at a new start', WAITING, { type: 'started', clusters }, NO_HOST_DELETION],
  [
    'survives the start if a standby has left',
    buildPairMigration('source', 'none'),
    { type: 'started', clusters },
    EARLIER,
  ],
  ['survives a takeover', UNMANAGED, intend(TAKEOVER_OPERATION), EARLIER],
  [
    'starts over for a cluster that moves out again',
    WAITING,
    { ...intend(MOVE_OUT_OPERATION), hostsToDelete: [PAYMENTS_HOST_REF] },
    { ...EARLIER, requests: [STANDBY_HOST, PAYMENTS_HOST_REF], cleared: {} },
  ],
])('an earlier host deletion %s', (_, migration, event, expected) => {
  expect(foldMigration({ ...migration, hostDeletion: EARLIER }, event).hostDeletion).toEqual(expected);
});

it.each<[MigrationEvent, Migration]>([
  [{ type: 'operation-accepted', taskId: 9 }, MOVING_OUT],
  [{ type: 'operation-succeeded' }, WAITING],
  [{ type: 'operation-confirmed' }, MOVING_OUT],
  [{ type: 'task-recovery-sent' }, FAILED],
])('rejects %j out of order', (event, migration) => {
  expect(() => foldMigration(migration, event)).toThrow();
});

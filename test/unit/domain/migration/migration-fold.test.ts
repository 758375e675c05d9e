/** How each event changes the state of a migration. */
import { expect, it } from 'vitest';
import type { ClusterLocation, MigrationEvent, Operation } from '../../../../src/domain/events/events.ts';
import { type HostDeletion, NO_HOST_DELETION } from '../../../../src/domain/hosts/deletion.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import { foldMigration } from '../../../../src/domain/migration/migration-fold.ts';
import {
  choose,
  cleared,
  HOST,
  IN_TARGET,
  located,
  MOVE_OUT_SENT,
  MOVE_OUT_SUCCEEDED,
  MOVING_OUT,
  pair,
  pending,
  RESENDING,
  rollingBack,
  STANDBY,
  stall,
  stalled,
  TAKEOVER_SENT,
  TAKEOVER_SUCCEEDED,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withDeletion,
} from '../../../support/domain/migration-states.ts';
import { MOVE_OUT_OPERATION, PAYMENTS, TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

const clusters = [PAYMENTS];
const rejection = { message: 'No.' };
const intend = (intent: Operation) => ({ type: 'operation-intended', intent, lastTaskId: 0 }) as const;
const rolledBackTo = (location: ClusterLocation): MigrationEvent => ({
  type: 'operation-rolled-back',
  location,
});
const FAILED = stalled(MOVING_OUT, 'task-failed');
const LOST = stalled(MOVE_OUT_SENT, 'outcome-unknown');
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
    stalled(UNMANAGED, 'rejected'),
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
    IN_TARGET,
  ],
  [
    'backups are recreated once',
    IN_TARGET,
    { type: 'backups-recreated' },
    { ...IN_TARGET, areBackupsRecreated: true },
  ],
  ['a rolled-back move-out is not repeated', MOVING_OUT, rolledBackTo('source'), rollingBack(WAITING)],
  [
    'a rolled-back move-out stalls if the standby has left',
    { ...pair('source', 'none'), operation: MOVING_OUT.operation },
    rolledBackTo('source'),
    stalled(pair('source', 'none'), 'task-rolled-back'),
  ],
  [
    'a rolled-back takeover stalls',
    TAKING_OVER,
    rolledBackTo('none'),
    stalled(UNMANAGED, 'task-rolled-back'),
  ],
  [
    'a requested rollback does not stall',
    rollingBack(TAKING_OVER),
    rolledBackTo('none'),
    rollingBack(UNMANAGED),
  ],
  ['a stall keeps the open operation', MOVING_OUT, stall('task-failed'), FAILED],
  ['a stall withdraws a resend', RESENDING, stall('unreachable'), stalled(WAITING, 'unreachable')],
  [
    'a move in a console changes the location',
    WAITING,
    stall('moved-externally', { locations: located('none') }),
    stalled(UNMANAGED, 'moved-externally'),
  ],
  [
    'a second manager does not change the location',
    WAITING,
    stall('managed-twice', { locations: located('both') }),
    stalled(WAITING, 'managed-twice'),
  ],
  ['the end of a stall withdraws a retry', pending(FAILED, 'retry'), { type: 'stall-cleared' }, MOVING_OUT],
  [
    'the end of a stall keeps a rollback',
    pending(FAILED, 'roll-back'),
    { type: 'stall-cleared' },
    pending(MOVING_OUT, 'roll-back'),
  ],
  [
    'a sighting does not end a stall',
    FAILED,
    { type: 'sightings-changed', sightings: [IN_BJ] },
    { ...FAILED, sightings: [IN_BJ] },
  ],
  ['a retry is sent only once', pending(MOVING_OUT, 'retry'), { type: 'task-recovery-sent' }, MOVING_OUT],
  [
    'an unsent skip stays pending',
    MOVING_OUT,
    { type: 'operation-deferred', pendingAction: 'retry', skip: [81] },
    pending(MOVING_OUT, 'retry', [81]),
  ],

  [
    'a skip retries the task without those subtasks',
    FAILED,
    choose('skip', { skip: [81] }),
    pending(MOVING_OUT, 'retry', [81]),
  ],
  [
    'a rollback undoes the failed task first',
    FAILED,
    choose('roll-back'),
    rollingBack(pending(MOVING_OUT, 'roll-back')),
  ],
  [
    'a retry during a rollback repeats the rollback',
    rollingBack(FAILED),
    choose('retry'),
    rollingBack(pending(MOVING_OUT, 'roll-back')),
  ],
  [
    'rolling forward withdraws an unsent rollback',
    stalled(rollingBack(pending(TAKING_OVER, 'roll-back')), 'unreachable'),
    choose('roll-forward'),
    TAKING_OVER,
  ],
  [
    'a retry during an outage resends nothing',
    stalled(MOVE_OUT_SENT, 'unreachable'),
    choose('retry'),
    MOVE_OUT_SENT,
  ],
  ['a resend permits another move-out', LOST, choose('resend', { locations: located('none') }), RESENDING],
  [
    'a resend permits another takeover',
    stalled(TAKEOVER_SENT, 'outcome-unknown'),
    choose('resend'),
    UNMANAGED,
  ],
  ['a rollback resends nothing', LOST, choose('roll-back'), rollingBack(WAITING)],
  ['a rollback withdraws a resend', RESENDING, choose('roll-back'), rollingBack(WAITING)],
  [
    'a decision accepts the current order and the known locations, and ends earlier waivers',
    { ...pair('source', 'source'), clusters: [PAYMENTS, STANDBY], waivedOcps: ['hz'] },
    choose('retry', { clusters: [STANDBY, PAYMENTS], locations: located('unknown', 'none') }),
    pair('source', 'none'),
  ],
  [
    'a decision ends only the sightings that it waives',
    { ...UNMANAGED, sightings: [IN_HZ, IN_BJ] },
    choose('retry', { waivedOcps: ['hz'] }),
    { ...UNMANAGED, sightings: [IN_BJ], waivedOcps: ['hz'] },
  ],
  [
    'continuing without the source gives up its task and hosts',
    MOVING_OUT,
    choose('roll-forward', WITHOUT_OCP),
    cleared('overridden'),
  ],
  [
    'returning without the target gives up its task',
    TAKING_OVER,
    choose('roll-back', WITHOUT_OCP),
    rollingBack(UNMANAGED),
  ],
  [
    'a task in the destination is never given up',
    rollingBack(TAKING_OVER),
    choose('roll-forward', WITHOUT_OCP),
    TAKING_OVER,
  ],

  [
    'Take Over Anyway ends the wait for hosts',
    stalled(UNMANAGED, 'hosts-not-deleted'),
    choose('take-over-anyway'),
    cleared('overridden'),
  ],
  [
    'Take Over Anyway does not cover hosts that were seen gone',
    cleared('confirmed'),
    choose('take-over-anyway'),
    cleared('confirmed'),
  ],
  [
    'deleted hosts end the stall',
    stalled(UNMANAGED, 'hosts-not-deleted'),
    { type: 'hosts-deleted', clusters, remainingHosts: [] },
    cleared('confirmed'),
  ],
  [
    'an offline host must be checked again',
    UNMANAGED,
    { type: 'hosts-deleted', clusters, remainingHosts: ['a1'], isProvisional: true },
    cleared('provisional'),
  ],
  [
    'a reappeared host delays only its own cluster',
    withDeletion({ cleared: { [PAYMENTS]: 'confirmed', [STANDBY]: 'confirmed' } }),
    { type: 'hosts-reappeared', clusters: [STANDBY] },
    cleared('confirmed'),
  ],
  [
    'a deletion must be confirmed',
    cleared('provisional'),
    { type: 'host-deletion-requested', hosts: [STANDBY_HOST, HOST] },
    withDeletion({ requests: [STANDBY_HOST, HOST] }),
  ],
  [
    'an unsent deletion does not count',
    withDeletion({ requests: [HOST, HOST, STANDBY_HOST] }),
    { type: 'host-deletion-deferred', hosts: [HOST, STANDBY_HOST] },
    withDeletion({ requests: [HOST] }),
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
    stall('hosts-not-deleted', { isInventoryUnreadable: true }),
    stalled(withDeletion({ wasInventoryUnreadable: true }), 'hosts-not-deleted'),
  ],
  [
    'a rollback during an outage stays pending',
    stalled(MOVING_OUT, 'unreachable'),
    choose('roll-back', { locations: located('none', 'none') }),
    { ...rollingBack(pending(MOVING_OUT, 'roll-back')), knownLocations: located('source', 'none') },
  ],
])('%s', (_, before, event, after) => {
  expect(foldMigration(before, event)).toEqual(after);
});

const EARLIER: HostDeletion = {
  retained: ['a2'],
  requests: [HOST, STANDBY_HOST],
  cleared: { [PAYMENTS]: 'overridden' },
};

it.each<[string, Migration, MigrationEvent, HostDeletion]>([
  ['is forgotten at a new start', WAITING, { type: 'started', clusters }, NO_HOST_DELETION],
  [
    'survives the start if a standby has left',
    pair('source', 'none'),
    { type: 'started', clusters },
    EARLIER,
  ],
  ['survives a takeover', UNMANAGED, intend(TAKEOVER_OPERATION), EARLIER],
  [
    'starts over for a cluster that moves out again',
    WAITING,
    { ...intend(MOVE_OUT_OPERATION), hostsToDelete: [HOST] },
    { ...EARLIER, requests: [STANDBY_HOST, HOST], cleared: {} },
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

/** How each event changes the state of a migration. */
import { describe, expect, it } from 'vitest';
import type { MigrationEvent } from '../../../../src/domain/events/events.ts';
import { type HostDeletion, NO_HOST_DELETION } from '../../../../src/domain/hosts/deletion.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import { foldMigration } from '../../../../src/domain/migration/migration-fold.ts';
import {
  buildLocations,
  buildPairMigration,
  buildRecoveryEvent,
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

interface FoldCase {
  readonly title: string;
  readonly before: Migration;
  readonly event: MigrationEvent;
  readonly after: Migration;
}

function expectFold({ before, event, after }: FoldCase): void {
  expect(foldMigration(before, event)).toEqual(after);
}

const rejection = { message: 'No.' };
const MOVE_OUT_FAILED = withStall(MOVING_OUT, 'task-failed');
const MOVE_OUT_LOST = withStall(MOVE_OUT_SENT, 'outcome-unknown');
const SEEN_IN_HZ = { ocp: 'hz', cluster: PAYMENTS };
const SEEN_IN_BJ = { ocp: 'bj', cluster: PAYMENTS };

describe('the events of an operation', () => {
  it.each<FoldCase>([
    {
      title: 'an intent opens the operation, after which the backups must be recreated again',
      before: { ...UNMANAGED, areBackupsRecreated: true },
      event: { type: 'operation-intended', operation: TAKEOVER_OPERATION, lastTaskId: 0 },
      after: TAKEOVER_SENT,
    },
    {
      title: 'an acceptance gives the operation its task, and ends a stall on its unknown outcome',
      before: MOVE_OUT_LOST,
      event: { type: 'operation-accepted', taskId: 8 },
      after: MOVING_OUT,
    },
    {
      title: 'a deferral closes an operation that was not sent, so that it can be sent again',
      before: MOVE_OUT_SENT,
      event: { type: 'operation-deferred' },
      after: WAITING,
    },
    {
      title: 'a rejection closes the operation, and stalls the migration',
      before: TAKEOVER_SENT,
      event: { type: 'operation-rejected', failure: rejection },
      after: withStall(UNMANAGED, 'rejected'),
    },
    {
      title: 'a success keeps the operation open, and the location unchanged, until it is confirmed',
      before: MOVING_OUT,
      event: { type: 'operation-succeeded' },
      after: MOVE_OUT_SUCCEEDED,
    },
    {
      title: 'a confirmed move-out leaves the cluster unmanaged',
      before: MOVE_OUT_SUCCEEDED,
      event: { type: 'operation-confirmed' },
      after: UNMANAGED,
    },
    // A move-out that an operator went on without can finish after the takeover.
    {
      title: 'a late confirmation of the move-out does not undo a takeover by the target',
      before: { ...MOVE_OUT_SUCCEEDED, knownLocations: buildLocations('target') },
      event: { type: 'operation-confirmed' },
      after: MANAGED_BY_TARGET,
    },
    {
      title: 'a late confirmation of the move-out does not undo a takeover by a third OCP',
      before: { ...MOVE_OUT_SUCCEEDED, knownLocations: buildLocations('other') },
      event: { type: 'operation-confirmed' },
      after: { ...WAITING, knownLocations: buildLocations('other') },
    },
    {
      title: 'a confirmed takeover puts the cluster in the target',
      before: TAKEOVER_SUCCEEDED,
      event: { type: 'operation-confirmed' },
      after: MANAGED_BY_TARGET,
    },
    {
      title: "a confirmed takeover of the primary does not change the standby's location",
      before: { ...buildPairMigration('none', 'none'), operation: TAKEOVER_SUCCEEDED.operation },
      event: { type: 'operation-confirmed' },
      after: buildPairMigration('target', 'none'),
    },
    {
      title: 'recreated backups are noted, so that they are recreated only once',
      before: MANAGED_BY_TARGET,
      event: { type: 'backups-recreated' },
      after: { ...MANAGED_BY_TARGET, areBackupsRecreated: true },
    },
    {
      title: 'a rolled-back move-out turns the migration into a rollback, so that it is not repeated',
      before: MOVING_OUT,
      event: { type: 'operation-rolled-back', location: 'source' },
      after: rollingBack(WAITING),
    },
    {
      title: 'a rolled-back move-out of the primary stalls the migration if the standby is unmanaged',
      before: { ...buildPairMigration('source', 'none'), operation: MOVING_OUT.operation },
      event: { type: 'operation-rolled-back', location: 'source' },
      after: withStall(buildPairMigration('source', 'none'), 'task-rolled-back'),
    },
    {
      title: 'a rolled-back takeover stalls the migration, with the cluster unmanaged',
      before: TAKING_OVER,
      event: { type: 'operation-rolled-back', location: 'none' },
      after: withStall(UNMANAGED, 'task-rolled-back'),
    },
    {
      title: 'a rolled-back takeover does not stall the migration if an operator asked for the rollback',
      before: rollingBack(TAKING_OVER),
      event: { type: 'operation-rolled-back', location: 'none' },
      after: rollingBack(UNMANAGED),
    },
    {
      title: 'sending a retry uses up the pending action, so that it is sent only once',
      before: withPendingAction(MOVING_OUT, 'retry'),
      event: { type: 'task-recovery-sent' },
      after: MOVING_OUT,
    },
    {
      title: 'the deferral of a skip that was not sent makes it pending again',
      before: MOVING_OUT,
      event: { type: 'operation-deferred', pendingAction: 'retry', skip: [81] },
      after: withPendingAction(MOVING_OUT, 'retry', [81]),
    },
  ])('$title', expectFold);
});

describe('the events of a stall', () => {
  it.each<FoldCase>([
    {
      title: 'a stall keeps the open operation',
      before: MOVING_OUT,
      event: { type: 'stalled', reason: 'task-failed' },
      after: withStall(MOVING_OUT, 'task-failed'),
    },
    {
      title: 'a stall withdraws a resend, which could otherwise happen much later, during a pause',
      before: RESENDING,
      event: { type: 'stalled', reason: 'unreachable' },
      after: withStall(WAITING, 'unreachable'),
    },
    {
      title: 'a stall on a move in a console records the new location',
      before: WAITING,
      event: { type: 'stalled', reason: 'moved-externally', locations: buildLocations('none') },
      after: withStall(UNMANAGED, 'moved-externally'),
    },
    {
      title:
        'a stall on two managers keeps the recorded location, so that a return to it does not look like a move',
      before: WAITING,
      event: { type: 'stalled', reason: 'managed-twice', locations: buildLocations('both') },
      after: withStall(WAITING, 'managed-twice'),
    },
    {
      title: 'the end of a stall withdraws a pending retry, since a later failure needs a new decision',
      before: withPendingAction(MOVE_OUT_FAILED, 'retry'),
      event: { type: 'stall-cleared' },
      after: MOVING_OUT,
    },
    {
      title: 'the end of a stall keeps a pending rollback',
      before: withPendingAction(MOVE_OUT_FAILED, 'roll-back'),
      event: { type: 'stall-cleared' },
      after: withPendingAction(MOVING_OUT, 'roll-back'),
    },
    {
      title: 'a sighting is recorded without ending the stall',
      before: MOVE_OUT_FAILED,
      event: { type: 'sightings-changed', sightings: [SEEN_IN_BJ] },
      after: { ...MOVE_OUT_FAILED, sightings: [SEEN_IN_BJ] },
    },
  ])('$title', expectFold);
});

// Every decision also ends the stall.
describe("an operator's decision", () => {
  it.each<FoldCase>([
    {
      title: 'to skip subtask 81 becomes a pending retry without that subtask',
      before: MOVE_OUT_FAILED,
      event: buildRecoveryEvent('skip', { skip: [81] }),
      after: withPendingAction(MOVING_OUT, 'retry', [81]),
    },
    {
      title: 'to roll back first has the failed task rolled back',
      before: MOVE_OUT_FAILED,
      event: buildRecoveryEvent('roll-back'),
      after: rollingBack(withPendingAction(MOVING_OUT, 'roll-back')),
    },
    {
      title: 'to retry during a rollback repeats the rollback of the task, and not the move-out',
      before: rollingBack(MOVE_OUT_FAILED),
      event: buildRecoveryEvent('retry'),
      after: rollingBack(withPendingAction(MOVING_OUT, 'roll-back')),
    },
    {
      title: 'to continue to the target withdraws a rollback that an outage has kept from being sent',
      before: withStall(rollingBack(withPendingAction(TAKING_OVER, 'roll-back')), 'unreachable'),
      event: buildRecoveryEvent('roll-forward'),
      after: TAKING_OVER,
    },
    {
      title: 'to retry during an outage keeps an unanswered move-out open, since OCP may have accepted it',
      before: withStall(MOVE_OUT_SENT, 'unreachable'),
      event: buildRecoveryEvent('retry'),
      after: MOVE_OUT_SENT,
    },
    {
      title:
        'to resend a lost move-out permits another one, and ignores the location that was seen while it was open',
      before: MOVE_OUT_LOST,
      event: buildRecoveryEvent('resend', { locations: buildLocations('none') }),
      after: RESENDING,
    },
    {
      title: 'to resend a lost takeover closes it, so that another one is sent',
      before: withStall(TAKEOVER_SENT, 'outcome-unknown'),
      event: buildRecoveryEvent('resend'),
      after: UNMANAGED,
    },
    {
      title: 'to roll back closes a lost move-out without resending it',
      before: MOVE_OUT_LOST,
      event: buildRecoveryEvent('roll-back'),
      after: rollingBack(WAITING),
    },
    {
      title: 'to roll back withdraws a resend',
      before: RESENDING,
      event: buildRecoveryEvent('roll-back'),
      after: rollingBack(WAITING),
    },
    {
      title:
        "to roll back during an outage stays pending, and records the standby's location, but not that of the moving primary",
      before: withStall(MOVING_OUT, 'unreachable'),
      event: buildRecoveryEvent('roll-back', { locations: buildLocations('none', 'none') }),
      after: {
        ...rollingBack(withPendingAction(MOVING_OUT, 'roll-back')),
        knownLocations: buildLocations('source', 'none'),
      },
    },
    {
      title: 'records the current order of the clusters',
      before: { ...buildPairMigration('source', 'source'), clusters: [PAYMENTS, STANDBY] },
      event: buildRecoveryEvent('retry', { clusters: [STANDBY, PAYMENTS] }),
      after: { ...buildPairMigration('source', 'source'), clusters: [STANDBY, PAYMENTS] },
    },
    {
      title: "records the standby's new location, but keeps the primary's if that is unknown",
      before: buildPairMigration('source', 'source'),
      event: buildRecoveryEvent('retry', {
        clusters: [STANDBY, PAYMENTS],
        locations: buildLocations('unknown', 'none'),
      }),
      after: buildPairMigration('source', 'none'),
    },
    {
      title: 'ends an earlier decision to continue without an OCP',
      before: { ...WAITING, waivedOcps: ['hz'] },
      event: buildRecoveryEvent('retry'),
      after: WAITING,
    },
    {
      title: 'to continue without one OCP ends the sighting in that OCP only',
      before: { ...UNMANAGED, sightings: [SEEN_IN_HZ, SEEN_IN_BJ] },
      event: buildRecoveryEvent('retry', { waivedOcps: ['hz'] }),
      after: { ...UNMANAGED, sightings: [SEEN_IN_BJ], waivedOcps: ['hz'] },
    },
    {
      title:
        'to continue without the source gives up its move-out, counts the cluster as unmanaged, and skips the wait for its hosts',
      before: MOVING_OUT,
      event: buildRecoveryEvent('roll-forward', { isOcpAbandoned: true }),
      after: withClearance('overridden'),
    },
    {
      title: 'to roll back without the target gives up its takeover',
      before: TAKING_OVER,
      event: buildRecoveryEvent('roll-back', { isOcpAbandoned: true }),
      after: rollingBack(UNMANAGED),
    },
    {
      title: 'to continue to the target never gives up a takeover in the target itself',
      before: rollingBack(TAKING_OVER),
      event: buildRecoveryEvent('roll-forward', { isOcpAbandoned: true }),
      after: TAKING_OVER,
    },
  ])('$title', expectFold);
});

const STANDBY_HOST_REF = { cluster: STANDBY, name: 'standby-a1' };

describe('the events of a host deletion', () => {
  it.each<FoldCase>([
    {
      title: 'Take Over Anyway overrides the wait for the hosts, and ends the stall',
      before: withStall(UNMANAGED, 'hosts-not-deleted'),
      event: buildRecoveryEvent('take-over-anyway'),
      after: withClearance('overridden'),
    },
    {
      title:
        'Take Over Anyway does not cover hosts that were seen gone, so Moveout would still notice their return',
      before: withClearance('confirmed'),
      event: buildRecoveryEvent('take-over-anyway'),
      after: withClearance('confirmed'),
    },
    {
      title: 'deleted hosts confirm the clearance, and end the stall',
      before: withStall(UNMANAGED, 'hosts-not-deleted'),
      event: { type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: [] },
      after: withClearance('confirmed'),
    },
    {
      title: 'an offline host that remains makes the clearance provisional',
      before: UNMANAGED,
      event: { type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: ['a1'], isProvisional: true },
      after: withClearance('provisional'),
    },
    {
      title: 'a host that is back revokes the clearance of its own cluster only',
      before: withDeletion({ cleared: { [PAYMENTS]: 'confirmed', [STANDBY]: 'confirmed' } }),
      event: { type: 'hosts-reappeared', clusters: [STANDBY] },
      after: withDeletion({ cleared: { [PAYMENTS]: 'confirmed' } }),
    },
    {
      title: 'a new request is recorded, and revokes the clearance until its result is seen',
      before: withClearance('provisional'),
      event: { type: 'host-deletion-requested', hosts: [STANDBY_HOST_REF, PAYMENTS_HOST_REF] },
      after: withDeletion({ requests: [STANDBY_HOST_REF, PAYMENTS_HOST_REF] }),
    },
    {
      title: 'a request that was not sent is removed again, while an earlier one for the same host stays',
      before: withDeletion({ requests: [PAYMENTS_HOST_REF, PAYMENTS_HOST_REF, STANDBY_HOST_REF] }),
      event: { type: 'host-deletion-deferred', hosts: [PAYMENTS_HOST_REF, STANDBY_HOST_REF] },
      after: withDeletion({ requests: [PAYMENTS_HOST_REF] }),
    },
    {
      title: 'a rejection is recorded with its reason, and does not stall the migration by itself',
      before: UNMANAGED,
      event: { type: 'host-deletion-answered', rejection },
      after: withDeletion({ rejection }),
    },
    {
      title: 'a retained host is added to those that were retained before',
      before: withDeletion({ retained: ['a1'] }),
      event: { type: 'hosts-retained', hosts: ['a2'], reason: { code: 'in-use' } },
      after: withDeletion({ retained: ['a1', 'a2'] }),
    },
    {
      title: 'a stall on the hosts records that the host list was unreadable',
      before: UNMANAGED,
      event: { type: 'stalled', reason: 'hosts-not-deleted', isInventoryUnreadable: true },
      after: withStall(withDeletion({ wasInventoryUnreadable: true }), 'hosts-not-deleted'),
    },
  ])('$title', expectFold);
});

describe('what was recorded about the hosts earlier', () => {
  const EARLIER: HostDeletion = {
    retained: ['a2'],
    requests: [PAYMENTS_HOST_REF, STANDBY_HOST_REF],
    cleared: { [PAYMENTS]: 'overridden' },
  };

  it.each<{ title: string; migration: Migration; event: MigrationEvent; after: HostDeletion }>([
    {
      title: 'is forgotten at a new start with all clusters in the source',
      migration: WAITING,
      event: { type: 'started', clusters: [PAYMENTS] },
      after: NO_HOST_DELETION,
    },
    {
      title: 'survives a new start if the standby has already left the source',
      migration: buildPairMigration('source', 'none'),
      event: { type: 'started', clusters: [PAYMENTS] },
      after: EARLIER,
    },
    {
      title: 'survives the intent of a takeover',
      migration: UNMANAGED,
      event: { type: 'operation-intended', operation: TAKEOVER_OPERATION, lastTaskId: 0 },
      after: EARLIER,
    },
    {
      title:
        'loses the old request and the clearance of a cluster that moves out again, and gains its new request',
      migration: WAITING,
      event: {
        type: 'operation-intended',
        operation: MOVE_OUT_OPERATION,
        lastTaskId: 0,
        hostsToDelete: [PAYMENTS_HOST_REF],
      },
      after: { retained: ['a2'], requests: [STANDBY_HOST_REF, PAYMENTS_HOST_REF], cleared: {} },
    },
  ])('$title', ({ migration, event, after }) => {
    const { hostDeletion } = foldMigration({ ...migration, hostDeletion: EARLIER }, event);

    expect(hostDeletion).toEqual(after);
  });
});

describe('the fold throws on an impossible event:', () => {
  it.each<Omit<FoldCase, 'after'> & { error: string }>([
    {
      title: 'the acceptance of an operation that already has a task',
      before: MOVING_OUT,
      event: { type: 'operation-accepted', taskId: 9 },
      error: 'no operation was sent',
    },
    {
      title: 'a success while no operation is open',
      before: WAITING,
      event: { type: 'operation-succeeded' },
      error: 'no operation was sent',
    },
    {
      title: 'the confirmation of an operation whose task has not succeeded',
      before: MOVING_OUT,
      event: { type: 'operation-confirmed' },
      error: 'no task has succeeded',
    },
    {
      title: 'the recovery of a failed task for which no operator has chosen anything',
      before: MOVE_OUT_FAILED,
      event: { type: 'task-recovery-sent' },
      error: 'no recovery action is pending',
    },
  ])('$title', ({ before, event, error }) => {
    expect(() => foldMigration(before, event)).toThrow(error);
  });
});

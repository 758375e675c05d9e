/**
 * What a migration remembers of its events. The request migrates `payments` from OCP hz to OCP sh, and deletes its host
 * `payments-a1` from the source.
 */

import { describe, expect, it } from 'vitest';
import type { MigrationEvent } from '../../../../src/domain/events/events.ts';
import { EMPTY_HISTORY } from '../../../../src/domain/migration/history.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, isoAtMinute, PAYMENTS, REPLICA } from '../../../support/domain/requests.ts';

const PAYMENTS_WITH_REPLICA = {
  migrations: [[buildClusterSpec({ name: 'replica', type: 'STANDBY' }), buildClusterSpec()]],
};

/** Builds the event that Moveout stores before it sends a move-out. `clusterId` is the cluster's ID in the source. */
function buildMoveOutIntent(
  cluster: string,
  details: { clusterId?: number; lastTaskId?: number; status?: string },
): MigrationEvent {
  const intent = { kind: 'move-out', cluster, role: 'source' } as const;
  return { type: 'operation-intended', operation: intent, lastTaskId: 0, ...details };
}

describe('the history of operations', () => {
  it("keeps the cluster's last task and status from before a move-out, in case the response is lost", () => {
    const builder = buildRequest().approve();

    builder.record(buildMoveOutIntent(PAYMENTS, { lastTaskId: 7, status: 'STOPPED' }));

    expect(builder.migration.history).toMatchObject({
      lastTaskId: 7,
      statusesBeforeMoveOut: { [PAYMENTS]: 'STOPPED' },
    });
  });

  it("keeps the time of the move-out's confirmation after the takeover, but only the latest task", () => {
    const builder = buildRequest().approve().start();
    builder.atMinute(1).startTask('move-out', { taskId: 8 }).record({ type: 'operation-succeeded' });
    builder.atMinute(2).record({ type: 'operation-confirmed' });

    builder.atMinute(3).startTask('takeover', { taskId: 9 }).completeTask();

    expect(builder.migration.history).toMatchObject({
      hasMovedOut: true,
      movedOutAt: isoAtMinute(2),
      task: { id: 9 },
    });
  });

  it('keeps the ID of the record that a move-out has removed, even if only an earlier attempt named it', () => {
    const builder = buildRequest().approve().start();
    builder.record(buildMoveOutIntent(PAYMENTS, { clusterId: 31 }));

    builder.startTask('move-out').completeTask().takeOver();

    expect(builder.migration.history.removedIds).toEqual({ [PAYMENTS]: 31 });
  });

  it('does not count a move-out from a console as its own, so the next cluster still needs its credential file', () => {
    const builder = buildRequest().approve().start();

    // When Moveout begins to track someone else's task, it stores an intent without the cluster's status.
    builder.record(buildMoveOutIntent(PAYMENTS, {}), { type: 'operation-accepted', taskId: 8 });
    const { migration } = builder.completeTask();

    expect(migration.history).toMatchObject({ hasMovedOut: false, everLeftSource: [PAYMENTS] });
  });

  it('does not count a move-out from a console as its own, although OCP has rejected an own one before', () => {
    const builder = buildRequest().approve().start().send('move-out').rejectOperation();

    builder.record(buildMoveOutIntent(PAYMENTS, {}), { type: 'operation-accepted', taskId: 8 });

    expect(builder.completeTask().migration.history.hasMovedOut).toBe(false);
  });

  it('does not count a takeover as a move-out, although it shows that the cluster has departed', () => {
    const { migration } = buildRequest().approve().start().startTask('takeover').completeTask();

    expect(migration.history).toMatchObject({ hasMovedOut: false, everLeftSource: [PAYMENTS] });
  });

  it('notes that a move-out is unconfirmed if an operator goes on without the source', () => {
    const builder = buildRequest().approve().send('move-out').stall({ reason: 'unreachable' });

    builder.chooseRecovery('roll-forward', { isOcpAbandoned: true });

    expect(builder.migration.history.isMoveOutUnconfirmed).toBe(true);
  });

  it('notes that only the takeover is unconfirmed if an operator rolls it back without the target', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover');

    builder.chooseRecovery('roll-back', { isOcpAbandoned: true });

    expect(builder.migration.history).toMatchObject({
      isMoveOutUnconfirmed: false,
      unconfirmedTakeovers: ['target'],
    });
  });

  it('keeps the IDs, the status and the credential file of a primary apart from those of its standby', () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve();
    builder.record({ type: 'credentials-delivered', cluster: REPLICA, file: 'replica.zip' });
    builder.record({ type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.zip' });
    builder.record(buildMoveOutIntent(REPLICA, { clusterId: 31, status: 'STOPPED' })).completeTask();
    builder.record(buildMoveOutIntent(PAYMENTS, { clusterId: 32, status: 'RUNNING' })).completeTask();
    builder.send('takeover', { cluster: PAYMENTS, status: 'RUNNING' });
    builder.record({ type: 'operation-accepted', taskId: 9, clusterId: 77 });

    const { ids, removedIds, statusesBeforeMoveOut, credentialFiles } = builder.migration.history;

    expect(ids).toEqual({ [REPLICA]: { source: 31 }, [PAYMENTS]: { source: 32, target: 77 } });
    expect(removedIds).toEqual({ [REPLICA]: 31, [PAYMENTS]: 32 });
    expect(statusesBeforeMoveOut).toEqual({ [REPLICA]: 'STOPPED', [PAYMENTS]: 'RUNNING' });
    expect(credentialFiles).toEqual({ [REPLICA]: 'replica.zip', [PAYMENTS]: 'payments.zip' });
  });
});

describe('a cluster', () => {
  it('has not departed from the source just because its move-out was sent', () => {
    expect(buildRequest().approve().send('move-out').migration.history.everLeftSource).toEqual([]);
  });

  it('has departed if someone has moved it to a third OCP', () => {
    const builder = buildRequest().approve();

    builder.stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'other' } });

    expect(builder.migration.history.everLeftSource).toEqual([PAYMENTS]);
  });

  it('still counts as departed after later events if it has left the source and returned', () => {
    const builder = buildRequest().approve().record({ type: 'cluster-returned', cluster: PAYMENTS });

    expect(builder.start().migration.history.everLeftSource).toEqual([PAYMENTS]);
  });

  it('that has left and returned counts as departed in addition to its standby, which moved out earlier', () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve();
    builder.startTask('move-out', { cluster: REPLICA }).completeTask();

    builder.record({ type: 'cluster-returned', cluster: PAYMENTS });

    expect(builder.migration.history.everLeftSource).toEqual([REPLICA, PAYMENTS]);
  });
});

describe("a migration's progress", () => {
  it('begins when its first move-out is sent', () => {
    const { migration } = buildRequest().approve().atMinute(5).send('move-out');

    expect(migration.history.progressAt).toBe(isoAtMinute(5));
  });

  // An intent that cannot be sent is stored again and again, which would otherwise keep the watchdog quiet.
  // The confirmation at minute 3 is no progress either.
  it("dates from the last task's success, not from a later intent, while a cluster is unmanaged", () => {
    const builder = buildRequest().approve().atMinute(1).startTask('move-out');
    builder.atMinute(2).record({ type: 'operation-succeeded' });
    builder.atMinute(3).record({ type: 'operation-confirmed' });

    builder.atMinute(4).send('takeover');

    expect(builder.migration.history.progressAt).toBe(isoAtMinute(2));
  });

  it("does not count observations as a change of step, so that the step's timers keep running", () => {
    const builder = buildRequest()
      .approve()
      .record({ type: 'started', clusters: [PAYMENTS] });
    const seqOfStart = builder.request.seq;

    builder.record(
      { type: 'cluster-returned', cluster: PAYMENTS },
      { type: 'sightings-changed', sightings: [] },
    );

    expect(builder.migration.history.stepStartSeq).toBe(seqOfStart);
  });
});

// They form one series, with one alert and one deadline.
describe('the failures to start', () => {
  it('all date from the first, even if their reason changes', () => {
    const builder = buildRequest().approve().atMinute(1).stall({ reason: 'blocked' });

    builder.atMinute(11).stall({ reason: 'unreachable' });

    expect(builder.migration.history).toMatchObject({
      firstFailureAt: isoAtMinute(1),
      stall: { at: isoAtMinute(1) },
    });
  });

  it('are forgotten once the checks pass and the migration is scheduled', () => {
    const builder = buildRequest().approve().atMinute(1).stall({ reason: 'blocked' });

    builder.atMinute(11).record({ type: 'scheduled', until: isoAtMinute(60) });

    expect(builder.migration.history).toMatchObject({
      firstFailureAt: undefined,
      scheduledFor: isoAtMinute(60),
    });
  });

  it('are remembered although the checks pass if OCP has rejected the move-out, which it may do again', () => {
    const builder = buildRequest().approve().atMinute(1).send('move-out').atMinute(2).rejectOperation();

    builder.atMinute(12).record({ type: 'scheduled', until: isoAtMinute(60) });

    expect(builder.migration.history.firstFailureAt).toBe(isoAtMinute(2));
  });

  it("are forgotten with an operator's retry, as is the start, so that the checks run again", () => {
    const builder = buildRequest().approve().atMinute(1).start().atMinute(2).stall({ reason: 'blocked' });

    builder.atMinute(3).chooseRecovery('retry-blocked');

    expect(builder.migration.history).toMatchObject({
      startedAt: undefined,
      firstFailureAt: undefined,
      retriedAt: isoAtMinute(3),
    });
  });
});

describe('the stalls of a migration that has started', () => {
  it('add up to their total duration, without the time for which it was blocked before', () => {
    const builder = buildRequest().approve().atMinute(1).stall({ reason: 'blocked' });
    builder.atMinute(10).start().send('move-out');

    // Two minutes, during which the outage is reported a second time.
    builder.atMinute(20).stall({ reason: 'unreachable' });
    builder.atMinute(21).stall({ reason: 'unreachable' });
    builder.atMinute(22).chooseRecovery('retry');

    // Five more minutes.
    builder.atMinute(30).stall({ reason: 'unreachable' });
    builder.atMinute(35).chooseRecovery('resend');

    expect(builder.migration.history.stalledMs).toBe((2 + 5) * 60_000);
  });

  it('keep the times of the start and of the first stall through retries, and that of the latest retry', () => {
    const builder = buildRequest().approve().atMinute(1).stall({ reason: 'blocked' });
    builder.atMinute(10).start().atMinute(11).send('move-out');

    builder.atMinute(20).stall({ reason: 'unreachable' }).atMinute(22).chooseRecovery('retry');
    builder.atMinute(30).stall({ reason: 'unreachable' }).atMinute(35).chooseRecovery('resend');

    expect(builder.migration.history).toMatchObject({
      startedAt: isoAtMinute(10),
      firstStallAt: isoAtMinute(20),
      retriedAt: isoAtMinute(35),
    });
  });

  it('lose the time of the first stall when an operator chooses a destination, which begins another step', () => {
    const builder = buildRequest().approve().send('move-out').stall({ reason: 'unreachable' });

    builder.chooseRecovery('roll-forward', { isOcpAbandoned: true });

    expect(builder.migration.history.firstStallAt).toBeUndefined();
  });

  it('keep their last reason when a rollback leaves the cluster in the source, which is no new stall', () => {
    const builder = buildRequest().approve().send('move-out').stall({ reason: 'unreachable' });

    builder.record({ type: 'operation-rolled-back', location: 'source' });

    expect(builder.migration.history.stall?.reason).toBe('unreachable');
  });

  it('get a new reason when a rollback that no operator chose leaves the cluster unmanaged', () => {
    const builder = buildRequest().approve().send('move-out').stall({ reason: 'unreachable' });

    builder.record({ type: 'operation-rolled-back', location: 'none' });

    expect(builder.migration.history.stall?.reason).toBe('task-rolled-back');
  });
});

describe('the list of hosts that remain in the source', () => {
  it("drops a cluster's host once it is deleted after all, but keeps a retained one and another cluster's", () => {
    const builder = buildRequest().approve();
    builder.record({ type: 'hosts-retained', hosts: ['shared'], reason: { code: 'in-use' } });
    builder.record({
      type: 'hosts-deleted',
      clusters: [PAYMENTS],
      remainingHosts: ['payments-a1', 'standby-a1'],
    });

    // This replaces only what the earlier result said about `payments-a1`, the host of `payments`.
    builder.record({ type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: [] });

    expect(builder.migration.history).toMatchObject({
      remainingHosts: ['shared', 'standby-a1'],
      clustersWithDeletedHosts: [PAYMENTS],
    });
  });

  it('adds the hosts that Take Over Anyway stops waiting for to all that were retained', () => {
    const builder = buildRequest().approve();
    builder.record({ type: 'hosts-retained', hosts: ['shared-1'], reason: { code: 'in-use' } });
    builder.record({ type: 'hosts-retained', hosts: ['shared-2'], reason: { code: 'in-use' } });
    builder.stall({ reason: 'hosts-not-deleted', hosts: ['payments-a1'] });

    builder.chooseRecovery('take-over-anyway');

    expect(builder.migration.history.remainingHosts).toEqual(['shared-1', 'shared-2', 'payments-a1']);
  });
});

describe('the history of backup strategies', () => {
  it("records a rejection for only one tenant of one cluster, and changes nothing else, such as the step's timers", () => {
    const [pay, crm] = [{ scope: 'pay' }, { scope: 'crm' }];
    const state = { kind: 'rejected', reason: 'No such storage' } as const;
    const entry = { ocp: 'sh', id: 5 };
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve();
    builder.record({ type: 'strategies-read', cluster: REPLICA, strategies: [pay] });
    builder.record({ type: 'strategies-read', cluster: PAYMENTS, strategies: [pay, crm] });

    builder
      .atMinute(5)
      .record({ type: 'strategy-states-changed', cluster: PAYMENTS, entry, states: { pay: state } });

    expect(builder.migration.history).toEqual({
      ...EMPTY_HISTORY,
      strategies: { [REPLICA]: [pay], [PAYMENTS]: [pay, crm] },
      backupSetups: {
        [PAYMENTS]: { entry, records: { pay: { state, at: isoAtMinute(5), rejectionCount: 1 } } },
      },
    });
  });
});

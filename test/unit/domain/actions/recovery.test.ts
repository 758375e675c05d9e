/**
 * Which recovery actions are safe, given where the clusters are now, and for which takeover they ask for passwords.
 *
 * A standby moves out first, and is taken over last.
 *
 * A stall offers `retry`. It also offers `roll-back` once a cluster may have left the source, and `roll-forward`, which
 * goes on to the target, during a rollback or if the source is lost in a move-out. The tests show the exceptions.
 */

import { describe, expect, it } from 'vitest';
import { findTakeoverNeedingInput, listRecoveryActions } from '../../../../src/domain/actions/recovery.ts';
import type { ClusterLocations } from '../../../../src/domain/events/events.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, PAYMENTS, REPLICA } from '../../../support/domain/requests.ts';

const payments = buildClusterSpec();
const replica = buildClusterSpec({ id: 2, name: 'replica', type: 'STANDBY' });
const PAYMENTS_WITH_REPLICA = { migrations: [[replica, payments]] };

describe('a migration that has stalled in an outage', () => {
  /** Stalls the migration, and lists its actions. `observed` is where the OCPs that still respond show its clusters. */
  function listActionsInOutage(builder: RequestBuilder, observed: ClusterLocations = {}) {
    return listRecoveryActions(builder.stall({ reason: 'unreachable' }).migration, observed);
  }

  function moveOnlyStandbyOut(): RequestBuilder {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve().start();
    return builder.startTask('move-out', { cluster: REPLICA }).completeTask();
  }

  it('has nothing to roll back if no cluster has left the source', () => {
    expect(listActionsInOutage(buildRequest().approve())).toEqual(['retry']);
  });

  it('can be rolled back as soon as its standby has left', () => {
    expect(listActionsInOutage(moveOnlyStandbyOut())).toEqual(['retry', 'roll-back']);
  });

  it('offers nothing once all clusters are back in the source, because it then ends as rolled back', () => {
    const offered = listActionsInOutage(moveOnlyStandbyOut(), {
      [PAYMENTS]: 'source',
      [REPLICA]: 'source',
    });

    expect(offered).toEqual([]);
  });

  it('offers nothing while both OCPs manage the cluster', () => {
    const builder = buildRequest().approve().moveOut();

    expect(listActionsInOutage(builder, { [PAYMENTS]: 'both' })).toEqual([]);
  });

  it('offers nothing while a third OCP manages the cluster, because any takeover would add a second one', () => {
    const builder = buildRequest().approve().moveOut();

    expect(listActionsInOutage(builder, { [PAYMENTS]: 'other' })).toEqual([]);
  });

  // If the target still has it, a rollback would leave it managed by both OCPs.
  it('offers no rollback if the primary was last seen in the target, although its location is now unknown', () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve().moveOut();
    builder.startTask('takeover', { cluster: PAYMENTS }).completeTask();

    expect(listActionsInOutage(builder, { [PAYMENTS]: 'unknown' })).toEqual(['retry']);
  });

  it('cannot go on without the source during a move-out if there is no target to go on to', () => {
    const builder = buildRequest({ target: undefined }).approve().start().startTask('move-out');

    expect(listActionsInOutage(builder)).toEqual(['retry', 'roll-back']);
  });

  // A retry would have the target manage the cluster too.
  it('offers only to roll a takeover back if the source has the cluster again', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover');

    expect(listActionsInOutage(builder, { [PAYMENTS]: 'source' })).toEqual(['roll-back']);
  });

  it('neither repeats nor rolls back a successful takeover whose cluster the target lists', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover');
    builder.record({ type: 'operation-succeeded' });

    expect(listActionsInOutage(builder, { [PAYMENTS]: 'target' })).toEqual([]);
  });

  // The target may lack the cluster after all, but it may also have it, and the source would then be a second
  // manager.
  it('can repeat a successful takeover that the target has not been seen to list, but not roll it back', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover');
    builder.record({ type: 'operation-succeeded' });

    expect(listActionsInOutage(builder, {})).toEqual(['retry']);
  });

  it('offers nothing for a move-out that has succeeded despite a rollback, until its result is confirmed', () => {
    const builder = buildRequest().approve().start().startTask('move-out').chooseRecovery('roll-back');
    builder.record({ type: 'operation-succeeded' });

    expect(listActionsInOutage(builder, { [PAYMENTS]: 'none' })).toEqual([]);
  });
});

// An action asks for passwords only if it starts a new takeover. The result names that OCP's role and the clusters.
describe('the request for passwords', () => {
  const FOR_TARGET = { role: 'target', clusterSpecs: [payments] };

  /** The second migration is blocked, and must not affect any result. */
  function approveWithBlockedNeighbor(spec: { target?: undefined } = {}): RequestBuilder {
    const migrations = [[payments], [buildClusterSpec({ id: 3, name: 'loyalty' })]];
    const builder = buildRequest({ migrations, ...spec }).approve();
    return builder.nextMigration().stall({ reason: 'blocked' }).previousMigration();
  }

  it('comes with the retry of a rejected takeover', () => {
    const { request } = approveWithBlockedNeighbor().moveOut().send('takeover').rejectOperation();

    expect(findTakeoverNeedingInput('retry', request)).toEqual(FOR_TARGET);
  });

  it('does not come with the retry of a failed task, which OCP continues without passwords', () => {
    const builder = approveWithBlockedNeighbor().moveOut().startTask('takeover');
    builder.stall({ reason: 'task-failed' });

    expect(findTakeoverNeedingInput('retry', builder.request)).toBeUndefined();
  });

  it('does not come with a retry if there is no target, and so no takeover', () => {
    const builder = approveWithBlockedNeighbor({ target: undefined }).moveOut();
    builder.stall({ reason: 'unreachable' });

    expect(findTakeoverNeedingInput('retry', builder.request)).toBeUndefined();
  });

  it('comes with the resend of a takeover whose response was lost', () => {
    const builder = approveWithBlockedNeighbor().moveOut().send('takeover');
    builder.stall({ reason: 'outcome-unknown' });

    expect(findTakeoverNeedingInput('resend', builder.request)).toEqual(FOR_TARGET);
  });

  it('does not come with the resend of a move-out, because no cluster awaits a takeover yet', () => {
    const builder = approveWithBlockedNeighbor().send('move-out').stall({ reason: 'outcome-unknown' });

    expect(findTakeoverNeedingInput('resend', builder.request)).toBeUndefined();
  });

  it('is for the source in the rollback of a failed takeover, because the source takes the cluster back', () => {
    const builder = approveWithBlockedNeighbor().moveOut().startTask('takeover');
    builder.stall({ reason: 'task-failed' });

    expect(findTakeoverNeedingInput('roll-back', builder.request)).toEqual({
      role: 'source',
      clusterSpecs: [payments],
    });
  });

  it('does not come with Take Over Anyway, because no password has been rejected', () => {
    const builder = approveWithBlockedNeighbor().moveOut({ deletesHosts: false });
    builder.stall({ reason: 'hosts-not-deleted' });

    expect(findTakeoverNeedingInput('take-over-anyway', builder.request)).toBeUndefined();
  });

  it('covers a primary in the source as well as its unmanaged standby, because both must be taken over', () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve();
    builder.stall({ reason: 'moved-externally', locations: { [REPLICA]: 'none', [PAYMENTS]: 'source' } });

    expect(findTakeoverNeedingInput('retry', builder.request)).toEqual({
      role: 'target',
      clusterSpecs: [replica, payments],
    });
  });

  it('leaves out a primary that the target already has', () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve();
    builder.stall({ reason: 'moved-externally', locations: { [REPLICA]: 'none', [PAYMENTS]: 'target' } });

    expect(findTakeoverNeedingInput('retry', builder.request)).toEqual({
      role: 'target',
      clusterSpecs: [replica],
    });
  });

  it('comes with the retry of a migration that a wrong password has blocked', () => {
    const builder = approveWithBlockedNeighbor();
    builder.stall({ reason: 'blocked', failure: { kind: 'wrong-password' } });

    expect(findTakeoverNeedingInput('retry-blocked', builder.request)).toEqual(FOR_TARGET);
  });

  it('does not come with the retry of a migration whose blocker no password can fix', () => {
    const builder = approveWithBlockedNeighbor();
    builder.stall({ reason: 'blocked', failure: { kind: 'clock-skew' } });

    expect(findTakeoverNeedingInput('retry-blocked', builder.request)).toBeUndefined();
  });

  it('covers every migration that a wrong password has blocked, but not one with another blocker', () => {
    const loyalty = buildClusterSpec({ id: 3, name: 'loyalty' });
    const cards = buildClusterSpec({ id: 4, name: 'cards' });
    const builder = buildRequest({ migrations: [[payments], [loyalty], [cards]] }).approve();
    builder.stall({ reason: 'blocked', failure: { kind: 'wrong-password' } });
    builder.nextMigration().stall({ reason: 'blocked', failure: { kind: 'clock-skew' } });
    builder.nextMigration().stall({ reason: 'blocked', failure: { kind: 'wrong-password' } });

    expect(findTakeoverNeedingInput('retry-blocked', builder.request)).toEqual({
      role: 'target',
      clusterSpecs: [payments, cards],
    });
  });
});

/**
 * Who manages each cluster according to the status, in a request that migrates `payments` from OCP hz to OCP sh. `bj`
 * is a third OCP. The newest evidence wins: the last observation, and then Moveout's own operations.
 */

import { describe, expect, it } from 'vitest';
import { buildTask } from '../../../support/domain/clusters.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { CARDS, isoAtMinute, PAYMENTS, REPLICA, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

const UNKNOWN_MANAGER = { kind: 'unknown' };
const MANAGED_BY_HZ = { kind: 'managed', ocps: ['hz'] };
const MANAGED_BY_SH = { kind: 'managed', ocps: ['sh'] };

/**
 * Lists the phase and the management of each cluster, in the order of the migrations. A standby precedes its primary.
 */
function listClusterStates({ status }: RequestBuilder) {
  return status.clusters.map(({ phase, management }) => ({ phase, management }));
}

describe('a cluster whose migration Moveout has not started', () => {
  it('has an unknown manager if the source does not list it', () => {
    const builder = buildRequest()
      .approve()
      .observe({ missingClusters: [PAYMENTS] });

    expect(listClusterStates(builder)).toEqual([{ phase: 'queued', management: UNKNOWN_MANAGER }]);
  });

  it('is still managed by the source if only another cluster of the batch is missing', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    builder
      .nextMigration()
      .nextMigration()
      .observe({ missingClusters: [CARDS] });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'queued', management: MANAGED_BY_HZ },
      { phase: 'queued', management: MANAGED_BY_HZ },
      { phase: 'queued', management: UNKNOWN_MANAGER },
    ]);
  });

  it('has an unknown manager once the source, where it was last seen, stops responding', () => {
    const builder = buildRequest()
      .approve()
      .observe({ locations: { [PAYMENTS]: 'source' }, inconclusiveOcps: ['hz'] });

    expect(listClusterStates(builder)).toEqual([{ phase: 'queued', management: UNKNOWN_MANAGER }]);
  });

  it('is still managed by the source if an outage has only blocked the start', () => {
    const builder = buildRequest().approve().stall({ reason: 'unreachable' });

    expect(listClusterStates(builder)).toEqual([{ phase: 'blocked', management: MANAGED_BY_HZ }]);
  });

  it('is unmanaged from the time of the stall if someone has moved it out in a console', () => {
    const builder = buildRequest().approve();
    builder.atMinute(1).stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'none' } });

    expect(listClusterStates(builder.atMinute(5))).toEqual([
      { phase: 'stalled', management: { kind: 'unmanaged', since: isoAtMinute(1) } },
    ]);
  });

  it('is managed elsewhere if someone has moved it to a third OCP, which the observation names', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'other' } });
    builder.observe({ thirdOcps: { [PAYMENTS]: 'bj' } });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'stalled', management: { kind: 'elsewhere', ocp: 'bj' } },
    ]);
  });
});

describe('a cluster whose migration has stalled on two managing OCPs', () => {
  it('is managed by both the source and the target', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'stalled', management: { kind: 'managed', ocps: ['hz', 'sh'] } },
    ]);
  });

  it('is taken to be managed by both if the stall has recorded no locations', () => {
    const builder = buildRequest().approve().stall({ reason: 'managed-twice' });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'stalled', management: { kind: 'managed', ocps: ['hz', 'sh'] } },
    ]);
  });

  it('is managed by the source alone if only its standby is in both', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve();
    builder.stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'source', [REPLICA]: 'both' } });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'stalled', management: { kind: 'managed', ocps: ['hz', 'sh'] } },
      { phase: 'stalled', management: MANAGED_BY_HZ },
    ]);
  });

  it('has an unknown manager once one of the two stops responding', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });
    builder.observe({ inconclusiveOcps: ['sh'] });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: UNKNOWN_MANAGER }]);
  });
});

describe('a cluster that is moving out', () => {
  it('has an unknown manager until the source responds to the move-out', () => {
    const builder = buildRequest().approve().start().send('move-out');

    expect(listClusterStates(builder)).toEqual([{ phase: 'moving-out', management: UNKNOWN_MANAGER }]);
  });

  it('is managed twice if the source and a third OCP are both seen with it', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.observe({ locations: { [PAYMENTS]: 'source' }, thirdOcps: { [PAYMENTS]: 'bj' } });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'moving-out', management: { kind: 'managed', ocps: ['hz', 'bj'] } },
    ]);
  });

  it('is not said to be managed twice if only the third OCP is seen with it, because it may have left the source', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.observe({ thirdOcps: { [PAYMENTS]: 'bj' } });

    // The status keeps the last recorded location.
    expect(listClusterStates(builder)).toEqual([{ phase: 'moving-out', management: MANAGED_BY_HZ }]);
  });

  it('is unmanaged as soon as its task is seen to have succeeded, although no event dates that yet', () => {
    const builder = buildRequest().approve().start().startTask('move-out', { taskId: 8 });
    builder.observe({ task: buildTask(8, 'succeeded') });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'moving-out', management: { kind: 'unmanaged', since: undefined } },
    ]);
  });

  it("is unmanaged from its task's success on, even if the source's list does not confirm that", () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.atMinute(2).record({ type: 'operation-succeeded' });
    builder.atMinute(3).stall({ reason: 'listing-mismatch' });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'stalled', management: { kind: 'unmanaged', since: isoAtMinute(2) } },
    ]);
  });

  it("is unmanaged from its task's failure on, if it is gone from the source all the same", () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder
      .atMinute(2)
      .stall({ reason: 'task-failed', task: { isGone: true, prohibitRollback: false, subtasks: [] } });

    expect(listClusterStates(builder.atMinute(5))).toEqual([
      { phase: 'stalled', management: { kind: 'unmanaged', since: isoAtMinute(2) } },
    ]);
  });
});

describe('a cluster whose move-out has stalled on an outage of the source', () => {
  it('has an unknown manager while nothing has been observed, as after a restart', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'unreachable' });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: UNKNOWN_MANAGER }]);
  });

  // An observation without locations does not end the doubt about the source, but its database state is shown.
  it('has an unknown manager if the source listed nothing, and the observation has no location', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.stall({ reason: 'unreachable', failure: { cause: { code: 'empty-lists', ocp: 'hz' } } });
    builder.observe({ databaseStates: { [PAYMENTS]: 'UNAVAILABLE' } });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: UNKNOWN_MANAGER }]);
    expect(builder.status.clusters).toMatchObject([{ databaseState: 'UNAVAILABLE' }]);
  });

  it('is managed by the source again once it is seen there', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'unreachable' });
    builder.observe({ locations: { [PAYMENTS]: 'source' } });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: MANAGED_BY_HZ }]);
  });

  // The observation's silent OCPs replace the one of the stall, so the recorded location counts again.
  it('is managed by the source again once only the target is silent', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'unreachable' });
    builder.observe({ inconclusiveOcps: ['sh'] });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: MANAGED_BY_HZ }]);
  });
});

// An unmanaged cluster has no `since` until an event records that it has left the source.
describe('a cluster that is seen in no OCP after a sighting in a third one', () => {
  const sightingInBj = { type: 'sightings-changed', sightings: [{ ocp: 'bj', cluster: PAYMENTS }] } as const;

  it('has an unknown manager if that OCP is silent, because it may still have the cluster', () => {
    const builder = buildRequest().approve().start().startTask('move-out').record(sightingInBj);
    builder.observe({ locations: { [PAYMENTS]: 'none' }, inconclusiveOcps: ['bj'] });

    expect(listClusterStates(builder)).toEqual([{ phase: 'moving-out', management: UNKNOWN_MANAGER }]);
  });

  it('has an unknown manager if only one of two OCPs that had it is silent', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.record({
      type: 'sightings-changed',
      sightings: [{ ocp: 'sh', cluster: PAYMENTS }, ...sightingInBj.sightings],
    });
    builder.observe({ locations: { [PAYMENTS]: 'none' }, inconclusiveOcps: ['bj'] });

    expect(listClusterStates(builder)).toEqual([{ phase: 'moving-out', management: UNKNOWN_MANAGER }]);
  });

  it('is unmanaged if the silent OCP is not the one that had it', () => {
    const builder = buildRequest().approve().start().startTask('move-out').record(sightingInBj);
    builder.observe({ locations: { [PAYMENTS]: 'none' }, inconclusiveOcps: ['sh'] });

    expect(listClusterStates(builder)).toEqual([{ phase: 'moving-out', management: { kind: 'unmanaged' } }]);
  });

  // The first entry is `payments`, which the observation finds in no OCP.
  it('is unmanaged if the silent OCP was seen only with its standby', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY)
      .approve()
      .start()
      .startTask('move-out', { cluster: REPLICA });
    builder.record({ type: 'sightings-changed', sightings: [{ ocp: 'bj', cluster: REPLICA }] });
    builder.observe({ locations: { [PAYMENTS]: 'none' }, inconclusiveOcps: ['bj'] });

    // The standby's move-out is still running, so the source has it.
    expect(listClusterStates(builder)).toEqual([
      { phase: 'moving-out', management: MANAGED_BY_HZ },
      { phase: 'moving-out', management: { kind: 'unmanaged' } },
    ]);
  });

  it('is unmanaged once its move-out is confirmed, even if that OCP is silent, which a stall reports instead', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.atMinute(2).completeTask();
    builder
      .atMinute(3)
      .record(sightingInBj)
      .observe({ inconclusiveOcps: ['bj'] });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'taking-over', management: { kind: 'unmanaged', since: isoAtMinute(2) } },
    ]);
  });
});

describe('a cluster that has moved out', () => {
  const unmanagedSinceMinute1 = { kind: 'unmanaged', since: isoAtMinute(1) };

  it('is managed elsewhere if a third OCP takes it over', () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .observe({ thirdOcps: { [PAYMENTS]: 'bj' } });

    expect(listClusterStates(builder)).toEqual([
      { phase: 'taking-over', management: { kind: 'elsewhere', ocp: 'bj' } },
    ]);
  });

  it('is unmanaged from its move-out on, not from a later stall that finds it in no OCP', () => {
    const builder = buildRequest().approve().atMinute(1).moveOut();
    builder.atMinute(2).stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'none' } });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: unmanagedSinceMinute1 }]);
  });

  it('stays in the phase of moving out if the request has no target, because no takeover follows', () => {
    const builder = buildRequest({ target: undefined }).approve().atMinute(1).moveOut();

    expect(listClusterStates(builder)).toEqual([{ phase: 'moving-out', management: unmanagedSinceMinute1 }]);
  });

  // The subject is the standby. The primary is recorded in the source, so its sighting in bj does not settle who has
  // it.
  it('stays unmanaged whatever is observed about its primary, which has yet to move out', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.atMinute(1).startTask('move-out', { cluster: REPLICA }).completeTask();
    builder.observe({ missingClusters: [PAYMENTS], thirdOcps: { [PAYMENTS]: 'bj' } });

    // The primary, which the source no longer lists, comes last.
    expect(listClusterStates(builder)).toEqual([
      { phase: 'taking-over', management: unmanagedSinceMinute1 },
      { phase: 'moving-out', management: UNKNOWN_MANAGER },
    ]);
  });

  it('stays unmanaged if the task that is seen to have succeeded is not that of its takeover', () => {
    const builder = buildRequest().approve().atMinute(1).moveOut();
    builder.atMinute(2).startTask('takeover', { taskId: 9 }).stall({ reason: 'unreachable' });
    builder.observe({ task: buildTask(8, 'succeeded') });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: unmanagedSinceMinute1 }]);
  });

  it("is managed by the target as soon as the takeover task succeeds, before the target's list confirms that", () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .startTask('takeover')
      .record({ type: 'operation-succeeded' });

    expect(listClusterStates(builder)).toEqual([{ phase: 'taking-over', management: MANAGED_BY_SH }]);
  });

  it('goes on to its backups in the target once the takeover is confirmed', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover').completeTask();

    expect(listClusterStates(builder)).toEqual([{ phase: 'setting-up-backups', management: MANAGED_BY_SH }]);
  });

  // A location in an OCP counts only while that OCP responds.
  it('has an unknown manager if the target becomes unreachable before it confirms a successful takeover', () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .startTask('takeover')
      .record({ type: 'operation-succeeded' });
    builder.stall({ reason: 'unreachable' });

    expect(listClusterStates(builder)).toEqual([{ phase: 'stalled', management: UNKNOWN_MANAGER }]);
  });

  it("is managed by the source as soon as a rollback's takeover succeeds, while that rollback is still open", () => {
    const builder = buildRequest().approve().moveOut().chooseRecovery('roll-back');
    builder.startTask('takeover', { role: 'source' }).record({ type: 'operation-succeeded' });

    expect(listClusterStates(builder)).toEqual([{ phase: 'rolling-back', management: MANAGED_BY_HZ }]);
  });
});

// After its migration, Moveout checks a cluster only while it has a follow-up, such as the credential import after
// `migrate()`.
describe('a cluster whose migration has ended', () => {
  function listManagement({ status }: RequestBuilder) {
    return status.clusters.map(({ management }) => management);
  }

  it('has an unknown manager until its first check', () => {
    const builder = buildRequest().approve().moveOut().takeOver().end('migrated');

    expect(listManagement(builder)).toEqual([UNKNOWN_MANAGER]);
  });

  it('is unwatched in the target if a user closes the follow-up about its unknown location without any check', () => {
    const builder = buildRequest().approve().moveOut().takeOver().end('migrated');
    builder.closeFollowUps({ kind: 'location-unknown' });

    expect(listManagement(builder)).toEqual([{ kind: 'unwatched', ocps: ['sh'] }]);
  });

  it("is where its check found it, because the migration's last observation is no longer updated", () => {
    const builder = buildRequest()
      .approve()
      .migrate()
      .check({ ocps: ['sh'] });
    builder.observe({ locations: { [PAYMENTS]: 'none' } });

    expect(listClusterStates(builder)).toEqual([{ phase: 'migrated', management: MANAGED_BY_SH }]);
  });

  it('is managed by a third OCP if a check finds it there', () => {
    const builder = buildRequest()
      .approve()
      .migrate()
      .check({ ocps: ['bj'] });

    expect(listManagement(builder)).toEqual([{ kind: 'managed', ocps: ['bj'] }]);
  });

  it('is managed twice if a check finds it in two OCPs', () => {
    const builder = buildRequest()
      .approve()
      .migrate()
      .check({ ocps: ['hz', 'sh'] });

    expect(listManagement(builder)).toEqual([{ kind: 'managed', ocps: ['hz', 'sh'] }]);
  });

  it('is unwatched in both OCPs once a user closes the follow-up about their conflict', () => {
    const builder = buildRequest()
      .approve()
      .migrate()
      .check({ ocps: ['hz', 'sh'] });
    builder.closeFollowUps({ kind: 'managed-twice' });

    expect(listManagement(builder)).toEqual([{ kind: 'unwatched', ocps: ['hz', 'sh'] }]);
  });

  it('is unmanaged from the first check that finds it in no OCP, if it had arrived in the target', () => {
    const builder = buildRequest().approve().atMinute(1).migrate();
    builder.atMinute(3).check({ ocps: [] });
    builder.atMinute(4).check({ ocps: [] });

    expect(listManagement(builder)).toEqual([{ kind: 'unmanaged', since: isoAtMinute(3) }]);
  });

  it('is unmanaged from the first check that finds it in no OCP, if it had returned to the source', () => {
    const builder = buildRequest().approve().atMinute(1).moveOut().end('rolled-back');
    builder.atMinute(3).check({ ocps: [] });

    expect(listManagement(builder)).toEqual([{ kind: 'unmanaged', since: isoAtMinute(3) }]);
  });

  it('is unmanaged from its move-out on, not from its check, if the request has no target', () => {
    const builder = buildRequest({ target: undefined }).approve().atMinute(1).moveOut();
    builder.atMinute(2).end('moved-out').check({ ocps: [] });

    expect(listManagement(builder)).toEqual([{ kind: 'unmanaged', since: isoAtMinute(1) }]);
  });

  it('is unwatched in no OCP once a user closes the follow-up that says that it is unmanaged', () => {
    const builder = buildRequest()
      .approve()
      .migrate()
      .check({ ocps: [] })
      .closeFollowUps({ kind: 'unmanaged' });

    expect(listManagement(builder)).toEqual([{ kind: 'unwatched', ocps: [] }]);
  });

  it('is unwatched in the target once its last follow-up is closed', () => {
    const builder = buildRequest().approve().migrate().closeFollowUps({ kind: 'credential-import' });

    expect(listManagement(builder)).toEqual([{ kind: 'unwatched', ocps: ['sh'] }]);
  });

  it('is unwatched in the source if the request was canceled before the start', () => {
    const builder = buildRequest().approve().cancel();

    expect(listManagement(builder)).toEqual([{ kind: 'unwatched', ocps: ['hz'] }]);
  });

  // The primary's move-out was aborted, after its standby had left. Both are back in the source.
  it('counts as not migrated if a move-out was aborted before it left, while its returned standby is rolled back', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.startTask('move-out', { cluster: REPLICA }).completeTask();
    builder.end('rolled-back', { cause: { code: 'move-out-aborted', ocp: 'hz', cluster: PAYMENTS } });
    builder.check({ ocps: ['hz'], hasLeft: false });

    // Only the standby has moved out and lost its credentials, so only it has a follow-up and is still watched.
    expect(listClusterStates(builder)).toEqual([
      { phase: 'rolled-back', management: MANAGED_BY_HZ },
      { phase: 'not-migrated', management: { kind: 'unwatched', ocps: ['hz'] } },
    ]);
  });
});

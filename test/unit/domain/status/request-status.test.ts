/** Where a request stands as a whole. It migrates `payments`, or a batch that begins with it, from OCP hz to OCP sh. */

import { describe, expect, it } from 'vitest';
import { isPausedAfterDowntime } from '../../../../src/domain/request/request.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { GRACE, isoAtMinute, LOYALTY, PAYMENTS, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

/** The request pauses after its first successful migration. */
const BATCH_WITH_CANARY = { ...THREE_MIGRATIONS, pauseAfterFirst: true } as const;
/** Moveout pauses a request with this event when it returns from downtime. */
const DOWNTIME_PAUSE = { type: 'paused', downSince: isoAtMinute(0) } as const;
/** A check's finding that the tenant `pay` has no backup strategy. */
const TENANT_WITHOUT_BACKUPS = { backups: { pay: { kind: 'unsent' } } } as const;

function getLeadingFields({
  status: { phase, severity, attentionSince, recommendedAction },
}: RequestBuilder) {
  return { phase, severity, attentionSince, recommendedAction };
}

describe('a request with a blocked migration', () => {
  it('needs attention from the time of the failure if it has no other migration', () => {
    const builder = buildRequest().approve().atMinute(1).stall({ reason: 'blocked' }).atMinute(5);

    expect(getLeadingFields(builder)).toEqual({
      phase: 'needs-attention',
      severity: 'error', // The cluster is safe in the source.
      attentionSince: isoAtMinute(1),
      recommendedAction: undefined, // Moveout repeats the checks by itself.
    });
  });

  it('keeps running with a warning and without alerts while its other migrations can proceed', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .stall({ reason: 'blocked', failure: { kind: 'wrong-password' } });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'running',
      severity: 'warning',
      attentionSince: undefined,
      recommendedAction: 'retry-blocked', // Only a user can enter another password.
    });
  });

  it('recommends Resume rather than Retry while it is paused, because nothing starts during a pause', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .stall({ reason: 'blocked', failure: { kind: 'wrong-password' } });
    builder.pause();

    expect(getLeadingFields(builder)).toEqual({
      phase: 'paused',
      severity: 'warning', // The blocked migration is not what stops the request.
      attentionSince: undefined, // An operator has asked for the pause.
      recommendedAction: 'resume',
    });
  });

  it('needs attention only from the time at which the last of its migrations is blocked too', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().atMinute(1).stall({ reason: 'blocked' });
    builder.nextMigration().atMinute(3).stall({ reason: 'blocked' });
    builder.nextMigration().atMinute(5).stall({ reason: 'blocked' });

    expect(getLeadingFields(builder.atMinute(9))).toEqual({
      phase: 'needs-attention',
      severity: 'error', // All clusters are safe in the source.
      attentionSince: isoAtMinute(5),
      recommendedAction: undefined, // Moveout repeats the checks by itself.
    });
  });

  it('needs attention from the latest blockage, even if that is of the first migration', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    builder.nextMigration().atMinute(1).stall({ reason: 'blocked' });
    builder.nextMigration().atMinute(3).stall({ reason: 'blocked' });
    builder.previousMigration().previousMigration().atMinute(5).stall({ reason: 'blocked' });

    expect(builder.atMinute(9).status.attentionSince).toBe(isoAtMinute(5));
  });
});

describe('a request with a stalled migration', () => {
  it('alerts from a failed move-out on and recommends its retry, even if another migration is blocked later', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().start().startTask('move-out');
    builder.atMinute(2).stall({ reason: 'task-failed' });
    builder.nextMigration().atMinute(4).stall({ reason: 'blocked' });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'needs-attention',
      severity: 'error', // The source still manages the cluster.
      attentionSince: isoAtMinute(2),
      recommendedAction: 'retry',
    });
  });

  // An empty list of observations is not an observation that awaits confirmation.
  it('recommends the retry of a failed move-out even if no migration has been observed yet', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'task-failed' });
    builder.observeRequest({ migrations: [] });

    expect(builder.status.recommendedAction).toBe('retry');
  });

  it("recommends nothing while another migration's observation awaits confirmation, because all actions are denied", () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().start().startTask('move-out');
    builder
      .atMinute(2)
      .stall({ reason: 'task-failed' })
      .observe({ locations: { [PAYMENTS]: 'source' } });
    builder.nextMigration().atMinute(4).observe({ isUnconfirmed: true });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'needs-attention',
      severity: 'error', // The source still manages the cluster.
      attentionSince: isoAtMinute(2),
      recommendedAction: undefined,
    });
  });

  it('follows a later stall instead of a failed task, if that stall has left a cluster unmanaged', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().start().startTask('move-out');
    builder.atMinute(2).stall({ reason: 'task-failed' });
    builder
      .nextMigration()
      .atMinute(4)
      .stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'none' } });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'needs-attention',
      severity: 'critical',
      attentionSince: isoAtMinute(4),
      recommendedAction: undefined, // Only an operator can judge why someone has moved the cluster out.
    });
  });

  it('recommends a rollback if the target rejects the takeover because it already has a record of the cluster', () => {
    const builder = buildRequest().approve().moveOut().send('takeover');
    builder.atMinute(3).rejectOperation({ kind: 'record-exists' });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'needs-attention',
      severity: 'critical', // The cluster is unmanaged.
      attentionSince: isoAtMinute(3),
      recommendedAction: 'roll-back',
    });
  });

  it('recommends a retry if the target with that record falls silent, because a rollback is then an override', () => {
    const builder = buildRequest().approve().moveOut();
    builder
      .atMinute(2)
      .rejectOperation({ kind: 'record-exists' })
      .observe({ inconclusiveOcps: ['sh'] });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'needs-attention',
      severity: 'critical', // The cluster is unmanaged.
      attentionSince: isoAtMinute(2),
      recommendedAction: 'retry',
    });
  });
});

describe('a paused request', () => {
  it('recommends Resume after a successful canary, without alerts, because the requester asked for that pause', () => {
    const builder = buildRequest(BATCH_WITH_CANARY).approve().migrate().closeFollowUps();

    expect(getLeadingFields(builder)).toEqual({
      phase: 'paused',
      severity: 'none',
      attentionSince: undefined,
      recommendedAction: 'resume',
    });
  });

  // Until its first check, a cluster has a follow-up about its unknown location, which is not routine.
  it('has a warning while no check has confirmed where its canary is', () => {
    const builder = buildRequest(BATCH_WITH_CANARY).approve().moveOut().takeOver().end('migrated');

    expect(getLeadingFields(builder)).toEqual({
      phase: 'paused',
      severity: 'warning',
      attentionSince: undefined, // The requester has asked for the pause.
      recommendedAction: 'resume',
    });
  });

  it('alerts from a pause after downtime on, even if the canary then pauses it too', () => {
    const builder = buildRequest(BATCH_WITH_CANARY).approve().atMinute(1).recordLifecycle(DOWNTIME_PAUSE);
    builder.atMinute(2).migrate().closeFollowUps();

    expect(getLeadingFields(builder)).toEqual({
      phase: 'paused',
      severity: 'none', // There is no problem and no follow-up.
      attentionSince: isoAtMinute(1),
      recommendedAction: undefined, // Only a user can tell whether the request is still wanted.
    });
  });

  // A rollback pauses the request too. No one has asked for that pause, so it is the one that alerts.
  it('alerts from the end of a rollback on, even if an operator had already paused it', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().moveOut().atMinute(2).pause();
    builder
      .atMinute(3)
      .end('rolled-back')
      .atMinute(4)
      .check({ ocps: ['hz'] });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'paused',
      severity: 'none', // The cluster is safely back in the source.
      attentionSince: isoAtMinute(3),
      recommendedAction: 'resume',
    });
  });

  // A hand-off pauses the rest of the batch.
  it('alerts from a hand-off on, and is critical while the cluster that was handed off is unmanaged', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().moveOut();
    builder.atMinute(2).end('handed-off').atMinute(3).check({ ocps: [] });

    expect(getLeadingFields(builder)).toEqual({
      phase: 'paused',
      severity: 'critical',
      attentionSince: isoAtMinute(2),
      recommendedAction: undefined, // Resume would look like the remedy for the unmanaged cluster.
    });
  });

  it("alerts from the moment that a check finds a migrated cluster's backups off, which pauses it", () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .migrate()
      .atMinute(2)
      .check(TENANT_WITHOUT_BACKUPS);

    expect(getLeadingFields(builder)).toEqual({
      phase: 'paused',
      severity: 'warning', // The target manages the cluster.
      attentionSince: isoAtMinute(2),
      recommendedAction: undefined, // Only a user can tell whether the next cluster would lose its backups too.
    });
  });
});

describe('the reasons for a pause', () => {
  it('are all kept, the most serious first: a rollback, then the canary, then an operator', () => {
    const builder = buildRequest(BATCH_WITH_CANARY).approve().atMinute(1).pause();
    builder.atMinute(2).migrate();
    builder.nextMigration().moveOut().atMinute(3).end('rolled-back');

    expect(builder.status.pauses).toEqual([
      { reason: 'after-failure', migrationIndex: 1, since: isoAtMinute(3) },
      { reason: 'canary', migrationIndex: 0, since: isoAtMinute(2) },
      { reason: 'operator', by: GRACE, since: isoAtMinute(1) },
    ]);
    expect(isPausedAfterDowntime(builder.request)).toBe(false);
  });

  it('begin with downtime, which is more serious than an earlier hand-off', () => {
    const builder = buildRequest(BATCH_WITH_CANARY).approve().moveOut().atMinute(2).end('handed-off');
    builder.atMinute(9).recordLifecycle({ type: 'paused', downSince: isoAtMinute(3) });

    expect(builder.status.pauses).toEqual([
      { reason: 'downtime', downSince: isoAtMinute(3), since: isoAtMinute(9) },
      { reason: 'after-failure', migrationIndex: 0, since: isoAtMinute(2) },
    ]);
    expect(isPausedAfterDowntime(builder.request)).toBe(true);
  });

  it('are gone once the request is canceled, because nothing is left to resume', () => {
    const { status, request } = buildRequest(BATCH_WITH_CANARY).approve().pause().cancel();

    expect(status.pauses).toEqual([]);
    expect(isPausedAfterDowntime(request)).toBe(false);
  });
});

// A request that has ended waits for no one, so it has neither an `attentionSince` nor a recommended action.
describe('a request that has ended', () => {
  it('is rolled back, without a warning, if one cluster is back in the source and the others were canceled', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .moveOut()
      .end('rolled-back')
      .check({ ocps: ['hz'] })
      .cancel();

    expect(getLeadingFields(builder)).toEqual({ phase: 'rolled-back', severity: 'none' });
  });

  it('is incomplete, which is a warning, if it was canceled after one of its three clusters was migrated', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().migrate().cancel();

    expect(getLeadingFields(builder)).toEqual({ phase: 'incomplete', severity: 'warning' });
  });

  it('is incomplete, which is a warning, if Moveout has given up its only migration', () => {
    const builder = buildRequest().approve().end('not-migrated');

    expect(getLeadingFields(builder)).toEqual({ phase: 'incomplete', severity: 'warning' });
  });

  it('is completed if a cluster that was handed off is found in the target, with only routine follow-ups left', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover').completeTask();
    builder.end('handed-off').check({ ocps: ['sh'] });

    expect(getLeadingFields(builder)).toEqual({ phase: 'completed', severity: 'none' });
  });

  it('stays completed once the follow-ups are closed for a cluster that was handed off and found in the target', () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .end('handed-off')
      .check({ ocps: ['sh'] })
      .closeFollowUps();

    expect(getLeadingFields(builder)).toEqual({ phase: 'completed', severity: 'none' });
  });

  it('is incomplete and critical if a cluster that was handed off is found in both OCPs', () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .end('handed-off')
      .check({ ocps: ['hz', 'sh'] });

    expect(getLeadingFields(builder)).toEqual({ phase: 'incomplete', severity: 'critical' });
  });

  // Until its first check, a cluster has a follow-up about its unknown location, which is not routine.
  it('is completed with a warning while no check has confirmed where its migrated cluster is', () => {
    const builder = buildRequest().approve().moveOut().takeOver().end('migrated');

    expect(getLeadingFields(builder)).toEqual({ phase: 'completed', severity: 'warning' });
  });

  it("is completed with a warning while a tenant's backups are off in the target", () => {
    const builder = buildRequest().approve().migrate().check(TENANT_WITHOUT_BACKUPS);

    expect(getLeadingFields(builder)).toEqual({ phase: 'completed', severity: 'warning' });
  });
});

describe('the progress of a request', () => {
  it('counts clusters, so a migration of a primary with its standby counts twice', () => {
    const { status } = buildRequest(PAYMENTS_WITH_STANDBY).approve().end('migrated');

    expect(status.progress).toEqual({ done: 2, total: 2 });
  });

  it('counts only the clusters that have reached their destination, not one that is on its way', () => {
    const { status } = buildRequest(THREE_MIGRATIONS).approve().migrate().nextMigration().moveOut();

    expect(status.progress).toEqual({ done: 1, total: 3 });
  });

  it('shows no operation and no task if someone has migrated the clusters in the consoles', () => {
    const { status } = buildRequest(PAYMENTS_WITH_STANDBY).approve().end('migrated');

    expect(status).toMatchObject({ isAwaitingAcceptance: false, hasTask: false });
  });

  it("awaits OCP's acceptance, and has no task yet, while the second migration's move-out has no response", () => {
    const { status } = buildRequest(THREE_MIGRATIONS).approve().nextMigration().send('move-out');

    expect(status).toMatchObject({
      isAwaitingAcceptance: true,
      hasTask: false,
      progress: { done: 0, total: 3 },
    });
  });

  it("has a task once OCP has accepted the second migration's move-out, although the first has none", () => {
    const { status } = buildRequest(THREE_MIGRATIONS).approve().nextMigration().start().startTask('move-out');

    expect(status).toMatchObject({
      isAwaitingAcceptance: false,
      hasTask: true,
      progress: { done: 0, total: 3 },
    });
  });
});

describe('a request that awaits approval', () => {
  it('counts only the approvals that are still missing: two of three after the first', () => {
    const { status } = buildRequest({ requiredApprovals: 3 }).approve();

    expect(status.approval?.missing).toBe(2);
  });
});

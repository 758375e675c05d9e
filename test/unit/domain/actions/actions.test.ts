/**
 * Which actions a request offers, and which of them need no confirmation.
 *
 * Three rules explain the actions that recur: `pause` and `cancel` concern migrations that have not started, `hand-off`
 * one that is in progress, and the recovery actions one that has stalled.
 *
 * A migration has started once its move-out is sent, unless OCP rejects that. A `blocked` one has not.
 */
import { describe, expect, it } from 'vitest';
import { ACTIONS, getAvailableActions } from '../../../../src/domain/actions/actions.ts';
import { createVersionToken, decideAction } from '../../../../src/domain/actions/decision.ts';
import { ACTION_KINDS, type ActionKind } from '../../../../src/domain/events/events.ts';
import { listFollowUps } from '../../../../src/domain/follow-up/open-follow-ups.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, isoAtMinute, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

/** Builds the stall after a task's only subtask has failed. By default, OCP allows a rollback and a skip. */
function buildTaskFailure({ prohibitRollback = false, prohibitSkip = false } = {}) {
  const subtask = { id: 1, name: 'Uninstall agent', prohibitSkip: prohibitSkip || undefined };
  return { reason: 'task-failed' as const, task: { prohibitRollback, subtasks: [subtask] } };
}

describe('a request', () => {
  /** Checks that exactly these actions are offered, and that a user with every role can take these and no others. */
  function expectActions({ request }: RequestBuilder, expected: ActionKind[]): void {
    const acceptedKinds = ACTION_KINDS.filter((kind) => {
      const versionToken = createVersionToken(request, kind);
      const submission = { kind, versionToken, reason: 'Agreed', followUps: listFollowUps(request) };
      return (
        decideAction(request, submission, { id: 'U0LINUS', isAdmin: false }, new Map()).kind === 'allowed'
      );
    });

    expect(getAvailableActions(request)).toEqual(expected);
    expect(acceptedKinds).toEqual(expected);
  }

  describe('before the first move-out', () => {
    it('can be approved, rejected or canceled while an approval is missing', () => {
      const builder = buildRequest({ requiredApprovals: 2 }).approve();

      expectActions(builder, ['approve', 'reject', 'cancel']);
    });

    it('can only be paused or canceled once it is approved, even if the approvers had been reminded', () => {
      const builder = buildRequest().recordLifecycle({ type: 'reminded' }).approve();

      expectActions(builder, ['pause', 'cancel']);
    });

    it('also offers a retry for a blocked migration', () => {
      const builder = buildRequest().approve().stall({ reason: 'blocked' });

      expectActions(builder, ['retry-blocked', 'pause', 'cancel']);
    });

    it('treats a rejected move-out as a blocked migration, because no cluster has moved', () => {
      const builder = buildRequest().approve().send('move-out').rejectOperation();

      expectActions(builder, ['retry-blocked', 'pause', 'cancel']);
    });
  });

  describe('during a move-out', () => {
    const startMoveOut = () => buildRequest().approve().start().startTask('move-out');

    it('offers only a hand-off while the task runs', () => {
      expectActions(startMoveOut(), ['hand-off']);
    });

    it('offers a resend instead of a retry if OCP may have received the first call', () => {
      const builder = buildRequest().approve().send('move-out').stall({ reason: 'outcome-unknown' });

      expectActions(builder, ['resend', 'roll-back', 'hand-off']);
    });

    it('also offers to go on to the takeover if the source is unreachable', () => {
      const builder = startMoveOut().stall({ reason: 'unreachable' });

      expectActions(builder, ['retry', 'roll-back', 'roll-forward', 'hand-off']);
    });

    it('neither repeats nor rolls back a task that has succeeded, even if the cluster list disagrees', () => {
      const builder = startMoveOut().record({ type: 'operation-succeeded' });
      builder.stall({ reason: 'listing-mismatch' });

      expectActions(builder, ['hand-off']);
    });

    it('offers to retry, roll back or skip a failed task', () => {
      const builder = startMoveOut().stall(buildTaskFailure());

      expectActions(builder, ['retry', 'roll-back', 'skip', 'hand-off']);
    });

    it('offers no rollback of a failed task if OCP prohibits that', () => {
      const builder = startMoveOut().stall(buildTaskFailure({ prohibitRollback: true }));

      expectActions(builder, ['retry', 'skip', 'hand-off']);
    });

    it('offers no skip if OCP prohibits that for every failed subtask', () => {
      const builder = startMoveOut().stall(buildTaskFailure({ prohibitSkip: true }));

      expectActions(builder, ['retry', 'roll-back', 'hand-off']);
    });

    it('withdraws the recovery actions once an operator has chosen one', () => {
      const builder = startMoveOut().stall(buildTaskFailure()).chooseRecovery('retry');

      expectActions(builder, ['hand-off']);
    });

    it('offers to retry a failed rollback or to go on after all, but not to skip a part of it', () => {
      const builder = startMoveOut().chooseRecovery('roll-back').stall(buildTaskFailure());

      expectActions(builder, ['retry', 'roll-forward', 'hand-off']);
    });
  });

  describe('after the move-out', () => {
    const moveOut = () => buildRequest().approve().moveOut({ deletesHosts: false });

    it('offers Take Over Anyway instead of a retry while the source still has the hosts', () => {
      const builder = moveOut().stall({ reason: 'hosts-not-deleted' });

      expectActions(builder, ['take-over-anyway', 'roll-back', 'hand-off']);
    });

    it('offers a retry or a rollback if the target rejects the takeover', () => {
      const builder = moveOut().stall({ reason: 'rejected' });

      expectActions(builder, ['retry', 'roll-back', 'hand-off']);
    });

    it('offers only a hand-off while the chosen rollback runs', () => {
      const builder = moveOut().stall({ reason: 'rejected' }).chooseRecovery('roll-back');

      expectActions(builder, ['hand-off']);
    });

    it('offers no recovery while two OCPs manage the cluster, which must be fixed in a console', () => {
      const builder = moveOut().stall({ reason: 'managed-twice' });

      expectActions(builder, ['hand-off']);
    });

    it('offers a rollback of a failed takeover even if OCP prohibits it, because the task can be aborted', () => {
      const builder = moveOut().startTask('takeover');
      builder.stall(buildTaskFailure({ prohibitRollback: true }));

      expectActions(builder, ['retry', 'roll-back', 'skip', 'hand-off']);
    });

    it('offers a retry or the way to the target if the source rejects a rollback', () => {
      const builder = moveOut().chooseRecovery('roll-back').stall({ reason: 'rejected' });

      expectActions(builder, ['retry', 'roll-forward', 'hand-off']);
    });

    it('offers to retry or accept missing backups, but no rollback, once the target has the cluster', () => {
      const builder = moveOut().takeOver().stall({ reason: 'backups-failed' });

      expectActions(builder, ['retry-backups', 'skip-backups', 'hand-off']);
    });
  });

  describe('after its end', () => {
    it("offers only to close a migrated cluster's follow-ups, such as the credential import", () => {
      expectActions(buildRequest().approve().migrate(), ['close-follow-ups']);
    });

    it('offers nothing once the follow-ups are closed', () => {
      expectActions(buildRequest().approve().migrate().closeFollowUps(), []);
    });

    it('cannot be approved after a rejection', () => {
      const builder = buildRequest({ requiredApprovals: 2 }).approve();
      builder.recordLifecycle({ type: 'terminated', outcome: 'rejected' });

      expectActions(builder, []);
    });

    it('cannot be resumed after it was canceled during a pause', () => {
      expectActions(buildRequest().approve().pause().cancel(), []);
    });

    it('offers no retry for a blocked migration that was canceled', () => {
      expectActions(buildRequest().approve().stall({ reason: 'blocked' }).cancel(), []);
    });

    // A hand-off always leaves a follow-up, in which the operator confirms that they have finished.
    it('offers no recovery for a failed task that was handed off, only to close its follow-ups', () => {
      const builder = buildRequest().approve().start().startTask('move-out').stall(buildTaskFailure());
      builder.end('handed-off').check({ ocps: ['sh'] });

      expectActions(builder, ['close-follow-ups']);
    });
  });

  describe('while a second migration waits', () => {
    it('can be paused or canceled while the first one runs', () => {
      const builder = buildRequest(TWO_MIGRATIONS).approve().start().startTask('move-out');

      expectActions(builder, ['pause', 'cancel', 'hand-off']);
    });

    it('can be paused during the canary, although it would pause afterward anyway', () => {
      const builder = buildRequest({ ...TWO_MIGRATIONS, pauseAfterFirst: true }).approve();
      builder.start().startTask('move-out');

      expectActions(builder, ['pause', 'cancel', 'hand-off']);
    });

    // A pause takes effect only once the running migration has ended, so there is nothing to resume yet.
    it('can be neither paused again nor resumed while the first one still runs', () => {
      const builder = buildRequest(TWO_MIGRATIONS).approve().start().startTask('move-out').pause();

      expectActions(builder, ['cancel', 'hand-off']);
    });

    it('can be resumed once the first one has ended, whose follow-ups can already be closed', () => {
      const builder = buildRequest(TWO_MIGRATIONS).approve().migrate().pause();

      expectActions(builder, ['resume', 'cancel', 'close-follow-ups']);
    });

    it('still offers a hand-off after a cancellation, because the first one continues', () => {
      const builder = buildRequest(TWO_MIGRATIONS).approve().start().startTask('move-out').cancel();

      expectActions(builder, ['hand-off']);
    });
  });
});

describe('the confirmation of an action', () => {
  /** Whether the action runs on the first click, because it has no risk and needs no input. */
  const isHarmless = (kind: ActionKind, { request }: RequestBuilder) => ACTIONS[kind].isHarmless?.(request);

  it('is skipped for the retry of a failed move-out, which takes nothing over', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall(buildTaskFailure());

    expect(isHarmless('retry', builder)).toBe(true);
  });

  it('is skipped for the retry of a move-out even if another migration, which it does not touch, needs a new password', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve().start().startTask('move-out');
    builder.stall(buildTaskFailure());
    builder.nextMigration().stall({ reason: 'blocked', failure: { kind: 'wrong-password' } });

    expect(isHarmless('retry', builder)).toBe(true);
  });

  it('is needed for the retry of a failed takeover, because the source may have the cluster again', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover').stall(buildTaskFailure());

    expect(isHarmless('retry', builder)).toBe(false);
  });

  it("is needed for the retry of a primary's move-out, because its unmanaged standby may need passwords", () => {
    const migrations = [[buildClusterSpec({ name: 'replica', type: 'STANDBY' }), buildClusterSpec()]];
    const builder = buildRequest({ migrations }).approve().start();
    builder.startTask('move-out', { cluster: 'replica:1001' }).completeTask();
    builder.send('move-out', { cluster: 'payments:1001' }).stall({ reason: 'unreachable' });

    expect(isHarmless('retry', builder)).toBe(false);
  });

  it('is skipped for the retry of a blocked migration that needs no input', () => {
    const builder = buildRequest().approve();
    builder.stall({ reason: 'blocked', failure: { kind: 'clock-skew' } });

    expect(isHarmless('retry-blocked', builder)).toBe(true);
  });

  it('is needed for the retry of a blocked migration that needs a new password', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve();
    builder.stall({ reason: 'blocked', failure: { kind: 'wrong-password' } });
    builder.nextMigration().stall({ reason: 'blocked' });

    expect(isHarmless('retry-blocked', builder)).toBe(false);
  });

  it('is skipped for Resume if every migration is blocked, so that nothing starts', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve().stall({ reason: 'blocked' });
    builder.nextMigration().stall({ reason: 'blocked' }).pause();

    expect(isHarmless('resume', builder)).toBe(true);
  });

  it('is needed for Resume if one migration would start, even though another is blocked', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve();
    builder.nextMigration().stall({ reason: 'blocked' }).pause();

    expect(isHarmless('resume', builder)).toBe(false);
  });

  it('is needed for Resume after downtime even if nothing starts, because the data may be an old backup', () => {
    const builder = buildRequest().approve().stall({ reason: 'blocked' });
    builder.atMinute(60).recordLifecycle({ type: 'paused', downSince: isoAtMinute(5) }, 'moveout');

    expect(isHarmless('resume', builder)).toBe(false);
  });
});

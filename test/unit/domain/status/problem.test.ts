/** The problems of a request that migrates `payments` from OCP hz to OCP sh. `bj` is a third OCP. */

import { describe, expect, it } from 'vitest';
import type { FailedSubtask } from '../../../../src/domain/failure/failure.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  CARDS,
  isoAtMinute,
  LOYALTY,
  PAYMENTS,
  REPLICA,
  THREE_MIGRATIONS,
} from '../../../support/domain/requests.ts';
import { buildTaskDueAtMinute1, PAYMENTS_WITH_STANDBY } from './status-examples.ts';

const TAKEOVER_IN_TARGET = { operation: 'takeover', ocp: 'sh', isReturning: false };
const OUTAGE_OF_BJ = { failure: { ocp: 'bj' }, since: isoAtMinute(0), isLasting: true };

/** Lists the problems without their times, their migration and the failure that they quote. */
function listCauses({ status }: RequestBuilder) {
  return status.problems.map(
    ({ failure, since, firstStallAt, retriedAt, retryUntil, migrationIndex, ...cause }) => cause,
  );
}

describe('a migration that cannot start', () => {
  const emptyLists = { code: 'empty-lists', ocp: 'hz' } as const;

  it("links to someone else's failed task, if that has failed the preflight checks", () => {
    const cause = { code: 'other-task-failed', ocp: 'hz', cluster: PAYMENTS, taskId: 3 } as const;
    const builder = buildRequest().approve().stall({ reason: 'blocked', failure: { cause } });

    expect(listCauses(builder)).toEqual([
      { code: 'preflight-failed', state: 'blocked', task: { ocp: 'hz', id: 3 } },
    ]);
  });

  it('reports a wrong SSH credential as rejected credentials, not as a failed check', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'blocked', failure: { kind: 'wrong-ssh-credential' } });

    // The failure names no OCP, so the problem names the next operation, which is the move-out from the source.
    expect(listCauses(builder)).toEqual([
      {
        code: 'credentials-rejected',
        state: 'blocked',
        operation: 'move-out',
        ocp: 'hz',
        isReturning: false,
      },
    ]);
  });

  it('calls an OCP inconclusive, not unreachable, if it responded with empty lists', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'unreachable', failure: { cause: emptyLists } });

    expect(listCauses(builder)).toEqual([{ code: 'ocp-inconclusive', state: 'blocked', ocp: 'hz' }]);
  });

  it("calls an OCP unreachable if the failure quotes OCP's error, which only a failed call has", () => {
    const failure = { cause: emptyLists, detail: 'Busy.' };
    const builder = buildRequest().approve().stall({ reason: 'unreachable', failure });

    expect(listCauses(builder)).toEqual([{ code: 'ocp-unreachable', state: 'blocked', ocp: 'hz' }]);
  });

  it('blames the OCP that timed out, even if it is not part of the request', () => {
    const failure = { cause: { ...emptyLists, ocp: 'bj' }, ocp: 'bj', message: 'Timed out.' };
    const builder = buildRequest().approve().stall({ reason: 'unreachable', failure });

    expect(listCauses(builder)).toEqual([{ code: 'ocp-unreachable', state: 'blocked', ocp: 'bj' }]);
  });

  it('is retried for two hours from its first failure, even if the cause changes', () => {
    const builder = buildRequest().approve();
    builder.atMinute(1).stall({ reason: 'blocked' });
    builder.atMinute(5).stall({ reason: 'unreachable' });

    // Only a migration that has started has a first stall, and no one has clicked Retry.
    expect(builder.status.problems).toMatchObject([
      {
        since: isoAtMinute(1),
        retryUntil: isoAtMinute(1 + 120),
        firstStallAt: undefined,
        retriedAt: undefined,
      },
    ]);
  });
});

describe('a stall after the move-out', () => {
  it('names the cause and the cluster of a takeover that the target has rejected', () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .send('takeover')
      .rejectOperation({ kind: 'clock-skew' });

    // A rejected takeover has no task, and therefore no failed subtasks.
    expect(listCauses(builder)).toEqual([
      { code: 'clock-skew', state: 'stalled', cluster: PAYMENTS, subtasks: [], ...TAKEOVER_IN_TARGET },
    ]);
  });

  it('blames the takeover, but no cluster, if its precheck fails before it is sent', () => {
    const builder = buildRequest().approve().moveOut().rejectOperation({ kind: 'host-check-failed' });

    expect(listCauses(builder)).toEqual([
      {
        code: 'host-check-failed',
        state: 'stalled',
        cluster: undefined,
        subtasks: [],
        ...TAKEOVER_IN_TARGET,
      },
    ]);
  });

  it('blames the source for a rejection during a rollback, because the source takes the cluster back', () => {
    const builder = buildRequest().approve().moveOut().chooseRecovery('roll-back').rejectOperation();

    expect(listCauses(builder)).toEqual([
      { code: 'rejected', state: 'stalled', operation: 'takeover', ocp: 'hz', isReturning: true },
    ]);
  });

  it('names the cause of a failed takeover task, and links to that task in the target', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover', { taskId: 8 });
    builder.stall({ reason: 'task-failed', failure: { kind: 'record-exists' } });

    expect(listCauses(builder)).toEqual([
      {
        code: 'record-exists',
        state: 'stalled',
        cluster: PAYMENTS,
        task: { ocp: 'sh', id: 8 },
        ...TAKEOVER_IN_TARGET,
      },
    ]);
  });

  it('blames only the offline host if a task has failed on two hosts', () => {
    const subtasks: FailedSubtask[] = [
      { id: 1, name: 'install', host: 'payments-a1' },
      { id: 2, name: 'install', host: 'payments-a2', isOffline: true },
    ];
    const builder = buildRequest().approve().moveOut().startTask('takeover');
    builder.stall({ reason: 'task-failed', task: { subtasks, prohibitRollback: false } });

    expect(listCauses(builder)).toMatchObject([{ code: 'host-offline', hosts: ['payments-a2'] }]);
  });

  it("blames the standby's rejected takeover, although its primary has yet to move out", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.startTask('move-out', { cluster: REPLICA }).completeTask();
    builder.send('takeover', { cluster: REPLICA }).rejectOperation();

    expect(listCauses(builder)).toEqual([
      { code: 'rejected', state: 'stalled', cluster: REPLICA, ...TAKEOVER_IN_TARGET },
    ]);
  });

  // The stall names no OCP, so the problem names the one with which Moveout is working.
  it('blames the source for an outage if the request has no target', () => {
    const builder = buildRequest({ target: undefined }).approve().moveOut({ deletesHosts: false });
    builder.stall({ reason: 'unreachable' });

    expect(listCauses(builder)).toEqual([{ code: 'ocp-unreachable', state: 'stalled', ocp: 'hz' }]);
  });
});

// The watchdog reports a cluster that it has watched for over two minutes without progress.
describe('an unmanaged cluster without progress', () => {
  it('waits for the source until its hosts are deleted', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false });
    builder.observe({ watchedSince: builder.now }).waitMinutes(3);

    expect(listCauses(builder)).toEqual([{ code: 'no-progress', state: 'delayed', ocp: 'hz' }]);
  });

  it('waits for the target once its hosts are deleted', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: true });
    builder.observe({ watchedSince: builder.now }).waitMinutes(3);

    expect(listCauses(builder)).toEqual([{ code: 'no-progress', state: 'delayed', ocp: 'sh' }]);
  });

  it("waits for the source if only its standby's hosts are deleted", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().moveOut({ deletesHosts: false });
    builder.record({ type: 'hosts-deleted', clusters: [REPLICA], remainingHosts: [] });
    builder.observe({ watchedSince: builder.now }).waitMinutes(3);

    expect(listCauses(builder)).toEqual([{ code: 'no-progress', state: 'delayed', ocp: 'hz' }]);
  });

  it('waits for a third OCP whose outage delays the next step, and does not report that outage separately', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false });
    builder.observe({ watchedSince: builder.now, delay: OUTAGE_OF_BJ }).waitMinutes(3);

    expect(listCauses(builder)).toEqual([{ code: 'no-progress', state: 'delayed', ocp: 'bj' }]);
  });
});

describe('an overdue subtask', () => {
  const overdueTask = buildTaskDueAtMinute1(8);
  const [subtask] = overdueTask.subtasks;

  it('is reported in addition to an outage of another OCP, and both link to the running move-out task', () => {
    const builder = buildRequest().approve().start().startTask('move-out', { taskId: 8 });
    builder.atMinute(2).observe({ task: overdueTask, delay: OUTAGE_OF_BJ });

    const task = { ocp: 'hz', id: 8 };
    expect(listCauses(builder)).toEqual([
      { code: 'ocp-unreachable', state: 'delayed', ocp: 'bj', task },
      { code: 'slow-subtask', state: 'delayed', ocp: 'hz', task, subtask },
    ]);
  });

  it('is reported even if someone started its task in a console', () => {
    const builder = buildRequest().approve().moveOut();
    builder.atMinute(2).observe({ consoleTask: { ...overdueTask, ocp: 'sh' } });

    expect(listCauses(builder)).toEqual([
      { code: 'slow-subtask', state: 'delayed', ocp: 'sh', task: { ocp: 'sh', id: 8 }, subtask },
    ]);
  });

  // During other stalls, a task in a console replaces the stall's problem. Here it is not reported at all.
  it('in a console is not reported while two OCPs manage the cluster, so that it does not hide that', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });
    builder.atMinute(2).observe({ consoleTask: { ...overdueTask, ocp: 'sh' } });

    expect(listCauses(builder)).toEqual([
      { code: 'managed-twice', state: 'stalled', ocps: ['hz', 'sh'], clusters: [PAYMENTS] },
    ]);
  });

  // The observation is that of the current migration, `loyalty`, whose index is 1.
  it('is reported only for the migration in which it was observed', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().moveOut();
    builder.nextMigration().moveOut();
    builder.atMinute(2).observe({ consoleTask: { ...overdueTask, ocp: 'sh' } });

    expect(builder.status.problems).toMatchObject([{ code: 'slow-subtask', migrationIndex: 1 }]);
  });
});

// Moveout gives up only on a migration that cannot start, so these problems have no `retryUntil`.
describe('a task that fails again', () => {
  it('keeps the time of its first failure after a retry, next to those of the retry and the new failure', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.atMinute(2).stall({ reason: 'task-failed' });
    builder.atMinute(3).chooseRecovery('retry');
    builder.atMinute(4).stall({ reason: 'task-failed' });

    expect(builder.status.problems).toMatchObject([
      {
        firstStallAt: isoAtMinute(2),
        retriedAt: isoAtMinute(3),
        since: isoAtMinute(4),
        retryUntil: undefined,
      },
    ]);
  });

  it('counts a failure in its rollback as a first one, because a rollback is a different step and not a retry', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.atMinute(2).stall({ reason: 'task-failed' });
    builder.atMinute(3).chooseRecovery('roll-back');
    builder.atMinute(4).stall({ reason: 'task-failed' });

    expect(builder.status.problems).toMatchObject([
      { firstStallAt: isoAtMinute(4), retriedAt: undefined, since: isoAtMinute(4), retryUntil: undefined },
    ]);
  });
});

describe('the problems of several migrations', () => {
  it('begin with an unmanaged cluster, continue with other stalls, and end with blocked migrations', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().stall({ reason: 'blocked' });
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'other' } });
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [CARDS]: 'none' } });

    expect(listCauses(builder)).toEqual([
      { code: 'moved-externally', state: 'stalled' },
      { code: 'managed-by-other-ocp', state: 'stalled' },
      { code: 'preflight-failed', state: 'blocked' },
    ]);
    expect(builder.status.problems.map(({ migrationIndex }) => migrationIndex)).toEqual([2, 1, 0]);
  });
});

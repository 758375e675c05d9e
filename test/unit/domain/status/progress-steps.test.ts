/**
 * The steps that a progress message shows for the migration of `payments`, whose host `payments-a1` is to be deleted. A
 * step that will not happen is left out, and so is a finished host deletion in which no host was seen deleted. The
 * backups appear only between the takeover and the end of the migration.
 */

import { describe, expect, it } from 'vitest';
import { buildTask } from '../../../support/domain/clusters.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { PAYMENTS, REPLICA, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

/** The event after the preflight checks, without the credential files that `start()` also delivers. */
const PREFLIGHT_PASSED = { type: 'started' as const, clusters: [PAYMENTS] };

const PREPARATION_DONE = [
  { kind: 'preflight', state: 'done' },
  { kind: 'credentials', state: 'done' },
];
const AT_CREDENTIALS = [
  { kind: 'preflight', state: 'done' },
  { kind: 'credentials', state: 'current' },
  { kind: 'move-out', state: 'pending' },
  { kind: 'host-deletion', state: 'pending' },
  { kind: 'takeover', state: 'pending' },
];
const AT_MOVE_OUT = [
  ...PREPARATION_DONE,
  { kind: 'move-out', state: 'current' },
  { kind: 'host-deletion', state: 'pending' },
  { kind: 'takeover', state: 'pending' },
];
const AT_HOST_DELETION = [
  ...PREPARATION_DONE,
  { kind: 'move-out', state: 'done' },
  { kind: 'host-deletion', state: 'current' },
  { kind: 'takeover', state: 'pending' },
];

/** Lists the steps of a request that has one migration. */
const listSteps = ({ status }: RequestBuilder) => status.steps.flat();

describe('the steps before the move-out', () => {
  it('are not shown while the migration is blocked, even if its preflight checks had passed', () => {
    const builder = buildRequest().approve().record(PREFLIGHT_PASSED).stall({ reason: 'blocked' });

    expect(listSteps(builder)).toEqual([]);
  });

  it('are not shown once Moveout has given the migration up, even if its preflight checks had passed', () => {
    const builder = buildRequest().approve().record(PREFLIGHT_PASSED).end('not-migrated');

    expect(listSteps(builder)).toEqual([]);
  });

  it('are shown during a stall on two managing OCPs, which does not count as blocked', () => {
    const builder = buildRequest().approve().record(PREFLIGHT_PASSED);
    builder.stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });

    expect(listSteps(builder)).toEqual(AT_CREDENTIALS);
  });

  it("stay at the credentials while only the standby's file is delivered", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve();
    builder.record({ type: 'started', clusters: [REPLICA, PAYMENTS] });
    builder.record({ type: 'credentials-delivered', cluster: REPLICA, file: 'replica.zip' });

    expect(listSteps(builder)).toEqual(AT_CREDENTIALS);
  });

  it('are done once every credential file is delivered, even before the move-out is sent', () => {
    const builder = buildRequest().approve().record(PREFLIGHT_PASSED);
    builder.record({ type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.zip' });

    expect(listSteps(builder)).toEqual(AT_MOVE_OUT);
  });
});

describe('the move-out step', () => {
  it("stays current after its task has succeeded, until the source's list confirms that", () => {
    const builder = buildRequest()
      .approve()
      .start()
      .startTask('move-out')
      .record({ type: 'operation-succeeded' });

    expect(listSteps(builder)).toEqual(AT_MOVE_OUT);
  });

  it('is current again, and the host deletion pending, if the cluster is back in the source and moves out again', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: true });
    builder.stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'source' } });
    builder.chooseRecovery('retry').start().startTask('move-out');

    expect(listSteps(builder)).toEqual(AT_MOVE_OUT);
  });

  // Only the abandoned source could confirm these two steps.
  it('is left out, with the host deletion, if an operator goes on to the takeover without the unreachable source', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'unreachable' });
    builder.chooseRecovery('roll-forward', { isOcpAbandoned: true });

    expect(listSteps(builder)).toEqual([...PREPARATION_DONE, { kind: 'takeover', state: 'current' }]);
  });

  it('stays left out after a later decision, because the source has never confirmed the move-out', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'unreachable' });
    builder.chooseRecovery('roll-forward', { isOcpAbandoned: true });
    builder.rejectOperation().chooseRecovery('retry');

    expect(listSteps(builder)).toEqual([...PREPARATION_DONE, { kind: 'takeover', state: 'current' }]);
  });
});

describe('the host deletion step', () => {
  it('is current once the move-out is confirmed', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false });

    expect(listSteps(builder)).toEqual(AT_HOST_DELETION);
  });

  it('stays current if two OCPs are then found to manage the cluster, which is not a finished takeover', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false });
    builder.stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });

    expect(listSteps(builder)).toEqual(AT_HOST_DELETION);
  });

  it('names the deleted hosts once it is done', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: true });

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'done' },
      { kind: 'host-deletion', state: 'done', hosts: ['payments-a1'] },
      { kind: 'takeover', state: 'current' },
    ]);
  });

  it('is left out if it has ended with the only host remaining in the source', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false });
    builder.record({ type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: ['payments-a1'] });

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'done' },
      { kind: 'takeover', state: 'current' },
    ]);
  });

  it('is current again if the migration stalls on hosts that had been reported as deleted', () => {
    const builder = buildRequest()
      .approve()
      .moveOut({ deletesHosts: true })
      .stall({ reason: 'hosts-not-deleted' });

    expect(listSteps(builder)).toEqual(AT_HOST_DELETION);
  });

  // This is an exception to the order, because the current step shows what the migration has stalled on.
  it("is current during a stall on the standby's hosts, although the primary's move-out is still pending", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.startTask('move-out', { cluster: REPLICA }).completeTask().stall({ reason: 'hosts-not-deleted' });

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'pending' },
      { kind: 'host-deletion', state: 'current' },
      { kind: 'takeover', state: 'pending' },
    ]);
  });

  it("stays current while only the standby's hosts are deleted", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().moveOut({ deletesHosts: false });
    builder.record({ type: 'hosts-deleted', clusters: [REPLICA], remainingHosts: [] });

    expect(listSteps(builder)).toEqual(AT_HOST_DELETION);
  });
});

describe('the takeover step', () => {
  it('stays current while only the primary is taken over, after the hosts of both clusters were deleted', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().moveOut({ deletesHosts: true });
    builder.startTask('takeover', { cluster: PAYMENTS }).completeTask();

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'done' },
      { kind: 'host-deletion', state: 'done', hosts: ['replica-a1', 'payments-a1'] },
      { kind: 'takeover', state: 'current' },
    ]);
  });

  it('is current once it is sent, which ends a host deletion that was never observed', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false }).startTask('takeover');

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'done' },
      { kind: 'takeover', state: 'current' },
    ]);
  });

  it('is done, and followed by the backups, if someone takes the cluster over in a console before the host deletion', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false });
    builder.stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'target' } });

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'done' },
      { kind: 'takeover', state: 'done' },
      { kind: 'backups', state: 'current' },
    ]);
  });
});

describe('the subtask of the current step', () => {
  const subtasks = [
    { id: 1, name: 'stop agent', status: 'RUNNING' },
    { id: 2, name: 'delete host', status: 'FAILED' },
    { id: 3, name: 'clean up', status: 'PENDING' },
  ];
  const atFailedSubtask = [
    ...PREPARATION_DONE,
    { kind: 'move-out', state: 'current', subtask: { name: 'delete host', position: 2, total: 3 } },
    { kind: 'host-deletion', state: 'pending' },
    { kind: 'takeover', state: 'pending' },
  ];

  it('is the failed one, with its position in the task, even if an earlier one is still running', () => {
    const builder = buildRequest()
      .approve()
      .start()
      .startTask('move-out', { taskId: 8 })
      .stall({ reason: 'task-failed' });
    builder.observe({ task: buildTask(8, 'failed', { subtasks }) });

    expect(listSteps(builder)).toEqual(atFailedSubtask);
  });

  it("is not shown if the observed task is not the current operation's", () => {
    const builder = buildRequest()
      .approve()
      .moveOut({ deletesHosts: true })
      .startTask('takeover', { taskId: 9 });
    builder.observe({ task: buildTask(8, 'failed', { subtasks }) });

    expect(listSteps(builder).at(-1)).toEqual({ kind: 'takeover', state: 'current', subtask: undefined });
  });

  it('is shown for the second migration of a batch, while the queued ones have no steps', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .nextMigration()
      .start()
      .startTask('move-out', { taskId: 8 });
    builder.observe({ task: buildTask(8, 'running', { subtasks }) });

    expect(builder.status.steps).toEqual([[], atFailedSubtask, []]);
  });
});

describe('the steps of a migration that has ended', () => {
  it('end with a finished takeover if it was migrated, without a host deletion that was never observed', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false }).end('migrated');

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'done' },
      { kind: 'takeover', state: 'done' },
    ]);
  });

  it('are only the takeover if someone did all the work in the consoles, because Moveout saw nothing else', () => {
    const builder = buildRequest().approve().end('migrated');

    expect(listSteps(builder)).toEqual([{ kind: 'takeover', state: 'done' }]);
  });

  it('stay pending after a hand-off, and none is current, because Moveout no longer works on them', () => {
    const builder = buildRequest().approve().moveOut({ deletesHosts: false }).end('handed-off');

    expect(listSteps(builder)).toEqual([
      ...PREPARATION_DONE,
      { kind: 'move-out', state: 'done' },
      { kind: 'host-deletion', state: 'pending' },
      { kind: 'takeover', state: 'pending' },
    ]);
  });

  it('have a rollback in place of everything after the credentials if it was rolled back', () => {
    const builder = buildRequest().approve().start().startTask('move-out').end('rolled-back');

    expect(listSteps(builder)).toEqual([...PREPARATION_DONE, { kind: 'rollback', state: 'done' }]);
  });

  it('have no rollback if someone aborted the move-out, because an abort rolls nothing back', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.end('rolled-back', { cause: { code: 'move-out-aborted', ocp: 'hz', cluster: PAYMENTS } });

    expect(listSteps(builder)).toEqual(PREPARATION_DONE);
  });
});

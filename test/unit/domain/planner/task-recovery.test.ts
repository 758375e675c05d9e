import { describe, expect } from 'vitest';
import { buildTask, OFFLINE_HOST, PAYMENTS_HOST } from '../../../support/domain/clusters.ts';
import { buildRecoveryEvent } from '../../../support/domain/migration-states.ts';
import {
  EXAMPLE_FAILURE,
  managing,
  movingOut,
  type OcpState,
  objecting,
  takingOver,
  UNREACHABLE_OCP,
} from '../../../support/domain/ocp-states.ts';
import {
  buildEarlierStall,
  DURING_MOVE_OUT,
  DURING_TAKEOVER,
  MOVED_OUT,
  NOT_SENT,
  POLLS,
  REFRESHES,
  RETRIES,
  STAYS_STALLED,
  testPlans,
  UNANSWERED,
  withEvents,
  writeAccepted,
  writeRejected,
} from '../../../support/domain/planner.ts';
import { TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

const SUBTASK = { id: 1, name: 'Stop agent', status: 'FAILED', host: PAYMENTS_HOST.address };
const subtasks = [SUBTASK, { ...SUBTASK, id: 2, status: 'SUCCESSFUL' }];

describe('the report of a failed task', () => {
  const LOG: OcpState = { overrides: { 'subtask-failure': { ...EXAMPLE_FAILURE, kind: 'clock-skew' } } };
  const HOST_CHECK = takingOver('failed', {
    subtasks: [{ ...SUBTASK, failureKind: 'host-check-failed', prohibitSkip: true }],
  });
  testPlans([
    [
      'has the failed subtasks and the log',
      { ...DURING_MOVE_OUT, hz: { ...movingOut('failed', { subtasks }), ...LOG } },
      {
        ...buildEarlierStall('task-failed', EXAMPLE_FAILURE),
        task: {
          isGone: undefined,
          subtasks: [{ host: PAYMENTS_HOST.name, isOffline: undefined, prohibitSkip: undefined }],
        },
      },
    ],
    [
      'marks an offline host',
      {
        ...DURING_MOVE_OUT,
        hz: {
          ...movingOut('failed', { subtasks: [SUBTASK, { ...SUBTASK, host: '10.9.9.9' }] }),
          ...managing({ hosts: [OFFLINE_HOST] }),
        },
      },
      { task: { subtasks: [{ isOffline: true }, { isOffline: undefined }] } },
    ],
    [
      'finds the hosts of a takeover by the ID in the target',
      {
        ...DURING_TAKEOVER,
        sh: { ...HOST_CHECK, ...managing({ id: 5, status: 'TAKINGOVER', hosts: [OFFLINE_HOST] }) },
      },
      { task: { subtasks: [{ isOffline: true }] } },
    ],
    [
      'does not say that the cluster has left if its details are unreadable',
      { ...DURING_MOVE_OUT, hz: { tasks: [buildTask(8, 'failed')], failing: ['cluster'] } },
      { task: { isGone: undefined } },
    ],
    [
      'does not say that the cluster has left during a takeover',
      { ...DURING_TAKEOVER, sh: { tasks: [buildTask(9, 'failed')] } },
      { task: { isGone: undefined } },
    ],
    [
      'says that the cluster has left anyway',
      { ...DURING_MOVE_OUT, hz: { tasks: [buildTask(8, 'failed')] } },
      { task: { isGone: true } },
    ],
    [
      'omits the log of a takeover, which may contain passwords',
      { ...DURING_TAKEOVER, sh: { ...takingOver('failed', { subtasks }), ...LOG } },
      { failure: expect.not.objectContaining(EXAMPLE_FAILURE) },
    ],
    [
      'blames the clocks if the host check does',
      { ...DURING_TAKEOVER, sh: { ...HOST_CHECK, ...LOG } },
      buildEarlierStall('task-failed', { kind: 'clock-skew', certainty: 'probable' }),
    ],
    [
      'is made even if the details are unreadable',
      { ...DURING_TAKEOVER, sh: { ...HOST_CHECK, failing: ['cluster', 'subtask-failure'] } },
      { failure: { kind: 'host-check-failed' }, task: { subtasks: [{ prohibitSkip: true }] } },
    ],
    [
      'does not say that a listed cluster has left',
      { ...DURING_MOVE_OUT, hz: { ...movingOut('failed'), overrides: { cluster: undefined } } },
      { task: { isGone: undefined } },
    ],
  ]);
});

describe('the recovery of a failed task', () => {
  const FAILED = withEvents(
    { ...DURING_TAKEOVER, sh: takingOver('failed', { subtasks }) },
    buildEarlierStall('task-failed'),
  );
  const RETRY = withEvents(FAILED, buildRecoveryEvent('retry'));
  const SKIP = withEvents(FAILED, buildRecoveryEvent('skip', { skip: [1, 2] }));
  const ROLLBACK = withEvents(FAILED, buildRecoveryEvent('roll-back'));
  const ABORT = { ...ROLLBACK, sh: takingOver('failed', { prohibitRollback: true }) };
  const SENT = 'task-recovery-sent';
  testPlans([
    ['waits for an operator', FAILED, STAYS_STALLED],
    [
      'retries it',
      RETRY,
      SENT,
      { kind: 'recover-task', ocp: 'sh', taskId: 9, action: 'retry', subtaskIds: [] },
    ],
    [
      'retries a task that is only listed',
      {
        ...RETRY,
        sh: {
          ...FAILED.sh,
          tasks: [buildTask(10, 'succeeded'), buildTask(9, 'failed')],
          overrides: { task: undefined },
        },
      },
      SENT,
      { taskId: 9 },
    ],
    ['skips only subtasks that are still failed', SKIP, SENT, { action: 'skip', subtaskIds: [1] }],
    [
      'rolls it back without a precheck',
      { ...ROLLBACK, hz: objecting('before-abort') },
      SENT,
      { action: 'roll-back' },
    ],
    [
      'retries a failed rollback',
      { ...ROLLBACK, sh: takingOver('failed', { isRollback: true }) },
      SENT,
      { action: 'retry' },
    ],
    ['aborts a takeover that cannot be rolled back', ABORT, SENT, { action: 'abort' }],
    [
      'never aborts a move-out',
      withEvents(
        { ...DURING_MOVE_OUT, hz: movingOut('failed', { prohibitRollback: true }) },
        buildRecoveryEvent('roll-back'),
      ),
      SENT,
      { action: 'roll-back' },
    ],
    [
      'does not abort if the source objects',
      { ...ABORT, hz: objecting('before-abort') },
      SENT,
      buildEarlierStall('task-failed', EXAMPLE_FAILURE),
    ],
    ['does not abort if the source is down', { ...ABORT, hz: UNREACHABLE_OCP }, SENT, 'stalled'],
    ['needs new reads after a slow precheck', { ...ABORT, readSeconds: 3 }, REFRESHES],
    [
      'keeps the choice if it was not sent',
      [SKIP, NOT_SENT],
      { type: 'operation-deferred', pendingAction: 'retry', skip: [1, 2] },
    ],
    ['backs off if it was not sent', [RETRY, NOT_SENT, {}], RETRIES],
    ['gives OCP ten seconds to restart the task', [RETRY, writeAccepted(), { atSecond: 9 }], POLLS],
    ['is sent only once', [RETRY, UNANSWERED, { atSecond: 10 }], buildEarlierStall('task-failed')],
    ['stalls if it is rejected', [RETRY, writeRejected()], buildEarlierStall('task-failed', EXAMPLE_FAILURE)],
    ['stays stalled after a rejection', [RETRY, writeRejected(), {}], STAYS_STALLED],
    [
      'ignores the rejection of a duplicate',
      [RETRY, { ...writeRejected(), sh: takingOver('running') }],
      POLLS,
    ],
    [
      'stalls if it is rejected and the task has an unknown status',
      [RETRY, { ...writeRejected(), sh: takingOver('unknown') }],
      buildEarlierStall('task-failed', EXAMPLE_FAILURE),
    ],
    ['believes a success at once', [RETRY, { sh: takingOver('succeeded') }], 'operation-succeeded'],
    [
      'stalls if it is rejected and the task is gone',
      [RETRY, { ...writeRejected(), sh: {} }],
      buildEarlierStall('task-failed', EXAMPLE_FAILURE),
    ],
    [
      'keeps the choice during a manual rollback',
      { ...RETRY, sh: takingOver('running', { isRollback: true }) },
      POLLS,
    ],
    [
      'aborts a return without asking the source',
      withEvents(
        { ...MOVED_OUT, hz: { ...ABORT.sh, ...objecting('before-abort') } },
        { type: 'operation-intended', intent: { ...TAKEOVER_OPERATION, ocp: 'source' }, lastTaskId: 0 },
        { type: 'operation-accepted', taskId: 9 },
        buildRecoveryEvent('roll-forward'),
      ),
      SENT,
      { ocp: 'hz', action: 'abort' },
    ],
  ]);
});

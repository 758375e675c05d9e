import { describe, expect } from 'vitest';
import { choose } from '../../../support/domain/migration-states.ts';
import {
  accepted,
  buildTask,
  DOWN,
  FAILURE,
  HOST,
  MOVED_OUT,
  MOVING_OUT,
  managing,
  movingOut,
  NOT_SENT,
  type OcpState,
  OFFLINE_HOST,
  objecting,
  POLLS,
  REFRESHES,
  RETRIES,
  rejected,
  STAYS_STALLED,
  stalled,
  TAKING_OVER,
  takingOver,
  testPlans,
  UNANSWERED,
  withEvents,
} from '../../../support/domain/planner.ts';
import { TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

const SUBTASK = { id: 1, name: 'Stop agent', status: 'FAILED', host: HOST.address };
const subtasks = [SUBTASK, { ...SUBTASK, id: 2, status: 'SUCCESSFUL' }];

describe('the report of a failed task', () => {
  const LOG: OcpState = { overrides: { 'subtask-failure': { ...FAILURE, kind: 'clock-skew' } } };
  const HOST_CHECK = takingOver('failed', {
    subtasks: [{ ...SUBTASK, failureKind: 'host-check-failed', prohibitSkip: true }],
  });
  testPlans([
    [
      'has the failed subtasks and the log',
      { ...MOVING_OUT, hz: { ...movingOut('failed', { subtasks }), ...LOG } },
      {
        ...stalled('task-failed', FAILURE),
        task: {
          isGone: undefined,
          subtasks: [{ host: HOST.name, isOffline: undefined, prohibitSkip: undefined }],
        },
      },
    ],
    [
      'marks an offline host',
      {
        ...MOVING_OUT,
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
        ...TAKING_OVER,
        sh: { ...HOST_CHECK, ...managing({ id: 5, status: 'TAKINGOVER', hosts: [OFFLINE_HOST] }) },
      },
      { task: { subtasks: [{ isOffline: true }] } },
    ],
    [
      'does not say that the cluster has left if its details are unreadable',
      { ...MOVING_OUT, hz: { tasks: [buildTask(8, 'failed')], failing: ['cluster'] } },
      { task: { isGone: undefined } },
    ],
    [
      'does not say that the cluster has left during a takeover',
      { ...TAKING_OVER, sh: { tasks: [buildTask(9, 'failed')] } },
      { task: { isGone: undefined } },
    ],
    [
      'says that the cluster has left anyway',
      { ...MOVING_OUT, hz: { tasks: [buildTask(8, 'failed')] } },
      { task: { isGone: true } },
    ],
    [
      'omits the log of a takeover, which may contain passwords',
      { ...TAKING_OVER, sh: { ...takingOver('failed', { subtasks }), ...LOG } },
      { failure: expect.not.objectContaining(FAILURE) },
    ],
    [
      'blames the clocks if the host check does',
      { ...TAKING_OVER, sh: { ...HOST_CHECK, ...LOG } },
      stalled('task-failed', { kind: 'clock-skew', certainty: 'probable' }),
    ],
    [
      'is made even if the details are unreadable',
      { ...TAKING_OVER, sh: { ...HOST_CHECK, failing: ['cluster', 'subtask-failure'] } },
      { failure: { kind: 'host-check-failed' }, task: { subtasks: [{ prohibitSkip: true }] } },
    ],
    [
      'does not say that a listed cluster has left',
      { ...MOVING_OUT, hz: { ...movingOut('failed'), overrides: { cluster: undefined } } },
      { task: { isGone: undefined } },
    ],
  ]);
});

describe('the recovery of a failed task', () => {
  const FAILED = withEvents(
    { ...TAKING_OVER, sh: takingOver('failed', { subtasks }) },
    stalled('task-failed'),
  );
  const RETRY = withEvents(FAILED, choose('retry'));
  const SKIP = withEvents(FAILED, choose('skip', { skip: [1, 2] }));
  const ROLLBACK = withEvents(FAILED, choose('roll-back'));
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
      withEvents({ ...MOVING_OUT, hz: movingOut('failed', { prohibitRollback: true }) }, choose('roll-back')),
      SENT,
      { action: 'roll-back' },
    ],
    [
      'does not abort if the source objects',
      { ...ABORT, hz: objecting('before-abort') },
      SENT,
      stalled('task-failed', FAILURE),
    ],
    ['does not abort if the source is down', { ...ABORT, hz: DOWN }, SENT, 'stalled'],
    ['needs new reads after a slow precheck', { ...ABORT, readSeconds: 3 }, REFRESHES],
    [
      'keeps the choice if it was not sent',
      [SKIP, NOT_SENT],
      { type: 'operation-deferred', pendingAction: 'retry', skip: [1, 2] },
    ],
    ['backs off if it was not sent', [RETRY, NOT_SENT, {}], RETRIES],
    ['gives OCP ten seconds to restart the task', [RETRY, accepted(), { atSecond: 9 }], POLLS],
    ['is sent only once', [RETRY, UNANSWERED, { atSecond: 10 }], stalled('task-failed')],
    ['stalls if it is rejected', [RETRY, rejected()], stalled('task-failed', FAILURE)],
    ['stays stalled after a rejection', [RETRY, rejected(), {}], STAYS_STALLED],
    ['ignores the rejection of a duplicate', [RETRY, { ...rejected(), sh: takingOver('running') }], POLLS],
    [
      'stalls if it is rejected and the task has an unknown status',
      [RETRY, { ...rejected(), sh: takingOver('unknown') }],
      stalled('task-failed', FAILURE),
    ],
    ['believes a success at once', [RETRY, { sh: takingOver('succeeded') }], 'operation-succeeded'],
    [
      'stalls if it is rejected and the task is gone',
      [RETRY, { ...rejected(), sh: {} }],
      stalled('task-failed', FAILURE),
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
        choose('roll-forward'),
      ),
      SENT,
      { ocp: 'hz', action: 'abort' },
    ],
  ]);
});

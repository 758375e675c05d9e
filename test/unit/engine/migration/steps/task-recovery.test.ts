/** How Moveout reports a failed OCP task, and carries out what an operator chooses. */
import { describe, expect } from 'vitest';
import { buildTask, OFFLINE_HOST, PAYMENTS_HOST } from '../../../../support/domain/clusters.ts';
import { buildRecoveryEvent } from '../../../../support/domain/migration-states.ts';
import {
  EXAMPLE_FAILURE,
  managing,
  movingOut,
  type OcpState,
  objecting,
  takingOver,
  UNREACHABLE_OCP,
} from '../../../../support/domain/ocp-states.ts';
import { TAKEOVER_OPERATION } from '../../../../support/domain/requests.ts';
import { LOOKS_AGAIN, POLLS_TASK, READS_AGAIN, STAYS_STALLED } from '../effects.ts';
import {
  AFTER_MOVE_OUT,
  DURING_MOVE_OUT,
  DURING_TAKEOVER,
  NEXT_PASS,
  WRITE_NOT_SENT,
  WRITE_UNANSWERED,
  withEvents,
  writeAccepted,
  writeRejected,
} from '../situations.ts';
import { testSteps } from '../step-cases.ts';

const FAILED_SUBTASK = { id: 1, name: 'Stop agent', status: 'FAILED', host: PAYMENTS_HOST.address };
/** Subtask 1 has failed, and subtask 2 has succeeded. */
const subtasks = [FAILED_SUBTASK, { ...FAILED_SUBTASK, id: 2, status: 'SUCCESSFUL' }];

describe('the report of a failed task', () => {
  const LOG_BLAMES_CLOCKS: OcpState = {
    overrides: { 'subtask-failure': { detail: 'From the log', kind: 'clock-skew' } },
  };
  const FAILED_HOST_CHECK = takingOver('failed', {
    subtasks: [{ ...FAILED_SUBTASK, failureKind: 'host-check-failed', prohibitSkip: true }],
  });

  testSteps([
    {
      title:
        'has the reason from the log of a move-out, and only the failed subtask, with the name of its host',
      given: { ...DURING_MOVE_OUT, hz: { ...movingOut('failed', { subtasks }), ...LOG_BLAMES_CLOCKS } },
      effects: [
        {
          type: 'stalled',
          reason: 'task-failed',
          failure: { detail: 'From the log' },
          task: {
            isGone: undefined,
            subtasks: [{ id: 1, host: PAYMENTS_HOST.name, isOffline: undefined, prohibitSkip: undefined }],
          },
        },
      ],
    },
    {
      title: 'marks the subtask on an offline host, but not one on an unknown host',
      given: {
        ...DURING_MOVE_OUT,
        hz: {
          ...managing({ hosts: [OFFLINE_HOST] }),
          tasks: [
            buildTask(8, 'failed', { subtasks: [FAILED_SUBTASK, { ...FAILED_SUBTASK, host: '10.9.9.9' }] }),
          ],
        },
      },
      effects: [{ type: 'stalled', task: { subtasks: [{ isOffline: true }, { isOffline: undefined }] } }],
    },
    {
      title: "finds the offline host of a takeover under the cluster's new ID in the target",
      given: {
        ...DURING_TAKEOVER,
        sh: { ...FAILED_HOST_CHECK, ...managing({ id: 5, status: 'TAKINGOVER', hosts: [OFFLINE_HOST] }) },
      },
      effects: [{ type: 'stalled', task: { subtasks: [{ isOffline: true }] } }],
    },
    {
      title: 'omits the log of a takeover, which may contain passwords',
      given: { ...DURING_TAKEOVER, sh: { ...takingOver('failed', { subtasks }), ...LOG_BLAMES_CLOCKS } },
      effects: [{ type: 'stalled', failure: expect.not.objectContaining({ detail: 'From the log' }) }],
    },
    {
      title: "names the clocks as the probable cause if the log of a takeover's host check does",
      given: { ...DURING_TAKEOVER, sh: { ...FAILED_HOST_CHECK, ...LOG_BLAMES_CLOCKS } },
      effects: [
        { type: 'stalled', reason: 'task-failed', failure: { kind: 'clock-skew', certainty: 'probable' } },
      ],
    },
    {
      title: "is made from the task alone if the cluster's details and the log cannot be read",
      given: { ...DURING_TAKEOVER, sh: { ...FAILED_HOST_CHECK, failing: ['cluster', 'subtask-failure'] } },
      effects: [
        {
          type: 'stalled',
          failure: { kind: 'host-check-failed' },
          task: { subtasks: [{ prohibitSkip: true }] },
        },
      ],
    },
    {
      title:
        'says that the cluster is gone if the source neither lists it nor has its details after a failed move-out',
      given: { ...DURING_MOVE_OUT, hz: { tasks: [buildTask(8, 'failed')] } },
      effects: [{ type: 'stalled', task: { isGone: true } }],
    },
    {
      title: 'does not say that an unlisted cluster is gone if the read of its details fails',
      given: { ...DURING_MOVE_OUT, hz: { tasks: [buildTask(8, 'failed')], failing: ['cluster'] } },
      effects: [{ type: 'stalled', task: { isGone: undefined } }],
    },
    {
      title: 'does not say that a cluster without details is gone if the source still lists it',
      given: { ...DURING_MOVE_OUT, hz: { ...movingOut('failed'), overrides: { cluster: undefined } } },
      effects: [{ type: 'stalled', task: { isGone: undefined } }],
    },
    {
      title:
        'does not say that an unlisted cluster is gone after a failed takeover, as that applies only to move-outs',
      given: { ...DURING_TAKEOVER, sh: { tasks: [buildTask(9, 'failed')] } },
      effects: [{ type: 'stalled', task: { isGone: undefined } }],
    },
  ]);
});

const TAKEOVER_FAILED = withEvents(
  { ...DURING_TAKEOVER, sh: takingOver('failed', { subtasks }) },
  { type: 'stalled', reason: 'task-failed' },
);
const RETRY_CHOSEN = withEvents(TAKEOVER_FAILED, buildRecoveryEvent('retry'));
const SKIP_OF_BOTH_CHOSEN = withEvents(TAKEOVER_FAILED, buildRecoveryEvent('skip', { skip: [1, 2] }));
const ROLLBACK_CHOSEN = withEvents(TAKEOVER_FAILED, buildRecoveryEvent('roll-back'));

// `task-recovery-sent` uses up the operator's choice. It is stored before the call, so that the call is made only once.
describe('after a failed task, Moveout', () => {
  testSteps([
    { title: 'sends nothing until an operator has chosen', given: TAKEOVER_FAILED, effects: [STAYS_STALLED] },
    {
      title: 'asks OCP to retry the task after Retry, with no subtask to skip',
      given: RETRY_CHOSEN,
      effects: [
        'task-recovery-sent',
        { kind: 'recover-task', ocp: 'sh', taskId: 9, action: 'retry', subtaskIds: [] },
      ],
    },
    {
      title: 'retries its own task, and not a newer one, if OCP lists it but has no details for it',
      given: {
        ...RETRY_CHOSEN,
        sh: {
          ...TAKEOVER_FAILED.sh,
          tasks: [buildTask(10, 'succeeded'), buildTask(9, 'failed')],
          overrides: { task: undefined },
        },
      },
      effects: ['task-recovery-sent', { kind: 'recover-task', taskId: 9 }],
    },
    {
      title: 'skips only those of the chosen subtasks that are still failed',
      given: SKIP_OF_BOTH_CHOSEN,
      effects: [
        'task-recovery-sent',
        { kind: 'recover-task', action: 'skip', subtaskIds: [FAILED_SUBTASK.id] },
      ],
    },
    {
      title: "rolls the task back after Roll Back, without the source's precheck that only an abort needs",
      given: { ...ROLLBACK_CHOSEN, hz: objecting('before-abort') },
      effects: ['task-recovery-sent', { kind: 'recover-task', action: 'roll-back' }],
    },
    {
      title: 'retries the task after Roll Back if it is a rollback that has failed',
      given: { ...ROLLBACK_CHOSEN, sh: takingOver('failed', { isRollback: true }) },
      effects: ['task-recovery-sent', { kind: 'recover-task', action: 'retry' }],
    },
    {
      title: 'believes at once that a retried task has succeeded',
      given: RETRY_CHOSEN,
      later: [{ sh: takingOver('succeeded') }],
      effects: ['operation-succeeded'],
    },
    {
      title: 'keeps a chosen retry, and only watches, while someone rolls the task back in the console',
      given: { ...RETRY_CHOSEN, sh: takingOver('running', { isRollback: true }) },
      effects: [POLLS_TASK],
    },
  ]);
});

// An abort cannot be undone, so the source must first confirm with a precheck that it can take the cluster back.
// `task-recovery-sent` uses up the operator's choice, even if no call follows.
describe('if OCP prohibits the rollback of a failed task, Moveout', () => {
  const CANNOT_ROLL_BACK = takingOver('failed', { prohibitRollback: true });
  const ABORT_NEEDED = { ...ROLLBACK_CHOSEN, sh: CANNOT_ROLL_BACK };

  testSteps([
    {
      title: 'aborts a takeover after Roll Back',
      given: ABORT_NEEDED,
      effects: ['task-recovery-sent', { kind: 'recover-task', action: 'abort' }],
    },
    {
      title: 'still asks for the rollback of a move-out, which it never aborts',
      given: withEvents(
        { ...DURING_MOVE_OUT, hz: movingOut('failed', { prohibitRollback: true }) },
        buildRecoveryEvent('roll-back'),
      ),
      effects: ['task-recovery-sent', { kind: 'recover-task', action: 'roll-back' }],
    },
    {
      title: "stalls again instead of aborting if the source's precheck fails",
      given: { ...ABORT_NEEDED, hz: objecting('before-abort', EXAMPLE_FAILURE) },
      effects: ['task-recovery-sent', { type: 'stalled', reason: 'task-failed', failure: EXAMPLE_FAILURE }],
    },
    {
      title: 'stalls again instead of aborting if the source is unreachable',
      given: { ...ABORT_NEEDED, hz: UNREACHABLE_OCP },
      effects: ['task-recovery-sent', 'stalled'],
    },
    {
      title: 'repeats its reads before an abort if they took over two seconds',
      given: { ...ABORT_NEEDED, readSeconds: 3 },
      effects: [READS_AGAIN, 'task-recovery-sent', { kind: 'recover-task', action: 'abort' }],
    },
    {
      title:
        "aborts a failed return to the source without the source's precheck if the cluster is to go to the target",
      given: withEvents(
        { ...AFTER_MOVE_OUT, hz: { ...CANNOT_ROLL_BACK, ...objecting('before-abort') } },
        { type: 'operation-intended', operation: { ...TAKEOVER_OPERATION, role: 'source' }, lastTaskId: 0 },
        { type: 'operation-accepted', taskId: 9 },
        buildRecoveryEvent('roll-forward'),
      ),
      effects: ['task-recovery-sent', { kind: 'recover-task', ocp: 'hz', action: 'abort' }],
    },
  ]);
});

describe('a call to recover a task', () => {
  testSteps([
    // A skip is stored as a retry with subtasks to skip.
    {
      title: "restores the operator's choice if it was not sent",
      given: SKIP_OF_BOTH_CHOSEN,
      later: [WRITE_NOT_SENT],
      effects: [{ type: 'operation-deferred', pendingAction: 'retry', skip: [1, 2] }],
    },
    {
      title: 'is not tried again at once if it was not sent',
      given: RETRY_CHOSEN,
      later: [WRITE_NOT_SENT, NEXT_PASS],
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'gives OCP ten seconds in which it may still show the task as failed',
      given: RETRY_CHOSEN,
      later: [writeAccepted(), { atSecond: 9 }],
      effects: [POLLS_TASK],
    },
    {
      title:
        'is not repeated after a lost response, so a task that is still failed after ten seconds stalls again',
      given: RETRY_CHOSEN,
      later: [WRITE_UNANSWERED, { atSecond: 10 }],
      effects: [{ type: 'stalled', reason: 'task-failed' }],
    },
    {
      title: "stalls the migration with OCP's reason if it is rejected",
      given: RETRY_CHOSEN,
      later: [writeRejected(EXAMPLE_FAILURE)],
      effects: [{ type: 'stalled', reason: 'task-failed', failure: EXAMPLE_FAILURE }],
    },
    {
      title: 'does not get the ten seconds after a rejection, so the migration stays stalled',
      given: RETRY_CHOSEN,
      later: [writeRejected(), NEXT_PASS],
      effects: [STAYS_STALLED],
    },
    {
      title: 'does not count as rejected if the task is running, because OCP has only rejected a duplicate',
      given: RETRY_CHOSEN,
      later: [{ ...writeRejected(), sh: takingOver('running') }],
      effects: [POLLS_TASK],
    },
    {
      title:
        'counts as rejected if the task has an unknown status, which does not show that it was restarted',
      given: RETRY_CHOSEN,
      later: [{ ...writeRejected(EXAMPLE_FAILURE), sh: takingOver('unknown') }],
      effects: [{ type: 'stalled', reason: 'task-failed', failure: EXAMPLE_FAILURE }],
    },
    {
      title: 'counts as rejected if the task is gone, which does not show that it was restarted',
      given: RETRY_CHOSEN,
      later: [{ ...writeRejected(EXAMPLE_FAILURE), sh: {} }],
      effects: [{ type: 'stalled', reason: 'task-failed', failure: EXAMPLE_FAILURE }],
    },
  ]);
});

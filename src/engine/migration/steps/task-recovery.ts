import type { Task } from '../../../domain/cluster/task.ts';
import type { MigrationEvent } from '../../../domain/events/events.ts';
import type { FailedCheck, Failure } from '../../../domain/failure/failure.ts';
import type { Migration, TaskOperation } from '../../../domain/migration/migration.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import { getResponsibleOcp } from '../../../domain/step-rules/delay-limits.ts';
import type { OcpClient } from '../../../ports/ocp-client.ts';
import { ignoreUnknown, tryRead } from '../../observation/unknown-fact.ts';
import type { Attempt } from '../attempt.ts';
import { sendOnce } from '../calls.ts';
import { fetchOperationTask } from '../cluster-observer.ts';
import { checkOnRecentReads } from '../next-step.ts';
import { CONTINUE, requeueAfter, type StepResult } from '../step-result.ts';
import { listFailedSubtasks } from './task-failure.ts';

/** What an OCP can be asked to do with a failed task. */
type RecoveryCall = 'retry' | 'skip' | 'roll-back' | 'abort';

/** The call that carries out an operator's choice for a task. */
interface CheckedRecovery {
  readonly kind: 'passed';
  readonly task: Task;
  readonly action: RecoveryCall;
}

/** Retries, skips or rolls back a failed task, as an operator has chosen. The call is sent at most once. */
export async function recoverTask(attempt: Attempt, operation: TaskOperation): Promise<StepResult> {
  const check = () => checkRecovery(attempt, operation);
  const recovery = await checkOnRecentReads(attempt, { kind: 'recover-task' }, check);

  // While OCP does not show the task, the choice stays pending, and Moveout looks again.
  if (recovery.kind === 'task-not-shown') return requeueAfter(attempt.engine.timeouts.taskPollMs);

  // The intent uses up the operator's choice, so after a failed precheck it is stored without a call.
  const intent: MigrationEvent = { type: 'task-recovery-sent' };
  if (recovery.kind === 'failed') {
    await attempt.store(intent, toRepeatedStall(attempt.migration, recovery.failure));
    return CONTINUE;
  }

  const { pendingAction, skip } = operation;
  const ocpName = getResponsibleOcp(attempt.context);
  const result = await sendOnce(attempt, {
    ocpName,
    intent,
    deferral: { type: 'operation-deferred', pendingAction, skip: skip && [...skip] },
    call(client) {
      attempt.memory.startRecoveryGrace();
      return sendRecoveryCall(client, recovery, skip);
    },
  });
  if (result.outcome !== 'rejected') return CONTINUE;

  // OCP may only have rejected a gateway's duplicate of the call. It has worked if the task is in another known state.
  const state = (await ignoreUnknown(attempt.reader.from(ocpName).fetchTask(operation.id)))?.state;
  if (state !== undefined && state !== 'failed' && state !== 'unknown') return CONTINUE;

  // A rejected action has no effect to wait for, so the grace period ends.
  attempt.memory.endRecoveryGrace();
  await attempt.storeResponse(toRepeatedStall(attempt.migration, result.failure));
  return CONTINUE;
}

/** Chooses the call by the task's current state, unless something forbids it. */
async function checkRecovery(
  attempt: Attempt,
  operation: TaskOperation,
): Promise<CheckedRecovery | FailedCheck | { readonly kind: 'task-not-shown' }> {
  const task = await fetchTaskToRecover(attempt, operation);
  if (task === undefined) return { kind: 'task-not-shown' };
  const action = chooseRecoveryCall(task, operation);

  // A takeover that OCP cannot roll back is aborted, which is irreversible. If the cluster is then to return to the
  // source, the source's precheck must first confirm that it can take the cluster back. One that cannot be run does
  // not.
  if (action === 'abort' && attempt.migration.destination === 'source') {
    const clusterSpec = getClusterSpec(attempt.migration, operation.intent.cluster);
    const read = await tryRead(attempt.precheck('source', clusterSpec, { kind: 'before-abort' }));
    const precheck = read.kind === 'known' ? read.value : read;
    if (precheck.kind === 'failed') return precheck;
  }
  return { kind: 'passed', task, action };
}

async function sendRecoveryCall(
  client: OcpClient,
  { task, action }: CheckedRecovery,
  skip: readonly number[] = [],
): Promise<void> {
  if (action === 'retry') return client.retryTask(task.id);
  if (action === 'roll-back') return client.rollBackTask(task.id);
  if (action === 'abort') return client.abortTask(task.id);

  // OCP skips only a failed subtask, and someone may have retried or skipped one in the console since the operator
  // chose. So only the chosen ones that are still failed are skipped. If that leaves none, the choice is used up
  // without a call, and a task that stays failed stalls the migration again after the grace period.
  const failedIds = listFailedSubtasks(task).map(({ id }) => id);
  for (const id of skip) {
    if (failedIds.includes(id)) await client.skipSubtask(task.id, id);
  }
}

/** Builds a stall on a task that is still failed, with the task's details from the last stall. */
function toRepeatedStall({ history }: Migration, failure: Failure): MigrationEvent {
  return { type: 'stalled', reason: 'task-failed', failure, task: history.stall?.task };
}

/**
 * Reads the failed task; `undefined` if OCP does not show it.
 *
 * @throws {UnknownFactError} If OCP does not respond.
 */
export async function fetchTaskToRecover(
  attempt: Attempt,
  operation: TaskOperation,
): Promise<Task | undefined> {
  const task = await fetchOperationTask(attempt.reader, attempt.context, operation);
  return task ?? fetchListedTask(attempt, operation);
}

/**
 * Finds a task in its cluster's task list. OCP may list one without showing its details, which is enough to recover it.
 */
async function fetchListedTask(
  { context, reader }: Attempt,
  { intent, id }: TaskOperation,
): Promise<Task | undefined> {
  const clusterId = context.migration.history.ids[intent.cluster]?.[intent.role];
  if (clusterId === undefined) return undefined;
  const tasks = await reader.from(getResponsibleOcp(context)).listTasks(clusterId);
  return tasks.find((task) => task.id === id);
}

/** Translates the operator's choice, which is to retry or to roll back, into the call to send for this task. */
function chooseRecoveryCall(task: Task, { pendingAction, skip = [], intent }: TaskOperation): RecoveryCall {
  // Skip Failed Step is stored as a retry with subtasks to skip.
  if (pendingAction === 'retry') return skip.length === 0 ? 'retry' : 'skip';

  // A rollback that has failed can only be retried.
  if (task.isRollback) return 'retry';

  // An abort abandons a task without undoing anything. It replaces a takeover's prohibited rollback, and leaves a stale
  // record in that OCP. For a move-out it is no replacement, because it would not bring the cluster back. Operators are
  // therefore not offered a rollback if the stall shows that OCP prohibits it (`isMoveOutIrreversible`). If the
  // prohibition shows only now, the rollback is sent all the same, and OCP rejects it.
  return task.prohibitRollback && intent.kind === 'takeover' ? 'abort' : 'roll-back';
}

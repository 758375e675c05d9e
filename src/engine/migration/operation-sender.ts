/** What a move-out and a takeover have in common: each is sent at most once, and its rejection is verified. */

import type { Task } from '../../domain/cluster/task.ts';
import { getOcpName } from '../../domain/request/request.ts';
import {
  isRejectionCredible,
  needsConfirmation,
  type OperationIntent,
  type Rejection,
  toRejectionEvents,
} from '../../domain/step-rules/operations.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { OcpReader } from '../observation/reader.ts';
import { ignoreUnknown } from '../observation/unknown-fact.ts';
import type { Attempt } from './attempt.ts';
import { type CallResult, sendOnce } from './calls.ts';
import { observeClusters } from './cluster-observer.ts';
import { CONTINUE, type StepResult } from './step-result.ts';

/**
 * Stores the intent of a move-out or a takeover, and makes the call. The caller records the response. A rejection that
 * Moveout cannot believe yet counts as `unknown`.
 */
export async function sendOperation(
  attempt: Attempt,
  intent: OperationIntent,
  call: (client: OcpClient) => Promise<Task>,
): Promise<CallResult<Task>> {
  const { memory } = attempt;
  const operation = intent.operation;
  const ocpName = getOcpName(attempt.request.spec, operation.role);

  memory.noteNewOperation();
  const result = await sendOnce(attempt, { ocpName, intent, deferral: { type: 'operation-deferred' }, call });
  if (result.outcome !== 'rejected') return result;

  // OCP may only have rejected a gateway's duplicate of the call, so its lists must confirm that nothing has started.
  if (needsConfirmation(operation, result.failure)) memory.doubtRejection(result.failure);
  const rejection: Rejection = { kind: 'rejected', intent: operation, failure: result.failure };
  const { observation } = await observeClusters(attempt);
  if (isRejectionCredible(attempt.context, observation, rejection)) return result;
  return { outcome: 'unknown', failure: result.failure };
}

/** Records the task with which OCP has accepted an operation. The next steps poll it. */
export async function recordTask(attempt: Attempt, { id: taskId, clusterId }: Task): Promise<StepResult> {
  attempt.memory.noteNewTask();
  await attempt.storeResponse({ type: 'operation-accepted', taskId, clusterId });
  return CONTINUE;
}

/** Records a rejection that Moveout believes, with OCP's reason. */
export async function recordRejection(attempt: Attempt, rejection: Rejection): Promise<StepResult> {
  const ocp = attempt.reader.from(getOcpName(attempt.request.spec, rejection.intent.role));
  const entries = (await ignoreUnknown(ocp.listClusters())) ?? [];
  await attempt.storeResponse(...toRejectionEvents(attempt.context, rejection, entries));
  return CONTINUE;
}

/**
 * Returns the ID of a cluster's newest task, or 0. If an operation's response is lost, Moveout takes a task with a
 * higher ID for its own, so this is read shortly before the call.
 */
export async function fetchLastTaskId(ocp: OcpReader, clusterId: number): Promise<number> {
  const [newestTask] = await ocp.listTasks(clusterId);
  return newestTask?.id ?? 0;
}

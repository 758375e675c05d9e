/** When OCP's task has failed: why, and what people want done with it. */
import { formatHostName, isOffline } from '../../../domain/cluster/cluster.ts';
import type { Subtask, Task } from '../../../domain/cluster/task.ts';
import type { Failure, FailureClassification } from '../../../domain/migration/failure.ts';
import type { OperationState } from '../../../domain/migration/migration.ts';
import type { Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import { formatSubtask } from '../../../lib/text.ts';
import { ignoreOperationalError } from '../../../ports/errors.ts';
import { type OcpClient, OcpError, requireRejection } from '../../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { toFailure } from '../../failure-mapping.ts';
import { fetchOperationTask } from '../../observation/task-reader.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { loadRequestSecrets } from '../../secrets/request-secrets.ts';
import { precheckWithStoredSecrets } from '../../takeover/precheck.ts';
import { getTimeAfter } from '../../time.ts';
import { recordUnsentWrite } from '../retry-policy.ts';

type TaskOperationState = Extract<OperationState, { kind: 'task' }>;

/** Why the task failed: the end of the failed subtask's log, since nobody should have to look for it. */
export async function fetchTaskFailure(context: StepContext, task: Task, step: Operation) {
  const { engine: world, request, migration: part, runtime: last } = context;
  const ocp = getOcpByRole(world, request, step.ocp);
  const id =
    task.clusterId ?? part.history.ids[step.cluster]?.[step.ocp] ?? getClusterSpec(part, step.cluster).id;
  // The failure is reported even if its details cannot be read.
  const cluster = await ocp
    .fetchCluster(id)
    .catch((error: unknown) => ignoreOperationalError(error) ?? ('unread' as const));
  const hosts = cluster === undefined || cluster === 'unread' ? [] : cluster.hosts;
  const offline = hosts.filter(isOffline).map((host) => formatHostName(host, hosts));
  const failed = task.subtasks.filter(({ status }) => status === 'FAILED');
  const subtasks = failed.map(({ id, name, host = '', prohibitSkip }) => ({
    id,
    name,
    host: host || undefined,
    isOffline: offline.includes(host) || undefined,
    prohibitSkip: prohibitSkip || undefined,
  }));
  const [first] = subtasks;
  const cause = failed[0] && (await fetchCause(context, step, task, failed[0]));
  const what =
    first === undefined ? `Task ${task.id} of OCP ${ocp.name}` : `OCP's step ${formatSubtask(first)}`;
  const message =
    cause === undefined ? `${what} failed.` : `${what} failed: ${cause.message.replace(/\.?$/, '.')}`;
  const isUnmanaged = cluster === undefined && last.locations?.[step.cluster] === 'none';
  const isGone = (step.kind === 'move-out' && isUnmanaged) || undefined;
  return {
    failure: { message, ...guessTaskFailure(failed[0], cause) },
    task: { prohibitRollback: task.prohibitRollback, subtasks, isGone },
  };
}

/** Reads the reason from a failed subtask's log. Returns undefined if there is none that can be shown safely. */
async function fetchCause(
  { engine: world, request }: StepContext,
  step: Operation,
  task: Task,
  subtask: Subtask,
) {
  // A takeover's log may contain its passwords in any form. The host check runs before they are used.
  if (step.kind === 'takeover' && subtask.failureKind !== 'host-check-failed') return undefined;
  const { passwords, proxyro } = await loadRequestSecrets(world.secretStore, request.id);
  const secrets = [passwords?.[step.cluster], proxyro?.[step.cluster]].filter(
    (secret) => secret !== undefined,
  );
  const ocp = getOcpByRole(world, request, step.ocp);
  return ocp.fetchSubtaskFailure(task.id, subtask.id, secrets).catch(ignoreOperationalError);
}

/** The host check fails for many reasons, so the clocks are blamed only if its log names them. */
function guessTaskFailure(subtask?: Subtask, cause?: Failure): FailureClassification | undefined {
  if (subtask?.failureKind !== 'host-check-failed') return undefined;
  return { kind: cause?.kind === 'clock-skew' ? cause.kind : subtask.failureKind, certainty: 'probable' };
}

/** Has OCP do what the person decided. The event is stored before the call, so that it is sent only once. */
export async function recoverTask(context: StepContext): Promise<StepResult> {
  const { engine: world, request, migration: part } = context;
  const { operation } = part;
  if (operation.kind !== 'task') throw new Error('there is no task');
  const ocp = getOcpByRole(world, request, operation.intent.ocp);
  const task = await fetchOperationTask(context, operation);
  const again = { requeueAt: getTimeAfter(world, world.timeouts.taskPollMs) };
  if (task === undefined) return again;
  const why = await precheckBeforeAbort(context, operation, task).catch(toFailure);
  if (!(await context.record({ type: 'task-recovery-sent' }))) return again;
  context.runtime.recoverySentAt = world.monotonicClock.now();
  const failure =
    why ??
    (await sendTaskRecovery(ocp, task, operation).then(noop, (error: unknown) =>
      handleRecoveryError(context, operation, error),
    ));
  if (failure === undefined) return again;
  context.runtime.recoverySentAt = undefined;
  return { events: [{ type: 'stalled', reason: 'task-failed', failure, task: part.history.stall?.task }] };
}

const noop = () => undefined;

/** If OCP got nothing of the call, or takes none now, records that, so that Moveout sends it again. */
async function handleRecoveryError(
  context: StepContext,
  { pendingAction, skip }: TaskOperationState,
  error: unknown,
): Promise<Failure> {
  if (error instanceof OcpError && error.nextTryMs !== undefined) {
    context.runtime.recoverySentAt = undefined;
    recordUnsentWrite(context, error);
    await context.record({ type: 'operation-deferred', pendingAction, skip: skip && [...skip] });
  }
  return requireRejection(error);
}

/** A take-over that cannot be undone is given up for good, so the old OCP must be able to take the cluster. */
async function precheckBeforeAbort(
  context: StepContext,
  call: TaskOperationState,
  task: Task,
): Promise<Failure | undefined> {
  const { engine: world, request, migration: part } = context;
  if (call.pendingAction !== 'roll-back' || part.destination !== 'source' || !requiresAbort(task, call))
    return undefined;
  const move = getClusterSpec(part, call.intent.cluster);
  const order = await precheckWithStoredSecrets(context, getOcpByRole(world, request, 'source'), move, {
    kind: 'before-abort',
  });
  return 'cannot' in order ? order.cannot : undefined;
}

function requiresAbort(task: Task, { intent }: Pick<TaskOperationState, 'intent'>): boolean {
  return task.prohibitRollback && !task.isRollback && intent.kind === 'takeover';
}

async function sendTaskRecovery(
  ocp: OcpClient,
  task: Task,
  { pendingAction, skip = [], intent }: TaskOperationState,
): Promise<void> {
  if (pendingAction === 'retry' && skip.length === 0) return ocp.retryTask(task.id);
  if (pendingAction === 'roll-back') {
    // A rollback that has failed can only be retried.
    if (task.isRollback) return ocp.retryTask(task.id);
    return requiresAbort(task, { intent }) ? ocp.abortTask(task.id) : ocp.rollBackTask(task.id);
  }
  const failed = task.subtasks.filter(({ status }) => status === 'FAILED').map(({ id }) => id);
  for (const id of skip) if (failed.includes(id)) await ocp.skipSubtask(task.id, id);
}

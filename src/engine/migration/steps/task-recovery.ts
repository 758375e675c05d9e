/** Diagnoses a failed OCP task, and sends the recovery action that an operator has chosen. */
import { formatHostName, isOffline } from '../../../domain/cluster/cluster.ts';
import type { Subtask, Task } from '../../../domain/cluster/task.ts';
import type { Failure, FailureClassification } from '../../../domain/migration/failure.ts';
import type { OperationState } from '../../../domain/migration/migration.ts';
import type { Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import { ignoreOperationalError } from '../../../ports/errors.ts';
import { toFailure } from '../../../ports/failure-mapping.ts';
import { type OcpClient, OcpError, requireRejection } from '../../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { fetchOperationTask } from '../../observation/task-reader.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { loadRequestSecrets } from '../../secrets/request-secrets.ts';
import { precheckWithStoredSecrets } from '../../takeover/precheck.ts';
import { getTimeAfter } from '../../time.ts';
import { deferUnsentWrite } from '../retry-policy.ts';

type TaskOperationState = Extract<OperationState, { kind: 'task' }>;

/** Collects the details of a failed task for its `stalled` event, including the cause from the subtask's log. */
export async function fetchTaskFailure(context: StepContext, task: Task, operation: Operation) {
  const { engine, request, migration, runtime } = context;
  const ocp = getOcpByRole(engine, request, operation.ocp);
  const clusterId =
    task.clusterId ??
    migration.history.ids[operation.cluster]?.[operation.ocp] ??
    getClusterSpec(migration, operation.cluster).id;
  // The failure is reported even if its details cannot be read.
  const cluster = await ocp
    .fetchCluster(clusterId)
    .catch((error: unknown) => ignoreOperationalError(error) ?? ('unreadable' as const));
  const hosts = cluster === undefined || cluster === 'unreadable' ? [] : cluster.hosts;
  const offlineHosts = hosts.filter(isOffline).map((host) => formatHostName(host, hosts));
  const failed = task.subtasks.filter(({ status }) => status === 'FAILED');
  const subtasks = failed.map(({ id: clusterId, name, host = '', prohibitSkip }) => ({
    id: clusterId,
    name,
    host: host || undefined,
    isOffline: offlineHosts.includes(host) || undefined,
    prohibitSkip: prohibitSkip || undefined,
  }));
  const cause = failed[0] && (await fetchCause(context, operation, task, failed[0]));
  const isUnmanaged = cluster === undefined && runtime.locations?.[operation.cluster] === 'none';
  const isGone = (operation.kind === 'move-out' && isUnmanaged) || undefined;
  return {
    failure: { detail: cause?.detail, ...guessTaskFailure(failed[0], cause) },
    task: { prohibitRollback: task.prohibitRollback, subtasks, isGone },
  };
}

/** Reads the reason from a failed subtask's log. Returns undefined if there is none that can be shown safely. */
async function fetchCause(
  { engine, request }: StepContext,
  operation: Operation,
  task: Task,
  subtask: Subtask,
) {
  // A takeover's log may contain its passwords in any form. The host check runs before they are used.
  if (operation.kind === 'takeover' && subtask.failureKind !== 'host-check-failed') return undefined;
  const stored = await loadRequestSecrets(engine.secretStore, request.id);
  const secrets = [
    stored['root@sys']?.[operation.cluster],
    stored['proxyro@sys']?.[operation.cluster],
  ].filter((secret) => secret !== undefined);
  const ocp = getOcpByRole(engine, request, operation.ocp);
  return ocp.fetchSubtaskFailure(task.id, subtask.id, secrets).catch(ignoreOperationalError);
}

/** The host check fails for many reasons, so the clocks are blamed only if its log names them. */
function guessTaskFailure(subtask?: Subtask, cause?: Failure): FailureClassification | undefined {
  if (subtask?.failureKind !== 'host-check-failed') return undefined;
  return { kind: cause?.kind === 'clock-skew' ? cause.kind : subtask.failureKind, certainty: 'probable' };
}

/** Sends the pending recovery action to OCP. The event is stored before the call, so that it is sent at most once. */
export async function recoverTask(context: StepContext): Promise<StepResult> {
  const { engine, request, migration } = context;
  const { operation } = migration;
  if (operation.kind !== 'task') throw new Error('Cannot recover a task: the operation has none.');
  const ocp = getOcpByRole(engine, request, operation.intent.ocp);
  const task = await fetchOperationTask(context, operation);
  const pollAgain = { requeueAt: getTimeAfter(engine, engine.timeouts.taskPollMs) };
  if (task === undefined) return pollAgain;
  const precheckFailure = await precheckBeforeAbort(context, operation, task).catch(toFailure);
  if (!(await context.record({ type: 'task-recovery-sent' }))) return pollAgain;
  context.runtime.recoverySentAt = engine.monotonicClock.now();
  let failure = precheckFailure;
  try {
    if (failure === undefined) await sendTaskRecovery(ocp, task, operation);
  } catch (error) {
    if (error instanceof OcpError && error.outcome === 'not-sent') {
      const { pendingAction, skip } = operation;
      context.runtime.recoverySentAt = undefined;
      await context.record({ type: 'operation-deferred', pendingAction, skip: skip && [...skip] });
      return deferUnsentWrite(context, ocp.name, error);
    }
    const rejection = requireRejection(error);
    failure = (await hasRecovered(context, operation)) ? undefined : rejection;
  }
  context.runtime.unsentWrite = undefined;
  if (failure === undefined) return pollAgain;
  context.runtime.recoverySentAt = undefined;
  return {
    events: [{ type: 'stalled', reason: 'task-failed', failure, task: migration.history.stall?.task }],
  };
}

/** A gateway may have sent the call twice, in which case OCP rejects only the duplicate. */
async function hasRecovered(context: StepContext, operation: TaskOperationState): Promise<boolean> {
  const task = await fetchOperationTask(context, operation).catch(ignoreOperationalError);
  return task !== undefined && task.state !== 'failed' && task.state !== 'unknown';
}

/** Aborting a takeover is irreversible, so the source must first confirm that it can take the cluster back. */
async function precheckBeforeAbort(
  context: StepContext,
  operation: TaskOperationState,
  task: Task,
): Promise<Failure | undefined> {
  const { engine, request, migration } = context;
  if (
    operation.pendingAction !== 'roll-back' ||
    migration.destination !== 'source' ||
    !requiresAbort(task, operation)
  )
    return undefined;
  const clusterSpec = getClusterSpec(migration, operation.intent.cluster);
  const precheck = await precheckWithStoredSecrets(
    context,
    getOcpByRole(engine, request, 'source'),
    clusterSpec,
    {
      kind: 'before-abort',
    },
  );
  return 'failure' in precheck ? precheck.failure : undefined;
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

/** Diagnoses a failed OCP task, and plans the recovery action that an operator has chosen. */

import { formatHostName, isOffline } from '../cluster/cluster.ts';
import type { Subtask, Task } from '../cluster/task.ts';
import type { MigrationEvent, Operation } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import type { Observation } from '../migration/location.ts';
import type { TaskOperation } from '../migration/migration.ts';
import { attempt, deriveIfKnown, read } from '../observation/snapshot.ts';
import { getClusterSpec } from '../request/request.ts';
import { getResponsibleOcp } from './delays.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { isOutdated, REFRESH, sendOnce, store } from './plan.ts';
import { readPrecheck } from './preparation.ts';
import { readOperationTask } from './tasks.ts';

/** Builds the `stalled` event for a failed task. The failure is reported even if its details cannot be read. */
export function describeFailedTask(context: PlannerContext, { locations }: Observation): MigrationEvent {
  const { migration, snapshot, memory } = context;
  const { operation } = migration;
  const { task } = memory;
  const stalled = { type: 'stalled', reason: 'task-failed' } as const;
  if (operation.kind !== 'task' || task?.id !== operation.id) return stalled;
  const { kind, cluster: key, ocp: role } = operation.intent;
  const ocp = getResponsibleOcp(context);
  const id = task.clusterId ?? migration.history.ids[key]?.[role] ?? getClusterSpec(migration, key).id;
  const cluster = attempt(() => read(snapshot, { kind: 'cluster', ocp, id }));
  const hosts = ('value' in cluster && cluster.value?.hosts) || [];
  const offlineHosts = hosts.filter(isOffline).map((host) => formatHostName(host, hosts));
  const failed = listFailedSubtasks(task);
  const subtasks = failed.map(({ id: subtaskId, name, host = '', prohibitSkip }) => ({
    id: subtaskId,
    name,
    host: host || undefined,
    isOffline: offlineHosts.includes(host) || undefined,
    prohibitSkip: prohibitSkip || undefined,
  }));
  const isUnmanaged = 'value' in cluster && cluster.value === undefined && locations[key] === 'none';
  return {
    ...stalled,
    failure: failed[0] && readCause(context, operation, failed[0]),
    task: {
      prohibitRollback: task.prohibitRollback,
      subtasks,
      isGone: (kind === 'move-out' && isUnmanaged) || undefined,
    },
  };
}

/** Returns the reason in a failed subtask's log, as far as it can be shown safely, and what that suggests. */
function readCause(
  context: PlannerContext,
  { intent, id: taskId }: TaskOperation,
  subtask: Subtask,
): Failure {
  const isHostCheck = subtask.failureKind === 'host-check-failed';
  // A takeover's log may contain its passwords in any form. The host check runs before they are used.
  if (intent.kind === 'takeover' && !isHostCheck) return {};
  const ocp = getResponsibleOcp(context);
  const query = { ocp, id: subtask.id, taskId, requestId: context.request.id, cluster: intent.cluster };
  const { detail, kind } =
    deriveIfKnown(() => read(context.snapshot, { kind: 'subtask-failure', ...query })) ?? {};
  if (!isHostCheck) return { detail };
  // The host check fails for many reasons, so the clocks are blamed only if its log names them.
  return { detail, kind: kind === 'clock-skew' ? kind : 'host-check-failed', certainty: 'probable' };
}

/** Plans the pending recovery action. It is sent at most once. */
export function planTaskRecovery(context: PlannerContext): Plan {
  const { migration, timeouts, monotonicMs } = context;
  const { operation, destination } = migration;
  if (operation.kind !== 'task') throw new Error('Cannot recover a task: the operation has none.');
  const task = readOperationTask(context, operation) ?? readListedTask(context, operation);
  if (task === undefined) return { waitMs: timeouts.taskPollMs };
  const { intent, pendingAction, skip } = operation;
  const action = chooseAction(task, operation);
  const sent = { type: 'task-recovery-sent' } as const;
  const failure =
    action === 'abort' && destination === 'source' ? findReturnBlocker(context, intent) : undefined;
  if (isOutdated(context)) return REFRESH;
  if (failure !== undefined) {
    return store(sent, {
      type: 'stalled',
      reason: 'task-failed',
      failure,
      task: migration.history.stall?.task,
    });
  }
  const failedIds = listFailedSubtasks(task).map(({ id }) => id);
  const subtaskIds = skip?.filter((id) => failedIds.includes(id)) ?? [];
  const ocp = getResponsibleOcp(context);
  return {
    commands: sendOnce(
      sent,
      { kind: 'recover-task', ocp, action, taskId: task.id, subtaskIds },
      { type: 'operation-deferred', pendingAction, skip: skip && [...skip] },
    ),
    memory: { recoverySentAt: monotonicMs },
  };
}

/** OCP may list a task whose details Moveout cannot read. That is enough to retry it or roll it back. */
function readListedTask(context: PlannerContext, { intent, id }: TaskOperation): Task | undefined {
  const clusterId = context.migration.history.ids[intent.cluster]?.[intent.ocp];
  if (clusterId === undefined) return undefined;
  const tasks = read(context.snapshot, { kind: 'tasks', ocp: getResponsibleOcp(context), id: clusterId });
  return tasks.find((task) => task.id === id);
}

function chooseAction(task: Task, { pendingAction, skip = [], intent }: TaskOperation) {
  if (pendingAction === 'retry') return skip.length === 0 ? 'retry' : 'skip';
  // A rollback that has failed can only be retried.
  if (task.isRollback) return 'retry';
  return task.prohibitRollback && intent.kind === 'takeover' ? 'abort' : 'roll-back';
}

/** Aborting a takeover is irreversible, so the source must first confirm that it can take the cluster back. */
function findReturnBlocker(context: PlannerContext, { cluster }: Operation): Failure | undefined {
  const clusterSpec = getClusterSpec(context.migration, cluster);
  const result = attempt(() => readPrecheck(context, 'source', clusterSpec, { kind: 'before-abort' }));
  const precheck = 'value' in result ? result.value : result;
  return 'failure' in precheck ? precheck.failure : undefined;
}

function listFailedSubtasks({ subtasks }: Task): Subtask[] {
  return subtasks.filter(({ status }) => status === 'FAILED');
}

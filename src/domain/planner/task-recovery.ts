/** Diagnoses a failed OCP task, and plans the recovery action that an operator has chosen. */

import { formatHostName, isOffline } from '../cluster/cluster.ts';
import type { Subtask, Task } from '../cluster/task.ts';
import type { MigrationEvent, Operation } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import type { ClusterObservation } from '../migration/location.ts';
import type { TaskOperation } from '../migration/migration.ts';
import { attempt, deriveIfKnown, read } from '../observation/snapshot.ts';
import { getClusterSpec } from '../request/request.ts';
import { getResponsibleOcp } from './delays.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { isOutdated, REFRESH, sendOnce, store } from './plan.ts';
import { readPrecheck } from './preparation.ts';
import { readOperationTask } from './tasks.ts';
import type { RecoveryCall, Write } from './write.ts';

/** Builds the `stalled` event for a failed task. The failure is reported even if its details cannot be read. */
export function describeFailedTask(
  context: PlannerContext,
  { locations }: ClusterObservation,
): MigrationEvent {
  const { migration, snapshot, memory } = context;
  const { operation, history } = migration;

  // The observation leaves the task's details in the memory, if it could read them. Without them, or with those of an
  // earlier task, the stall has no details. The operation always has a task here, so that test only narrows the type.
  const { task } = memory;
  if (operation.kind !== 'task' || task?.id !== operation.id) {
    return { type: 'stalled', reason: 'task-failed' };
  }

  // Read the cluster in the task's OCP, to tell the operator which failed subtasks ran on an offline host. Each OCP has
  // its own ID for the cluster, which the task or the events normally name. The last resort is the spec's ID, which is
  // right only in the source. If the read fails, no host is marked as offline.
  const { kind, cluster: key, ocp: role } = operation.intent;
  const ocpName = getResponsibleOcp(context);
  const clusterId = task.clusterId ?? history.ids[key]?.[role] ?? getClusterSpec(migration, key).id;
  const clusterRead = attempt(() => read(snapshot, { kind: 'cluster', ocp: ocpName, id: clusterId }));
  const cluster = clusterRead.kind === 'known' ? clusterRead.value : undefined;
  const hosts = cluster?.hosts ?? [];
  const offlineHostNames = hosts.filter(isOffline).map((host) => formatHostName(host, hosts));

  // The stall lists the failed subtasks, from which the operator can choose those to skip, unless OCP prohibits that.
  // The observation has already replaced a subtask's `host` address with that host's name.
  const failedSubtasks = listFailedSubtasks(task);
  const subtasks = failedSubtasks.map(({ id, name, host = '', prohibitSkip }) => ({
    id,
    name,
    host: host === '' ? undefined : host,
    isOffline: toFlag(offlineHostNames.includes(host)),
    prohibitSkip: toFlag(prohibitSkip),
  }));

  // A move-out can fail after it has removed the cluster, and users must then be told that it is unmanaged. Both the
  // lists and a successful read of its details must show that the cluster is gone.
  const hasNoDetails = clusterRead.kind === 'known' && cluster === undefined;
  const isGone = kind === 'move-out' && hasNoDetails && locations[key] === 'none';

  // The log of the first failed subtask gives the reason for the stall.
  const [firstFailed] = failedSubtasks;
  return {
    type: 'stalled',
    reason: 'task-failed',
    failure: firstFailed && readCause(context, operation, firstFailed),
    task: { prohibitRollback: task.prohibitRollback, subtasks, isGone: toFlag(isGone) },
  };
}

/** Converts a condition into an event's flag, which is stored only if it is set. */
function toFlag(isSet: boolean | undefined): true | undefined {
  return isSet ? true : undefined;
}

/** Returns the reason in a failed subtask's log, as far as it can be shown safely, and what that suggests. */
function readCause(
  context: PlannerContext,
  { intent, id: taskId }: TaskOperation,
  subtask: Subtask,
): Failure {
  // A takeover's log may contain its passwords in any form, so it is not read, and the failure stays without details.
  // The exception is the subtask that checks the hosts, which runs before the passwords are used.
  const isHostCheck = subtask.failureKind === 'host-check-failed';
  if (intent.kind === 'takeover' && !isHostCheck) return {};

  // The read returns the last error in the log. It needs `requestId` and `cluster` to look up the passwords that it
  // masks. An unreadable log only leaves the failure without its detail.
  const loggedFailure = deriveIfKnown(() =>
    read(context.snapshot, {
      kind: 'subtask-failure',
      ocp: getResponsibleOcp(context),
      id: subtask.id,
      taskId,
      requestId: context.request.id,
      cluster: intent.cluster,
    }),
  );
  const detail = loggedFailure?.detail;
  if (!isHostCheck) return { detail };

  // Only a failed host check gets a `kind`. It fails for many reasons, so the clocks are blamed only if its log names
  // them. Either kind is guessed from OCP's wording, and is therefore only probable.
  const kind = loggedFailure?.kind === 'clock-skew' ? 'clock-skew' : 'host-check-failed';
  return { detail, kind, certainty: 'probable' };
}

/** Plans the call that retries, skips or rolls back a failed task, as an operator has chosen. It is sent at most once. */
export function planTaskRecovery(context: PlannerContext): Plan {
  const { migration, timeouts, monotonicMs } = context;
  const { operation, destination, history } = migration;
  // The table chooses this step only for an operation with a task.
  if (operation.kind !== 'task') throw new Error('Cannot recover a task: the operation has none.');
  const { intent, pendingAction, skip } = operation;

  // Which call carries out the operator's choice depends on the task's current state. While OCP does not show the task,
  // the choice stays pending, and Moveout looks again.
  const task = readOperationTask(context, operation) ?? readListedTask(context, operation);
  if (task === undefined) return { waitMs: timeouts.taskPollMs };
  const action = chooseRecoveryCall(task, operation);

  // A takeover that OCP cannot roll back is aborted, which is irreversible. If the cluster is then to return to the
  // source, the source's precheck must first confirm that it can take the cluster back.
  const needsPrecheck = action === 'abort' && destination === 'source';
  const failure = needsPrecheck ? findReturnBlocker(context, intent) : undefined;

  // A precheck can take minutes. If the other reads have become too old meanwhile, they are repeated first.
  if (isOutdated(context)) return REFRESH;

  // `task-recovery-sent` uses up the operator's choice. If the precheck has failed, the event is stored although no
  // call is sent, and the migration stalls again, with the precheck's failure and the task's details from the last
  // stall.
  const sentEvent: MigrationEvent = { type: 'task-recovery-sent' };
  if (failure !== undefined) {
    return store(sentEvent, { type: 'stalled', reason: 'task-failed', failure, task: history.stall?.task });
  }

  // OCP skips only a failed subtask, and someone may have retried or skipped one in the console since the operator
  // chose. So only the chosen ones that are still failed are skipped. If that leaves none, the choice is used up
  // without a call, and a task that stays failed stalls the migration again after the grace period.
  const failedIds = listFailedSubtasks(task).map(({ id }) => id);
  const subtaskIds = skip?.filter((id) => failedIds.includes(id)) ?? [];
  const ocpName = getResponsibleOcp(context);
  const write: Write = { kind: 'recover-task', ocp: ocpName, action, taskId: task.id, subtaskIds };

  // If the call cannot be sent, the deferral restores the operator's choice. `recoverySentAt` begins a grace period, in
  // which a task that OCP still reports as failed does not stall the migration again.
  const deferral: MigrationEvent = { type: 'operation-deferred', pendingAction, skip: skip && [...skip] };
  return { commands: sendOnce(sentEvent, write, deferral), memory: { recoverySentAt: monotonicMs } };
}

/** Finds a task in its cluster's task list. OCP may list one without showing its details, which is enough to recover it. */
function readListedTask(context: PlannerContext, { intent, id }: TaskOperation): Task | undefined {
  const clusterId = context.migration.history.ids[intent.cluster]?.[intent.ocp];
  if (clusterId === undefined) return undefined;
  const tasks = read(context.snapshot, { kind: 'tasks', ocp: getResponsibleOcp(context), id: clusterId });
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

/** Finds why the source could not take a cluster back. A precheck that cannot be run counts as a reason too. */
function findReturnBlocker(context: PlannerContext, { cluster }: Operation): Failure | undefined {
  const clusterSpec = getClusterSpec(context.migration, cluster);
  const result = attempt(() => readPrecheck(context, 'source', clusterSpec, { kind: 'before-abort' }));
  if (result.kind === 'failed') return result.failure;

  const precheck = result.value;
  return precheck.kind === 'failed' ? precheck.failure : undefined;
}

function listFailedSubtasks({ subtasks }: Task): Subtask[] {
  return subtasks.filter(({ status }) => status === 'FAILED');
}

/** When OCP's task has failed: why, and what people want done with it. */
import { hostName, isOffline, type Subtask, type Task } from '../../request/cluster.ts';
import type { Step } from '../../request/events.ts';
import type { Classification, Failure } from '../../request/failure.ts';
import type { Call } from '../../request/part.ts';
import { moveIn } from '../../request/request.ts';
import { subtaskName } from '../../request/sentence.ts';
import { ignoreOperationalError } from '../errors.ts';
import { failureOf } from '../failure-mapping.ts';
import { knownSecrets } from '../keep-and-delete-secrets.ts';
import { noteUnsent } from '../nothing-waits-forever.ts';
import { ocpAt } from '../ocp-lookup.ts';
import { type Ocp, OcpFault, refusalIn } from '../ocp-port.ts';
import { checkWithSealed } from '../precheck.ts';
import { readTask } from '../read-task.ts';
import { later } from '../time.ts';
import type { Job, StepResult } from '../world.ts';

type TaskCall = Extract<Call, { kind: 'task' }>;

/** Why the task failed: the end of the failed subtask's log, since nobody should have to look for it. */
export async function whyTaskFailed(job: Job, task: Task, step: Step) {
  const { world, request, part, last } = job;
  const ocp = ocpAt(world, request, step.ocp);
  const id = task.clusterId ?? part.history.ids[step.cluster]?.[step.ocp] ?? moveIn(part, step.cluster).id;
  // The failure is reported even if its details cannot be read.
  const cluster = await ocp
    .readCluster(id)
    .catch((error: unknown) => ignoreOperationalError(error) ?? ('unread' as const));
  const hosts = cluster === undefined || cluster === 'unread' ? [] : cluster.hosts;
  const offline = hosts.filter(isOffline).map((host) => hostName(host, hosts));
  const failed = task.subtasks.filter(({ status }) => status === 'FAILED');
  const subtasks = failed.map(({ id, name, host = '', prohibitSkip }) => ({
    id,
    name,
    host: host || undefined,
    isOffline: offline.includes(host) || undefined,
    prohibitSkip: prohibitSkip || undefined,
  }));
  const [first] = subtasks;
  const cause = failed[0] && (await fetchCause(job, step, task, failed[0]));
  const what =
    first === undefined ? `Task ${task.id} of OCP ${ocp.name}` : `OCP's step ${subtaskName(first)}`;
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
async function fetchCause({ world, request }: Job, step: Step, task: Task, subtask: Subtask) {
  // A takeover's log may contain its passwords in any form. The host check runs before they are used.
  if (step.kind === 'takeover' && subtask.failureKind !== 'host-check-failed') return undefined;
  const { passwords, proxyro } = await knownSecrets(world.vault, request.id);
  const secrets = [passwords?.[step.cluster], proxyro?.[step.cluster]].filter(
    (secret) => secret !== undefined,
  );
  const ocp = ocpAt(world, request, step.ocp);
  return ocp.whySubtaskFailed(task.id, subtask.id, secrets).catch(ignoreOperationalError);
}

/** The host check fails for many reasons, so the clocks are blamed only if its log names them. */
function guessTaskFailure(subtask?: Subtask, cause?: Failure): Classification | undefined {
  if (subtask?.failureKind !== 'host-check-failed') return undefined;
  return { kind: cause?.kind === 'clock-skew' ? cause.kind : subtask.failureKind, certainty: 'probable' };
}

/** Has OCP do what the person decided. The event is stored before the call, so that it is sent only once. */
export async function steerTask(job: Job): Promise<StepResult> {
  const { world, request, part } = job;
  const { operation } = part;
  if (operation.kind !== 'task') throw new Error('there is no task');
  const ocp = ocpAt(world, request, operation.intent.ocp);
  const task = await readTask(job, operation);
  const again = { again: later(world, world.pace.follow) };
  if (task === undefined) return again;
  const why = await whyNotGivenUp(job, operation, task).catch(failureOf);
  if (!(await job.record({ type: 'task-recovery-sent' }))) return again;
  job.last.steeredAt = world.steady.now();
  const failure =
    why ??
    (await callOcp(ocp, task, operation).then(nothing, (error: unknown) =>
      whyRefused(job, operation, error),
    ));
  if (failure === undefined) return again;
  job.last.steeredAt = undefined;
  return { events: [{ type: 'stalled', reason: 'task-failed', failure, task: part.history.stall?.task }] };
}

const nothing = () => undefined;

/** If OCP got nothing of the call, or takes none now, records that, so that Moveout sends it again. */
async function whyRefused(job: Job, { pendingAction, skip }: TaskCall, error: unknown): Promise<Failure> {
  if (error instanceof OcpFault && error.nextTryMs !== undefined) {
    job.last.steeredAt = undefined;
    noteUnsent(job, error);
    await job.record({ type: 'operation-deferred', pendingAction, skip: skip && [...skip] });
  }
  return refusalIn(error);
}

/** A take-over that cannot be undone is given up for good, so the old OCP must be able to take the cluster. */
async function whyNotGivenUp(job: Job, call: TaskCall, task: Task): Promise<Failure | undefined> {
  const { world, request, part } = job;
  if (call.pendingAction !== 'roll-back' || part.destination !== 'source' || !isFinal(task, call))
    return undefined;
  const move = moveIn(part, call.intent.cluster);
  const order = await checkWithSealed(job, ocpAt(world, request, 'source'), move, { kind: 'before-abort' });
  return 'cannot' in order ? order.cannot : undefined;
}

function isFinal(task: Task, { intent }: Pick<TaskCall, 'intent'>): boolean {
  return task.prohibitRollback && !task.isRollback && intent.kind === 'takeover';
}

async function callOcp(ocp: Ocp, task: Task, { pendingAction, skip = [], intent }: TaskCall): Promise<void> {
  if (pendingAction === 'retry' && skip.length === 0) return ocp.retryTask(task.id);
  if (pendingAction === 'roll-back') {
    // A rollback that has failed can only be retried.
    if (task.isRollback) return ocp.retryTask(task.id);
    return isFinal(task, { intent }) ? ocp.abortTask(task.id) : ocp.rollBackTask(task.id);
  }
  const failed = task.subtasks.filter(({ status }) => status === 'FAILED').map(({ id }) => id);
  for (const id of skip) if (failed.includes(id)) await ocp.skipSubtask(task.id, id);
}

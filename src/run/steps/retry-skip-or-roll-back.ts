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

type TaskCall = Extract<Call, { is: 'task' }>;

/** Why the task failed: the end of the failed subtask's log, since nobody should have to look for it. */
export async function whyTaskFailed(job: Job, task: Task, step: Step) {
  const { world, request, part, last } = job;
  const ocp = ocpAt(world, request, step.ocp);
  const id = task.clusterId ?? part.notes.ids[step.cluster]?.[step.ocp] ?? moveIn(part, step.cluster).id;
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
  const isUnmanaged = cluster === undefined && last.places?.[step.cluster] === 'neither';
  const isGone = (step.name === 'leave' && isUnmanaged) || undefined;
  return {
    failure: { message, ...guessTaskFailure(failed[0], cause) },
    task: { prohibitRollback: task.prohibitRollback, subtasks, isGone },
  };
}

/** Reads the reason from a failed subtask's log. Returns undefined if there is none that can be shown safely. */
async function fetchCause({ world, request }: Job, step: Step, task: Task, subtask: Subtask) {
  // A takeover's log may contain its passwords in any form. The host check runs before they are used.
  if (step.name === 'arrive' && subtask.fault !== 'host check failed') return undefined;
  const { passwords, proxyro } = await knownSecrets(world.vault, request.id);
  const secrets = [passwords?.[step.cluster], proxyro?.[step.cluster]].filter(
    (secret) => secret !== undefined,
  );
  const ocp = ocpAt(world, request, step.ocp);
  return ocp.whySubtaskFailed(task.id, subtask.id, secrets).catch(ignoreOperationalError);
}

/** The host check fails for many reasons, so the clocks are blamed only if its log names them. */
function guessTaskFailure(subtask?: Subtask, cause?: Failure): Classification | undefined {
  if (subtask?.fault !== 'host check failed') return undefined;
  return { kind: cause?.kind === 'clocks differ' ? cause.kind : subtask.fault, certainty: 'probable' };
}

/** Has OCP do what the person decided. The event is stored before the call, so that it is sent only once. */
export async function steerTask(job: Job): Promise<StepResult> {
  const { world, request, part } = job;
  const { call } = part;
  if (call.is !== 'task') throw new Error('there is no task');
  const ocp = ocpAt(world, request, call.step.ocp);
  const task = await readTask(job, call);
  const again = { again: later(world, world.pace.follow) };
  if (task === undefined) return again;
  const why = await whyNotGivenUp(job, call, task).catch(failureOf);
  if (!(await job.record({ type: 'steered' }))) return again;
  job.last.steeredAt = world.steady.now();
  const failure =
    why ?? (await callOcp(ocp, task, call).then(nothing, (error: unknown) => whyRefused(job, call, error)));
  if (failure === undefined) return again;
  job.last.steeredAt = undefined;
  return { events: [{ type: 'stopped', why: 'failed', failure, task: part.notes.stop?.task }] };
}

const nothing = () => undefined;

/** If OCP got nothing of the call, or takes none now, records that, so that Moveout sends it again. */
async function whyRefused(job: Job, { wish, skip }: TaskCall, error: unknown): Promise<Failure> {
  if (error instanceof OcpFault && error.nextTryMs !== undefined) {
    job.last.steeredAt = undefined;
    noteUnsent(job, error);
    await job.record({ type: 'put off', wish, skip: skip && [...skip] });
  }
  return refusalIn(error);
}

/** A take-over that cannot be undone is given up for good, so the old OCP must be able to take the cluster. */
async function whyNotGivenUp(job: Job, call: TaskCall, task: Task): Promise<Failure | undefined> {
  const { world, request, part } = job;
  if (call.wish !== 'undo' || part.goal !== 'old' || !isFinal(task, call)) return undefined;
  const move = moveIn(part, call.step.cluster);
  const order = await checkWithSealed(job, ocpAt(world, request, 'old'), move, { kind: 'before-abort' });
  return 'cannot' in order ? order.cannot : undefined;
}

function isFinal(task: Task, { step }: Pick<TaskCall, 'step'>): boolean {
  return task.prohibitRollback && !task.isUndo && step.name === 'arrive';
}

async function callOcp(ocp: Ocp, task: Task, { wish, skip = [], step }: TaskCall): Promise<void> {
  if (wish === 'retry' && skip.length === 0) return ocp.retryTask(task.id);
  if (wish === 'undo') {
    // A rollback that has failed can only be retried.
    if (task.isUndo) return ocp.retryTask(task.id);
    return isFinal(task, { step }) ? ocp.abortTask(task.id) : ocp.rollBackTask(task.id);
  }
  const failed = task.subtasks.filter(({ status }) => status === 'FAILED').map(({ id }) => id);
  for (const id of skip) if (failed.includes(id)) await ocp.skipSubtask(task.id, id);
}

/** Reads the state of the OCP task that one of our calls has started. */
import { hostName, isTaskOf, type Subtask, type Task } from '../request/cluster.ts';
import type { Move, Step } from '../request/events.ts';
import { hostsOf } from '../request/move.ts';
import { moveIn } from '../request/request.ts';
import type { SeenTask } from '../request/where-it-is.ts';
import { ocpAt } from './ocp-lookup.ts';
import { isOver } from './time.ts';
import type { Looking } from './world.ts';

/** The task of our call; undefined while nobody can say how it stands. Throws when the OCP does not answer. */
export async function readCallTask(job: Looking, intent: Step, id: number): Promise<SeenTask | undefined> {
  const { world, last } = job;
  const task = await readTask(job, { intent, id });
  if (task === undefined) return undefined;
  last.task = task;
  const is = task.state === 'aborted' ? 'rolled-back' : task.state;
  if (is === 'unknown') return undefined;
  // OCP was asked to go on with it a moment ago, and may not show that yet.
  if (is === 'failed' && last.steeredAt && !isOver(world, last.steeredAt, world.pace.steered))
    return { id, intent, kind: 'running' };
  return { id, intent, kind: is === 'running' && task.isRollback ? 'rolling-back' : is };
}

export async function readTask(
  { world, request, part }: Pick<Looking, 'world' | 'request' | 'part'>,
  { intent, id }: { readonly intent: Step; readonly id: number },
): Promise<Task | undefined> {
  const move = moveIn(part, intent.cluster);
  const task = await ocpAt(world, request, intent.ocp).readTask(id);
  // OCP reuses task ids after a reinstall.
  const ours = part.history.ids[intent.cluster]?.[intent.ocp];
  if (task === undefined || (ours !== undefined && !isTaskOf(task, ours))) return undefined;
  return { ...task, subtasks: task.subtasks.map((subtask) => withHostName(subtask, move)) };
}

function withHostName(subtask: Subtask, move: Move): Subtask {
  const hosts = hostsOf(move);
  const host = hosts.find(({ address }) => address === subtask.host);
  return host === undefined ? subtask : { ...subtask, host: hostName(host, hosts) };
}

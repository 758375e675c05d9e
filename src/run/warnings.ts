/** Derives warnings about migrations that are slow or keep failing, but have not stalled. */
import type { Subtask, Task } from '../request/cluster.ts';
import { isBetween } from '../request/part.ts';
import { hasEnded, type MoveRequest, partOnItsWay } from '../request/request.ts';
import { subtaskName } from '../request/sentence.ts';
import type { WARNINGS } from '../request/stop-reasons.ts';
import { isOver } from './time.ts';
import type { World } from './world.ts';

/** A problem with one migration that is shown on its request's card. */
export interface Warning {
  readonly is: keyof typeof WARNINGS;
  readonly part: number;
  readonly why: string;
}

/** Where OCP names no time limit. */
const STEP_LIMIT_S = 1_800;

/** Lists a request's current warnings, based on the runtime state of its migrations. */
export function warningsOf(
  world: Pick<World, 'seen' | 'steady' | 'pace' | 'internalErrors'>,
  request: MoveRequest,
): Warning[] {
  // The other warnings are omitted, because the observations behind them are no longer updated.
  if (world.internalErrors.isBlocking(request.id))
    return [{ is: 'internal error', part: partOnItsWay(request) ?? 0, why: '' }];
  if (hasEnded(request)) return [];
  return request.parts.flatMap(({ end, halt, ...part }, at): Warning[] => {
    if (end !== undefined || halt !== undefined) return [];
    const { trouble, running, task, surprise, places = {} } = world.seen.get(request.id, at);
    const step = nextSubtask(task);
    const isSlow = running && step && isOver(world, running.since, (step.limitS ?? STEP_LIMIT_S) * 1_000);
    // Not if an OCP unexpectedly lists the cluster: the second look decides.
    const isAlone = isBetween(part) && surprise === undefined && !Object.values(places).includes('new');
    const isUnsaved = trouble?.isOurs && isOver(world, trouble.since, world.pace.patience);
    const isShown = trouble && surprise === undefined && isOver(world, trouble.since, world.pace.shown);
    const is = isUnsaved ? 'not saved' : isAlone ? 'no OCP' : 'OCP is silent';
    return [
      ...(isUnsaved || (isShown && !trouble.isOurs) ? [{ is, part: at, why: trouble.what } as const] : []),
      ...(isSlow ? [{ is: 'slow step', part: at, why: subtaskName(step) } as const] : []),
    ];
  });
}

/** Returns the first subtask that has not succeeded, if any. */
export function nextSubtask(task: Task | undefined): Subtask | undefined {
  return task?.subtasks.find(({ status }) => status !== 'SUCCESSFUL');
}

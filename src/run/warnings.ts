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
  readonly kind: keyof typeof WARNINGS;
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
    return [{ kind: 'internal-error', part: partOnItsWay(request) ?? 0, why: '' }];
  if (hasEnded(request)) return [];
  return request.migrations.flatMap(({ outcome, stallReason, ...part }, at): Warning[] => {
    if (outcome !== undefined || stallReason !== undefined) return [];
    const { trouble, running, task, surprise, locations = {} } = world.seen.get(request.id, at);
    const step = nextSubtask(task);
    const isSlow = running && step && isOver(world, running.since, (step.limitS ?? STEP_LIMIT_S) * 1_000);
    // Not if an OCP unexpectedly lists the cluster: the second look decides.
    const isAlone = isBetween(part) && surprise === undefined && !Object.values(locations).includes('target');
    const isUnsaved = trouble?.isOurs && isOver(world, trouble.since, world.pace.patience);
    const isShown = trouble && surprise === undefined && isOver(world, trouble.since, world.pace.shown);
    const kind = isUnsaved ? 'storage-failed' : isAlone ? 'unmanaged' : 'ocp-unreachable';
    return [
      ...(isUnsaved || (isShown && !trouble.isOurs) ? [{ kind, part: at, why: trouble.what } as const] : []),
      ...(isSlow ? [{ kind: 'slow-subtask', part: at, why: subtaskName(step) } as const] : []),
    ];
  });
}

/** Returns the first subtask that has not succeeded, if any. */
export function nextSubtask(task: Task | undefined): Subtask | undefined {
  return task?.subtasks.find(({ status }) => status !== 'SUCCESSFUL');
}

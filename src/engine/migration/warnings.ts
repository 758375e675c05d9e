/** Derives warnings about migrations that are slow or keep failing, but have not stalled. */
import type { Subtask, Task } from '../../domain/cluster/task.ts';
import { hasUnmanagedCluster } from '../../domain/migration/migration.ts';
import type { WARNING_MESSAGES } from '../../domain/migration/stall-reasons.ts';
import { findActiveMigrationIndex, hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { formatSubtask } from '../../lib/text.ts';
import type { EngineContext } from '../context.ts';
import { hasElapsed } from '../time.ts';

/** A problem with one migration that is shown on its request's card. */
export interface MigrationWarning {
  readonly kind: keyof typeof WARNING_MESSAGES;
  readonly migrationIndex: number;
  readonly detail: string;
}

/** Where OCP names no time limit. */
const DEFAULT_SUBTASK_TIMEOUT_S = 1_800;

/** Lists a request's current warnings, based on the runtime state of its migrations. */
export function deriveWarnings(
  world: Pick<EngineContext, 'runtimeStates' | 'monotonicClock' | 'timeouts' | 'internalErrors'>,
  request: MigrationRequest,
): MigrationWarning[] {
  // The other warnings are omitted, because the observations behind them are no longer updated.
  if (world.internalErrors.isBlocking(request.id))
    return [{ kind: 'internal-error', migrationIndex: findActiveMigrationIndex(request) ?? 0, detail: '' }];
  if (hasEnded(request)) return [];
  return request.migrations.flatMap(({ outcome, stallReason, ...part }, at): MigrationWarning[] => {
    if (outcome !== undefined || stallReason !== undefined) return [];
    const {
      transientError: trouble,
      runningSubtask: running,
      task,
      unconfirmed: surprise,
      locations = {},
    } = world.runtimeStates.get(request.id, at);
    const step = findCurrentSubtask(task);
    const isSlow =
      running && step && hasElapsed(world, running.since, (step.limitS ?? DEFAULT_SUBTASK_TIMEOUT_S) * 1_000);
    // Not if an OCP unexpectedly lists the cluster: the second look decides.
    const isAlone =
      hasUnmanagedCluster(part) && surprise === undefined && !Object.values(locations).includes('target');
    const isUnsaved =
      trouble?.isStorageFailure && hasElapsed(world, trouble.since, world.timeouts.stallAfterMs);
    const isShown =
      trouble && surprise === undefined && hasElapsed(world, trouble.since, world.timeouts.warnAfterMs);
    const kind = isUnsaved ? 'storage-failed' : isAlone ? 'unmanaged' : 'ocp-unreachable';
    return [
      ...(isUnsaved || (isShown && !trouble.isStorageFailure)
        ? [{ kind, migrationIndex: at, detail: trouble.value } as const]
        : []),
      ...(isSlow ? [{ kind: 'slow-subtask', migrationIndex: at, detail: formatSubtask(step) } as const] : []),
    ];
  });
}

/** Returns the first subtask that has not succeeded, if any. */
export function findCurrentSubtask(task: Task | undefined): Subtask | undefined {
  return task?.subtasks.find(({ status }) => status !== 'SUCCESSFUL');
}

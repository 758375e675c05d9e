/** Derives warnings about migrations that are slow or keep failing, but have not stalled. */
import type { Subtask, Task } from '../../domain/cluster/task.ts';
import { hasUnmanagedCluster, type MigrationState } from '../../domain/migration/migration.ts';
import type { WARNING_MESSAGES } from '../../domain/migration/stall-reasons.ts';
import { findActiveMigrationIndex, hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { formatSubtask } from '../../lib/text.ts';
import type { EngineContext } from '../context.ts';
import type { RuntimeState } from '../runtime-state.ts';
import { hasElapsed } from '../time.ts';

/** A problem with one migration that is shown on its request's card. */
export interface MigrationWarning {
  readonly kind: keyof typeof WARNING_MESSAGES;
  readonly migrationIndex: number;
  readonly detail: string;
}

/** Applies to subtasks for which OCP reports no time limit. */
const DEFAULT_SUBTASK_TIMEOUT_S = 1_800;

/** Lists a request's current warnings, based on the runtime state of its migrations. */
export function deriveWarnings(
  engine: Pick<EngineContext, 'runtimeStates' | 'monotonicClock' | 'timeouts' | 'internalErrors'>,
  request: MigrationRequest,
): MigrationWarning[] {
  // The other warnings are omitted, because the observations behind them are no longer updated.
  if (engine.internalErrors.isBlocking(request.id))
    return [{ kind: 'internal-error', migrationIndex: findActiveMigrationIndex(request) ?? 0, detail: '' }];
  if (hasEnded(request)) return [];
  return request.migrations.flatMap((migration, migrationIndex) => {
    if (migration.outcome !== undefined || migration.stallReason !== undefined) return [];
    const runtime = engine.runtimeStates.get(request.id, migrationIndex);
    return [findErrorWarning(engine, migration, runtime), findSlowSubtaskWarning(engine, runtime)]
      .filter((warning) => warning !== undefined)
      .map(({ kind, detail }) => ({ kind, migrationIndex, detail }));
  });
}

type WarningContent = Omit<MigrationWarning, 'migrationIndex'>;

function findErrorWarning(
  engine: Pick<EngineContext, 'monotonicClock' | 'timeouts'>,
  migration: MigrationState,
  { transientError, unconfirmed, locations = {} }: RuntimeState,
): WarningContent | undefined {
  if (transientError === undefined) return undefined;
  const { since, failure, isStorageFailure } = transientError;
  const value = failure.message ?? '';
  const { stallAfterMs, warnAfterMs } = engine.timeouts;
  if (isStorageFailure)
    return hasElapsed(engine, since, stallAfterMs) ? { kind: 'storage-failed', detail: value } : undefined;
  // An unexpected observation must be confirmed before users are warned.
  if (unconfirmed !== undefined || !hasElapsed(engine, since, warnAfterMs)) return undefined;
  const isUnmanaged = hasUnmanagedCluster(migration) && !Object.values(locations).includes('target');
  return { kind: isUnmanaged ? 'unmanaged' : 'ocp-unreachable', detail: value };
}

function findSlowSubtaskWarning(
  engine: Pick<EngineContext, 'monotonicClock'>,
  { task, runningSubtask }: RuntimeState,
): WarningContent | undefined {
  const subtask = findCurrentSubtask(task);
  if (subtask === undefined || runningSubtask === undefined) return undefined;
  const timeoutMs = (subtask.timeoutSeconds ?? DEFAULT_SUBTASK_TIMEOUT_S) * 1_000;
  if (!hasElapsed(engine, runningSubtask.since, timeoutMs)) return undefined;
  return { kind: 'slow-subtask', detail: formatSubtask(subtask) };
}

/** Returns the first subtask that has not succeeded, if any. */
export function findCurrentSubtask(task: Task | undefined): Subtask | undefined {
  return task?.subtasks.find(({ status }) => status !== 'SUCCESSFUL');
}

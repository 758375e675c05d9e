/** What became of a request's takeovers. `history.stall` cannot tell, because any later stall replaces it. */

import type { FailedTakeover } from '../cluster/warning.ts';
import type { MigrationEvent, RequestSpec, StoredMigrationEvent } from '../events/events.ts';
import type { FailedSubtask, Failure } from '../failure/failure.ts';
import type { Migration } from '../migration/migration.ts';

type TakeoverChange =
  /**
   * `started` includes a retry, and tells a task's new failure from a repeated report. `seen` means that the OCP was
   * found to manage the cluster.
   */
  | { readonly kind: 'started' | 'succeeded' | 'seen' }
  | {
      readonly kind: 'failed';
      readonly stage: FailedTakeover['stage'];
      readonly failure: Failure | undefined;
      readonly subtasks?: readonly FailedSubtask[] | undefined;
    };

/** One fact about the takeover of the cluster with this key. `at` is ISO 8601. */
export type TakeoverLogEntry = TakeoverChange & Pick<FailedTakeover, 'ocp' | 'cluster' | 'at'>;

/**
 * Returns a request's `takeoverLog` after an event.
 *
 * @param before The event's migration, before the event.
 */
export function foldTakeoverLog(
  { spec, takeoverLog }: { readonly spec: RequestSpec; readonly takeoverLog: readonly TakeoverLogEntry[] },
  before: Migration,
  event: StoredMigrationEvent,
): readonly TakeoverLogEntry[] {
  const ocp = before.destination === 'source' ? spec.source : spec.target;
  const cluster = findArrivingCluster(before);
  const change = toChange(before, event);
  if (ocp === undefined || cluster === undefined || change === undefined) return takeoverLog;

  // A failed task is reported again after an outage, although it has not run again.
  const previous = takeoverLog.findLast((entry) => entry.cluster === cluster);
  const isRepeated = change.kind === 'failed' && change.stage === 'task' && previous?.kind === 'failed';
  return isRepeated ? takeoverLog : [...takeoverLog, { ...change, ocp, cluster, at: event.at }];
}

/** Finds the cluster whose takeover by the destination is open or due. A takeover that is being undone is neither. */
function findArrivingCluster({
  operation: { intent },
  destination,
  clusters,
  knownLocations,
}: Migration): string | undefined {
  if (intent !== undefined) {
    return intent.kind === 'takeover' && intent.role === destination ? intent.cluster : undefined;
  }

  // A precheck comes before the intent. The takeovers follow all move-outs, in reverse order.
  const isMovingOut = destination !== 'source' && Object.values(knownLocations).includes('source');
  return isMovingOut ? undefined : clusters.findLast((key) => knownLocations[key] === 'none');
}

function toChange({ stallReason }: Migration, event: MigrationEvent): TakeoverChange | undefined {
  const { type } = event;
  const isRetry =
    type === 'task-recovery-sent' || (type === 'stall-cleared' && stallReason === 'task-failed');
  if (type === 'operation-accepted' || isRetry) return { kind: 'started' };
  if (type === 'operation-succeeded') return { kind: 'succeeded' };

  if (type === 'operation-rejected' || (type === 'stalled' && event.reason === 'rejected')) {
    return { kind: 'failed', stage: 'refusal', failure: event.failure };
  }
  if (type !== 'stalled' || event.reason !== 'task-failed') return undefined;

  // A refused retry repeats the stall with the failure of that call. Unlike a task's own failure, it names its OCP.
  if (event.failure?.ocp !== undefined) return undefined;
  return { kind: 'failed', stage: 'task', failure: event.failure, subtasks: event.task?.subtasks };
}

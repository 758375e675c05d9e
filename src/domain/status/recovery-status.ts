/** The facts that an operator needs before choosing a recovery action. */
import { listSkippableSubtasks } from '../actions/recovery.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import { listUnreadScopes } from '../follow-up/cluster-record.ts';
import type { FailedSubtask } from '../migration/failure.ts';
import type { Operation } from '../request/events.ts';
import { findActiveMigration, getOcpName, type MigrationRequest } from '../request/request.ts';
import type { RequestObservations } from './observations.ts';

/** What the recovery actions would act on in the active migration. */
export interface RecoveryStatus {
  /** The open move-out or takeover. `ocp` is the OCP's name, and `taskId` is set while it has a task. */
  readonly operation?:
    | { readonly kind: Operation['kind']; readonly ocp: string; readonly taskId?: number | undefined }
    | undefined;
  /** Whether an operator has chosen to return the clusters to the source. */
  readonly isReturning: boolean;
  /** Whether a takeover may have reached an OCP, so that only its response shows that it lacks the clusters. */
  readonly mayBeTakenOver: boolean;
  readonly skippableSubtasks: readonly FailedSubtask[];
  /** The names of the hosts that the migration last stalled on. */
  readonly undeletedHosts: readonly string[];
  /** The backup strategies that Moveout could not read before the move-out, and therefore cannot recreate. */
  readonly unsavedBackups: readonly {
    readonly name: string;
    readonly obClusterId: number;
    readonly scope: string;
  }[];
}

/** Derives the recovery facts of the active migration; `undefined` if there is none. */
export function deriveRecoveryStatus(
  request: MigrationRequest,
  { trackedClusters = [] }: RequestObservations,
): RecoveryStatus | undefined {
  const migration = findActiveMigration(request);
  if (migration === undefined) return undefined;
  const { operation, destination, history, sightings = [] } = migration;
  const unsavedBackups = trackedClusters
    .filter(({ cluster }) => cluster.request === request.id && cluster.isMigrating)
    .filter(({ cluster }) => migration.clusters.includes(getClusterKey(cluster)))
    .flatMap(({ cluster: { name, obClusterId, strategies } }) =>
      listUnreadScopes(strategies).map((scope) => ({ name, obClusterId, scope })),
    );
  const facts = {
    unsavedBackups,
    isReturning: destination === 'source',
    mayBeTakenOver:
      (operation.kind !== 'none' && operation.intent.kind === 'takeover') ||
      history.isTakeoverUnconfirmed === true ||
      sightings.length > 0,
    skippableSubtasks: listSkippableSubtasks(migration),
    undeletedHosts: history.stall?.hosts ?? [],
  };
  if (operation.kind === 'none') return facts;
  const { kind, ocp: role } = operation.intent;
  const taskId = operation.kind === 'task' ? operation.id : undefined;
  return { ...facts, operation: { kind, ocp: getOcpName(request.spec, role), taskId } };
}

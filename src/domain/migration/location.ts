/** Derives where a migration's clusters are from what the OCPs report, and whether that is unexpected. */

import type {
  ClusterLocation,
  ClusterLocations,
  OcpRole,
  Operation,
  RequestSpec,
  Sighting,
} from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import type { HostObservation } from '../hosts/deletion.ts';
import { isPending, leadsToDestination, type MigrationState } from './migration.ts';

/** An OCP task that moves out or takes over one of the migration's clusters. */
export interface ObservedTask {
  readonly id: number;
  readonly clusterId?: number | undefined;
  readonly intent: Operation;
  readonly kind: 'running' | 'rolling-back' | 'failed' | 'succeeded' | 'rolled-back';
  /** The task could not be read, so its state was inferred from the cluster list. */
  readonly isInferred?: true;
}

/** What the OCPs currently report about a migration's clusters. */
export interface Observation {
  readonly locations: ClusterLocations;
  /** The task of the open operation or, if there is none, another task on one of the clusters. */
  readonly task?: ObservedTask | undefined;
  /**
   * Whether the OCP of the open operation lists its cluster; `undefined` if that is unknown. After a
   * takeover, the cluster counts only once its status is stable.
   */
  readonly isListed?: boolean | undefined;
  /** Set if an OCP is still working on a cluster that it has just taken over. It has the cluster's status. */
  readonly busyState?: Failure | undefined;
  /** Why a location or the task is unknown. */
  readonly explanation?: Failure | undefined;
  /** An OCP outside the request that manages one of the clusters. */
  readonly thirdOcp?: Sighting | undefined;
  /** What an aborted task has left behind. */
  readonly leftover?: Failure | undefined;
  /** Whether the migration has been held up for so long that a cause that may pass stalls it. */
  readonly hasDelayLasted?: boolean;
  /** Whether the source lists all of the clusters. */
  readonly areAllInSource?: boolean | undefined;
  /** Read while clusters that have moved out are waiting for their hosts to be deleted. */
  readonly hosts?: HostObservation | undefined;
}

/** Whether the cluster list shows an operation's result: listed after a takeover, gone after a move-out. */
export function isOperationDone({ kind }: Operation, { isListed }: Pick<Observation, 'isListed'>): boolean {
  return isListed === (kind === 'takeover');
}

/**
 * Whether a migration may end as `not-migrated`. The source must confirm that it has all clusters, because
 * someone may have moved one out in its console.
 */
export function canEndUnmigrated(
  migration: MigrationState,
  { areAllInSource }: Pick<Observation, 'areAllInSource'>,
): boolean {
  return isPending(migration) && areAllInSource === true;
}

/**
 * Whether the migration needs a response from an OCP.
 *
 * An OCP that has released the clusters may already be decommissioned. If it is seen with one again, `sightings.ts`
 * makes the takeover wait for it.
 */
export function isOcpRequired(
  { destination, knownLocations, operation, stallReason }: MigrationState,
  ocp: OcpRole,
): boolean {
  return (
    stallReason === 'managed-twice' ||
    destination === ocp ||
    operation.intent?.ocp === ocp ||
    Object.values(knownLocations).includes(ocp)
  );
}

/**
 * Derives a cluster's location from which OCPs list it.
 *
 * @param presence Whether each OCP lists the cluster, or `undefined` if that is unknown. `other` stands for
 * any configured OCP outside the request.
 */
export function resolveLocation(
  migration: MigrationState,
  cluster: string,
  presence: Readonly<Record<OcpRole, boolean | undefined> & { other?: boolean }>,
): ClusterLocation {
  const { source, target, other = false } = presence;
  const isInSource = source ?? (isOcpRequired(migration, 'source') ? undefined : false);
  const isInTarget = target ?? (isOcpRequired(migration, 'target') ? undefined : false);
  if (isInSource && isInTarget) return 'both';
  // The source need not respond: someone may have migrated the cluster manually and decommissioned it.
  if (isInTarget && (isInSource === false || migration.stallReason !== 'managed-twice')) return 'target';
  // Someone may have moved the cluster out of the source or a third OCP. If an unreachable target made its location
  // unknown, nobody would be told that it may be unmanaged.
  const known = migration.knownLocations[cluster];
  const hasLeft = (known === 'source' && source === false) || (known === 'other' && !other && !source);
  if (!hasLeft && (isInSource === undefined || isInTarget === undefined)) return 'unknown';
  if (isInSource) return 'source';
  return other ? 'other' : 'none';
}

/**
 * Lists what an observation shows that the recorded operations do not explain, as opaque keys. Any of it may come from
 * a stale cluster list, so it must be debounced.
 */
export function listSurprises(
  { knownLocations, operation, clusters }: MigrationState,
  observation: Observation,
): string[] {
  const { locations, task } = observation;
  const isUnderWay =
    operation.kind === 'succeeded' || (operation.kind === 'task' && task && task.kind !== 'rolled-back');
  const activeOperation = isUnderWay ? operation.intent : undefined;
  const moves = clusters.flatMap((cluster) => {
    const location = locations[cluster] ?? 'unknown';
    const isResult =
      activeOperation?.cluster === cluster &&
      location === (activeOperation.kind === 'move-out' ? 'none' : activeOperation.ocp);
    return location === 'unknown' || location === knownLocations[cluster] || isResult
      ? []
      : `${cluster} ${location}`;
  });
  if (task?.isInferred) return [...moves, task.kind];
  const isDoneWithoutTask =
    operation.kind === 'sent' && task === undefined && isOperationDone(operation.intent, observation);
  return isDoneWithoutTask ? [...moves, 'succeeded'] : moves;
}

/**
 * Whether an OCP is expected to list a cluster. If it does not, its host list shows whether Moveout's account
 * merely lacks permission to see the cluster.
 */
export function shouldListCluster(
  { knownLocations, operation, stallReason }: MigrationState,
  cluster: string,
  ocp: OcpRole,
): boolean {
  const hasOperation = operation.intent?.cluster === cluster && operation.intent.ocp === ocp;
  // After a move-out the hosts may still name the cluster, so it would look hidden although it has left.
  if (hasOperation && operation.intent.kind === 'move-out') return false;
  if (hasOperation && operation.kind !== 'sent') return true;
  return knownLocations[cluster] === ocp || (stallReason !== undefined && ocp === 'target');
}

/**
 * Finds the task that matters to a migration without an open operation: one that has not failed, or else a
 * failed one that must be retried or rolled back first.
 */
export function findRelevantTask(
  { destination }: MigrationState,
  locations: ClusterLocations,
  tasks: readonly ObservedTask[],
): ObservedTask | undefined {
  const isObstacle = ({ intent }: ObservedTask) =>
    leadsToDestination(destination, intent) || (intent.kind === 'takeover' && destination !== 'none');
  const running = tasks.find(({ kind }) => kind !== 'failed');
  return running ?? tasks.find((task) => isObstacle(task) && !isTakenOverByOther(task.intent, locations));
}

/** Whether the operation is a takeover of a cluster that another OCP already manages. */
export function isTakenOverByOther({ kind, ocp, cluster }: Operation, locations: ClusterLocations): boolean {
  const otherLocations: readonly (ClusterLocation | undefined)[] = [
    'both',
    'other',
    ocp === 'source' ? 'target' : 'source',
  ];
  return kind === 'takeover' && otherLocations.includes(locations[cluster]);
}

/** Infers the result of an unreadable task from the cluster list; `undefined` if that is unreadable too. */
export function inferTask(
  id: number,
  intent: Operation,
  isListed: boolean | undefined,
): ObservedTask | undefined {
  if (isListed === undefined) return undefined;
  return {
    id,
    intent,
    kind: isOperationDone(intent, { isListed }) ? 'succeeded' : 'rolled-back',
    isInferred: true,
  };
}

/** Where a migration's outcome leaves its clusters. A handoff says nothing about that. */
export const LOCATION_BY_OUTCOME = {
  migrated: 'target',
  'moved-out': 'none',
  'rolled-back': 'source',
  'not-migrated': 'source',
} as const;

/** Names the OCPs of a request that manage a cluster at this location. */
export function listOcpsAt({ source, target }: RequestSpec, location: ClusterLocation | undefined): string[] {
  const sources = location === 'source' || location === 'both' ? [source] : [];
  return target !== undefined && (location === 'target' || location === 'both')
    ? [...sources, target]
    : sources;
}

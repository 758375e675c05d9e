import { differenceWith, isEqual, partition } from 'es-toolkit';
import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { ClusterLocation, ClusterLocations, MigrationEvent, Sighting } from '../events/events.ts';
import { type Migration, mayHaveLeftSource } from '../migration/migration.ts';
import { hasEmptyList, isManaging } from '../observation/presence.ts';
import { isSightingUnresolved, type PresenceReport, updateSightings } from '../observation/sightings.ts';
import type { DetailedObservation, ObservationResult } from './detailed-observation.ts';
import type { MigrationMemory } from './memory.ts';
import {
  explainDoubts,
  findBusyState,
  findLeftover,
  getDatabaseStates,
  isOperationClusterListed,
  listMissingClusters,
  listReturns,
  resolveReports,
} from './reports.ts';
import type { StepContext } from './step-context.ts';
import { findConsoleTask, hasCompetingTask, selectTask, toListedTask } from './tasks.ts';

/** Combines the OCPs' reports into an observation that has not been debounced yet. */
export function locateClusters(context: StepContext, reports: readonly PresenceReport[]): ObservationResult {
  const { migration, memory, monotonicMs } = context;
  const [sourceAndTarget, thirdOcpReports] = partition(reports, ({ role }) => role !== undefined);

  const { sightings, contested, events: sightingEvents } = trackSightings(context, reports);
  const locations = resolveLocations(migration, reports, contested);
  const { inconclusiveOcps, explanation } = explainDoubts(migration, reports, contested);

  const managedElsewhere = thirdOcpReports.filter(({ presence }) => isManaging(presence));
  const [firstElsewhere] = managedElsewhere;
  const tasks = sourceAndTarget.map(toListedTask).filter((task) => task !== undefined);
  const sourceReports = reports.filter(({ role }) => role === 'source');
  const observation: DetailedObservation = {
    reports,
    locations,
    inconclusiveOcps,
    explanation,
    task: selectTask(migration, locations, tasks),
    isListed: isOperationClusterListed(migration, sourceAndTarget),
    busyState: findBusyState(migration, sourceAndTarget),
    areAllInSource: sourceReports.every(({ presence }) => isManaging(presence)),
    thirdOcp: firstElsewhere && { ocp: firstElsewhere.ocp, cluster: firstElsewhere.key },
    leftover: findLeftover(sourceAndTarget),
    // A cluster may be about to move, so users' actions are denied.
    isUnconfirmed: hasCompetingTask(migration, tasks),
    unstoredEvents: [...sightingEvents, ...listReturns(migration, sourceAndTarget)],
  };

  const memoryChanges: MigrationMemory = {
    sightings,
    inconclusiveOcps,
    missingClusters: listMissingClusters(migration, sourceAndTarget),
    thirdOcps: Object.fromEntries(managedElsewhere.map(({ key, ocp }) => [key, ocp])),
    // A cluster that reports no stable status now keeps its last one.
    databaseStates: { ...memory.databaseStates, ...getDatabaseStates(sourceAndTarget) },
    consoleTask: findConsoleTask(migration, sourceAndTarget),
    locatedAt: monotonicMs,
  };
  return { observation, memory: memoryChanges };
}

/**
 * Lists the clusters to look for in third OCPs.
 *
 * @param reports Those of the source and the target.
 */
export function listSoughtClusters(
  { request, migration, isForAction }: StepContext,
  reports: readonly PresenceReport[],
): readonly ClusterSpec[] {
  // Normally, a cluster that the source or the target has is not sought elsewhere. But an operator must know of a
  // second manager, so every OCP is asked before a user's action, and while a migration in progress is stalled. And a
  // third OCP that an operator has continued without may come back with a cluster, even if the target has it by then.
  const isStalled = mayHaveLeftSource(migration) && migration.stallReason !== undefined;
  const { source, target } = request.spec;
  const isThirdOcpDoubted = migration.history.doubtedOcps?.some(
    (ocpName) => ocpName !== source && ocpName !== target,
  );
  if (isForAction || isStalled || isThirdOcpDoubted) return migration.clusterSpecs;

  // Otherwise, only those that may be in neither the source nor the target are sought. An unknown location counts only
  // once the migration is in progress. Before that, it is just an outage of one of the two.
  return migration.clusterSpecs.filter((clusterSpec) => {
    const location = resolveReports(migration, reports, getClusterKey(clusterSpec));
    return location === 'none' || (location === 'unknown' && mayHaveLeftSource(migration));
  });
}

/**
 * Returns each cluster's location. One that no OCP lists is `unknown` instead of `none` while an OCP that was seen with
 * it may still have it.
 */
function resolveLocations(
  migration: Migration,
  reports: readonly PresenceReport[],
  contested: readonly PresenceReport[],
): ClusterLocations {
  // An empty list normally casts doubt, because that OCP may be restarting. But if someone has moved a third OCP's last
  // cluster out, the doubt would hide that the cluster is unmanaged, so the list is believed until the move is
  // recorded. From then on, the sighting holds up a takeover again.
  const doubts = contested.filter(({ key, presence }) => {
    const isRecordedAsUnmanaged = migration.knownLocations[key] === 'none';
    return isRecordedAsUnmanaged || !hasEmptyList(presence);
  });

  function locate(key: string): ClusterLocation {
    const location = resolveReports(migration, reports, key);
    const isDoubted = doubts.some((report) => report.key === key);
    return location === 'none' && isDoubted ? 'unknown' : location;
  }
  return Object.fromEntries(migration.clusters.map((key) => [key, locate(key)]));
}

interface TrackedSightings {
  readonly sightings: readonly Sighting[];
  /** The events that store the sightings and what follows from them; empty if they are stored already. */
  readonly events: readonly MigrationEvent[];
  /** The reports of the OCPs that were seen with a cluster, and have not been seen without it since. */
  readonly contested: readonly PresenceReport[];
}

/** Updates the sightings, which say which OCPs must be seen without a cluster before its takeover. */
export function trackSightings(context: StepContext, reports: readonly PresenceReport[]): TrackedSightings {
  const { migration, memory } = context;

  // The memory takes precedence over the events, because it may have a sighting that could not be stored yet.
  const storedSightings = migration.sightings ?? [];
  let sightings = memory.sightings ?? storedSightings;
  for (const report of reports) sightings = updateSightings(migration, sightings, report);

  const events: MigrationEvent[] = [];
  if (!isEqual(sightings, storedSightings)) events.push({ type: 'sightings-changed', sightings });

  const clustersToRecheck = listClustersToRecheck(context, sightings);
  if (clustersToRecheck.length > 0) events.push({ type: 'hosts-reappeared', clusters: clustersToRecheck });

  const contested = reports.filter((report) => isSightingUnresolved(migration, sightings, report));
  return { sightings, events, contested };
}

/**
 * Lists the clusters whose hosts were seen gone, but must be seen gone again because the source has had the cluster
 * back. A takeover adds the hosts to the source again, and a move-out in the console may leave them there.
 *
 * A cluster is listed when a read ends its sighting in the source. Until then, the sighting holds the takeover up
 * anyway. An operator who continues without the source drops the sighting instead, and need not wait for its host list
 * either.
 *
 * @param sightings The sightings after the latest reads.
 */
function listClustersToRecheck(
  { request, migration }: StepContext,
  sightings: readonly Sighting[],
): string[] {
  const endedSightings = differenceWith(migration.sightings ?? [], sightings, isEqual);
  return endedSightings
    .filter(({ ocp }) => ocp === request.spec.source)
    .map(({ cluster }) => cluster)
    .filter((key) => migration.hostDeletion.cleared[key] === 'confirmed');
}

/** Derives the status of each cluster: its phase, the state of its database, and who manages it. */
import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import { isSameCluster } from '../cluster/identity.ts';
import { hasLeftDuring, isMetadataCluster } from '../follow-up/cluster-record.ts';
import { LOCATION_BY_OUTCOME } from '../migration/location.ts';
import type { Migration } from '../migration/migration.ts';
import { hasEndedByAbort, hasSucceeded, mayHaveLeftSource } from '../migration/migration.ts';
import type { ClusterLocation, RequestSpec } from '../request/events.ts';
import type { MigrationRequest } from '../request/request.ts';
import type { ClusterFollowUps } from './follow-up-status.ts';
import type { MigrationObservation, RequestObservations } from './observations.ts';
import { describeLastStall } from './problem.ts';
import type { ClusterPhase, ClusterStatus, DatabaseStatus, ExternalChange, Management } from './status.ts';

/** Everything that is known about one cluster of a request. */
interface ClusterEvidence {
  readonly request: MigrationRequest;
  readonly migration: Migration;
  readonly key: string;
  readonly observation: MigrationObservation;
  /** Its tracked record. Set only after its migration has ended, and not while another one is moving it. */
  readonly tracked: ClusterFollowUps | undefined;
}

export function listClusterStatuses(
  request: MigrationRequest,
  { migrations: observations = [], trackedClusters = [] }: RequestObservations,
): ClusterStatus[] {
  return request.migrations.flatMap((migration, migrationIndex) =>
    migration.clusterSpecs.toReversed().map((clusterSpec): ClusterStatus => {
      const { outcome, history } = migration;
      const key = getClusterKey(clusterSpec);
      const tracked = outcome === undefined ? undefined : findTracked(trackedClusters, clusterSpec);
      const observation = addStalledOcp(
        request.spec,
        migration,
        migrationIndex,
        observations[migrationIndex],
      );
      const evidence = { request, migration, key, observation, tracked };
      const successor = findSuccessor(request, trackedClusters, clusterSpec);
      const management: Management = outcome && successor ? { kind: 'unknown' } : deriveManagement(evidence);
      const hasFailed = history.endedAt !== undefined && !hasSucceeded(migration);
      return {
        key,
        label: getClusterLabel(request.spec, clusterSpec),
        migrationIndex,
        phase: deriveClusterPhase(migration, key),
        database: deriveDatabaseStatus(evidence, clusterSpec, management),
        management,
        startedAt: history.startedAt,
        movedOutAt: history.movedOutAt,
        managedAgainAt: findManagedAgainTime(evidence),
        endedAt: history.endedAt,
        handedOffBy: outcome === 'handed-off' ? history.by : undefined,
        reason: history.reason,
        lastProblem: hasFailed ? describeLastStall(request.spec, migration, migrationIndex) : undefined,
        externalChange: (outcome && successor) ?? findExternalChange(evidence),
      };
    }),
  );
}

/** The fields that identify a cluster to users. */
export type NamedCluster = Pick<ClusterSpec, 'name' | 'obClusterId'>;

/** Returns a cluster's bare name if it is unique among several clusters of a request, and otherwise its key. */
export function getClusterLabel(
  spec: {
    readonly migrations: readonly (readonly NamedCluster[])[];
    readonly excluded: readonly NamedCluster[];
  },
  cluster: NamedCluster,
): string {
  const clusters = spec.excluded.concat(...spec.migrations);
  const isUnique = clusters.length > 1 && clusters.filter(({ name }) => name === cluster.name).length === 1;
  return isUnique ? cluster.name : getClusterKey(cluster);
}

/** Lists the clusters that a new request could migrate. One that stores its OCP's own data can never move out. */
export function listRequestableClusters(
  spec: RequestSpec,
  clusters: readonly ClusterStatus[],
  { trackedClusters = [] }: RequestObservations,
): Pick<ClusterStatus, 'key' | 'label'>[] {
  const remainingKeys = clusters
    .filter(({ phase }) => phase === 'not-migrated' || phase === 'rolled-back')
    .filter(({ externalChange }) => externalChange === undefined || externalChange.kind === 'unconfirmed')
    .map(({ key }) => key);
  const remaining = spec.migrations
    .flat()
    .filter((cluster) => remainingKeys.includes(getClusterKey(cluster)));
  const records = trackedClusters.map(({ cluster }) => cluster);
  return [...remaining, ...spec.excluded.filter(({ reason }) => reason.cause?.code !== 'not-listed')]
    .filter((cluster) => !isMetadataCluster(records, { ...cluster, ocp: spec.source }))
    .map((cluster) => ({ key: getClusterKey(cluster), label: getClusterLabel(spec, cluster) }));
}

/** After a restart, the OCP that a migration is stalled on counts as unreachable until it is observed again. */
function addStalledOcp(
  spec: RequestSpec,
  migration: Migration,
  migrationIndex: number,
  observation: MigrationObservation = {},
): MigrationObservation {
  if (observation.locations !== undefined || migration.stallReason === undefined) return observation;
  const stall = describeLastStall(spec, migration, migrationIndex);
  const isOutage = stall?.code === 'ocp-unreachable' || stall?.code === 'ocp-inconclusive';
  if (!isOutage || stall.state !== 'stalled') return observation;
  return { ...observation, inconclusiveOcps: observation.inconclusiveOcps ?? [stall.ocp] };
}

/** Finds another request that is moving a cluster of an open request, which then no longer knows where it is. */
function findSuccessor(
  { id, endedAt }: MigrationRequest,
  all: readonly ClusterFollowUps[],
  clusterSpec: ClusterSpec,
): ExternalChange | undefined {
  const entry = all.find(
    ({ cluster }) => cluster.isMigrating && cluster.request !== id && isSameCluster(clusterSpec, cluster),
  );
  return entry && endedAt === undefined
    ? { kind: 'later-request', requestId: entry.cluster.request }
    : undefined;
}

function findTracked(
  all: readonly ClusterFollowUps[],
  clusterSpec: ClusterSpec,
): ClusterFollowUps | undefined {
  return all.find(({ cluster }) => !cluster.isMigrating && isSameCluster(clusterSpec, cluster) === true);
}

function deriveClusterPhase(migration: Migration, key: string): ClusterPhase {
  const { outcome, stallReason, destination, knownLocations, history } = migration;
  if (hasEndedByAbort(migration) && !history.departed.includes(key)) return 'not-migrated';
  if (outcome !== undefined) return outcome;
  if (!mayHaveLeftSource(migration)) return stallReason === undefined ? 'queued' : 'blocked';
  if (stallReason !== undefined) return 'stalled';
  if (destination === 'source') return 'rolling-back';
  return knownLocations[key] === 'source' || destination === 'none' ? 'moving-out' : 'taking-over';
}

/** The newest evidence wins: the check after the end, then the last observation, then Moveout's own operations. */
function deriveManagement(evidence: ClusterEvidence): Management {
  const { request, migration, key, observation, tracked } = evidence;
  const checked = tracked && deriveCheckedManagement(tracked);
  if (checked !== undefined) return checked;
  const location = locateCluster(evidence);
  if (location === 'unknown') return { kind: 'unknown' };
  const thirdOcp = observation.thirdOcps?.[key];
  if (location === 'other' || (location === 'none' && thirdOcp !== undefined))
    return { kind: 'elsewhere', ocp: thirdOcp };
  if (location !== 'none') return { kind: 'managed', ocps: listOcpsByLocation(request.spec, location) };
  // An OCP that was seen with the cluster may still have it. Once the move-out is recorded, a stall says so instead.
  const isInDoubt =
    migration.knownLocations[key] === 'source' &&
    migration.sightings?.some(
      ({ ocp, cluster }) => cluster === key && observation.inconclusiveOcps?.includes(ocp),
    );
  return isInDoubt ? { kind: 'unknown' } : { kind: 'unmanaged', since: getUnmanagedSince(migration) };
}

function listOcpsByLocation(
  { source, target }: RequestSpec,
  location: 'source' | 'target' | 'both',
): string[] {
  const targets = target === undefined ? [] : [target];
  return { source: [source], target: targets, both: [source, ...targets] }[location];
}

function deriveCheckedManagement({ cluster, followUps, ocp }: ClusterFollowUps): Management | undefined {
  const [followUp] = followUps;
  if (followUp?.kind === 'managed-twice') return { kind: 'managed', ocps: followUp.ocps };
  if (followUp?.kind === 'unmanaged') return { kind: 'unmanaged', since: cluster.leftAt };
  if (followUp?.kind === 'location-unknown') return { kind: 'unknown' };
  if (ocp !== undefined) return { kind: 'managed', ocps: [ocp] };
  const { externalOcp } = cluster;
  if (externalOcp !== undefined)
    return { kind: 'elsewhere', ocp: externalOcp.ocp, reportedBy: externalOcp.by };
  // A resolved cluster raises no follow-up when it leaves its OCP, but it is no longer known to be managed.
  return Object.values(cluster.locations).includes(false) ? { kind: 'unknown' } : undefined;
}

function locateCluster({ request, migration, key, observation }: ClusterEvidence): ClusterLocation {
  const { outcome, operation, history, knownLocations, stallReason } = migration;
  // Nothing observes a migration after its end, so its outcome is newer than its last observation.
  if (outcome !== undefined && outcome !== 'handed-off') return LOCATION_BY_OUTCOME[outcome];
  const observed = observation.locations?.[key] ?? 'unknown';
  if (observed !== 'unknown') return confirmLocation(request.spec, observed, observation);
  if (stallReason === 'managed-twice')
    return confirmLocation(request.spec, history.stall?.locations?.[key] ?? 'both', observation);
  if (operation.kind !== 'none' && operation.intent.cluster === key) {
    const { kind, ocp } = operation.intent;
    // The task's success counts even if its event could not be stored.
    const { task } = observation;
    const isDone =
      operation.kind === 'succeeded' ||
      (operation.kind === 'task' && task?.id === operation.id && task.state === 'succeeded');
    const isReleased = isDone || history.stall?.task?.isGone === true;
    if (kind === 'move-out' && isReleased) return 'none';
    if (kind === 'move-out' && operation.kind === 'sent') return 'unknown';
    if (isDone) return confirmLocation(request.spec, ocp, observation);
  }
  if (observation.missingClusters?.includes(key)) return 'unknown';
  return confirmLocation(request.spec, knownLocations[key] ?? 'unknown', observation);
}

/** A location in an OCP no longer counts once that OCP fails to confirm it. */
function confirmLocation(
  spec: RequestSpec,
  location: ClusterLocation,
  { inconclusiveOcps = [] }: MigrationObservation,
): ClusterLocation {
  if (location !== 'source' && location !== 'target' && location !== 'both') return location;
  return listOcpsByLocation(spec, location).some((ocp) => inconclusiveOcps.includes(ocp))
    ? 'unknown'
    : location;
}

function deriveDatabaseStatus(
  { request, migration, key, observation }: ClusterEvidence,
  clusterSpec: ClusterSpec,
  management: Management,
): DatabaseStatus {
  const { history, stallReason, outcome } = migration;
  const state = observation.databaseStates?.[key] ?? history.statuses[key] ?? clusterSpec.status;
  if (management.kind === 'managed') return { state };
  // If Moveout did not move the cluster out, someone may have deleted it.
  const wasRemoved = stallReason === 'moved-externally' || outcome === 'not-migrated';
  if (management.kind === 'unmanaged' && history.movedOutAt === undefined && wasRemoved)
    return { state: undefined };
  return { state, asOf: history.movedOutAt ?? history.startedAt ?? request.requestedAt };
}

function findExternalChange({ request, migration, tracked }: ClusterEvidence): ExternalChange | undefined {
  if (tracked === undefined) return undefined;
  const { cluster, ocp, isUnconfirmed } = tracked;
  const { source, target } = request.spec;
  if (cluster.request !== request.id) {
    // A later request counts only if it has actually moved the cluster out.
    const hasMoved = cluster.locations[cluster.source] === false;
    return hasMoved ? { kind: 'later-request', requestId: cluster.request } : undefined;
  }
  if (migration.outcome === 'migrated' && target !== undefined && cluster.locations[target] === false)
    return { kind: 'moved-in-console' };
  if (migration.outcome !== 'not-migrated') return undefined;
  if (hasLeftDuring(request, cluster) && ocp !== source) return { kind: 'moved-in-console' };
  return isUnconfirmed ? { kind: 'unconfirmed' } : undefined;
}

/** A takeover that Moveout sees opens a credential import. Any other is known only if a user reports it. */
function findManagedAgainTime({ request, key, tracked }: ClusterEvidence): string | undefined {
  const { imports, externalOcp } = tracked?.cluster ?? {};
  const report = request.decisions.findLast(
    ({ action, clusters }) => action === 'mark-taken-over' && clusters.includes(key),
  );
  return imports?.find(({ requestId }) => requestId === request.id)?.openedAt ?? (externalOcp && report?.at);
}

/** Until the source's list confirms a move-out, its task or a stall shows when the cluster left. */
function getUnmanagedSince({ operation, history }: Migration): string | undefined {
  return history.movedOutAt ?? (operation.kind === 'succeeded' ? history.progressAt : history.stall?.at);
}

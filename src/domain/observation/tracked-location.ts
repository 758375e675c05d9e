/** Locates a tracked cluster, whose migration may have ended long ago. */

import type { ClusterSummary, OcpListing } from '../cluster/cluster.ts';
import { getClusterKey, hasStableStatus, listManagedClusters } from '../cluster/cluster.ts';
import type { TrackedCluster } from '../follow-up/cluster-record.ts';
import type { ObservedCluster } from '../follow-up/follow-up.ts';
import type { Presence } from './presence.ts';
import {
  classifyPresence,
  hasEmptyList,
  isManaging,
  isUnresponsive,
  mayHaveCluster,
  readListing,
} from './presence.ts';
import type { ReadSource, Snapshot } from './snapshot.ts';
import { readEach } from './snapshot.ts';

/** Where the OCPs report a tracked cluster. */
export interface TrackedLocation extends Pick<ObservedCluster, 'isCertain' | 'isBusy' | 'neighbors'> {
  /** The record's locations, updated with what each OCP has confirmed. */
  readonly locations: TrackedCluster['locations'];
  readonly ocps: readonly string[];
  /** The cluster's record, if exactly one OCP manages it. */
  readonly record?: ClusterSummary | undefined;
  /** Whether an OCP that should have the cluster lists none at all. */
  readonly isListEmpty: boolean;
}

/** Returns where a cluster is; `undefined` if no OCP was seen to manage it and some are inconclusive. */
export function locateTrackedCluster(
  snapshot: Snapshot,
  ocps: readonly ReadSource[],
  tracked: TrackedCluster,
): TrackedLocation | undefined {
  const reports = readEach(ocps, (source) => {
    const presence = classifyTrackedCluster(snapshot, source, tracked);
    return { ocp: source.ocp, presence, isManaged: interpret(presence, tracked.locations[source.ocp]) };
  });
  const managing = reports.filter(({ isManaged }) => isManaged);
  // An OCP that has been removed from the settings may still manage the cluster.
  const wasRead = (name: string) => !tracked.locations[name] || ocps.some(({ ocp }) => ocp === name);
  const isCertain =
    reports.every(({ isManaged }) => isManaged !== undefined) &&
    Object.keys(tracked.locations).every(wasRead);
  if (managing.length === 0 && !isCertain) return undefined;
  const confirmed = reports.flatMap(({ ocp, isManaged }) =>
    isManaged === undefined ? [] : [[ocp, isManaged] as const],
  );
  const record = managing.length === 1 ? managing[0]?.presence.record : undefined;
  const source = ocps.find(({ ocp }) => ocp === tracked.source && ocp !== record?.ocp);
  return {
    locations: { ...tracked.locations, ...Object.fromEntries(confirmed) },
    ocps: managing.map(({ ocp }) => ocp),
    isCertain,
    isListEmpty: reports.some(({ ocp, presence }) => tracked.locations[ocp] && hasEmptyList(presence)),
    record,
    isBusy: record !== undefined && !hasStableStatus(record),
    neighbors: record && source && listNeighbors(tracked, readListing(snapshot, source)),
  };
}

/** Whether an OCP that is on record as managing a cluster has just responded without confirming that. */
export function isLocationOutdated(
  snapshot: Snapshot,
  ocps: readonly ReadSource[],
  tracked: TrackedCluster,
): boolean {
  if (tracked.isMigrating) return false;
  const managers = ocps.filter(({ ocp }) => tracked.locations[ocp]);
  return readEach(managers, (source) => classifyTrackedCluster(snapshot, source, tracked)).some(
    (presence) => !isManaging(presence) && !isUnresponsive(presence),
  );
}

function classifyTrackedCluster(snapshot: Snapshot, source: ReadSource, tracked: TrackedCluster): Presence {
  const isHere = tracked.locations[source.ocp] === true;
  const otherwise = source.ocp === tracked.source ? 'released' : 'elsewhere';
  return classifyPresence(snapshot, source, tracked, {
    location: isHere ? 'here' : otherwise,
  });
}

function interpret(presence: Presence, wasManaging: boolean | undefined): boolean | undefined {
  // Nothing is sent on this basis, so empty lists are believed once they have lasted.
  if (hasEmptyList(presence)) return false;
  // An OCP that was seen without the cluster may have been decommissioned since.
  if (wasManaging === false && isUnresponsive(presence) && !mayHaveCluster(presence)) return false;
  return isManaging(presence);
}

function listNeighbors(tracked: TrackedCluster, source: OcpListing): readonly string[] {
  return listManagedClusters([source])
    .filter(({ addresses }) => addresses.some((address) => tracked.addresses.includes(address)))
    .map(getClusterKey)
    .filter((key) => key !== getClusterKey(tracked));
}

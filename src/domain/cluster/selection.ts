/** "All 39 that can go": the clusters of an OCP that one request can move, and their order. */

import { naturalCollator } from '../../lib/text.ts';
import { isMetadataCluster, type TrackedCluster } from '../follow-up/cluster-record.ts';
import type { OcpResources } from '../follow-up/decommission.ts';
import { listLockKeys, toLockKey } from '../request/cluster-locks.ts';
import type { MigrationRequest } from '../request/request.ts';
import { type ClusterSummary, getClusterKey, hasStableStatus, isMovedOut } from './cluster.ts';

export const MAX_CLUSTERS_PER_REQUEST = 50;

type ClusterGroups = ReturnType<typeof groupWithStandbys>;

/** The parts of a request: each chosen cluster behind its standbys among `listed`. */
export function groupWithStandbys(chosen: readonly ClusterSummary[], listed: readonly ClusterSummary[]) {
  const standbysOf = ({ type, standbys }: ClusterSummary) => {
    const keys = type === 'STANDBY' ? [] : standbys.map(getClusterKey);
    // After a failover two may name each other.
    return listed.filter((one) => keys.includes(getClusterKey(one)) && one.type !== 'PRIMARY');
  };
  const along = chosen.flatMap(standbysOf);
  return chosen.filter((one) => !along.includes(one)).map((one) => [...standbysOf(one), one]);
}

/** Whether a cluster can go, as far as its OCP's list and our records tell. */
function canMigrate(cluster: ClusterSummary, records: readonly TrackedCluster[]): boolean {
  return hasStableStatus(cluster) && !isMetadataCluster(records, cluster);
}

/** The parts that can go, and those with a cluster that cannot. Clusters of open requests are in neither. */
export function partitionByEligibility(
  listed: readonly ClusterSummary[],
  open: readonly Pick<MigrationRequest, 'spec'>[],
  records: readonly TrackedCluster[],
) {
  const claims = open.flatMap(({ spec }) => listLockKeys(spec));
  const here = listed.filter((one) => !isMovedOut(one) && !claims.includes(toLockKey(one, one.ocp)));
  const parts = groupWithStandbys(here, here);
  const isFree = (part: ClusterGroups[number]) => part.every((one) => canMigrate(one, records));
  return { free: parts.filter(isFree), busy: parts.filter((part) => !isFree(part)) };
}

/** The first 50 clusters: those with the fewest hosts first, and next to each other if they share a host or an OBProxy. */
export function selectFirstBatch(free: ClusterGroups, { hosts, proxies }: OcpResources): ClusterGroups {
  const carried = hosts.map(({ services }) =>
    services.flatMap(({ type, name }) => (type === 'OB_CLUSTER' ? [name] : [])),
  );
  const hostCount = (part: ClusterGroups[number]) =>
    carried.filter((keys) => containsAnyCluster(part, keys)).length;
  const sorted = free
    .map((part) => ({ part, count: hostCount(part), name: part.map(getClusterKey).at(-1) ?? '' }))
    .sort((a, b) => a.count - b.count || naturalCollator.compare(a.name, b.name))
    .map(({ part }) => [part]);
  // Hosts first, so that clusters on one host stay together within those of one OBProxy.
  const shared = [...carried, ...proxies.map(({ serves }) => serves)].filter((keys) => keys.length > 1);
  const row = shared.reduce(mergeNeighborGroups, sorted).flat();
  return row.filter((_, at) => row.slice(0, at + 1).flat().length <= MAX_CLUSTERS_PER_REQUEST);
}

const containsAnyCluster = (part: ClusterGroups[number], keys: readonly string[]) =>
  part.some((one) => keys.includes(getClusterKey(one)));

/** Joins the groups that have one of these clusters, in the place of the first group. */
function mergeNeighborGroups(groups: ClusterGroups[], keys: readonly string[]): ClusterGroups[] {
  const [first, ...others] = groups.filter((group) => group.some((part) => containsAnyCluster(part, keys)));
  return groups
    .filter((group) => !others.includes(group))
    .map((group) => (group === first ? [first, ...others].flat() : group));
}

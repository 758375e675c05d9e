/** "All 39 that can go": the clusters of an OCP that one request can move, and their order. */

import { type ClusterSummary, clusterKey, isAtRest, isMovedOut } from './cluster.ts';
import { isOcpsOwn, type KeptCluster } from './cluster-record.ts';
import { claimOn, claimsOf } from './one-request-per-cluster.ts';
import type { MoveRequest } from './request.ts';
import { byName } from './sentence.ts';
import type { Leftovers } from './switch-off.ts';

export const MAX_TOGETHER = 50;

type Parts = ReturnType<typeof partsOf>;

/** The parts of a request: each chosen cluster behind its standbys among `listed`. */
export function partsOf(chosen: readonly ClusterSummary[], listed: readonly ClusterSummary[]) {
  const standbysOf = ({ type, standbys }: ClusterSummary) => {
    const keys = type === 'STANDBY' ? [] : standbys.map(clusterKey);
    // After a failover two may name each other.
    return listed.filter((one) => keys.includes(clusterKey(one)) && one.type !== 'PRIMARY');
  };
  const along = chosen.flatMap(standbysOf);
  return chosen.filter((one) => !along.includes(one)).map((one) => [...standbysOf(one), one]);
}

/** Whether a cluster can go, as far as its OCP's list and our records tell. */
function canGo(cluster: ClusterSummary, records: readonly KeptCluster[]): boolean {
  return isAtRest(cluster) && !isOcpsOwn(records, cluster);
}

/** The parts that can go, and those with a cluster that cannot. Clusters of open requests are in neither. */
export function sortOut(
  listed: readonly ClusterSummary[],
  open: readonly Pick<MoveRequest, 'spec'>[],
  records: readonly KeptCluster[],
) {
  const claims = open.flatMap(({ spec }) => claimsOf(spec));
  const here = listed.filter((one) => !isMovedOut(one) && !claims.includes(claimOn(one, one.ocp)));
  const parts = partsOf(here, here);
  const isFree = (part: Parts[number]) => part.every((one) => canGo(one, records));
  return { free: parts.filter(isFree), busy: parts.filter((part) => !isFree(part)) };
}

/** The first 50 clusters: those with the fewest hosts first, and next to each other if they share a host or an OBProxy. */
export function firstToGo(free: Parts, { hosts, proxies }: Leftovers): Parts {
  const carried = hosts.map(({ services }) =>
    services.flatMap(({ type, name }) => (type === 'OB_CLUSTER' ? [name] : [])),
  );
  const hostCount = (part: Parts[number]) => carried.filter((keys) => hasAny(part, keys)).length;
  const sorted = free
    .map((part) => ({ part, count: hostCount(part), name: part.map(clusterKey).at(-1) ?? '' }))
    .sort((a, b) => a.count - b.count || byName.compare(a.name, b.name))
    .map(({ part }) => [part]);
  // Hosts first, so that clusters on one host stay together within those of one OBProxy.
  const shared = [...carried, ...proxies.map(({ serves }) => serves)].filter((keys) => keys.length > 1);
  const row = shared.reduce(groupedByNeighbours, sorted).flat();
  return row.filter((_, at) => row.slice(0, at + 1).flat().length <= MAX_TOGETHER);
}

const hasAny = (part: Parts[number], keys: readonly string[]) =>
  part.some((one) => keys.includes(clusterKey(one)));

/** Joins the groups that have one of these clusters, in the place of the first group. */
function groupedByNeighbours(groups: Parts[], keys: readonly string[]): Parts[] {
  const [first, ...others] = groups.filter((group) => group.some((part) => hasAny(part, keys)));
  return groups
    .filter((group) => !others.includes(group))
    .map((group) => (group === first ? [first, ...others].flat() : group));
}

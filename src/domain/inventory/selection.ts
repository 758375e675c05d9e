/** Selects and orders the clusters for a request that migrates everything eligible in an OCP. */

import { naturalCollator } from '../../lib/text.ts';
import {
  type ClusterSummary,
  getClusterKey,
  hasStableStatus,
  isMovedOut,
  listHostedClusters,
} from '../cluster/cluster.ts';
import { looksLikeMetadataCluster } from '../cluster/metadata.ts';
import { listLockKeys, toLockKey } from '../request/cluster-locks.ts';
import type { MigrationRequest } from '../request/request.ts';
import type { OcpResources } from './ocp-resources.ts';

/** The most clusters that one request may contain, including standbys. */
export const MAX_CLUSTERS_PER_REQUEST = 50;

type ClusterGroups = ReturnType<typeof groupWithStandbys>;

/** Why "Select all" leaves a migration out. */
export type OmissionReason = 'locked' | 'suspected-metadata' | 'tenants-unread' | 'status' | 'over-limit';

/** What "Select all" proposes for an OCP. */
export interface Preselection {
  readonly ocp: string;
  /** The preselected migrations, in order. */
  readonly batch: ClusterGroups;
  readonly omitted: readonly { readonly migration: ClusterGroups[number]; readonly reason: OmissionReason }[];
  /** Determines the order of an edited selection. */
  readonly resources: OcpResources;
}

/** Groups the chosen clusters into migrations: each cluster is preceded by its standbys from `listed`. */
export function groupWithStandbys(chosen: readonly ClusterSummary[], listed: readonly ClusterSummary[]) {
  const listStandbys = ({ type, standbys }: ClusterSummary) => {
    const keys = type === 'STANDBY' ? [] : standbys.map(getClusterKey);
    // After a failover, two primaries may list each other as standbys.
    return listed.filter((cluster) => keys.includes(getClusterKey(cluster)) && cluster.type !== 'PRIMARY');
  };
  const includedStandbys = chosen.flatMap(listStandbys);
  return chosen
    .filter((cluster) => !includedStandbys.includes(cluster))
    .map((cluster) => [...listStandbys(cluster), cluster]);
}

/** Finds out why a migration is not selected automatically, judging only by the cluster list and the locks. */
function findOmissionReason(
  migration: readonly ClusterSummary[],
  lockKeys: readonly string[],
): OmissionReason | undefined {
  if (migration.some((cluster) => lockKeys.includes(toLockKey(cluster, cluster.ocp)))) return 'locked';
  if (migration.some(looksLikeMetadataCluster)) return 'suspected-metadata';
  return migration.every(hasStableStatus) ? undefined : 'status';
}

/** Groups an OCP's clusters into migrations, and separates those that may be selected automatically from the rest. */
export function partitionByEligibility(
  listed: readonly ClusterSummary[],
  requests: readonly MigrationRequest[],
) {
  const lockKeys = requests.flatMap(listLockKeys);
  const candidates = listed.filter((cluster) => !isMovedOut(cluster));
  const migrations = groupWithStandbys(candidates, candidates);
  return {
    eligible: migrations.filter((migration) => findOmissionReason(migration, lockKeys) === undefined),
    ineligible: migrations.flatMap((migration) => {
      const reason = findOmissionReason(migration, lockKeys);
      return reason === undefined ? [] : [{ migration, reason }];
    }),
  };
}

/** Selects as many of the leading migrations as fit into one request. */
export function selectFirstBatch(ordered: ClusterGroups): ClusterGroups {
  return ordered.filter((_, index) => ordered.slice(0, index + 1).flat().length <= MAX_CLUSTERS_PER_REQUEST);
}

/**
 * Orders migrations: those with the fewest hosts come first, and those that share a host or an OBProxy are
 * adjacent.
 *
 * @param firstKey The key of a cluster whose migration precedes all others. By default, that is the smallest
 * one whose primary has an OBProxy, so that the canary also tests the address that the source retains.
 */
export function orderMigrations(
  migrations: ClusterGroups,
  { hosts, proxies }: OcpResources,
  firstKey?: string,
): ClusterGroups {
  const clusterKeysByHost = hosts.map(listHostedClusters);
  const countHosts = (migration: ClusterGroups[number]) =>
    clusterKeysByHost.filter((keys) => containsAnyCluster(migration, keys)).length;
  const sorted = migrations
    .map((migration) => ({
      migration,
      count: countHosts(migration),
      name: migration.map(getClusterKey).at(-1) ?? '',
    }))
    .sort((a, b) => a.count - b.count || naturalCollator.compare(a.name, b.name))
    .map(({ migration }) => migration);

  const servedKeys = proxies.flatMap(({ serves }) => serves);
  const first = sorted.find((migration) => {
    if (firstKey !== undefined) return containsAnyCluster(migration, [firstKey]);
    return containsAnyCluster(migration.slice(-1), servedKeys);
  });
  const ordered = first === undefined ? sorted : [first, ...sorted.filter((other) => other !== first)];
  const groups = ordered.map((migration) => [migration]);

  // Hosts are merged first, so that clusters on one host stay adjacent within the group of an OBProxy.
  const shared = [...clusterKeysByHost, ...proxies.map(({ serves }) => serves)].filter(
    (keys) => keys.length > 1,
  );
  return shared.reduce(mergeNeighborGroups, groups).flat();
}

/** Whether one of a migration's clusters has one of these keys. */
export function containsAnyCluster(migration: readonly ClusterSummary[], keys: readonly string[]): boolean {
  return migration.some((cluster) => keys.includes(getClusterKey(cluster)));
}

/** Merges all groups that contain one of these clusters, at the position of the first such group. */
function mergeNeighborGroups(groups: ClusterGroups[], keys: readonly string[]): ClusterGroups[] {
  const [first, ...others] = groups.filter((group) =>
    group.some((migration) => containsAnyCluster(migration, keys)),
  );
  return groups
    .filter((group) => !others.includes(group))
    .map((group) => (group === first ? [first, ...others].flat() : group));
}

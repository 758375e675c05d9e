/** Decides whether two entries describe the same cluster, by its key and its server addresses. */

import type { ClusterSummary } from './cluster.ts';
import { getClusterKey, mayHaveKey } from './cluster.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { listSpecHosts } from './spec-hosts.ts';

type AddressedCluster = Pick<ClusterSummary, 'name' | 'obClusterId' | 'addresses'>;

/** Lists the addresses and the names of a cluster's hosts, because some OCPs list servers by name. */
export function listServerAddresses(cluster: ClusterSpec | AddressedCluster): readonly string[] {
  return 'addresses' in cluster
    ? cluster.addresses
    : listSpecHosts(cluster).flatMap(({ address, name }) => [address, name]);
}

/**
 * Whether two entries have the same key and share a server. The key alone is not enough, because two OCPs
 * often each have an `obcluster:1`.
 *
 * @returns `undefined` if the keys may match, but `other` lacks its ID or its addresses.
 */
export function isSameCluster(
  cluster: ClusterSpec | AddressedCluster,
  other: ClusterSpec | AddressedCluster,
): boolean | undefined {
  if (!mayHaveKey(other, getClusterKey(cluster))) return false;

  const otherAddresses = listServerAddresses(other);
  if (other.obClusterId !== cluster.obClusterId || otherAddresses.length === 0) return undefined;

  return listServerAddresses(cluster).some((address) => otherAddresses.includes(address));
}

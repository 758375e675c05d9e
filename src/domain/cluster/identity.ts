/** Whether two records are of one cluster: by name, number and the addresses of its servers. */

import type { TrackedCluster } from '../follow-up/cluster-record.ts';
import type { ClusterSpec } from '../request/events.ts';
import { getClusterKey } from './cluster.ts';
import { listSpecHosts } from './cluster-plan.ts';

type AddressedCluster = Pick<TrackedCluster, 'name' | 'obClusterId' | 'addresses'>;

/** With the names of the hosts, since some OCPs list servers by name. */
export function listServerAddresses(move: ClusterSpec): readonly string[] {
  return listSpecHosts(move).flatMap(({ address, name }) => [address, name]);
}

/** Whether two records are of the same servers: two OCPs often both have an `obcluster:1`. Undefined when that is not known. */
export function isSameCluster(
  one: ClusterSpec | AddressedCluster,
  other: AddressedCluster,
): boolean | undefined {
  if (getClusterKey(one) !== getClusterKey(other)) return false;
  if (other.addresses.length === 0) return undefined;
  const addresses = 'addresses' in one ? one.addresses : listServerAddresses(one);
  return addresses.some((address) => other.addresses.includes(address));
}

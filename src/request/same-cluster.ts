/** Whether two records are of one cluster: by name, number and the addresses of its servers. */
import { clusterKey } from './cluster.ts';
import type { KeptCluster } from './cluster-record.ts';
import type { Move } from './events.ts';
import { hostsOf } from './move.ts';

type Located = Pick<KeptCluster, 'name' | 'obClusterId' | 'addresses'>;

/** With the names of the hosts, since some OCPs list servers by name. */
export function addressesOf(move: Move): readonly string[] {
  return hostsOf(move).flatMap(({ address, name }) => [address, name]);
}

/** Whether two records are of the same servers: two OCPs often both have an `obcluster:1`. Undefined when that is not known. */
export function isSameCluster(one: Move | Located, other: Located): boolean | undefined {
  if (clusterKey(one) !== clusterKey(other)) return false;
  if (other.addresses.length === 0) return undefined;
  const addresses = 'addresses' in one ? one.addresses : addressesOf(one);
  return addresses.some((address) => other.addresses.includes(address));
}

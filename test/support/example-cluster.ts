/** What an OCP says of a cluster with three hosts, and of one in another OCP. */
import type { Cluster, Host, Service } from '../../src/request/cluster.ts';
import type { ClusterFacts } from '../../src/request/what-blocks-or-warns.ts';

const ORDERS_SERVICE: Service = { type: 'OB_CLUSTER', name: 'orders:1002' };

/** `orders-1`, `orders-2`, ...; with what else OCP runs on it. */
export function buildExampleHost(id: number, services: readonly Service[] = [], status = 'ONLINE'): Host {
  const name = `orders-${id}`;
  return {
    id,
    name,
    address: `10.0.0.${id}`,
    zone: 'zone1',
    sqlPort: 2881,
    sshPort: 22,
    status,
    services: [ORDERS_SERVICE, ...services],
  };
}

export const ORDERS_CLUSTER: Cluster = {
  ocp: 'hz',
  id: 1,
  name: 'orders',
  obClusterId: 1002,
  type: 'PRIMARY',
  status: 'RUNNING',
  standbys: [],
  addresses: [],
  zones: ['zone1'],
  proxyClusters: [],
  hosts: [buildExampleHost(1), buildExampleHost(2), buildExampleHost(3)],
};

export function buildOcpFacts(change: Partial<Cluster> = {}, more: Partial<ClusterFacts> = {}): ClusterFacts {
  const cluster = { ...ORDERS_CLUSTER, ...change };
  const listings = [{ ocp: 'hz', clusters: [cluster] }];
  return { cluster, listings, hasMoveOutOptions: true, unreadBackups: [], ...more };
}

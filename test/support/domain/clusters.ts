/** An example cluster with three hosts, and builders for its facts. */
import type { Cluster, Host, Service } from '../../../src/domain/cluster/cluster.ts';
import type { ClusterFacts } from '../../../src/domain/preflight/preflight.ts';

const ORDERS_SERVICE: Service = { type: 'OB_CLUSTER', name: 'orders:1002' };

/** Builds the host `orders-<id>`, which runs the example cluster and any additional services. */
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

/** Builds the facts of the example cluster `orders` in OCP `hz`. */
export function buildClusterFacts(
  clusterOverrides: Partial<Cluster> = {},
  factOverrides: Partial<ClusterFacts> = {},
): ClusterFacts {
  const cluster = { ...ORDERS_CLUSTER, ...clusterOverrides };
  const listings = [{ ocp: 'hz', clusters: [cluster] }];
  return { cluster, listings, hasMoveOutOptions: true, tenantNames: [], unreadBackups: [], ...factOverrides };
}

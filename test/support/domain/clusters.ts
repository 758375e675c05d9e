/** Example clusters as OCP reports them: `orders` with three hosts, `payments` with one, and its standby `replica`. */
import type { Cluster, Host, Service } from '../../../src/domain/cluster/cluster.ts';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import type { ClusterFacts } from '../../../src/domain/preflight/cluster-facts.ts';
import { buildClusterSpec, PAYMENTS } from './requests.ts';

const ORDERS_SERVICE: Service = { type: 'OB_CLUSTER', name: 'orders:1002' };

/** Builds the host `orders-<id>` at 10.0.0.<id>, which runs `orders` and any additional services. */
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

/** The running primary `orders:1002`, which has the ID 1 in OCP hz. Its list entry names no server addresses. */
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
  // As in the OCP client, the cluster's links follow from the OBProxy list.
  const key = getClusterKey({ ...ORDERS_CLUSTER, ...clusterOverrides });
  const linked = (factOverrides.proxies ?? []).filter(({ serves }) => serves.includes(key));
  const cluster = { ...ORDERS_CLUSTER, proxyClusters: linked.map(({ name }) => name), ...clusterOverrides };
  const listings: ClusterFacts['listings'] = [{ kind: 'readable', ocp: 'hz', clusters: [cluster] }];
  return { cluster, listings, hasMoveOutOptions: true, tenantNames: [], unreadBackups: [], ...factOverrides };
}

/** Host 11, `payments-a1`, as after a move-out: it is online, and runs nothing. */
export const IDLE_HOST: Host = {
  ...buildExampleHost(11),
  name: 'payments-a1',
  address: '10.0.1.1',
  services: [],
};
/** The same host while it runs `payments`. */
export const PAYMENTS_HOST: Host = { ...IDLE_HOST, services: [{ type: 'OB_CLUSTER', name: PAYMENTS }] };
export const OFFLINE_HOST: Host = { ...PAYMENTS_HOST, status: 'OFFLINE' };
/** The same host while it runs another cluster. */
export const SHARED_HOST: Host = { ...PAYMENTS_HOST, services: [{ type: 'OB_CLUSTER', name: 'other:7' }] };
export const PAYMENTS_CLUSTER: Cluster = {
  ...ORDERS_CLUSTER,
  name: 'payments',
  obClusterId: 1001,
  addresses: [PAYMENTS_HOST.address],
  hosts: [PAYMENTS_HOST],
};
const REPLICA_HOST = { ...buildExampleHost(12), services: [] };
/** The standby of `payments`, which runs on host 12. */
export const REPLICA_CLUSTER: Cluster = {
  ...PAYMENTS_CLUSTER,
  id: 2,
  name: 'replica',
  type: 'STANDBY',
  addresses: [],
  hosts: [REPLICA_HOST],
};
export const REPLICA_SPEC = buildClusterSpec({
  id: 2,
  name: 'replica',
  type: 'STANDBY',
  hostsToDelete: [REPLICA_HOST],
});

/** Builds an OCP task, by default without a name or subtasks. */
export const buildTask = (id: number, state: Task['state'], task?: Partial<Task>): Task => ({
  id,
  state,
  name: '',
  status: '',
  isRollback: false,
  prohibitRollback: false,
  subtasks: [],
  ...task,
});

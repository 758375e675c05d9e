/** What an OCP reports while something keeps a migration from starting or ending. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { SimulatedCluster } from '../../../src/simulators/ocp/state/schemas.ts';
import { type OcpSimulatorState, withCluster } from '../../../src/simulators/ocp/state/state.ts';
import { withProxy } from './inventory.ts';
import type { BLOCKERS } from './scenario.ts';

type BlockerMode = (typeof BLOCKERS)[number];

const isOn = (cluster: SimulatedCluster, { services }: OcpSimulatorState['hosts'][number]) =>
  services.some(({ name }) => name === getClusterKey(cluster));

const BLOCK: Record<BlockerMode, (state: OcpSimulatorState, cluster: SimulatedCluster) => OcpSimulatorState> =
  {
    busy: (state, { id }) => withCluster(state, id, { status: 'OPERATING' }),
    'proxy-linked': (state, cluster) => withCluster(state, cluster.id, withProxy(cluster)),
    'hosts-offline': (state, cluster) => ({
      ...state,
      hosts: state.hosts.map((host) => (isOn(cluster, host) ? { ...host, status: 'OFFLINE' } : host)),
    }),
    'host-added'(state, cluster) {
      const ip = `10.21.${cluster.id}.11`;
      const services = [{ type: 'OB_CLUSTER', name: getClusterKey(cluster) }];
      const host = {
        id: 9_000 + cluster.id,
        name: `added-${cluster.id}`,
        innerIpAddress: ip,
        status: 'ONLINE',
        services,
      };
      const zones = [...cluster.zones, { name: 'zone4', servers: [{ ip }] }];
      return withCluster({ ...state, hosts: [...state.hosts, host] }, cluster.id, { zones });
    },
  };

/** Applies a blocker to each cluster that has never had a task. */
export function applyBlocker(state: OcpSimulatorState, blocker: BlockerMode): OcpSimulatorState {
  return state.clusters
    .filter(({ id }) => !state.tasks.some(({ record }) => record.clusterId === id))
    .reduce(BLOCK[blocker], state);
}

export function withAddedHost(state: OcpSimulatorState, key: string): OcpSimulatorState {
  return state.clusters
    .filter((cluster) => getClusterKey(cluster) === key)
    .reduce(BLOCK['host-added'], state);
}

export function withOperatingClusters(state: OcpSimulatorState): OcpSimulatorState {
  const running = state.clusters.filter(({ status }) => status === 'RUNNING');
  return running.reduce(BLOCK.busy, state);
}

export function withWrongIdc(state: OcpSimulatorState): OcpSimulatorState {
  return { ...state, hosts: state.hosts.map((host) => ({ ...host, idcName: 'fra9' })) };
}

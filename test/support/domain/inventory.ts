/** Builders for what an OCP lists: its clusters, hosts and OBProxies. */
import { type ClusterSummary, getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ListedProxy } from '../../../src/domain/cluster/proxy.ts';
import type { OcpResources } from '../../../src/domain/inventory/ocp-resources.ts';

/** Builds a RUNNING primary in OCP hz, with the key `<name>:1` and one server at the address `<name>.example`. */
export function buildListedCluster(name: string, overrides: Partial<ClusterSummary> = {}): ClusterSummary {
  return {
    ocp: 'hz',
    id: 1,
    name,
    obClusterId: 1,
    type: 'PRIMARY',
    status: 'RUNNING',
    standbys: [],
    addresses: [`${name}.example`],
    ...overrides,
  };
}

/** Makes one cluster the standby of another, and returns both in that order. As in OCP, each lists the other. */
export function pairClusters({
  standby,
  primary,
}: Record<'standby' | 'primary', ClusterSummary>): [standby: ClusterSummary, primary: ClusterSummary] {
  return [
    { ...standby, type: 'STANDBY', standbys: [primary] },
    { ...primary, standbys: [standby] },
  ];
}

/** Builds a host on which these clusters run. */
export function buildHostRunning(...clusters: readonly ClusterSummary[]): OcpResources['hosts'][number] {
  const services = clusters.map((cluster) => ({ type: 'OB_CLUSTER', name: getClusterKey(cluster) }));
  return { name: 'host', address: '10.0.0.1', services };
}

/** Builds the OBProxy `odp`, through which applications reach these clusters. */
export function buildProxyServing(...clusters: readonly ClusterSummary[]): ListedProxy {
  return { name: 'odp', serves: clusters.map(getClusterKey) };
}

/** Builds what an OCP manages besides its clusters. By default, that is nothing. */
export function buildOcpResources(resources: Partial<OcpResources> = {}): OcpResources {
  return { hosts: [], proxies: [], arbitration: [], ...resources };
}

/** The clusters, hosts and backup strategies with which a scenario's OCPs begin. */

import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { toIdleHostInventory } from '../../../src/simulators/ocp/factory.ts';
import { createExampleInventory } from '../../../src/simulators/ocp/state/example-inventory.ts';
import type { Inventory } from '../../../src/simulators/ocp/state/inventory.ts';
import type { SimulatedCluster } from '../../../src/simulators/ocp/state/schemas.ts';
import { MIGRATIONS, type OcpName, type Setup } from '../scenario.ts';
import { getOwnerKey } from './presence.ts';

const EXAMPLE = createExampleInventory();

/** Lists the keys of the clusters of all requests, in the order in which they move out. */
export function listClusterKeys({ requests }: Setup): string[] {
  return requests.flatMap(({ migrations }) => migrations.flatMap((name) => MIGRATIONS[name]));
}

/** Lists the addresses of a cluster's servers. */
export function listAddresses(key: string): string[] {
  const { zones = [] } = EXAMPLE.clusters.find((cluster) => getClusterKey(cluster) === key) ?? {};
  return zones.flatMap(({ servers }) => servers.map(({ ip }) => ip));
}

/** Returns where the last server of a cluster listens. No other cluster uses that host. */
export function getEndpoint(key: string) {
  const { zones = [] } = EXAMPLE.clusters.find((cluster) => getClusterKey(cluster) === key) ?? {};
  const { ip = '', sqlPort = 0 } = zones.at(-1)?.servers[0] ?? {};
  return { address: ip, port: sqlPort };
}

/** Creates the inventory of each OCP that the scenario has. */
export function createInventories(setup: Setup): Map<OcpName, Inventory> {
  const keys = listClusterKeys(setup);
  const source = setup.inventory ?? selectClusters([...keys, ...(setup.isSourceBare ? [] : ['ocp_meta:1'])]);
  const proxied = listClusterKeys({ requests: setup.requests.filter(({ isProxied }) => isProxied) });
  const clusters = source.clusters.map((cluster) =>
    proxied.includes(getClusterKey(cluster)) ? withProxy(cluster) : cluster,
  );
  const offline = listClusterKeys({
    requests: setup.requests.filter(({ hasOfflineHost }) => hasOfflineHost),
  }).map((key) => getEndpoint(key).address);
  const hosts = source.hosts.map((host) =>
    offline.includes(host.innerIpAddress) ? { ...host, status: 'OFFLINE' } : host,
  );
  const inventories = new Map<OcpName, Inventory>([
    ['hz', { ...source, clusters, hosts }],
    ['sh', toIdleHostInventory(source)],
  ]);
  const third = setup.hasNamesakes ? toNamesakes(selectClusters(keys)) : selectClusters(['search:1006']);
  return setup.hasThirdOcp ? inventories.set('bj', third) : inventories;
}

/** Links an OBProxy to a cluster. */
export function withProxy(cluster: SimulatedCluster): SimulatedCluster {
  return { ...cluster, obproxyClusters: [{ name: 'obproxy_shop' }] };
}

/** Moves the clusters to other servers, which makes them other clusters. */
function toNamesakes(inventory: Inventory): Inventory {
  const moved: Inventory = JSON.parse(JSON.stringify(inventory).replaceAll('"10.20.', '"10.99.'));
  return { ...moved, clusters: moved.clusters.map((cluster) => ({ ...cluster, isNamesake: true })) };
}

/** Selects clusters of the example, without the defects that the demo plants in their hosts. */
function selectClusters(keys: readonly string[]): Inventory {
  const hosts = EXAMPLE.hosts
    .filter(({ services }) => services.some(({ name }) => keys.includes(name)))
    .map(({ goesDown: _goesDown, idcName: _idcName, ...host }) => ({
      ...host,
      services: host.services.filter(({ type, name }) => type !== 'OB_CLUSTER' || keys.includes(name)),
    }));
  return {
    clusters: EXAMPLE.clusters.filter((cluster) => keys.includes(getClusterKey(cluster))),
    hosts,
    credentials: EXAMPLE.credentials.filter((owned) => keys.includes(getOwnerKey(owned))),
    backups: EXAMPLE.backups?.filter((owned) => keys.includes(getOwnerKey(owned))),
  };
}

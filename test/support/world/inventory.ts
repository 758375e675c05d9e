/** The clusters, hosts and backup strategies with which a scenario's OCPs begin. */

import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { SimulatedProxy } from '../../../src/simulators/ocp/operations/proxies.ts';
import { createExampleInventory } from '../../../src/simulators/ocp/state/example-inventory.ts';
import type { Inventory } from '../../../src/simulators/ocp/state/inventory.ts';
import type { SimulatedCluster, SimulatedHost } from '../../../src/simulators/ocp/state/schemas.ts';
import { toIdleHostInventory } from '../ocp/target-inventory.ts';
import { getOwnerKey } from './presence.ts';
import { MIGRATIONS, type OcpName, type Setup } from './scenario.ts';

const EXAMPLE = createExampleInventory();
const SHARED_PROXY = 'obproxy_shop';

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
  const source =
    setup.inventory ?? pickExampleClusters([...keys, ...(setup.isSourceBare ? [] : ['ocp_meta:1'])]);
  const offline = listClusterKeys({
    requests: setup.requests.filter(({ hasOfflineHost }) => hasOfflineHost),
  }).map((key) => getEndpoint(key).address);
  const hosts = source.hosts.map((host) =>
    offline.includes(host.innerIpAddress) ? { ...host, status: 'OFFLINE' } : host,
  );
  const inventories = new Map<OcpName, Inventory>([
    ['hz', withProxies({ ...source, hosts }, setup)],
    ['sh', toIdleHostInventory(source)],
  ]);
  const third = setup.hasNamesakes
    ? toNamesakes(pickExampleClusters(keys))
    : pickExampleClusters(['search:1006']);
  return setup.hasThirdOcp ? inventories.set('bj', third) : inventories;
}

/** Creates the OBProxies with which the source begins. */
export function createProxies({ requests, hasProxyPerMigration }: Setup): SimulatedProxy[] {
  const links = requests
    .filter(({ isProxied }) => isProxied)
    .flatMap(({ migrations, hostsProxy }) =>
      migrations.map((migration) => ({
        name: hasProxyPerMigration ? `obproxy_${migration}` : SHARED_PROXY,
        primary: MIGRATIONS[migration].at(-1) ?? '',
        hostsProxy,
      })),
    );

  return [...new Set(links.map(({ name }) => name))].map((name, index) => {
    const served = links.filter((link) => link.name === name);
    const clusters = EXAMPLE.clusters.filter((cluster) =>
      served.some(({ primary }) => primary === getClusterKey(cluster)),
    );
    const addresses = served.map(({ primary, hostsProxy }) =>
      hostsProxy ? getEndpoint(primary).address : `10.22.${index}.11`,
    );
    return {
      id: 100 + index,
      name,
      workMode: 'CONFIG_URL',
      obLinks: clusters.map((cluster) => ({ clusterName: cluster.name, obClusterId: cluster.obClusterId })),
      obproxies: [...new Set(addresses)].map((ip) => ({ ip, sqlPort: 2883, status: 'RUNNING' })),
    };
  });
}

/** Adds the scenario's OBProxies to the source. A bare source does not list the hosts that only they use. */
function withProxies(source: Inventory, setup: Setup): Inventory {
  const proxies = createProxies(setup);
  const hosts = [...source.hosts];
  for (const { id, name, obproxies = [] } of proxies) {
    const server = obproxies.find(({ ip }) => !hosts.some((host) => host.innerIpAddress === ip));
    if (server === undefined || setup.isSourceBare) continue;
    hosts.push({ id: 8_000 + id, name, innerIpAddress: server.ip, status: 'ONLINE', services: [] });
  }

  return {
    ...source,
    hosts: hosts.map((host) => withProxyServices(host, proxies)),
    proxyClusters: [...(source.proxyClusters ?? []), ...proxies],
  };
}

/** Adds those of the OBProxies that run on a host to its services. */
export function withProxyServices(host: SimulatedHost, proxies: readonly SimulatedProxy[]): SimulatedHost {
  const services = proxies
    .filter(({ obproxies = [] }) => obproxies.some(({ ip }) => ip === host.innerIpAddress))
    .map(({ name }) => ({ type: 'OB_PROXY', name }));
  return { ...host, services: [...host.services, ...services] };
}

/** Links an OBProxy to a cluster. */
export function withProxy(cluster: SimulatedCluster): SimulatedCluster {
  return { ...cluster, obproxyClusters: [{ name: SHARED_PROXY }] };
}

/** Moves the clusters to other servers, which makes them other clusters. */
function toNamesakes(inventory: Inventory): Inventory {
  const moved: Inventory = JSON.parse(JSON.stringify(inventory).replaceAll('"10.20.', '"10.99.'));
  return { ...moved, clusters: moved.clusters.map((cluster) => ({ ...cluster, isNamesake: true })) };
}

/** Selects clusters of the example, without the defects that the demo plants in their hosts. */
function pickExampleClusters(keys: readonly string[]): Inventory {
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

/** Builds inventories of any size for the simulated source OCP. */
import type { SimulatedProxy } from '../../../src/simulators/ocp/operations/proxies.ts';
import {
  createBackupStrategy,
  createFileStorage,
} from '../../../src/simulators/ocp/state/example-backups.ts';
import type { Inventory } from '../../../src/simulators/ocp/state/inventory.ts';
import type { SimulatedCluster, SimulatedHost } from '../../../src/simulators/ocp/state/schemas.ts';

/** Builds an inventory of three-host clusters, which all have the cluster ID 1 and the same password. */
export function buildInventory(names: readonly string[]): Inventory {
  const zones = [1, 2, 3];
  const address = (index: number, zone: number) => `10.30.${index}.${zone}`;
  return {
    clusters: names.map((name, index) => ({
      id: 1_000_000 + index,
      name,
      obClusterId: 1,
      type: 'PRIMARY',
      status: 'RUNNING',
      zones: zones.map((zone) => ({
        name: `zone${zone}`,
        servers: [{ id: zone, ip: address(index, zone) }],
      })),
      tenants: [{ id: 100 + index, name: 'app', status: 'NORMAL' }],
    })),
    hosts: names.flatMap((name, index) =>
      zones.map((zone) => ({
        id: 3_000_000 + 10 * index + zone,
        name: `${name}-a${zone}`,
        innerIpAddress: address(index, zone),
        status: 'ONLINE',
        services: [{ type: 'OB_CLUSTER', name: `${name}:1` }],
      })),
    ),
    credentials: names.map((clusterName) => ({
      targetType: 'OB',
      clusterName,
      obClusterId: 1,
      tenantName: 'sys',
      username: 'root',
      password: 'example-sys',
    })),
  };
}

/** Gives each cluster its own passwords, such as `root-of-shop01` and `proxyro-of-shop01`. */
export function withOwnPasswords(inventory: Inventory): Inventory {
  const credentials = inventory.clusters.flatMap(({ name: clusterName, obClusterId }) =>
    ['proxyro', 'root'].map((username) => ({
      targetType: 'OB',
      clusterName,
      obClusterId,
      tenantName: 'sys',
      username,
      password: `${username}-of-${clusterName}`,
    })),
  );
  return { ...inventory, credentials };
}

/**
 * Builds the clusters `shop01`, `shop02` and so on, whose tenants each back up to NFS. Even-numbered clusters have
 * two user tenants, and the others one.
 *
 * @param unmountedFrom The position, counted from 1, of the first cluster whose backup storage is unreachable.
 */
export function buildShopInventory(count: number, unmountedFrom = Infinity): Inventory {
  const names = Array.from({ length: count }, (_, index) => `shop${String(index + 1).padStart(2, '0')}`);
  const inventory = buildInventory(names);
  const clusters = inventory.clusters.map((cluster, index) => ({
    ...cluster,
    obVersion: '4.2.5.3',
    tenants: ['app', 'reports']
      .slice(0, 1 + (index % 2))
      .map((name, offset) => ({ id: 100 + 2 * index + offset, name, status: 'NORMAL' })),
  }));
  const backups = clusters.flatMap(({ name: clusterName, obClusterId, tenants }, index) =>
    tenants.map(({ name: tenantName }) =>
      createBackupStrategy(
        { clusterName, obClusterId, tenantName },
        createFileStorage(
          `/${index + 1 >= unmountedFrom ? 'unmounted' : 'obbackup'}/${clusterName}/${tenantName}`,
        ),
      ),
    ),
  );
  return { ...inventory, clusters, backups };
}

/**
 * Builds a V4.4 OCP whose clusters move before their OBProxies. Three OBProxies, on two hosts of their own, each serve
 * every fourth cluster of {@link buildShopInventory}. That leaves `shop01`, `shop05` and so on without one.
 */
export function buildRehearsalInventory(count: number, unmountedFrom?: number): Inventory {
  const inventory = buildShopInventory(count, unmountedFrom);
  const proxyClusters: SimulatedProxy[] = [];

  for (const id of [1, 2, 3].slice(0, count - 1)) {
    const hosts: SimulatedHost[] = [1, 2].map((zone) => ({
      id: 4_000_000 + 10 * id + zone,
      name: `obproxy${id}-a${zone}`,
      innerIpAddress: `10.31.${id}.${zone}`,
      status: 'ONLINE',
      services: [],
    }));
    const served = inventory.clusters.filter((_, index) => index % 4 === id);
    inventory.hosts.push(...hosts);
    proxyClusters.push(installProxy(id, hosts, served));
  }
  return { ...inventory, version: '4.4.0', proxyClusters };
}

/**
 * Builds a V4.3.3 OCP whose OBProxy must move first. It serves every cluster of {@link buildShopInventory}, and runs on
 * the first host of each. Users must type the passwords, such as `shop01-root` and `shop01-proxyro`.
 */
export function buildProxyFirstInventory(count: number, unmountedFrom?: number): Inventory {
  const inventory = buildShopInventory(count, unmountedFrom);
  const sharedHosts = inventory.hosts.filter(({ name }) => name.endsWith('-a1'));
  const proxyClusters = [installProxy(1, sharedHosts, inventory.clusters)];

  const credentials = inventory.credentials.flatMap((credential) =>
    ['root', 'proxyro'].map((username) => ({
      ...credential,
      username,
      password: `${credential.clusterName}-${username}`,
    })),
  );
  return { ...inventory, version: '4.3.3', asksForPasswords: true, credentials, proxyClusters };
}

/** Adds `obproxy_<id>` to the services of these hosts, and returns its record. */
function installProxy(
  id: number,
  hosts: SimulatedHost[],
  served: readonly SimulatedCluster[],
): SimulatedProxy {
  const name = `obproxy_${id}`;
  for (const host of hosts) host.services.push({ type: 'OB_PROXY', name });

  return {
    id,
    name,
    workMode: 'CONFIG_URL',
    obproxies: hosts.map(({ innerIpAddress: ip }) => ({ ip, sqlPort: 2883, status: 'RUNNING' })),
    obLinks: served.map(({ name: clusterName, obClusterId }) => ({ clusterName, obClusterId })),
  };
}

/** Builds identical clusters, whose tenants each have a backup strategy with its own storage. */
export function buildBatchInventory(clusterCount: number, tenantCount: number): Inventory {
  const inventory = buildInventory(Array.from({ length: clusterCount }, (_, index) => `shop${index + 1}`));
  const clusters = inventory.clusters.map((cluster, clusterIndex) => ({
    ...cluster,
    obVersion: '4.2.5.3',
    tenants: Array.from({ length: tenantCount }, (_, index) => ({
      id: 100 + clusterIndex * tenantCount + index,
      name: `app${index + 1}`,
      status: 'NORMAL',
    })),
  }));

  const backups = clusters.flatMap(({ name: clusterName, obClusterId, tenants }) =>
    tenants.map(({ name: tenantName }) =>
      createBackupStrategy(
        { clusterName, obClusterId, tenantName },
        createFileStorage(`/obbackup/${clusterName}/${tenantName}`),
      ),
    ),
  );
  return { ...inventory, clusters, backups };
}

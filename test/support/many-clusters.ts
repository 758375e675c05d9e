import type { Inventory } from '../../src/simulators/ocp/inventory.ts';

/** An OCP with these clusters, each on three hosts; all have the number 1, and one password. */
export function buildInventory(names: readonly string[]): Inventory {
  const zones = [1, 2, 3];
  const address = (at: number, zone: number) => `10.30.${at}.${zone}`;
  return {
    clusters: names.map((name, at) => ({
      id: 1_000_000 + at,
      name,
      obClusterId: 1,
      type: 'PRIMARY',
      status: 'RUNNING',
      zones: zones.map((zone) => ({ name: `zone${zone}`, servers: [{ id: zone, ip: address(at, zone) }] })),
      tenants: [{ id: 100 + at, name: 'app', status: 'NORMAL' }],
    })),
    hosts: names.flatMap((name, at) =>
      zones.map((zone) => ({
        id: 3_000_000 + 10 * at + zone,
        name: `${name}-a${zone}`,
        innerIpAddress: address(at, zone),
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

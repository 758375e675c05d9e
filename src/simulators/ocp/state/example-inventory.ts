/** The inventory of a local OCP that was given none: the clusters of an invented shop, one for each thing worth trying. */
import { EXAMPLE_BACKUPS } from './example-backups.ts';
import type { Inventory } from './inventory.ts';
import type { SimulatedCluster, SimulatedCredential, SimulatedHost } from './schemas.ts';

interface ClusterTemplate {
  readonly name: string;
  readonly obClusterId: number;
  readonly type?: string;
  readonly status?: string;
  readonly obVersion?: string;
  /** How many hosts each zone has; one each in three zones if absent. */
  readonly zoneSizes?: readonly number[];
  readonly tenants: readonly string[];
  readonly metaDb?: true;
  /** The `name:obClusterId` of its standbys. */
  readonly standbys?: readonly string[];
  /** What hosts carry beside the cluster, by their place among its hosts. */
  readonly extraServices?: Readonly<Record<number, { readonly type: string; readonly name: string }>>;
  /** The place of a host that goes down when a task first works on it. */
  readonly failingHostIndex?: number;
  /** The IDC of its second host, where that is not what the cluster says: no other OCP takes it over so. */
  readonly mismatchedIdc?: string;
  /** Where its servers answer; 2881 if absent. */
  readonly sqlPort?: number;
  /** Runs a server on a host of another cluster: its own first host is that one. */
  readonly sharesHostWith?: string;
}

const CLUSTER_TEMPLATES: readonly ClusterTemplate[] = [
  { name: 'payments', obClusterId: 1001, tenants: ['checkout', 'ledger'] },
  {
    name: 'orders',
    obClusterId: 1002,
    tenants: ['cart', 'orders', 'returns'],
    standbys: ['orders:1003'],
  },
  { name: 'orders', obClusterId: 1003, type: 'STANDBY', tenants: ['cart', 'orders', 'returns'] },
  {
    name: 'archive_2024',
    obClusterId: 1004,
    status: 'STOPPED',
    obVersion: '4.2.1.8',
    tenants: ['history'],
    extraServices: {
      0: { type: 'OMS', name: 'oms_nightly' },
      2: { type: 'OB_PROXY', name: 'obproxy_history' },
    },
  },
  { name: 'logistics', obClusterId: 1005, tenants: ['fleet', 'routes'], failingHostIndex: 2 },
  { name: 'search', obClusterId: 1006, status: 'OPERATING', tenants: ['catalog'] },
  { name: 'loyalty', obClusterId: 1007, tenants: ['points'] },
  {
    name: 'coupons',
    obClusterId: 1008,
    tenants: ['vouchers'],
    sharesHostWith: 'loyalty:1007',
    sqlPort: 3881,
    mismatchedIdc: 'fra9',
  },
  { name: 'analytics', obClusterId: 1009, zoneSizes: [22, 21, 21], tenants: ['reports', 'events', 'models'] },
  { name: 'ocp_meta', obClusterId: 1, metaDb: true, tenants: ['ocp_meta', 'ocp_monitor'] },
  { name: 'billing', obClusterId: 1010, tenants: ['invoices', 'ledger'] },
];

/** One has a host of its own, the other one runs on a host of the cluster that it links to. */
const PROXY_CLUSTERS = [
  { id: 1, name: 'obproxy_orders', obLinks: [{ clusterName: 'orders', obClusterId: 1002 }] },
  { id: 2, name: 'obproxy_history', obLinks: [{ clusterName: 'archive_2024', obClusterId: 1004 }] },
];
const AGENT_SERVICE = { type: 'OCP_AGENT', name: 'ocp_agent' };
const PROXY_HOST: SimulatedHost = {
  id: 3900,
  name: 'obproxy-1',
  innerIpAddress: '10.20.99.11',
  sshPort: 22,
  status: 'ONLINE',
  services: [{ type: 'OB_PROXY', name: 'obproxy_orders' }, AGENT_SERVICE],
};

/** A fresh copy of the example inventory. */
export function createExampleInventory(): Inventory {
  const clusters: SimulatedCluster[] = [];
  const hosts: SimulatedHost[] = [structuredClone(PROXY_HOST)];
  for (const [index, sketch] of CLUSTER_TEMPLATES.entries()) {
    const zones = buildHostsByZone(sketch, index);
    const shared = hosts.find((host) => host.services.some(({ name }) => name === sketch.sharesHostWith));
    if (shared !== undefined) {
      shared.services.push(toClusterService(sketch));
      zones[0] = [shared];
    }
    hosts.push(...zones.flat().filter((host) => host !== shared));
    clusters.push(buildCluster(zones, sketch, index));
  }
  return {
    clusters,
    hosts,
    credentials: CLUSTER_TEMPLATES.flatMap(buildCredentials),
    proxyClusters: PROXY_CLUSTERS,
    backups: [...EXAMPLE_BACKUPS],
  };
}

function buildHostsByZone(sketch: ClusterTemplate, index: number): SimulatedHost[][] {
  const {
    name,
    type,
    extraServices: alsoOn,
    failingHostIndex: goesDown,
    mismatchedIdc: hostIdc,
    zoneSizes = [1, 1, 1],
  } = sketch;
  // Two clusters of one name still need different host names.
  const prefix = `${name.replace('_', '-')}${type === 'STANDBY' ? '-dr' : ''}`;
  let next = 0;
  return zoneSizes.map((size, zone) =>
    Array.from({ length: size }, (_, at) => {
      const place = next++;
      const extra = alsoOn?.[place];
      return {
        id: 4000 + index * 100 + place,
        name: `${prefix}-${'abc'[zone]}${at + 1}`,
        innerIpAddress: `10.20.${index + 1}.${place + 11}`,
        sshPort: 22,
        idcName: (place === 1 ? hostIdc : undefined) ?? `fra${zone + 1}`,
        status: 'ONLINE',
        goesDown: place === goesDown,
        services: [toClusterService(sketch), AGENT_SERVICE, ...(extra ? [extra] : [])],
      };
    }),
  );
}

function toClusterService({ name, obClusterId }: ClusterTemplate) {
  return { type: 'OB_CLUSTER', name: `${name}:${obClusterId}` };
}

function buildCluster(
  zones: readonly SimulatedHost[][],
  sketch: ClusterTemplate,
  index: number,
): SimulatedCluster {
  const { name, obClusterId, type = 'PRIMARY', status = 'RUNNING', obVersion = '4.2.5.3', metaDb } = sketch;
  return {
    id: index + 2,
    name,
    obClusterId,
    type,
    status,
    obVersion,
    metaDb,
    tenants: ['sys', ...sketch.tenants].map((tenant, at) => ({
      id: (index + 2) * 100 + at,
      name: tenant,
      status: 'NORMAL',
    })),
    zones: zones.map((hosts, zone) => ({
      name: `zone${zone + 1}`,
      idcName: `fra${zone + 1}`,
      servers: hosts.map(({ innerIpAddress: ip }) => ({ ip, sqlPort: sketch.sqlPort ?? 2881 })),
    })),
    standbyClusters: CLUSTER_TEMPLATES.filter((other) =>
      sketch.standbys?.includes(toClusterService(other).name),
    ).map((other) => ({ name: other.name, obClusterId: other.obClusterId })),
  };
}

/** The passwords are as invented as the shop. */
function buildCredentials({ name, obClusterId, tenants }: ClusterTemplate): SimulatedCredential[] {
  return ['sys', ...tenants].map((tenantName) => ({
    targetType: 'OB',
    clusterName: name,
    obClusterId,
    tenantName,
    username: 'root',
    password: tenantName === 'sys' ? 'example-sys' : `example-${name}-${tenantName}`,
  }));
}

/**
 * The default inventory: the clusters of a fictional shop, each of which demonstrates a different scenario.
 */
import { EXAMPLE_BACKUPS } from './example-backups.ts';
import type { Inventory } from './inventory.ts';
import type { SimulatedCluster, SimulatedCredential, SimulatedHost } from './schemas.ts';

interface ClusterTemplate {
  readonly name: string;
  readonly obClusterId: number;
  readonly type?: string;
  readonly status?: string;
  readonly obVersion?: string;
  /** The number of hosts in each zone. Defaults to three zones with one host each. */
  readonly zoneSizes?: readonly number[];
  readonly tenants: readonly string[];
  readonly metaDb?: true;
  /** The keys of its standbys. */
  readonly standbys?: readonly string[];
  /** Other services on the cluster's hosts, by host index. */
  readonly extraServices?: Readonly<Record<number, { readonly type: string; readonly name: string }>>;
  /** The index of a host that goes down when a task first works on it. */
  readonly failingHostIndex?: number;
  /** An IDC for the second host that differs from its zone's, which makes the takeover precheck fail. */
  readonly mismatchedIdc?: string;
  /** Defaults to 2881. */
  readonly sqlPort?: number;
  /** The key of a cluster whose first host is also this cluster's first host. */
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

/** The first has a dedicated host, and the second runs on a host of the cluster that it serves. */
const PROXY_CLUSTERS = [
  {
    id: 1,
    name: 'obproxy_orders',
    workMode: 'CONFIG_URL',
    obproxies: [{ ip: '10.20.99.11', sqlPort: 2883, status: 'RUNNING' }],
    obLinks: [{ clusterName: 'orders', obClusterId: 1002 }],
  },
  {
    id: 2,
    name: 'obproxy_history',
    workMode: 'CONFIG_URL',
    obproxies: [{ ip: '10.20.4.13', sqlPort: 2883, status: 'RUNNING' }],
    obLinks: [{ clusterName: 'archive_2024', obClusterId: 1004 }],
  },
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

export function createExampleInventory(): Inventory {
  const clusters: SimulatedCluster[] = [];
  const hosts: SimulatedHost[] = [structuredClone(PROXY_HOST)];
  for (const [clusterIndex, template] of CLUSTER_TEMPLATES.entries()) {
    const zones = buildHostsByZone(template, clusterIndex);
    const sharedHost = hosts.find((host) =>
      host.services.some(({ name }) => name === template.sharesHostWith),
    );
    if (sharedHost !== undefined) {
      sharedHost.services.push(toClusterService(template));
      zones[0] = [sharedHost];
    }
    hosts.push(...zones.flat().filter((host) => host !== sharedHost));
    clusters.push(buildCluster(zones, template, clusterIndex));
  }
  return {
    clusters,
    hosts,
    credentials: CLUSTER_TEMPLATES.flatMap(buildCredentials),
    proxyClusters: PROXY_CLUSTERS,
    backups: [...EXAMPLE_BACKUPS],
  };
}

/** Lists the only hosts that the example's target knows: someone added them by hand, with the wrong IDC. */
export function listMisplacedHosts(): SimulatedHost[] {
  return CLUSTER_TEMPLATES.flatMap((template, clusterIndex) =>
    buildHostsByZone(template, clusterIndex)
      .flat()
      .filter(({ idcName }) => idcName === template.mismatchedIdc)
      .map((host) => ({ ...host, status: 'AVAILABLE', services: [] })),
  );
}

function buildHostsByZone(template: ClusterTemplate, clusterIndex: number): SimulatedHost[][] {
  const { name, type, extraServices, failingHostIndex, mismatchedIdc, zoneSizes = [1, 1, 1] } = template;
  // Two clusters of one name still need different host names.
  const prefix = `${name.replace('_', '-')}${type === 'STANDBY' ? '-dr' : ''}`;
  let nextHostIndex = 0;
  return zoneSizes.map((size, zoneIndex) =>
    Array.from({ length: size }, (_, indexInZone) => {
      const hostIndex = nextHostIndex++;
      const extraService = extraServices?.[hostIndex];
      return {
        id: 4000 + clusterIndex * 100 + hostIndex,
        name: `${prefix}-${'abc'[zoneIndex]}${indexInZone + 1}`,
        innerIpAddress: `10.20.${clusterIndex + 1}.${hostIndex + 11}`,
        sshPort: 22,
        idcName: (hostIndex === 1 ? mismatchedIdc : undefined) ?? `fra${zoneIndex + 1}`,
        status: 'ONLINE',
        goesDown: hostIndex === failingHostIndex,
        services: [toClusterService(template), AGENT_SERVICE, ...(extraService ? [extraService] : [])],
      };
    }),
  );
}

function toClusterService({ name, obClusterId }: ClusterTemplate) {
  return { type: 'OB_CLUSTER', name: `${name}:${obClusterId}` };
}

function buildCluster(
  zones: readonly SimulatedHost[][],
  template: ClusterTemplate,
  clusterIndex: number,
): SimulatedCluster {
  const { name, obClusterId, type = 'PRIMARY', status = 'RUNNING', obVersion = '4.2.5.3', metaDb } = template;
  return {
    id: clusterIndex + 2,
    name,
    obClusterId,
    type,
    status,
    obVersion,
    metaDb,
    tenants: ['sys', ...template.tenants].map((tenant, tenantIndex) => ({
      id: (clusterIndex + 2) * 100 + tenantIndex,
      name: tenant,
      status: 'NORMAL',
    })),
    zones: zones.map((hosts, zoneIndex) => ({
      name: `zone${zoneIndex + 1}`,
      idcName: `fra${zoneIndex + 1}`,
      servers: hosts.map(({ innerIpAddress: ip }) => ({ ip, sqlPort: template.sqlPort ?? 2881 })),
    })),
    standbyClusters: CLUSTER_TEMPLATES.filter((other) =>
      template.standbys?.includes(toClusterService(other).name),
    ).map((other) => ({ name: other.name, obClusterId: other.obClusterId })),
  };
}

/** Builds fictional root credentials for each tenant of a cluster. */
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

import type { Cluster, ClusterSummary } from '../../domain/cluster/cluster.ts';
import { getClusterKey, hasStableStatus, isMovedOut } from '../../domain/cluster/cluster.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { createIncompleteListError, fetchAllPages, parseList } from '../pagination.ts';
import type { ApiCluster, ApiHost } from '../schemas.ts';
import {
  apiProxyClusterSchema,
  apiZonedServerSchema,
  normalizedClusterSchema,
  normalizedHostSchema,
} from '../schemas.ts';

const CLUSTERS_PATH = '/api/v2/ob/clusters';
export const HOSTS_PATH = '/api/v2/compute/hosts';

export type OcpListFetchers = ReturnType<typeof createListFetchers>;

export function createListFetchers(api: OcpHttpClient) {
  return {
    clusters: () => fetchAllPages(api, CLUSTERS_PATH, normalizedClusterSchema),
    hosts: () => fetchAllPages(api, HOSTS_PATH, normalizedHostSchema),
    proxies: () => fetchProxies(api),
  };
}

export function createClusterApi(
  api: OcpHttpClient,
  lists: OcpListFetchers,
): Pick<OcpClient, 'listClusters' | 'fetchCluster' | 'listHosts'> {
  const { name: ocp } = api.connection;
  return {
    async listClusters() {
      const records = await lists.clusters();
      return records.map((record) => toClusterSummary(ocp, record, records));
    },
    async listHosts() {
      return (await lists.hosts()).map((host) => ({ ...host, address: host.innerIpAddress }));
    },
    async fetchCluster(id) {
      // Searches the list: OCP documents that one, but not the call for a single cluster.
      const clusters = await lists.clusters();
      const record = clusters.find((one) => one.id === id);
      if (record === undefined || isMovedOut(record))
        return record && toCluster(ocp, record, { clusters, hosts: [] });
      const [data, hosts, proxyClusters] = await Promise.all([
        api.find(`${CLUSTERS_PATH}/${id}/servers`),
        lists.hosts(),
        fetchLinkedProxyNames(lists, record),
      ]);
      if (data === undefined) return undefined;
      const servers = parseList(api, `${CLUSTERS_PATH}/{id}/servers`, apiZonedServerSchema, data);
      // Otherwise an empty host list would mean that there is no host to delete. Only a task removes hosts.
      const isHostMissing = servers.some(
        ({ hostId }) => hostId !== undefined && !hosts.some((host) => host.id === hostId),
      );
      if (hasStableStatus(record) && isHostMissing) throw createIncompleteListError(api, HOSTS_PATH);
      const names = [...new Set(servers.map(({ zoneName }) => zoneName))];
      const zones = names.map((name) => ({ name, servers: servers.filter((one) => one.zoneName === name) }));
      return { ...toCluster(ocp, { ...record, zones }, { clusters, hosts }), proxyClusters };
    },
  };
}

async function fetchProxies(api: OcpHttpClient) {
  const records = await fetchAllPages(api, '/api/v2/obproxy/clusters', apiProxyClusterSchema);
  return records.map(({ name, obLinks }) => ({
    name,
    serves: (obLinks ?? []).map((link) => getClusterKey({ ...link, name: link.clusterName })),
    ...(obLinks === undefined && { areLinksUnknown: true }),
  }));
}

/** Undefined if OCP does not report them. Form and card then warn as if there were some. */
async function fetchLinkedProxyNames(
  lists: OcpListFetchers,
  cluster: ApiCluster,
): Promise<readonly string[] | undefined> {
  if (cluster.obproxyClusters !== undefined) return cluster.obproxyClusters.map(({ name }) => name);
  const all = await lists.proxies().catch(ignoreOperationalError);
  if (all?.some(({ areLinksUnknown }) => areLinksUnknown)) return undefined;
  return all?.filter(({ serves }) => serves.includes(getClusterKey(cluster))).map(({ name }) => name);
}

/** A cluster without its hosts. `known` are the clusters of the same OCP: a primary may name a standby by its id alone. */
function toClusterSummary(ocp: string, record: ApiCluster, known: readonly ApiCluster[]) {
  const { id, name, obClusterId, type, status, obVersion } = record;
  return {
    ocp,
    id,
    name,
    obClusterId,
    type,
    status,
    obVersion,
    standbys: listStandbys(record, known),
    addresses: listServerAddresses(record),
  };
}

/** Older lists have the root servers only. */
function listServerAddresses({ zones, rootServers }: ApiCluster): readonly string[] {
  const servers = zones.flatMap((zone) => zone.servers.map(({ ip }) => ip));
  const roots = (rootServers ?? []).map(({ address }) => address.replace(/^\[?(.*?)\]?:\d+$/, '$1'));
  return [...new Set([...servers, ...roots])];
}

function listStandbys(record: ApiCluster, known: readonly ApiCluster[]): ClusterSummary['standbys'] {
  return (record.standbyClusters ?? []).flatMap((standby) => {
    const listed = known.find(({ id }) => id === standby.id);
    const { name, obClusterId } = { ...listed, ...standby };
    if (listed !== undefined && isMovedOut(listed)) return [];
    // A standby that cannot be identified is left out. OCP itself rejects the move-out of its primary (OBE11015).
    return name === undefined || obClusterId === undefined ? [] : [{ name, obClusterId }];
  });
}

/** A host is of the cluster when a server names its id, or when the host names the cluster as its service. */
export function toCluster(
  ocp: string,
  record: ApiCluster,
  listed: { readonly clusters: readonly ApiCluster[]; readonly hosts: readonly ApiHost[] },
): Cluster {
  const { zones, arbitrationServiceInfo } = record;
  const key = getClusterKey(record);
  const servers = zones.flatMap((zone) => zone.servers.map((server) => ({ ...server, zone: zone.name })));
  // The default ports are OCP's own. The precheck catches a wrong SQL port, and OCP rejects a wrong SSH port.
  const hosts = listed.hosts.flatMap(({ innerIpAddress: address, sshPort = 22, ...host }) => {
    const server = servers.find(({ hostId, ip }) =>
      hostId === undefined ? ip === address : hostId === host.id,
    );
    const { zone = 'no zone', sqlPort = 2_881, hostId } = server ?? {};
    const isNamed = host.services.some(({ type, name }) => type === 'OB_CLUSTER' && name === key);
    return isNamed || hostId !== undefined ? [{ ...host, address, zone, sqlPort, sshPort }] : [];
  });
  return {
    ...toClusterSummary(ocp, record, listed.clusters),
    zones: zones.map(({ name }) => name),
    hosts,
    hasArbitration: arbitrationServiceInfo !== undefined,
  };
}

/** Reads the clusters of an OCP, together with their hosts and OBProxy clusters. */

import type { Cluster, ClusterSummary } from '../../domain/cluster/cluster.ts';
import {
  getClusterKey,
  hasStableStatus,
  type InventoryHost,
  isMovedOut,
  runsCluster,
  UNREPORTED_ADDRESS,
  UNREPORTED_CLUSTER_ID,
} from '../../domain/cluster/cluster.ts';
import type { ListedProxy } from '../../domain/cluster/proxy.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { type OcpClient, UnexpectedResponseError } from '../../ports/ocp-client.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { createIncompleteListError, createListSchema, fetchAllPages } from '../pagination.ts';
import type { ApiCluster, ApiHost } from '../schemas.ts';
import {
  apiProxyClusterSchema,
  apiZonedServerSchema,
  normalizedClusterSchema,
  normalizedHostSchema,
} from '../schemas.ts';
import { usesSharedStorage } from './assumed-fields.ts';

/** The endpoint that lists all clusters of an OCP. */
export const CLUSTERS_PATH = '/api/v2/ob/clusters';
export const HOSTS_PATH = '/api/v2/compute/hosts';

/** Functions that fetch an OCP's complete lists of clusters, hosts and OBProxy clusters. */
export type OcpListFetchers = ReturnType<typeof createListFetchers>;

/** Creates list fetchers that query OCP on every call, without caching. */
export function createListFetchers(api: OcpHttpClient) {
  return {
    clusters: () => fetchAllPages(api, CLUSTERS_PATH, normalizedClusterSchema),
    hosts: () => fetchAllPages(api, HOSTS_PATH, normalizedHostSchema),
    proxies: () => fetchProxies(api),
  };
}

/** Creates the `OcpClient` methods that read clusters and hosts from the possibly cached lists of a scope. */
export function createClusterApi(
  api: OcpHttpClient,
  getLists: (scope?: object) => OcpListFetchers,
): Pick<OcpClient, 'listClusters' | 'fetchCluster' | 'listHosts' | 'listProxies'> {
  const { name: ocp } = api.connection;
  return {
    async listClusters(scope) {
      const entries = await getLists(scope).clusters();
      return entries.map((entry) => toClusterSummary(ocp, entry, entries));
    },
    async listHosts(scope) {
      return (await getLists(scope).hosts()).map(toInventoryHost);
    },
    listProxies: (scope) => getLists(scope).proxies(),
    async fetchCluster(id, scope) {
      const lists = getLists(scope);
      // OCP documents the list endpoint, but not the one for a single cluster.
      const clusters = await lists.clusters();
      const entry = clusters.find((cluster) => cluster.id === id);
      if (entry === undefined) return undefined;
      if (isMovedOut(entry)) return toCluster(ocp, entry, { clusters, hosts: [] });
      const missingField = hasStableStatus(entry) ? findMissingField(entry) : undefined;
      if (missingField !== undefined) throw new UnexpectedResponseError(ocp, CLUSTERS_PATH, [missingField]);
      const [servers, hosts, proxyClusters] = await Promise.all([
        api.find(`${CLUSTERS_PATH}/${id}/servers`, createListSchema(apiZonedServerSchema)),
        lists.hosts(),
        fetchLinkedProxyNames(lists, entry),
      ]);
      if (servers === undefined) return undefined;
      // Only a running task removes hosts, so otherwise a missing host means that the list is incomplete.
      // Accepting it would suggest that there are no hosts to delete.
      const isHostMissing = servers.some(
        ({ hostId }) => hostId !== undefined && !hosts.some((host) => host.id === hostId),
      );
      if (hasStableStatus(entry) && isHostMissing) throw createIncompleteListError(api, HOSTS_PATH);
      const zoneNames = [...new Set(servers.map(({ zoneName }) => zoneName))];
      const zones = zoneNames.map((name) => ({
        name,
        servers: servers.filter((server) => server.zoneName === name),
      }));
      const cluster = toCluster(ocp, { ...entry, zones }, { clusters, hosts });
      if (cluster.hosts.some(({ address }) => address === UNREPORTED_ADDRESS)) {
        throw new UnexpectedResponseError(ocp, HOSTS_PATH, ['innerIpAddress']);
      }
      return { ...cluster, proxyClusters };
    },
  };
}

/** Names a field without which the cluster must not move out. */
function findMissingField({ obClusterId, type, standbyClusters = [] }: ApiCluster): string | undefined {
  if (obClusterId === UNREPORTED_CLUSTER_ID) return 'obClusterId';
  if (type === 'UNKNOWN') return 'type';
  const standbyIds = standbyClusters.map((standby) => standby.id ?? (standby.name && standby.obClusterId));
  return standbyIds.includes(undefined) ? 'standbyClusters' : undefined;
}

async function fetchProxies(api: OcpHttpClient): Promise<ListedProxy[]> {
  const entries = await fetchAllPages(api, '/api/v2/obproxy/clusters', apiProxyClusterSchema);
  return entries.map(({ name, workMode, obproxies, obLinks }) => ({
    name,
    workMode,
    servers: obproxies,
    serves: (obLinks ?? []).map((link) => getClusterKey({ ...link, name: link.clusterName })),
    ...(obLinks === undefined && { areLinksUnknown: true }),
  }));
}

/**
 * Fetches the names of the OBProxy clusters that serve a cluster.
 *
 * @returns undefined if OCP does not report them. The form and the card then warn as if there were some.
 */
async function fetchLinkedProxyNames(
  lists: OcpListFetchers,
  cluster: ApiCluster,
): Promise<readonly string[] | undefined> {
  // Only the OBProxy list is documented, so an empty field here proves nothing.
  if (cluster.obproxyClusters?.length) return cluster.obproxyClusters.map(({ name }) => name);
  const proxies = await lists.proxies().catch(ignoreOperationalError);
  if (proxies?.some(({ areLinksUnknown }) => areLinksUnknown)) return undefined;
  return proxies?.filter(({ serves }) => serves.includes(getClusterKey(cluster))).map(({ name }) => name);
}

/**
 * Converts a cluster record to a summary without hosts.
 *
 * @param allClusters All clusters of the same OCP, needed because a primary may refer to a standby by ID
 * only.
 */
function toClusterSummary(ocp: string, entry: ApiCluster, allClusters: readonly ApiCluster[]) {
  const { id, name, obClusterId, type, status, obVersion } = entry;
  return {
    ocp,
    id,
    name,
    obClusterId,
    type,
    status,
    obVersion,
    standbys: listStandbys(entry, allClusters),
    addresses: listServerAddresses(entry),
    listedTenants: entry.tenants?.map((tenant) => tenant.name),
  };
}

/** Lists the IP addresses of a cluster's servers. Older OCP versions report only the root servers. */
function listServerAddresses({ zones, rootServers }: ApiCluster): readonly string[] {
  const servers = zones.flatMap((zone) => zone.servers.map(({ ip }) => ip));
  const rootAddresses = (rootServers ?? []).map(({ address }) => address.replace(/^\[?(.*?)\]?:\d+$/, '$1'));
  return [...new Set([...servers, ...rootAddresses])];
}

function listStandbys(entry: ApiCluster, allClusters: readonly ApiCluster[]): ClusterSummary['standbys'] {
  return (entry.standbyClusters ?? []).flatMap((standby) => {
    const listed = allClusters.find(({ id }) => id === standby.id);
    const { name, obClusterId } = { ...listed, ...standby };
    if (listed !== undefined && isMovedOut(listed)) return [];
    // A standby that cannot be identified is left out. OCP itself rejects the move-out of its primary (OBE11015).
    return name === undefined || obClusterId === undefined ? [] : [{ name, obClusterId }];
  });
}

/**
 * Converts OCP's cluster record to a domain `Cluster` with its hosts.
 *
 * A host belongs to the cluster if one of its servers has the host's ID, or if the host lists the cluster
 * as a service.
 */
export function toCluster(
  ocp: string,
  entry: ApiCluster,
  lists: { readonly clusters: readonly ApiCluster[]; readonly hosts: readonly ApiHost[] },
): Cluster {
  const { zones, arbitrationServiceInfo } = entry;
  const key = getClusterKey(entry);
  const servers = zones.flatMap((zone) => zone.servers.map((server) => ({ ...server, zone: zone.name })));
  // The default ports are OCP's own. The precheck catches a wrong SQL port, and OCP rejects a wrong SSH port.
  const hosts = lists.hosts.flatMap(({ innerIpAddress: address, sshPort = 22, ...host }) => {
    const server = servers.find(({ hostId, ip }) =>
      hostId === undefined ? ip === address : hostId === host.id,
    );
    const { zone = 'no zone', sqlPort = 2_881, hostId } = server ?? {};
    return runsCluster(host, key) || hostId !== undefined
      ? [{ ...host, address, zone, sqlPort, sshPort }]
      : [];
  });
  return {
    ...toClusterSummary(ocp, entry, lists.clusters),
    zones: zones.map(({ name }) => name),
    hosts,
    hasArbitration: arbitrationServiceInfo !== undefined,
    ...(usesSharedStorage(entry.startupParameters) && { usesSharedStorage: true }),
  };
}

export function toInventoryHost(host: ApiHost): InventoryHost {
  return { ...host, address: host.innerIpAddress };
}

/** Reads what an OCP manages: clusters, hosts, OBProxies and arbitration services. Deletes hosts. */
import { z } from 'zod';
import type { Cluster, ClusterSummary } from '../request/cluster.ts';
import { clusterKey, isAtRest, isMovedOut } from '../request/cluster.ts';
import type { Leftovers } from '../request/switch-off.ts';
import { ignoreOperationalError } from '../run/errors.ts';
import { type Ocp, unlessRefused } from '../run/ocp-port.ts';
import type { OcpApi } from './api.ts';
import type { ClusterRecord, HostRecord } from './records.ts';
import {
  anyCluster,
  anyHost,
  bareList,
  noList,
  proxyClusterRecord,
  readList,
  zonedServerRecord,
} from './records.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const HOSTS = '/api/v2/compute/hosts';

export type OcpLists = ReturnType<typeof listsOf>;

export function listsOf(api: OcpApi) {
  return {
    clusters: () => readList(api, CLUSTERS, anyCluster),
    hosts: () => readList(api, HOSTS, anyHost),
    proxies: () => readProxies(api),
  };
}

export function clusterCalls(
  api: OcpApi,
  lists: OcpLists,
): Pick<Ocp, 'listClusters' | 'readCluster' | 'listHosts'> {
  const { name: ocp } = api.connection;
  return {
    async listClusters() {
      const records = await lists.clusters();
      return records.map((record) => toClusterSummary(ocp, record, records));
    },
    async listHosts() {
      return (await lists.hosts()).map((host) => ({ ...host, address: host.innerIpAddress }));
    },
    async readCluster(id) {
      // Searches the list: OCP documents that one, but not the call for a single cluster.
      const clusters = await lists.clusters();
      const record = clusters.find((one) => one.id === id);
      if (record === undefined || isMovedOut(record))
        return record && toCluster(ocp, record, { clusters, hosts: [] });
      const [data, hosts, proxyClusters] = await Promise.all([
        api.find(`${CLUSTERS}/${id}/servers`),
        lists.hosts(),
        proxiesServing(lists, record),
      ]);
      if (data === undefined) return undefined;
      const servers = bareList(api, `${CLUSTERS}/{id}/servers`, zonedServerRecord, data);
      // Otherwise an empty host list would mean that there is no host to delete. Only a task removes hosts.
      const isHostMissing = servers.some(
        ({ hostId }) => hostId !== undefined && !hosts.some((host) => host.id === hostId),
      );
      if (isAtRest(record) && isHostMissing) throw noList(api, HOSTS);
      const names = [...new Set(servers.map(({ zoneName }) => zoneName))];
      const zones = names.map((name) => ({ name, servers: servers.filter((one) => one.zoneName === name) }));
      return { ...toCluster(ocp, { ...record, zones }, { clusters, hosts }), proxyClusters };
    },
  };
}

export function hostCalls(api: OcpApi, { hosts, proxies }: OcpLists) {
  return {
    async leftovers(): Promise<Leftovers> {
      const all = await Promise.all([proxies(), hosts(), arbitrationServices(api)]);
      const withAddress = all[1].map((host) => ({ ...host, address: host.innerIpAddress }));
      return { proxies: all[0], hosts: withAddress, arbitration: all[2] };
    },
    async deleteHosts(hostIdList: readonly number[]) {
      await api.post(`${HOSTS}/batchDelete`, { hostIdList });
    },
  };
}

async function readProxies(api: OcpApi) {
  const records = await readList(api, '/api/v2/obproxy/clusters', proxyClusterRecord);
  return records.map(({ name, obLinks }) => ({
    name,
    serves: (obLinks ?? []).map((link) => clusterKey({ ...link, name: link.clusterName })),
    ...(obLinks === undefined && { areLinksUnknown: true }),
  }));
}

/** Undefined if OCP does not report them. Form and card then warn as if there were some. */
async function proxiesServing(
  lists: OcpLists,
  cluster: ClusterRecord,
): Promise<readonly string[] | undefined> {
  if (cluster.obproxyClusters !== undefined) return cluster.obproxyClusters.map(({ name }) => name);
  const all = await lists.proxies().catch(ignoreOperationalError);
  if (all?.some(({ areLinksUnknown }) => areLinksUnknown)) return undefined;
  return all?.filter(({ serves }) => serves.includes(clusterKey(cluster))).map(({ name }) => name);
}

const arbitrationService = z.object({ svrIp: z.string(), svrPort: z.int() });

async function arbitrationServices(api: OcpApi): Promise<readonly string[] | undefined> {
  const found = await unlessRefused(readList(api, '/api/v2/arbitration/services', arbitrationService));
  return found?.map(({ svrIp, svrPort }) => `${svrIp}:${svrPort}`);
}

/** A cluster without its hosts. `known` are the clusters of the same OCP: a primary may name a standby by its id alone. */
function toClusterSummary(ocp: string, record: ClusterRecord, known: readonly ClusterRecord[]) {
  const { id, name, obClusterId, type, status, obVersion } = record;
  return {
    ocp,
    id,
    name,
    obClusterId,
    type,
    status,
    obVersion,
    standbys: standbysOf(record, known),
    addresses: serverAddresses(record),
  };
}

/** Older lists have the root servers only. */
function serverAddresses({ zones, rootServers }: ClusterRecord): readonly string[] {
  const servers = zones.flatMap((zone) => zone.servers.map(({ ip }) => ip));
  const roots = (rootServers ?? []).map(({ address }) => address.replace(/^\[?(.*?)\]?:\d+$/, '$1'));
  return [...new Set([...servers, ...roots])];
}

function standbysOf(record: ClusterRecord, known: readonly ClusterRecord[]): ClusterSummary['standbys'] {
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
  record: ClusterRecord,
  listed: { readonly clusters: readonly ClusterRecord[]; readonly hosts: readonly HostRecord[] },
): Cluster {
  const { zones, arbitrationServiceInfo } = record;
  const key = clusterKey(record);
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

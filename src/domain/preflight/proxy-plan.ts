/**
 * Decides whether an OBProxy leaves the source before or after its clusters.
 *
 * An OBProxy asks the source for the addresses of its clusters. They can leave first only if the source retains those
 * addresses, and if no host would then be managed by two OCPs. See "Migrate a cluster between IDCs in OCP" in
 * https://github.com/oceanbase/ocp-doc.
 */

import { getClusterKey, listManagedClusters } from '../cluster/cluster.ts';
import { assessMetadataSuspicion, looksLikeMetadataCluster } from '../cluster/metadata.ts';
import { listHostedProxies, type ProxySpec } from '../cluster/proxy.ts';
import type { Failure } from '../failure/failure.ts';
import type { ClusterFacts } from './preflight.ts';

/**
 * Records each OBProxy that the source links to one of the requested clusters, or that runs on one of their hosts.
 *
 * @param suspectedKeys Suspected metadata clusters that the facts of the requested clusters may not reveal.
 */
export function planProxies(
  requested: readonly ClusterFacts[],
  target: string | undefined,
  suspectedKeys: readonly string[] = [],
): ProxySpec[] {
  const names = new Set(requested.flatMap(listProxyNames));
  return [...names].map((name) => {
    const members = requested.filter((facts) => listProxyNames(facts).includes(name));
    return createProxySpec(name, members, target, suspectedKeys);
  });
}

function listProxyNames({ cluster, proxies = [] }: ClusterFacts): string[] {
  const linked = proxies.filter(({ serves }) => serves.includes(getClusterKey(cluster)));
  return [
    ...linked.map(({ name }) => name),
    ...(cluster.proxyClusters ?? []),
    ...cluster.hosts.flatMap(listHostedProxies),
  ];
}

function createProxySpec(
  name: string,
  members: readonly ClusterFacts[],
  target: string | undefined,
  suspectedKeys: readonly string[],
): ProxySpec {
  const clusters = members.map(({ cluster }) => cluster);
  const listed = members.flatMap(({ proxies = [] }) => proxies).find((proxy) => proxy.name === name);
  const linked = clusters.filter(({ proxyClusters }) => proxyClusters?.includes(name));
  const serves = [...new Set([...(listed?.serves ?? []), ...linked.map(getClusterKey)])];
  const suspected = [...suspectedKeys, ...members.flatMap(listMetadataClusters)];

  // Without a target, a shared host stays in the source, so it does not affect the order.
  const sharedHosts = clusters
    .flatMap(({ hosts }) => hosts)
    .filter((host) => listHostedProxies(host).includes(name));
  const mustVacateHosts = target !== undefined && sharedHosts.length > 0;
  const canRetainAddresses = members.every(({ hasMoveOutOptions }) => hasMoveOutOptions);

  return {
    name,
    workMode: listed?.workMode,
    servers: (listed?.servers ?? []).map(({ ip, sqlPort }) => ({ ip, sqlPort })),
    serves,
    metadataClusters: serves.filter((key) => suspected.includes(key)),
    requestedClusters: clusters.map(getClusterKey),
    sharedHostIds: [...new Set(sharedHosts.map(({ id }) => id))],
    order: canRetainAddresses && !mustVacateHosts ? 'clusters-first' : 'proxy-first',
  };
}

/** Lists the keys of the source's suspected metadata clusters, as far as one cluster's facts show them. */
function listMetadataClusters({ cluster, tenantNames, listings }: ClusterFacts): string[] {
  const inSource = listManagedClusters(listings).filter(({ ocp }) => ocp === cluster.ocp);
  const suspected = inSource.filter(looksLikeMetadataCluster);
  if (assessMetadataSuspicion(cluster, tenantNames).kind === 'suspected') suspected.push(cluster);
  return suspected.map(getClusterKey);
}

export function listProxiesMovingFirst(proxies: readonly ProxySpec[] = []): ProxySpec[] {
  return proxies.filter(({ order }) => order === 'proxy-first');
}

/**
 * Returns why Moveout must not ask for the move-out of one of these OBProxies: the source may reach its own data
 * through it. `undefined` if there is no such reason.
 */
export function findMetadataBlocker(proxies: readonly ProxySpec[], source: string): Failure | undefined {
  for (const { name, metadataClusters } of listProxiesMovingFirst(proxies)) {
    const [cluster] = metadataClusters;
    if (cluster !== undefined) {
      return { cause: { code: 'proxy-serves-metadata', ocp: source, proxy: name, cluster } };
    }
  }
  return undefined;
}

/**
 * Returns a cluster's facts as they will be once the OBProxies that move first have left its hosts. This is for checks
 * in advance. The deletion of a host is always decided on what the source really reports.
 */
export function assumeProxiesGone(
  facts: ClusterFacts,
  proxies: readonly ProxySpec[] | undefined,
): ClusterFacts {
  const leaving = listProxiesMovingFirst(proxies).map(({ name }) => name);
  const hosts = facts.cluster.hosts.map((host) => ({
    ...host,
    services: host.services.filter(({ type, name }) => type !== 'OB_PROXY' || !leaving.includes(name)),
  }));
  return { ...facts, cluster: { ...facts.cluster, hosts } };
}

/** Makes the migrations of each {@link ProxyGroup} consecutive, at the position of the first one. */
export function orderByProxyGroup(
  migrations: readonly (readonly ClusterFacts[])[],
  proxies: readonly ProxySpec[],
): (readonly ClusterFacts[])[] {
  const keys = migrations.map((migration) => migration.map(({ cluster }) => getClusterKey(cluster)));
  const indexes = new Set<number>();
  for (const index of keys.keys()) {
    if (indexes.has(index)) continue;
    for (const member of findProxyGroup(keys, proxies, index).migrations) indexes.add(member);
  }

  return [...indexes].map((index) => migrations[index]).filter((migration) => migration !== undefined);
}

/** OBProxies that move out together, and the indexes of the migrations that run while they are out. */
export interface ProxyGroup {
  readonly proxies: readonly ProxySpec[];
  readonly migrations: readonly number[];
}

/**
 * Finds the group of the migration at `index`. Two OBProxies that share a migration are in one group, because both must
 * move out before it. Without an OBProxy that moves first, the group is only that migration.
 *
 * @param migrations The cluster keys of each migration of the request.
 */
export function findProxyGroup(
  migrations: readonly (readonly string[])[],
  proxies: readonly ProxySpec[] | undefined,
  index: number,
): ProxyGroup {
  const concerns = (proxy: ProxySpec, member: number) =>
    proxy.requestedClusters.some((key) => migrations[member]?.includes(key));
  const members = new Set([index]);
  const found = new Set<ProxySpec>();

  // A set's iterator also visits the members that are added during the loop.
  for (const member of members) {
    for (const proxy of listProxiesMovingFirst(proxies)) {
      if (found.has(proxy) || !concerns(proxy, member)) continue;
      found.add(proxy);
      for (const other of migrations.keys()) {
        if (concerns(proxy, other)) members.add(other);
      }
    }
  }
  return { proxies: [...found], migrations: [...members].sort((first, second) => first - second) };
}

/** Groups OBProxies with their clusters. OCP forgets these links as soon as an OBProxy moves out. */

import { type ClusterSummary, getClusterKey, runsCluster } from '../cluster/cluster.ts';
import { looksLikeMetadataCluster } from '../cluster/metadata.ts';
import type { OcpResources } from './ocp-resources.ts';
import { groupWithStandbys, orderMigrations } from './selection.ts';

/** OBProxies, and the clusters to migrate between their move-out and their takeover. */
export interface ProxyGroup {
  readonly proxies: OcpResources['proxies'];
  /** The cluster keys of each migration, in order. */
  readonly migrations: readonly (readonly string[])[];
  /** The keys of its clusters that are left out, because they may store the OCP's own data. */
  readonly omitted: readonly string[];
}

/**
 * Groups each OBProxy with the clusters that it serves or whose hosts it runs on. OBProxies that share a
 * migration form one group, because all of them must move out before it.
 */
export function groupByProxy(clusters: readonly ClusterSummary[], resources: OcpResources): ProxyGroup[] {
  const staying = clusters.filter(looksLikeMetadataCluster).map(getClusterKey);
  const migrations = orderMigrations(groupWithStandbys(clusters, clusters), resources)
    .map((migration) => migration.map(getClusterKey))
    .filter((keys) => !keys.some((key) => staying.includes(key)));
  const createGroup = (proxies: ProxyGroup['proxies']): ProxyGroup => {
    const served = proxies.flatMap(({ serves }) => serves);
    const names = proxies.map(({ name }) => name);
    const hosts = resources.hosts.filter(({ services }) =>
      services.some(({ type, name }) => type === 'OB_PROXY' && names.includes(name)),
    );
    const isMember = (key: string) => served.includes(key) || hosts.some((host) => runsCluster(host, key));
    return {
      proxies,
      migrations: migrations.filter((keys) => keys.some(isMember)),
      omitted: staying.filter(isMember),
    };
  };
  let groups: ProxyGroup[] = [];
  for (const proxy of resources.proxies) {
    const added = createGroup([proxy]);
    const overlapping = groups.filter((group) =>
      group.migrations.some((keys) => added.migrations.includes(keys)),
    );
    const merged = createGroup([...overlapping, added].flatMap(({ proxies }) => proxies));
    groups = [...groups.filter((group) => !overlapping.includes(group)), merged];
  }
  return groups;
}

/** Builds the move of a cluster as people approve it: its hosts, its state and the warnings. */
import { classifyHost } from '../hosts/classification.ts';
import type { ClusterSpec, ExcludedCluster, HostRef, RequestSpec } from '../request/events.ts';
import { type Cluster, formatHostName, isOffline, type NamedHost, sortHosts } from './cluster.ts';
import { type ClusterFacts, type MigrationPlan, runPreflight } from './preflight.ts';

/** Builds the spec for one cluster. Of the checked hosts, only those classified as `delete` are deleted. */
export function createClusterSpec(
  facts: ClusterFacts,
  deleteHostIds: readonly number[],
  plan: MigrationPlan,
): ClusterSpec {
  const { cluster } = facts;
  const { id, name, obClusterId, type, status, obVersion, proxyClusters } = cluster;
  const hosts = sortHosts(cluster).map((host) => ({ ...host, isOffline: isOffline(host) || undefined }));
  const deletable = hosts.filter((host) => classifyHost(host, facts).kind === 'delete');
  const chosen = deletable.filter((host) => deleteHostIds.includes(host.id));
  const markRetained = (host: (typeof hosts)[number]): HostRef => {
    if (classifyHost(host, facts).kind === 'unknown') return { ...host, isUseUnknown: true };
    const isDeletedIfOnline = plan.target !== undefined && isOffline(host) && deletable.includes(host);
    return isDeletedIfOnline ? { ...host, deleteIfOnline: true } : host;
  };
  return {
    id,
    name,
    obClusterId,
    type,
    status,
    obVersion,
    proxyClusters,
    hostsToDelete: chosen,
    retainedHosts: hosts.filter((host) => !chosen.includes(host)).map(markRetained),
    warnings: runPreflight(facts, plan).flatMap(({ level, text }) => (level === 'warning' ? [text] : [])),
  };
}

export function listSpecHosts({ retainedHosts, hostsToDelete }: ClusterSpec): readonly HostRef[] {
  return [...retainedHosts, ...hostsToDelete];
}

/** A name that no other host of the part has. Events name hosts so. */
export function getUniqueHostName(
  { clusterSpecs }: { readonly clusterSpecs: readonly ClusterSpec[] },
  host: NamedHost,
): string {
  return formatHostName(host, clusterSpecs.flatMap(listSpecHosts));
}

/** Names of the hosts that were added since the approval. */
export function listAddedHosts(move: ClusterSpec, { hosts }: Cluster): readonly string[] {
  const known = listSpecHosts(move).map(({ address }) => address);
  return hosts.filter(({ address }) => !known.includes(address)).map((host) => formatHostName(host, hosts));
}

export function toExcludedClusters(
  clusters: readonly Omit<ExcludedCluster, 'reason'>[],
  reason: string | undefined,
): ExcludedCluster[] {
  if (reason === undefined) return [];
  return clusters.map(({ id, name, obClusterId }) => ({ id, name, obClusterId, reason }));
}

/** The OBProxy clusters by which applications reach it; undefined when OCP did not say. Never those of a standby. */
export function listLinkedProxies(clusters: readonly Pick<Cluster, 'type' | 'proxyClusters'>[]) {
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  if (primaries.some(({ proxyClusters }) => proxyClusters === undefined)) return undefined;
  return primaries.flatMap(({ proxyClusters }) => proxyClusters ?? []);
}

/** Whether the old OCP is to keep the address of the cluster for its OBProxies. Only if one may link to it, never for a standby. */
export function shouldKeepClusterInfo(spec: RequestSpec, approved: ClusterSpec, today: Cluster) {
  return today.type !== 'STANDBY' && approved.proxyClusters?.length !== 0 && spec.keepClusterInfo;
}

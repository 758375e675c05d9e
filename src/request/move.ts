/** Builds the move of a cluster as people approve it: its hosts, its state and the warnings. */
import { type Cluster, hostName, isOffline, type NamedHost, sortedHosts } from './cluster.ts';
import type { HostRef, LeftOut, Move } from './events.ts';
import { classifyHost } from './host-classification.ts';
import { checkRules, type OcpFacts, type Plan } from './what-blocks-or-warns.ts';

/** Builds the spec for one cluster. Of the checked hosts, only those classified as `delete` are deleted. */
export function moveWith(facts: OcpFacts, deleteHostIds: readonly number[], plan: Plan): Move {
  const { cluster } = facts;
  const { id, name, obClusterId, type, status, obVersion, proxyClusters } = cluster;
  const hosts = sortedHosts(cluster).map((host) => ({ ...host, isOffline: isOffline(host) || undefined }));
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
    warnings: checkRules(facts, plan).flatMap(({ level, text }) => (level === 'warning' ? [text] : [])),
  };
}

export function hostsOf({ retainedHosts, hostsToDelete }: Move): readonly HostRef[] {
  return [...retainedHosts, ...hostsToDelete];
}

/** A name that no other host of the part has. Events name hosts so. */
export function hostNameIn(
  { clusterSpecs }: { readonly clusterSpecs: readonly Move[] },
  host: NamedHost,
): string {
  return hostName(host, clusterSpecs.flatMap(hostsOf));
}

/** Names of the hosts that were added since the approval. */
export function newHosts(move: Move, { hosts }: Cluster): readonly string[] {
  const known = hostsOf(move).map(({ address }) => address);
  return hosts.filter(({ address }) => !known.includes(address)).map((host) => hostName(host, hosts));
}

export function staying(clusters: readonly Omit<LeftOut, 'reason'>[], reason: string | undefined): LeftOut[] {
  if (reason === undefined) return [];
  return clusters.map(({ id, name, obClusterId }) => ({ id, name, obClusterId, reason }));
}

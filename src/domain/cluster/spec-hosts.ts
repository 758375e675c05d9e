import { formatHostName, type NamedHost } from './cluster.ts';
import type { ClusterSpec, HostRef } from './cluster-spec.ts';

export function listSpecHosts({ retainedHosts, hostsToDelete }: ClusterSpec): readonly HostRef[] {
  return [...retainedHosts, ...hostsToDelete];
}

/** Returns a name for a host that is unique within its migration. Events identify hosts by this name. */
export function getUniqueHostName(
  { clusterSpecs }: { readonly clusterSpecs: readonly ClusterSpec[] },
  host: NamedHost,
): string {
  return formatHostName(host, clusterSpecs.flatMap(listSpecHosts));
}

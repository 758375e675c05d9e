/** OBProxies that link to a cluster must still find it after the move. */

import type { ClusterSpec, RequestSpec } from '../request/events.ts';
import type { Cluster } from './cluster.ts';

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

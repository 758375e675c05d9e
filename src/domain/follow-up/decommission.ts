/** What is left in an OCP that is to be switched off, in the order in which it must go. */
import { type ClusterSummary, getClusterKey, isMovedOut, type Service } from '../cluster/cluster.ts';
import type { TrackedCluster } from './cluster-record.ts';
import type { FollowUp } from './follow-up.ts';

/** What an OCP manages beside its clusters. */
export interface OcpResources {
  /** OBProxy clusters, and the `name:obClusterId` of those that they serve. */
  readonly proxies: readonly Readonly<{ name: string; serves: readonly string[] }>[];
  /** The addresses of its arbitration services; undefined where it does not tell. */
  readonly arbitration: readonly string[] | undefined;
  readonly hosts: readonly Readonly<{ name: string; address: string; services: readonly Service[] }>[];
}

/** `others`: clusters that may have been on its hosts. */
export function listRemainingResources(
  listed: readonly ClusterSummary[],
  leftovers: OcpResources,
  others: readonly Pick<ClusterSummary, 'name' | 'obClusterId' | 'addresses'>[] = [],
) {
  const { proxies, arbitration = [], hosts } = leftovers;
  const clusters = listed.filter((one) => !isMovedOut(one));
  const keys = clusters.map(getClusterKey);
  const seen = [...listed.map(getClusterKey), ...proxies.map(({ name }) => name)];
  const isCarried = ({ type }: Service) => type === 'OB_CLUSTER' || type === 'OB_PROXY';
  const carried = hosts.flatMap(({ services }) => services.filter(isCarried).map(({ name }) => name));
  const isIdle = ({ services }: OcpResources['hosts'][number]) =>
    services.every(({ type }) => type !== 'OB_CLUSTER');
  return {
    /** They must go first: otherwise two OCPs manage their hosts. */
    proxies: proxies.map(({ name, serves }) => ({
      name,
      serves: serves.filter((key) => keys.includes(key)),
    })),
    arbitration,
    clusters,
    /** On its hosts, but not in its lists: our user may lack the right to see them. */
    hidden: [...new Set(carried)].filter((name) => !seen.includes(name)),
    /** Hosts without a cluster: the OCP can be switched off all the same. `of`: a host that was down when its cluster moved stays behind. */
    idleHosts: hosts.filter(isIdle).map(({ name, address }) => ({
      name,
      of: others.find(({ addresses }) => addresses.includes(address)),
    })),
  };
}
export type RemainingResources = ReturnType<typeof listRemainingResources>;

/** Whether a cluster that has left this OCP may have to come back. One that lacks only backups is in another OCP. */
export function mayReturnToOcp(ocp: string, { source }: TrackedCluster, needs: readonly FollowUp[]): boolean {
  return source === ocp && needs.some((need) => !('strategy' in need));
}

/**
 * `openRequests`: how many name it, as old or new OCP. `away`: how many clusters {@link mayReturnToOcp}.
 * `only this`: one cluster is left, which may hold the data of the OCP itself.
 */
export function assessDecommission(
  { proxies, arbitration, clusters, hidden }: RemainingResources,
  { openRequests, away }: Readonly<Record<'openRequests' | 'away', number>>,
): 'yes' | 'one-cluster-left' | 'no' {
  if (openRequests + away > 0) return 'no';
  if (proxies.length + arbitration.length + hidden.length > 0 || clusters.length > 1) return 'no';
  return clusters.length === 0 ? 'yes' : 'one-cluster-left';
}

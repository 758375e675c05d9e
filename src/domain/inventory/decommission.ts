/** Works out what is left in an OCP, and whether it can be decommissioned. */

import { sortBy } from '../../lib/sorting.ts';
import {
  type ClusterSummary,
  getClusterKey,
  isMovedOut,
  listHostedClusters,
  type OcpListing,
  type Service,
} from '../cluster/cluster.ts';
import { isSameCluster } from '../cluster/identity.ts';
import { includesFollowUp } from '../follow-up/follow-up.ts';
import { holdsAnyLock, toLockKey } from '../request/cluster-locks.ts';
import type { MigrationRequest } from '../request/request.ts';
import type { OcpResources } from './ocp-resources.ts';
import type { RetirementProgress } from './retirement-progress.ts';
import { isStaleRecord } from './stale-record.ts';

/**
 * Lists what an OCP still manages.
 *
 * @param listed The OCP's cluster list.
 * @param formerClusters Clusters that may have run on its hosts before. Those in another OCP have their `status`.
 */
export function listRemainingResources(
  listed: readonly ClusterSummary[],
  resources: OcpResources,
  formerClusters: readonly Pick<ClusterSummary, 'name' | 'obClusterId' | 'addresses' | 'status'>[] = [],
) {
  const { proxies, arbitration = [], hosts } = resources;
  const isStale = (entry: ClusterSummary) => isStaleRecord(entry, formerClusters);
  const clusters = listed.filter((cluster) => !isMovedOut(cluster) && !isStale(cluster));
  const listedNames = [...listed.map(getClusterKey), ...proxies.map(({ name }) => name)];
  const isClusterOrProxy = ({ type }: Service) => type === 'OB_CLUSTER' || type === 'OB_PROXY';
  const hostedNames = hosts.flatMap(({ services }) =>
    services.filter(isClusterOrProxy).map(({ name }) => name),
  );
  const isIdle = (host: OcpResources['hosts'][number]) => listHostedClusters(host).length === 0;
  return {
    proxies,
    arbitration,
    clusters,
    /** The keys of the clusters that another OCP manages, and whose takeover here was left unfinished. */
    staleRecords: listed.filter(isStale).map(getClusterKey),
    /**
     * Clusters and OBProxies that run on its hosts but are not listed. Moveout's account may lack permission
     * to see them.
     */
    hidden: [...new Set(hostedNames)].filter((name) => !listedNames.includes(name)),
    /**
     * Hosts without a cluster, which do not prevent decommissioning. `of` is the cluster that left the host
     * behind, for example because it was offline.
     */
    idleHosts: hosts.filter(isIdle).map(({ name, address }) => ({
      name,
      of: formerClusters.find(({ addresses }) => addresses.includes(address)),
    })),
  };
}
/** The OBProxies, arbitration services, clusters and hosts that an OCP still manages. */
type RemainingResources = ReturnType<typeof listRemainingResources>;

/** A cluster that no OCP lists, or several `ocps`. */
interface StrayCluster {
  readonly key: string;
  readonly ocps: readonly string[];
}

/**
 * Looks up every cluster of the approved requests from an OCP, unless a request is still responsible for it.
 *
 * @param listed The clusters of all OCPs that have responded.
 */
export function findStrayClusters(
  ocp: string,
  requests: readonly MigrationRequest[],
  listed: readonly ClusterSummary[],
): StrayCluster[] {
  const entries = sortBy(requests, ({ requestedAt }) => -Date.parse(requestedAt))
    .filter(({ isApproved }) => isApproved)
    .flatMap((request) => request.spec.migrations.flat().map((cluster) => ({ request, cluster })));
  const newestEntries = entries
    .filter(({ request }) => request.spec.source === ocp)
    .map((entry) => entries.find(({ cluster }) => isSameCluster(entry.cluster, cluster)) ?? entry);
  return [...new Set(newestEntries)].flatMap(({ request, cluster }) => {
    const key = getClusterKey(cluster);
    const ocps = listed.flatMap((entry) =>
      entry.status !== 'TAKINGOVER' && isSameCluster(cluster, entry) !== false ? entry.ocp : [],
    );
    const isTakeoverConfirmed =
      ocps.length === 0 && includesFollowUp(request.closedFollowUps, { kind: 'unmanaged', cluster: key });
    return ocps.length === 1 ||
      isTakeoverConfirmed ||
      holdsAnyLock(request, [toLockKey(cluster, request.spec.source)])
      ? []
      : { key, ocps };
  });
}

/** Decides whether an OCP can be decommissioned. */
export function assessDecommission(
  facts: Omit<DecommissionAssessment, 'verdict' | 'progress' | 'listings'>,
): DecommissionAssessment['verdict'] {
  const { remaining, unsettledRequests, strayClusters, hasSkippedRecords } = facts;
  const { proxies, arbitration, clusters, hidden } = remaining;
  if (hasSkippedRecords || unsettledRequests.length > 0) return 'no';
  if (proxies.length + arbitration.length + hidden.length > 0 || clusters.length > 1) return 'no';
  if (strayClusters.length > 0) return 'check-clusters';
  return clusters.length === 0 ? 'yes' : 'one-cluster-left';
}

/** What is left in an OCP, and whether it can be decommissioned. */
export interface DecommissionAssessment {
  readonly ocp: string;
  /** `one-cluster-left` if only one cluster remains, which may be the OCP's metadata cluster. */
  readonly verdict: 'yes' | 'one-cluster-left' | 'check-clusters' | 'no';
  readonly remaining: RemainingResources;
  readonly isArbitrationUnknown: boolean;
  /** The requests with this OCP as their source or target that are open or have a follow-up. */
  readonly unsettledRequests: readonly MigrationRequest[];
  readonly strayClusters: readonly StrayCluster[];
  /** Whether one of Moveout's own files could not be read, so that the lists above may be incomplete. */
  readonly hasSkippedRecords: boolean;
  /** The keys of the clusters that a new request could include now. */
  readonly eligibleKeys: readonly string[];
  readonly progress: RetirementProgress;
  /** What each configured OCP has listed, or why it could not be read. */
  readonly listings: readonly OcpListing[];
}

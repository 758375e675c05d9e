/** Works out what is left in an OCP, and whether it can be decommissioned. */

import {
  type ClusterSummary,
  getClusterKey,
  hasStableStatus,
  isMovedOut,
  type Service,
} from '../cluster/cluster.ts';
import { isSameCluster } from '../cluster/identity.ts';
import type { OcpResources } from '../cluster/ocp-resources.ts';
import type { ProxyGroup } from '../cluster/proxy-group.ts';
import type { MigrationRequest } from '../request/request.ts';
import type { ClusterFollowUps } from '../status/follow-up-status.ts';
import type { CredentialImport } from './credential-import.ts';

/**
 * Lists what an OCP still manages, in the order in which it must be removed.
 *
 * @param listed The OCP's cluster list.
 * @param formerClusters Clusters that may have run on its hosts before. Those in another OCP have their `status`.
 */
export function listRemainingResources(
  listed: readonly ClusterSummary[],
  resources: OcpResources,
  formerClusters: readonly (Pick<ClusterSummary, 'name' | 'obClusterId' | 'addresses'> & {
    readonly status?: string;
  })[] = [],
) {
  const { proxies, arbitration = [], hosts } = resources;
  const isStale = (record: ClusterSummary) =>
    record.status === 'TAKINGOVER' &&
    formerClusters.some(
      ({ status = '', ...other }) => hasStableStatus({ status }) && isSameCluster(other, record),
    );
  const clusters = listed.filter((cluster) => !isMovedOut(cluster) && !isStale(cluster));
  const listedNames = [...listed.map(getClusterKey), ...proxies.map(({ name }) => name)];
  const isClusterOrProxy = ({ type }: Service) => type === 'OB_CLUSTER' || type === 'OB_PROXY';
  const hostedNames = hosts.flatMap(({ services }) =>
    services.filter(isClusterOrProxy).map(({ name }) => name),
  );
  const isIdle = ({ services }: OcpResources['hosts'][number]) =>
    services.every(({ type }) => type !== 'OB_CLUSTER');
  return {
    /** OBProxy clusters must move first, or two OCPs would manage their hosts. */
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

/** Decides whether an OCP can be decommissioned. */
export function assessDecommission(
  facts: Omit<DecommissionAssessment, 'verdict'>,
): DecommissionAssessment['verdict'] {
  const { remaining, openRequests, clustersWithFollowUps, credentialImports, hasSkippedRecords } = facts;
  const { proxies, arbitration, clusters, hidden } = remaining;
  if (hasSkippedRecords || openRequests.length + clustersWithFollowUps.length + credentialImports.length > 0)
    return 'no';
  if (proxies.length + arbitration.length + hidden.length > 0 || clusters.length > 1) return 'no';
  return clusters.length === 0 ? 'yes' : 'one-cluster-left';
}

/** What is left in an OCP, and whether it can be decommissioned. */
export interface DecommissionAssessment {
  readonly ocp: string;
  /** `one-cluster-left` if only one cluster remains, which may be the OCP's metadata cluster. */
  readonly verdict: 'yes' | 'one-cluster-left' | 'no';
  readonly remaining: RemainingResources;
  readonly proxyGroups: readonly ProxyGroup[];
  /** The key of the remaining cluster that is known to store the OCP's own data. */
  readonly metadataCluster?: string | undefined;
  readonly isArbitrationUnknown: boolean;
  /** The open requests with this OCP as their source or target. */
  readonly openRequests: readonly MigrationRequest[];
  /** The clusters that have left this OCP and have an open follow-up. */
  readonly clustersWithFollowUps: readonly ClusterFollowUps[];
  /** The open credential imports of clusters that have left this OCP. */
  readonly credentialImports: readonly CredentialImport[];
  /** Whether one of Moveout's own files could not be read, so that the lists above may be incomplete. */
  readonly hasSkippedRecords: boolean;
  /** How many clusters a new request could include now. */
  readonly eligibleCount: number;
}

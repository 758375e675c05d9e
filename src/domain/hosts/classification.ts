/** Decides for each host whether it may be deleted from the source OCP's inventory. */
import {
  type ClusterIdentity,
  getClusterKey,
  type InventoryHost,
  isOffline,
  listHostedClusters,
  listManagedClusters,
  listOtherServices,
  type OcpListing,
  type Service,
  UNREPORTED_ADDRESS,
  UNREPORTED_SERVICES,
} from '../cluster/cluster.ts';
import { listHostedProxies } from '../cluster/proxy.ts';

/** A service on a host, and the OCP that manages it. */
interface HostUser extends Service {
  readonly ocp: string;
}

/** Whether a host may be deleted from the source OCP when its cluster moves out. */
export type HostDisposition =
  | { readonly kind: 'delete' }
  | { readonly kind: 'retain'; readonly reason: 'in-use'; readonly usedBy: readonly HostUser[] }
  | { readonly kind: 'retain'; readonly reason: 'offline' }
  /** `unreadableOcps` names the OCPs that did not report what runs on the host. */
  | { readonly kind: 'unknown'; readonly unreadableOcps: readonly string[] };

/** What a classification is based on. */
export interface HostFacts {
  /** The cluster that moves out; `ocp` is the source. */
  readonly cluster: Omit<ClusterIdentity, 'id'>;
  /** What the configured OCPs report. The source's own listing is ignored. */
  readonly listings: readonly OcpListing[];
}

/** A host as the source lists it now. `deleteIfOnline` limits the approval to a host that is back online. */
export type ClassifiableHost = Pick<InventoryHost, 'address' | 'status' | 'services'> & {
  readonly deleteIfOnline?: true | undefined;
};

/**
 * Decides whether a host may be deleted together with its cluster.
 *
 * OCP forbids deleting a host that runs other services ("Migrate a cluster", Prerequisites).
 * Another OCP may also manage a cluster or an OBProxy on it, so an unreadable OCP makes the result unknown.
 */
export function classifyHost(host: ClassifiableHost, facts: HostFacts): HostDisposition {
  const usedBy = findHostUsers(host, facts);
  if (usedBy.length > 0) return { kind: 'retain', reason: 'in-use', usedBy };
  if (host.deleteIfOnline && isOffline(host)) return { kind: 'retain', reason: 'offline' };

  const unreadableOcps = listUnreadableOcps(host, facts);
  if (unreadableOcps.length > 0) return { kind: 'unknown', unreadableOcps };

  return { kind: 'delete' };
}

/**
 * Leaves out the unreadable OCPs that are not the target. After the move-out nothing waits for them:
 * the hosts that they used in their last response are already recorded as retained, and the others count as unused.
 */
export function omitUnreadableThirdOcps(
  listings: readonly OcpListing[],
  target: string | undefined,
): OcpListing[] {
  return listings.filter((listing) => 'clusters' in listing || listing.ocp === target);
}

function findHostUsers(host: ClassifiableHost, { cluster, listings }: HostFacts): HostUser[] {
  const inSource = listOtherServices(host, cluster)
    .filter(({ type }) => type !== UNREPORTED_SERVICES.type)
    .map((service) => ({ ...service, ocp: cluster.ocp }));
  const otherListings = listings.filter(({ ocp }) => ocp !== cluster.ocp);
  const otherClusters = otherListings.flatMap((listing) =>
    listClustersOnHost(host.address, listing)
      .filter((key) => key !== getClusterKey(cluster))
      .map((name) => ({ type: 'OB_CLUSTER', name, ocp: listing.ocp })),
  );
  const otherProxies = otherListings.flatMap((listing) => listProxiesOnHost(host.address, listing));
  return [...inSource, ...otherClusters, ...otherProxies];
}

function listProxiesOnHost(address: string, listing: OcpListing): HostUser[] {
  if (!('clusters' in listing)) return [];
  return (listing.hosts ?? [])
    .filter((host) => host.address === address)
    .flatMap(listHostedProxies)
    .map((name) => ({ type: 'OB_PROXY', name, ocp: listing.ocp }));
}

/** Uses both of an OCP's lists, because older cluster lists name only the root servers. */
function listClustersOnHost(address: string, listing: OcpListing): string[] {
  if (!('clusters' in listing)) return [];
  const byServer = listManagedClusters([listing])
    .filter(({ addresses }) => addresses.includes(address))
    .map(getClusterKey);
  const byService = (listing.hosts ?? [])
    .filter((host) => host.address === address)
    .flatMap(listHostedClusters);
  return [...new Set([...byServer, ...byService])];
}

function listUnreadableOcps({ services }: ClassifiableHost, { cluster, listings }: HostFacts): string[] {
  // A host that runs a cluster and has no address might be this one.
  const isInconclusive = (listing: OcpListing) =>
    'unreadable' in listing || listClustersOnHost(UNREPORTED_ADDRESS, listing).length > 0;
  const others = listings.filter((listing) => isInconclusive(listing) && listing.ocp !== cluster.ocp);
  const hasUnreportedServices = services.some(({ type }) => type === UNREPORTED_SERVICES.type);
  return [...(hasUnreportedServices ? [cluster.ocp] : []), ...others.map(({ ocp }) => ocp)];
}

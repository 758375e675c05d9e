import { uniqBy } from 'es-toolkit';
import {
  type ClusterIdentity,
  getClusterKey,
  type InventoryHost,
  isOffline,
  listManagedClusters,
  listOtherServices,
  type OcpListing,
  type Service,
  UNREPORTED_ADDRESS,
  UNREPORTED_SERVICES,
} from '../cluster/cluster.ts';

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
 * Another OCP may also manage a service on it, so an unreadable OCP makes the result unknown.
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
 * Leaves out the unreadable OCPs other than the target, so that a cluster that has moved out does not stay unmanaged
 * because a third OCP is down. The hosts that such an OCP used when it last responded are already recorded as retained,
 * and the others count as unused.
 */
export function omitUnreadableThirdOcps(
  listings: readonly OcpListing[],
  target: string | undefined,
): OcpListing[] {
  return listings.filter((listing) => listing.kind === 'readable' || listing.ocp === target);
}

/** Lists everything that runs on a host besides the cluster that moves out, in the source or in another OCP. */
export function findHostUsers(host: ClassifiableHost, { cluster, listings }: HostFacts): HostUser[] {
  // Another OCP may list the migrating cluster itself, for example as a stale record, which is no other use of the
  // host.
  const toUsers = (ocp: string, services: readonly Service[]) =>
    listOtherServices({ services }, cluster)
      .filter(({ type }) => type !== UNREPORTED_SERVICES.type)
      .map((service) => ({ ...service, ocp }));

  const inOtherOcps = listings
    .filter((listing) => listing.ocp !== cluster.ocp)
    .flatMap((listing) => toUsers(listing.ocp, listServicesAt(host.address, listing)));
  return [...toUsers(cluster.ocp, host.services), ...inOtherOcps];
}

/**
 * Lists what an OCP runs at an address. A cluster counts if either of the OCP's lists shows it there, because older
 * cluster lists name only the root servers.
 */
function listServicesAt(address: string, listing: OcpListing): Service[] {
  if (listing.kind === 'unreadable') return [];
  const fromClusterList = listManagedClusters([listing])
    .filter(({ addresses }) => addresses.includes(address))
    .map((cluster) => ({ type: 'OB_CLUSTER', name: getClusterKey(cluster) }));
  const fromHostList = (listing.hosts ?? [])
    .filter((host) => host.address === address)
    .flatMap(({ services }) => services);
  return uniqBy([...fromClusterList, ...fromHostList], ({ type, name }) => `${type} ${name}`);
}

/** Names the OCPs that leave open whether something else runs on a host. */
function listUnreadableOcps({ services }: ClassifiableHost, { cluster, listings }: HostFacts): string[] {
  const ocpNames: string[] = [];

  // The source must report the host's services.
  if (services.some(({ type }) => type === UNREPORTED_SERVICES.type)) ocpNames.push(cluster.ocp);

  // Every other OCP must respond, and give the address of each host that runs a cluster. A host without one might be
  // this host.
  for (const listing of listings) {
    if (listing.ocp === cluster.ocp) continue;
    const isInconclusive =
      listing.kind === 'unreadable' ||
      listServicesAt(UNREPORTED_ADDRESS, listing).some(({ type }) => type === 'OB_CLUSTER');
    if (isInconclusive) ocpNames.push(listing.ocp);
  }
  return ocpNames;
}

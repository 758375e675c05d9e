/** The clusters, hosts and tasks of OCP as the rules see them. OCP may add statuses, so these are strings. */
import leven from 'leven';
import { naturalCollator } from '../../lib/text.ts';
import type { HostRef } from '../request/events.ts';

/** `name:obClusterId` is the same in every OCP. `id` is the number that the OCP named `ocp` gives the cluster. */
export type ClusterIdentity = Pick<ClusterSummary, 'ocp' | 'id' | 'name' | 'obClusterId'>;

export interface ClusterSummary {
  readonly ocp: string;
  readonly id: number;
  readonly name: string;
  readonly obClusterId: number;
  /** `PRIMARY` or `STANDBY`. */
  readonly type: string;
  /** `RUNNING`, `STOPPED`, `UNAVAILABLE`, `MOVINGOUT`, `MOVED_OUT`, ... */
  readonly status: string;
  readonly obVersion?: string | undefined;
  readonly standbys: readonly { readonly name: string; readonly obClusterId: number }[];
  /** Of its servers; empty if OCP's list does not name them. */
  readonly addresses: readonly string[];
}

export interface Service {
  readonly type: string;
  readonly name: string;
}

/** Stands for the services of a host for which OCP reports none, although it is not idle. */
export const UNREPORTED_SERVICES: Service = { type: 'UNKNOWN', name: 'services not given by OCP' };

/** A host as an OCP's inventory lists it. */
export interface InventoryHost extends Pick<HostRef, 'id' | 'name' | 'address'> {
  readonly status: string;
  readonly services: readonly Service[];
}

export interface Host extends HostRef, InventoryHost {}

export interface Cluster extends ClusterSummary {
  readonly zones: readonly string[];
  readonly hosts: readonly Host[];
  /** The OBProxy clusters that link to it; undefined when OCP did not say. */
  readonly proxyClusters?: readonly string[] | undefined;
  readonly hasArbitration?: boolean | undefined;
}

export const STABLE_STATUSES = ['RUNNING', 'STOPPED', 'UNAVAILABLE'];

/** OCP moves only such a cluster out. */
export function hasStableStatus({ status }: Pick<ClusterSummary, 'status'>): boolean {
  return STABLE_STATUSES.includes(status);
}

/** Whether OCP only keeps the record of a cluster that left it. */
export function isMovedOut({ status }: Pick<ClusterSummary, 'status'>): boolean {
  return status === 'MOVED_OUT';
}

export function getClusterKey(cluster: { readonly name: string; readonly obClusterId: number }): string {
  return `${cluster.name}:${cluster.obClusterId}`;
}

export function isOffline(host: Pick<Host, 'status'>): boolean {
  return host.status === 'OFFLINE';
}

/** All services on the host except the cluster itself and OCP's agent. */
export function listOtherServices(
  host: Pick<Host, 'services'>,
  cluster: Pick<Cluster, 'name' | 'obClusterId'>,
) {
  const isOwn = ({ type, name }: Service) => type === 'OB_CLUSTER' && name === getClusterKey(cluster);
  return host.services.filter((one) => one.type !== 'OCP_AGENT' && !isOwn(one));
}

export function sortHosts({ zones, hosts }: Pick<Cluster, 'zones' | 'hosts'>): Host[] {
  return hosts.toSorted(
    (a, b) => zones.indexOf(a.zone) - zones.indexOf(b.zone) || naturalCollator.compare(a.name, b.name),
  );
}

/** It takes both to tell hosts apart: two may have the same name, and with VPCs the same address. */
export type NamedHost = Pick<Host, 'name' | 'address'>;

/** With its address where another host has the same name. */
export function formatHostName(host: NamedHost, all: readonly NamedHost[]): string {
  const isUnique = all.every(({ name, address }) => name !== host.name || address === host.address);
  return isUnique ? host.name : `${host.name} ${host.address}`;
}

export type OcpListing =
  /** `hosts` is read only to classify hosts. */
  | {
      readonly ocp: string;
      readonly clusters: readonly ClusterSummary[];
      readonly hosts?: readonly InventoryHost[];
    }
  /** `unreadable` says why, as sentences. */
  | { readonly ocp: string; readonly unreadable: string };

/** Without those that have left their OCP. */
export function listManagedClusters(listings: readonly OcpListing[]): ClusterSummary[] {
  const all = listings.flatMap((listing) => ('clusters' in listing ? listing.clusters : []));
  return all.filter((one) => !isMovedOut(one));
}

/** People type `payments` or `payments:1001`, in any case. */
export function matchesClusterName(typed: string, cluster: Omit<ClusterIdentity, 'id' | 'ocp'>): boolean {
  const wanted = typed.toLowerCase();
  return [cluster.name, getClusterKey(cluster)].some((one) => one.toLowerCase() === wanted);
}

export function findSimilarClusters(listings: readonly OcpListing[], typed: string): ClusterSummary[] {
  const wanted = typed.toLowerCase();
  return listManagedClusters(listings).filter(({ name }) => {
    const known = name.toLowerCase();
    return known.includes(wanted) || wanted.includes(known) || leven(known, wanted) <= MAX_EDIT_DISTANCE;
  });
}

const MAX_EDIT_DISTANCE = 2;

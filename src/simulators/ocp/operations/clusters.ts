/** Queries on the clusters of a simulated OCP. */

import { getClusterKey, isMovedOut } from '../../../domain/cluster/cluster.ts';
import { toCluster } from '../../../ocp/api/clusters.ts';
import { createOcpRejection } from '../errors.ts';
import type { SimulatedCluster, SimulatedCredential } from '../state/schemas.ts';
import type { OcpSimulatorState, RunningCluster } from '../state/state.ts';

export function requireSimulatedCluster(state: OcpSimulatorState, id: number): SimulatedCluster {
  const record = state.clusters.find((cluster) => cluster.id === id);
  if (record === undefined) {
    throw createOcpRejection('clusterNotFound', `This OCP lists no cluster with the id ${id}.`);
  }
  return record;
}

/** Whether a cluster record was left behind by an aborted takeover. */
export function isAbortedTakeover({ tasks }: OcpSimulatorState, { id, status }: SimulatedCluster): boolean {
  const lastTask = tasks.findLast(({ record }) => record.clusterId === id);
  return status === 'TAKINGOVER' && lastTask?.record.status === 'ABORTED';
}

/** Lists the credentials of a cluster's sys tenant and user tenants. */
export function listClusterCredentials(
  { credentials }: OcpSimulatorState,
  cluster: SimulatedCluster,
): readonly SimulatedCredential[] {
  return credentials.filter((credential) => belongsToCluster(cluster, credential));
}

/** Finds the password of a user in a cluster's sys tenant. */
export function findSysPassword(
  credentials: readonly SimulatedCredential[],
  cluster: Pick<SimulatedCluster, 'name' | 'obClusterId'>,
  user: 'root' | 'proxyro',
): string | undefined {
  return credentials
    .filter((credential) => belongsToCluster(cluster, credential))
    .find(({ tenantName, username }) => tenantName === 'sys' && username === user)?.password;
}

/** Whether a credential or backup strategy belongs to the cluster. */
export function belongsToCluster(
  cluster: Pick<SimulatedCluster, 'name' | 'obClusterId'>,
  { clusterName: name, obClusterId }: Pick<SimulatedCredential, 'clusterName' | 'obClusterId'>,
): boolean {
  return getClusterKey({ name, obClusterId }) === getClusterKey(cluster);
}

export function listClusterTenants({ tenants }: SimulatedCluster): NonNullable<SimulatedCluster['tenants']> {
  return tenants ?? [];
}

/** Describes a cluster as another OCP would find it when connecting to it. */
export function toRunningCluster(state: OcpSimulatorState, cluster: SimulatedCluster): RunningCluster {
  const hostIds = new Set(toCluster('', cluster, state).hosts.map(({ id }) => id));
  const primary = state.clusters.find(({ standbyClusters }) =>
    standbyClusters?.some((standby) => matchesStandbyRecord(standby, cluster)),
  );
  return {
    cluster,
    hosts: state.hosts.filter(({ id }) => hostIds.has(id)),
    rootSysPassword: findSysPassword(state.credentials, cluster, 'root') ?? '',
    proxyroPassword: findSysPassword(state.credentials, cluster, 'proxyro'),
    primary: primary && { name: primary.name, obClusterId: primary.obClusterId },
  };
}

/**
 * Whether two records describe the same database. They must share a server, because unrelated clusters can
 * have the same name and ID.
 */
export function isSameDatabase(a: SimulatedCluster, b: SimulatedCluster): boolean {
  const addresses = a.zones.flatMap(({ servers }) => servers.map(({ ip }) => ip));
  const sharesServer = b.zones.some(({ servers }) => servers.some(({ ip }) => addresses.includes(ip)));
  return sharesServer && getClusterKey(a) === getClusterKey(b);
}

/** Lists the standbys of a cluster that this OCP still manages. */
export function listManagedStandbys(
  state: { readonly clusters: readonly SimulatedCluster[] },
  cluster: SimulatedCluster,
): readonly SimulatedCluster[] {
  return state.clusters.filter(
    (other) =>
      !isMovedOut(other) && cluster.standbyClusters?.some((standby) => matchesStandbyRecord(standby, other)),
  );
}

type StandbyRecord = NonNullable<SimulatedCluster['standbyClusters']>[number];

export function matchesStandbyRecord(
  { id, name, obClusterId }: StandbyRecord,
  cluster: SimulatedCluster,
): boolean {
  return name == null ? id === cluster.id : name === cluster.name && obClusterId === cluster.obClusterId;
}

/** Whether a cluster accepts no connection, so that no OCP can take it over. */
export function isClusterDown({ status }: SimulatedCluster): boolean {
  return status === 'STOPPED' || status === 'UNAVAILABLE';
}

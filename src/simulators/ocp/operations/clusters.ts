/** What the local OCP knows of a cluster. */

import { getClusterKey, isMovedOut } from '../../../domain/cluster/cluster.ts';
import { toCluster } from '../../../ocp/api/clusters.ts';
import { createOcpRejection } from '../errors.ts';
import type { SimulatedCluster, SimulatedCredential } from '../state/schemas.ts';
import type { OcpSimulatorState, RunningCluster } from '../state/state.ts';

export function requireSimulatedCluster(state: OcpSimulatorState, id: number): SimulatedCluster {
  const record = state.clusters.find((cluster) => cluster.id === id);
  if (record === undefined)
    throw createOcpRejection('clusterNotFound', `This OCP lists no cluster with the id ${id}.`);
  return record;
}

/** A take-over that was given up leaves its record in the list. */
export function isAbortedTakeover({ tasks }: OcpSimulatorState, { id, status }: SimulatedCluster): boolean {
  const last = tasks.findLast(({ record }) => record.clusterId === id);
  return status === 'TAKINGOVER' && last?.record.status === 'ABORTED';
}

/** Of its sys tenant and of its user tenants. */
export function listClusterCredentials(
  { credentials }: OcpSimulatorState,
  cluster: SimulatedCluster,
): readonly SimulatedCredential[] {
  return credentials.filter((credential) => belongsToCluster(cluster, credential));
}

/** A credential or a backup strategy names the cluster that it is for. */
export function belongsToCluster(
  cluster: Pick<SimulatedCluster, 'name' | 'obClusterId'>,
  { clusterName: name, obClusterId }: Pick<SimulatedCredential, 'clusterName' | 'obClusterId'>,
): boolean {
  return getClusterKey({ name, obClusterId }) === getClusterKey(cluster);
}

export function listClusterTenants({ tenants }: SimulatedCluster): NonNullable<SimulatedCluster['tenants']> {
  return tenants ?? [];
}

/** What another OCP would find there. */
export function toRunningCluster(state: OcpSimulatorState, cluster: SimulatedCluster): RunningCluster {
  const own = new Set(toCluster('', cluster, state).hosts.map(({ id }) => id));
  const sys = listClusterCredentials(state, cluster).find(({ tenantName }) => tenantName === 'sys');
  const primary = state.clusters.find(({ standbyClusters }) =>
    standbyClusters?.some((standby) => matchesStandbyRecord(standby, cluster)),
  );
  return {
    cluster,
    hosts: state.hosts.filter(({ id }) => own.has(id)),
    rootSysPassword: sys?.password ?? '',
    primary: primary && { name: primary.name, obClusterId: primary.obClusterId },
  };
}

/** Two OCPs may each have a cluster of that name and number. */
export function isSameDatabase(a: SimulatedCluster, b: SimulatedCluster): boolean {
  const addresses = a.zones.flatMap(({ servers }) => servers.map(({ ip }) => ip));
  const isShared = b.zones.some(({ servers }) => servers.some(({ ip }) => addresses.includes(ip)));
  return isShared && getClusterKey(a) === getClusterKey(b);
}

/** The standbys of a cluster that this OCP still manages. */
export function listManagedStandbys(
  state: OcpSimulatorState,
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

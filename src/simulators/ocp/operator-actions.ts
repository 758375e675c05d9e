/** Changes that an operator makes to an OCP or its hosts, outside of Moveout. */
import { isOffline } from '../../domain/cluster/cluster.ts';
import type { Clock } from '../../ports/runtime.ts';
import { listTenantsWithoutBackup, withCompletedBackups } from './operations/backups.ts';
import { withoutClusterRecord } from './operations/move-out-subtasks.ts';
import { type OcpSimulatorState, type SimulatorBehavior, withHost } from './state/state.ts';
import type { OcpStateStore } from './state/store.ts';

export function createOperatorActions({ update }: OcpStateStore, clock: Clock) {
  const updateState = (change: (state: OcpSimulatorState) => OcpSimulatorState) =>
    update((state) => [change(state), undefined]);
  return {
    updateState,
    /** Takes a host down (`OFFLINE`) or brings it back (`ONLINE`). */
    setHostStatus: (hostId: number, status: string) =>
      updateState((state) => withHost(state, hostId, { status, goesDown: undefined })),
    /** Brings every offline host back online. */
    bringHostsOnline: () =>
      updateState((state) => ({
        ...state,
        hosts: state.hosts.map((host) => (isOffline(host) ? { ...host, status: 'ONLINE' } : host)),
      })),
    /**
     * Sets all clusters with this status to RUNNING, as if they were started or their operation had
     * finished.
     */
    markClustersRunning: (status: 'STOPPED' | 'OPERATING') =>
      updateState((state) => ({
        ...state,
        clusters: state.clusters.map((cluster) =>
          cluster.status === status ? { ...cluster, status: 'RUNNING' } : cluster,
        ),
      })),
    /** Sets the IDC of each host to the one that its cluster reports. */
    correctHostIdcs: (idcByAddress: IdcByAddress) =>
      updateState((state) => ({
        ...state,
        hosts: state.hosts.map((host) => ({
          ...host,
          idcName: idcByAddress.get(host.innerIpAddress) ?? host.idcName,
        })),
      })),
    moveProxiesOut: () => updateState(withoutProxies),
    /** Configures and completes a backup of the given tenants, by default of all that lack one. */
    setUpBackups: (owners?: ReturnType<typeof listTenantsWithoutBackup>) =>
      updateState((state) =>
        withCompletedBackups(state, owners ?? listTenantsWithoutBackup(state), clock.now().toISOString()),
      ),
    /** Deletes the record of a cluster that was moved out or whose takeover was aborted. */
    deleteClusterRecord: (clusterId: number) =>
      updateState((state) => withoutClusterRecord(state, clusterId)),
    /** Turns simulated faults and quirks on or off. */
    setBehavior: (behavior: Partial<SimulatorBehavior>) =>
      updateState((state) => ({ ...state, habits: { ...state.habits, ...behavior } })),
  };
}

/** The IDCs of servers by their addresses. */
type IdcByAddress = ReadonlyMap<string, unknown>;

/** Maps each server address to the IDC that its cluster reports for it. */
export function mapIdcsByAddress(clusters: OcpSimulatorState['clusters']): IdcByAddress {
  const zones = clusters.flatMap((cluster) => cluster.zones);
  return new Map(zones.flatMap(({ servers, idcName }) => servers.map(({ ip }) => [ip, idcName] as const)));
}

function withoutProxies(state: OcpSimulatorState): OcpSimulatorState {
  return {
    ...state,
    proxyClusters: [],
    clusters: state.clusters.map(({ obproxyClusters: _removed, ...cluster }) => cluster),
    hosts: state.hosts.map((host) => ({
      ...host,
      services: host.services.filter(({ type }) => type !== 'OB_PROXY'),
    })),
  };
}

/** What people do to an OCP, its hosts and its console, and Moveout does not. */
import { isOffline } from '../../domain/cluster/cluster.ts';
import type { Clock } from '../../ports/runtime.ts';
import { listTenantsWithoutBackup, withCompletedBackups } from './operations/backups.ts';
import { withoutClusterRecord } from './operations/move-out-subtasks.ts';
import { type OcpSimulatorState, type SimulatorBehavior, withHost } from './state/state.ts';
import type { OcpStateStore } from './state/store.ts';

export function createOperatorActions({ update }: OcpStateStore, clock: Clock) {
  const change = (next: (own: OcpSimulatorState) => OcpSimulatorState) =>
    update((own) => [next(own), undefined]);
  return {
    updateState: change,
    /** Lets a host go down (`OFFLINE`) or come back (`ONLINE`). */
    setHostStatus: (hostId: number, status: string) =>
      change((own) => withHost(own, hostId, { status, goesDown: undefined })),
    /** Every host that is down. */
    bringHostsOnline: () =>
      change((own) => ({
        ...own,
        hosts: own.hosts.map((host) => (isOffline(host) ? { ...host, status: 'ONLINE' } : host)),
      })),
    /** The clusters in this state run: somebody starts them, or the operations on them come to their end. */
    markClustersRunning: (status: 'STOPPED' | 'OPERATING') =>
      change((own) => ({
        ...own,
        clusters: own.clusters.map((one) => (one.status === status ? { ...one, status: 'RUNNING' } : one)),
      })),
    /** Hosts get the IDC that their cluster says. */
    correctHostIdcs: (places: IdcByAddress) =>
      change((own) => ({
        ...own,
        hosts: own.hosts.map((host) => ({
          ...host,
          idcName: places.get(host.innerIpAddress) ?? host.idcName,
        })),
      })),
    moveProxiesOut: () => change(withoutProxies),
    /** By default those of all tenants that have none. */
    setUpBackups: (owners?: ReturnType<typeof listTenantsWithoutBackup>) =>
      change((own) =>
        withCompletedBackups(own, owners ?? listTenantsWithoutBackup(own), clock.now().toISOString()),
      ),
    /** Of a cluster that was moved out, or whose task was given up. */
    deleteClusterRecord: (clusterId: number) => change((own) => withoutClusterRecord(own, clusterId)),
    /** Changes what this OCP does as real ones were seen to. */
    setBehavior: (habits: Partial<SimulatorBehavior>) =>
      change((own) => ({ ...own, habits: { ...own.habits, ...habits } })),
  };
}

/** The IDCs of servers by their addresses. */
type IdcByAddress = ReadonlyMap<string, unknown>;

/** Where clusters say that their servers are. */
export function mapIdcsByAddress(clusters: OcpSimulatorState['clusters']): IdcByAddress {
  const zones = clusters.flatMap((cluster) => cluster.zones);
  return new Map(zones.flatMap(({ servers, idcName }) => servers.map(({ ip }) => [ip, idcName] as const)));
}

function withoutProxies(state: OcpSimulatorState): OcpSimulatorState {
  return {
    ...state,
    proxyClusters: [],
    clusters: state.clusters.map(({ obproxyClusters: _gone, ...cluster }) => cluster),
    hosts: state.hosts.map((host) => ({
      ...host,
      services: host.services.filter(({ type }) => type !== 'OB_PROXY'),
    })),
  };
}

/** What people do to an OCP, its hosts and its console, and Moveout does not. */
import { isOffline } from '../../request/cluster.ts';
import type { Clock } from '../../run/ports/runtime.ts';
import { dueTenants, withBackups } from './backups.ts';
import { withoutRecord } from './move-out-steps.ts';
import { type Habits, type OcpState, withHost } from './state.ts';
import type { OcpStore } from './store.ts';

export function byHand({ update }: OcpStore, clock: Clock) {
  const change = (next: (own: OcpState) => OcpState) => update((own) => [next(own), undefined]);
  return {
    change,
    /** Lets a host go down (`OFFLINE`) or come back (`ONLINE`). */
    setHostStatus: (hostId: number, status: string) =>
      change((own) => withHost(own, hostId, { status, goesDown: undefined })),
    /** Every host that is down. */
    bringBack: () =>
      change((own) => ({
        ...own,
        hosts: own.hosts.map((host) => (isOffline(host) ? { ...host, status: 'ONLINE' } : host)),
      })),
    /** The clusters in this state run: somebody starts them, or the operations on them come to their end. */
    letRun: (status: 'STOPPED' | 'OPERATING') =>
      change((own) => ({
        ...own,
        clusters: own.clusters.map((one) => (one.status === status ? { ...one, status: 'RUNNING' } : one)),
      })),
    /** Hosts get the IDC that their cluster says. */
    correctPlaces: (places: Places) =>
      change((own) => ({
        ...own,
        hosts: own.hosts.map((host) => ({
          ...host,
          idcName: places.get(host.innerIpAddress) ?? host.idcName,
        })),
      })),
    moveProxiesOut: () => change(withoutProxies),
    /** By default those of all tenants that have none. */
    setUpBackups: (owners?: ReturnType<typeof dueTenants>) =>
      change((own) => withBackups(own, owners ?? dueTenants(own), clock.now().toISOString())),
    /** Of a cluster that was moved out, or whose task was given up. */
    deleteRecord: (clusterId: number) => change((own) => withoutRecord(own, clusterId)),
    /** Changes what this OCP does as real ones were seen to. */
    behave: (habits: Partial<Habits>) => change((own) => ({ ...own, habits: { ...own.habits, ...habits } })),
  };
}

/** The IDCs of servers by their addresses. */
type Places = ReadonlyMap<string, unknown>;

/** Where clusters say that their servers are. */
export function placesIn(clusters: OcpState['clusters']): Places {
  const zones = clusters.flatMap((cluster) => cluster.zones);
  return new Map(zones.flatMap(({ servers, idcName }) => servers.map(({ ip }) => [ip, idcName] as const)));
}

function withoutProxies(state: OcpState): OcpState {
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

/** Changes that an operator makes to an OCP or its hosts, outside of Moveout. */

import { isOffline } from '../../domain/cluster/cluster.ts';
import { listTenantsWithoutBackup, withConsoleStrategies } from './operations/backups.ts';
import { isSameDatabase } from './operations/clusters.ts';
import { withoutClusterRecord } from './operations/move-out-subtasks.ts';
import { type SimulatedProxy, withoutProxies, withTakenOverProxy } from './operations/proxies.ts';
import type { SimulatedCluster } from './state/schemas.ts';
import { type OcpSimulatorState, type SimulatorBehavior, withCluster, withHost } from './state/state.ts';
import type { OcpStateStore } from './state/store.ts';

export function createOperatorActions({ update }: OcpStateStore) {
  const updateState = (change: (state: OcpSimulatorState) => OcpSimulatorState) =>
    update((state) => [change(state), undefined]);
  const setBehavior = (behavior: Partial<SimulatorBehavior>) =>
    updateState((state) => ({ ...state, behavior: { ...state.behavior, ...behavior } }));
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
    /** Sets a cluster to RUNNING, as if it was started or its operation had finished. */
    markClusterRunning: (clusterId: number) =>
      updateState((state) => withCluster(state, clusterId, { status: 'RUNNING' })),
    /** Starts a cluster that has left this OCP, which an operator does on its hosts. */
    startReleasedCluster: (cluster: SimulatedCluster) =>
      updateState((state) => ({
        ...state,
        unmanaged: state.unmanaged.map((released) =>
          isSameDatabase(released.cluster, cluster)
            ? { ...released, cluster: { ...released.cluster, status: 'RUNNING' } }
            : released,
        ),
      })),
    setHostIdc: (hostId: number, idcName: unknown) =>
      updateState((state) => withHost(state, hostId, { idcName })),
    moveProxiesOut: (names: readonly string[]) => updateState((state) => withoutProxies(state, names)),
    /**
     * Takes over one of the `releasedProxies` of any OCP. Unlike the panel, it does not check where its clusters are.
     */
    takeOverProxy: (proxy: SimulatedProxy) => updateState((state) => withTakenOverProxy(state, proxy)),
    /** Makes all backup storage reachable. */
    mountStorage: () => setBehavior({ isStorageMounted: true }),
    /** Creates a backup strategy for the given tenants, by default for all that lack one. */
    setUpBackups: (owners?: ReturnType<typeof listTenantsWithoutBackup>) =>
      updateState((state) => withConsoleStrategies(state, owners ?? listTenantsWithoutBackup(state))),
    deleteClusterRecord: (clusterId: number) =>
      updateState((state) => withoutClusterRecord(state, clusterId)),
    /** Turns simulated faults and quirks on or off. */
    setBehavior,
  };
}

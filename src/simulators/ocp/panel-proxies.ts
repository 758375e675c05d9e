/** Describes the simulated OBProxies for the demo's panel, with their move-outs and takeovers. */

import { getClusterKey, isMovedOut } from '../../domain/cluster/cluster.ts';
import { assessMetadataSuspicion } from '../../domain/cluster/metadata.ts';
import { isSameServer } from '../../domain/cluster/proxy.ts';
import type { BlockedTakeover, ConsoleAction, PanelProxy } from '../ocp-panel.ts';
import type { OcpBackend } from './backend.ts';
import type { FixRegistrar } from './console-actions.ts';
import { listClusterTenants } from './operations/clusters.ts';
import { listProxyLinks, type SimulatedProxy } from './operations/proxies.ts';
import type { SimulatedCluster } from './state/schemas.ts';

interface ReleasedProxy {
  readonly proxy: SimulatedProxy;
  /** The OCP that it moved out of. */
  readonly source: OcpBackend;
}

/** Describes the OBProxies in an OCP's list, each of which can move out. */
export function describeManagedProxies(ocp: OcpBackend, offerFixes: FixRegistrar): PanelProxy[] {
  return ocp.state().proxyClusters.map((proxy) => {
    const { name } = proxy;
    const run = () => ocp.moveProxiesOut([name]);
    const actions = offerFixes([{ kind: 'move-proxy-out', subjects: [ocp.name], run }], ocp.name, name);
    return { name, clusters: listServedClusters(ocp, proxy), actions, blockedTakeovers: [] };
  });
}

/**
 * Describes the OBProxies that no OCP lists. An OCP can take one over only after its clusters ("Migrate a cluster
 * between IDCs in OCP", Technical mechanism).
 */
export function describeUnmanagedProxies(
  ocps: readonly OcpBackend[],
  offerFixes: FixRegistrar,
): PanelProxy[] {
  const movableClusters = listMovableClusters(ocps);

  return listUnmanagedProxies(ocps).map(({ proxy, source }) => {
    const clusters = listServedClusters(source, proxy);
    const actions: ConsoleAction[] = [];
    const blockedTakeovers: BlockedTakeover[] = [];

    for (const ocp of ocps) {
      const missingClusters = clusters.filter(
        (key) => movableClusters.includes(key) && !hasCluster(ocp, key),
      );
      if (missingClusters.length === 0) {
        const run = () => ocp.takeOverProxy(proxy);
        actions.push(
          ...offerFixes([{ kind: 'take-over-proxy', subjects: [ocp.name], run }], ocp.name, proxy.name),
        );
      } else if (ocp !== source) {
        // Users expect the way back to close once the clusters leave, so only the other OCPs are explained.
        blockedTakeovers.push({ ocpName: ocp.name, missingClusters });
      }
    }
    return { name: proxy.name, clusters, actions, blockedTakeovers };
  });
}

function listServedClusters(ocp: OcpBackend, proxy: SimulatedProxy): string[] {
  return listProxyLinks(ocp.state(), proxy).map(({ clusterName: name, obClusterId }) =>
    getClusterKey({ name, obClusterId }),
  );
}

/** Lists each released OBProxy once, unless an OCP has it. An OCP never learns that another took one over. */
function listUnmanagedProxies(ocps: readonly OcpBackend[]): ReleasedProxy[] {
  const located = ocps.flatMap((ocp) => ocp.state().proxyClusters);
  const unmanaged: ReleasedProxy[] = [];

  for (const source of ocps) {
    for (const proxy of source.state().releasedProxies) {
      if (located.some((other) => isSameProxy(proxy, other))) continue;
      located.push(proxy);
      unmanaged.push({ proxy, source });
    }
  }
  return unmanaged;
}

/** Compares by server where possible, because OBProxies in different OCPs can have the same name. */
function isSameProxy({ name, obproxies = [] }: SimulatedProxy, other: SimulatedProxy): boolean {
  if (obproxies.length === 0) return name === other.name;
  return obproxies.some((server) => other.obproxies?.some((candidate) => isSameServer(candidate, server)));
}

/** Lists the keys of the clusters that a takeover can wait for: those that exist, other than metadata clusters. */
function listMovableClusters(ocps: readonly OcpBackend[]): string[] {
  const listed = ocps.flatMap((ocp) => ocp.state().clusters);
  const released = ocps.flatMap((ocp) => ocp.state().unmanaged.map(({ cluster }) => cluster));
  return [...listed, ...released].filter((cluster) => !isMetadataCluster(cluster)).map(getClusterKey);
}

/** In practice mode, only names can tell, because real OCPs have no `metaDb` field. */
function isMetadataCluster(cluster: SimulatedCluster): boolean {
  const tenantNames = listClusterTenants(cluster).map(({ name }) => name);
  return cluster.metaDb ?? assessMetadataSuspicion({ name: cluster.name }, tenantNames).kind === 'suspected';
}

/** Whether an OCP manages a cluster that is neither arriving nor leaving. */
function hasCluster(ocp: OcpBackend, key: string): boolean {
  const records = ocp.state().clusters.filter((cluster) => getClusterKey(cluster) === key);
  return records.some(
    (cluster) => !isMovedOut(cluster) && !['TAKINGOVER', 'MOVINGOUT'].includes(cluster.status),
  );
}

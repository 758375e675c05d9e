/** Moves OBProxies out of a simulated OCP and into another. In a real OCP, people do both in the console. */

import { isSameServer } from '../../../domain/cluster/proxy.ts';
import type { SimulatedHost } from '../state/schemas.ts';
import { findHostByAddress, type OcpSimulatorState, withHost } from '../state/state.ts';
import { belongsToCluster } from './clusters.ts';

export type SimulatedProxy = OcpSimulatorState['proxyClusters'][number];

type ProxyLink = NonNullable<SimulatedProxy['obLinks']>[number];

/**
 * Lists the clusters that an OBProxy serves. OCP can report a link with the OBProxy, with the cluster, or with both.
 */
export function listProxyLinks({ clusters }: OcpSimulatorState, proxy: SimulatedProxy): ProxyLink[] {
  const links = [...(proxy.obLinks ?? [])];
  for (const cluster of clusters) {
    const namesProxy = cluster.obproxyClusters?.some(({ name }) => name === proxy.name);
    if (namesProxy && !links.some((link) => belongsToCluster(cluster, link))) {
      links.push({ clusterName: cluster.name, obClusterId: cluster.obClusterId });
    }
  }
  return links;
}

/**
 * Removes the OBProxies with these names from an OCP's lists, and deletes their hosts that run nothing else. They keep
 * running, so another OCP can take them over.
 */
export function withoutProxies(state: OcpSimulatorState, names: readonly string[]): OcpSimulatorState {
  const isKept = ({ name }: { readonly name: string }) => !names.includes(name);
  const leaving = state.proxyClusters
    .filter((proxy) => !isKept(proxy))
    .map((proxy) => ({ ...proxy, obLinks: listProxyLinks(state, proxy) }));

  const hosts: SimulatedHost[] = [];
  for (const host of state.hosts) {
    const services = host.services.filter((service) => service.type !== 'OB_PROXY' || isKept(service));
    const hasLostProxy = services.length < host.services.length;
    const isVacated = hasLostProxy && services.every(({ type }) => type === 'OCP_AGENT');
    if (!isVacated) hosts.push({ ...host, services });
  }

  return {
    ...state,
    proxyClusters: state.proxyClusters.filter(isKept),
    releasedProxies: [...state.releasedProxies, ...leaving],
    clusters: state.clusters.map((cluster) => ({
      ...cluster,
      obproxyClusters: cluster.obproxyClusters?.filter(isKept),
    })),
    hosts,
  };
}

/**
 * Adds an OBProxy that an OCP has released, and its hosts. If this OCP has an OBProxy of that name, it joins that one.
 */
export function withTakenOverProxy(state: OcpSimulatorState, proxy: SimulatedProxy): OcpSimulatorState {
  const id = state.lastAddedId + 1;
  const namesake = state.proxyClusters.find(({ name }) => name === proxy.name);
  const record = namesake === undefined ? { ...proxy, id } : mergeProxies(namesake, proxy);
  const others = state.proxyClusters.filter((other) => other !== namesake);

  let nextState = { ...state, lastAddedId: id, proxyClusters: [...others, record] };
  for (const { ip } of proxy.obproxies ?? []) {
    nextState = withProxyService(nextState, ip, proxy.name);
  }
  return nextState;
}

function mergeProxies(
  existing: SimulatedProxy,
  { obproxies = [], obLinks = [] }: SimulatedProxy,
): SimulatedProxy {
  const otherServers = (existing.obproxies ?? []).filter(
    (server) => !obproxies.some((added) => isSameServer(added, server)),
  );
  const otherLinks = (existing.obLinks ?? []).filter(
    ({ clusterName: name, obClusterId }) =>
      !obLinks.some((added) => belongsToCluster({ name, obClusterId }, added)),
  );
  return { ...existing, obproxies: [...otherServers, ...obproxies], obLinks: [...otherLinks, ...obLinks] };
}

/** Registers an OBProxy as a service on the host at `address`, and adds that host if the OCP does not know it. */
function withProxyService(state: OcpSimulatorState, address: string, proxyName: string): OcpSimulatorState {
  const service = { type: 'OB_PROXY', name: proxyName };
  const knownHost = findHostByAddress(state, address);
  if (knownHost !== undefined) {
    const otherServices = knownHost.services.filter(
      ({ type, name }) => type !== 'OB_PROXY' || name !== proxyName,
    );
    return withHost(state, knownHost.id, { services: [...otherServices, service] });
  }

  const id = state.lastAddedId + 1;
  const host = { id, name: address, innerIpAddress: address, status: 'ONLINE', services: [service] };
  return { ...state, lastAddedId: id, hosts: [...state.hosts, host] };
}

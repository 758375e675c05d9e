/** Moves OBProxies out of a simulated OCP and into another. In a real OCP, people do both in the console. */

import type { OcpSimulatorState } from '../state/state.ts';

export type SimulatedProxy = OcpSimulatorState['proxyClusters'][number];

/** Removes the OBProxies with these names from an OCP's lists. They keep running, so another OCP can take them over. */
export function withoutProxies(state: OcpSimulatorState, names: readonly string[]): OcpSimulatorState {
  const isKept = ({ name }: { readonly name: string }) => !names.includes(name);
  const leaving = state.proxyClusters.filter((proxy) => !isKept(proxy));
  return {
    ...state,
    proxyClusters: state.proxyClusters.filter(isKept),
    releasedProxies: [...state.releasedProxies, ...leaving],
    clusters: state.clusters.map((cluster) => ({
      ...cluster,
      obproxyClusters: cluster.obproxyClusters?.filter(isKept),
    })),
    hosts: state.hosts.map((host) => ({
      ...host,
      services: host.services.filter((service) => service.type !== 'OB_PROXY' || isKept(service)),
    })),
  };
}

/** Adds an OBProxy that another OCP has released. */
export function withTakenOverProxy(state: OcpSimulatorState, proxy: SimulatedProxy): OcpSimulatorState {
  const id = state.lastAddedId + 1;
  return { ...state, lastAddedId: id, proxyClusters: [...state.proxyClusters, { ...proxy, id }] };
}

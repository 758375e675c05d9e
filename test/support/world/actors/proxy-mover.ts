/** What people do with OBProxies in the consoles, on their own or because Moveout asks. */

import type { SimulatedProxy } from '../../../../src/simulators/ocp/operations/proxies.ts';
import type { OcpSimulatorState } from '../../../../src/simulators/ocp/state/state.ts';
import { createProxies, withProxyServices } from '../inventory.ts';
import { findCommonManager, findProxyManager, getOwnerKey } from '../presence.ts';
import type { ProxyMove } from '../scenario.ts';
import type { World } from '../world.ts';
import { getStatus } from './slack-user.ts';

/** Performs the move with the first OBProxy that allows it. No one takes over an OBProxy that an OCP still has. */
export async function moveProxy(
  { setup, ocps, journal }: World,
  { ocp, action }: Omit<ProxyMove, 'do'>,
  candidates: readonly SimulatedProxy[] = createProxies(setup),
): Promise<void> {
  const backend = ocps.backends.get(ocp);
  const requiredManager = action === 'move-out' ? ocp : undefined;
  const proxy = candidates.find(({ name }) => findProxyManager(ocps.getStates(), name) === requiredManager);
  if (backend === undefined || proxy === undefined) return;

  journal.add('proxy', { ocp, action, proxy: proxy.name });
  if (action === 'move-out') {
    await backend.moveProxiesOut([proxy.name]);
    return;
  }

  await backend.updateState((state) => withProxyAndHosts(state, proxy));
}

/** Adds an OBProxy to an OCP, together with those of its hosts that the OCP lacks. */
function withProxyAndHosts(state: OcpSimulatorState, proxy: SimulatedProxy): OcpSimulatorState {
  // Two steps at the same moment both find the OBProxy in no OCP. An OCP never lists one twice, so only the first
  // counts.
  if (state.proxyClusters.some(({ name }) => name === proxy.name)) return state;

  const hosts = [...state.hosts];
  let { lastAddedId } = state;
  for (const { ip } of proxy.obproxies ?? []) {
    if (hosts.some(({ innerIpAddress }) => innerIpAddress === ip)) continue;
    lastAddedId += 1;
    hosts.push({ id: lastAddedId, name: ip, innerIpAddress: ip, status: 'ONLINE', services: [] });
  }

  return {
    ...state,
    lastAddedId,
    proxyClusters: [...state.proxyClusters, proxy],
    hosts: hosts.map((host) => withProxyServices(host, [proxy])),
  };
}

/** Moves out the OBProxies that a request is asking for now. */
export async function moveRequestedProxiesOut(world: World, requestId: string): Promise<void> {
  const request = world.storage.listRequests().find(({ id }) => id === requestId);
  const status = request && getStatus(world, request);
  const names = [...(status?.proxyWait?.proxies ?? [])];
  for (const { failure } of status?.problems ?? []) {
    if (failure?.cause?.code === 'proxy-in-source') names.push(failure.cause.proxy);
  }

  const requested = createProxies(world.setup).filter(({ name }) => names.includes(name));
  for (const proxy of requested) {
    await moveProxy(world, { ocp: 'hz', action: 'move-out' }, [proxy]);
  }
}

/** Takes one of the two steps that bring each OBProxy to the OCP that has all of its clusters. */
export async function moveProxiesAfterClusters(world: World, action: ProxyMove['action']): Promise<void> {
  for (const proxy of createProxies(world.setup)) {
    const states = world.ocps.getStates();
    const manager = findProxyManager(states, proxy.name);
    const destination = findCommonManager(states, (proxy.obLinks ?? []).map(getOwnerKey));
    if (destination === undefined || destination === manager) continue;

    const ocp = action === 'move-out' ? manager : destination;
    if (ocp !== undefined) await moveProxy(world, { ocp, action }, [proxy]);
  }
}

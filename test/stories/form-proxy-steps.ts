/** Steps that the stories about OBProxies in the form share. */

import type { Inventory } from '../../src/simulators/ocp/state/inventory.ts';
import { buildInventory } from '../support/ocp/large-inventory.ts';
import type { Trial } from '../support/stories/trial.ts';

/** Builds clusters `c0`, `c1` and so on. OBProxy `odp` runs on a host of `c0`, and by default serves all of them. */
export function buildProxiedInventory(count: number, served?: readonly string[]): Inventory {
  const names = Array.from({ length: count }, (_, index) => `c${index}`);
  const inventory = buildInventory(names);
  const hosts = inventory.hosts.map((host) => {
    if (host.name !== 'c0-a1') return host;
    return { ...host, services: [...host.services, { type: 'OB_PROXY', name: 'odp' }] };
  });

  const obLinks = (served ?? names).map((clusterName) => ({ clusterName, obClusterId: 1 }));
  const obproxies = [{ ip: '10.30.0.1', sqlPort: 2883, status: 'RUNNING' }];
  return { ...inventory, hosts, proxyClusters: [{ id: 1, name: 'odp', obLinks, obproxies }] };
}

export function listRequestedNames({ getRequest }: Trial): string[] {
  return getRequest()
    .spec.migrations.flat()
    .map(({ name }) => name);
}

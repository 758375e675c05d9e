/** A target OCP that already knows most hosts, so that tests cover takeovers with and without new hosts. */
import { createEmptyTargetInventory } from '../../../src/simulators/ocp/factory.ts';
import type { Inventory } from '../../../src/simulators/ocp/state/inventory.ts';

/** Clusters of the example whose hosts the target does not know. */
const CLUSTERS_UNKNOWN_TO_TARGET = ['orders:1002', 'orders:1003', 'logistics:1005'];

/** Derives a target's inventory: no clusters, and most of the source's database hosts as idle hosts. */
export function toIdleHostInventory({ hosts }: Inventory): Inventory {
  const idleHosts = hosts
    .filter(({ services }) => services.some(({ type }) => type === 'OB_CLUSTER'))
    .filter(({ services }) => !services.some(({ name }) => CLUSTERS_UNKNOWN_TO_TARGET.includes(name)))
    .map(({ goesDown: _goesDown, ...host }) => ({ ...host, status: 'AVAILABLE', services: [] }));
  return { ...createEmptyTargetInventory(), hosts: idleHosts };
}

import { join } from 'node:path';
import { Memory } from 'lowdb';
import { JSONFile } from 'lowdb/node';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { PreconditionError } from '../../ports/errors.ts';
import type { Clock, Logger, PasswordProvider } from '../../ports/runtime.ts';
import { listConsoleActions, listFaultToggles } from './console-actions.ts';
import { belongsToCluster } from './operations/clusters.ts';
import { type OcpSimulator, openOcpSimulator } from './simulator.ts';
import { createExampleInventory } from './state/example-inventory.ts';
import { type Inventory, loadInventory } from './state/inventory.ts';

interface OcpSimulatorPairOptions {
  /** Where the state is stored; in memory when absent. */
  readonly folder: string | undefined;
  /** The file that MOVEOUT_INVENTORY names; the example when absent. Read when nothing is stored yet. */
  readonly inventory: string | undefined;
  readonly ocpPaceMs: number;
  readonly clock: Clock;
  readonly log: Logger;
}

/** `hz` has the clusters of the inventory; `sh` knows their hosts, and can take over what leaves `hz`. */
export async function openOcpSimulators(
  options: OcpSimulatorPairOptions,
): Promise<{ hz: OcpSimulator; sh: OcpSimulator }> {
  const hz: OcpSimulator = await openPersistentSimulator({ ...options, name: 'hz', others: () => [sh] });
  const sh: OcpSimulator = await openPersistentSimulator({ ...options, name: 'sh', others: () => [hz] });
  return { hz, sh };
}

/** Both at work, with what people do in their consoles. */
export async function startOcpSimulators(options: OcpSimulatorPairOptions) {
  const both = Object.values(await openOcpSimulators(options));
  for (const one of both) one.start();
  return {
    ocps: both.map(({ ocp }) => ocp),
    stop: async () => void (await Promise.all(both.map((one) => one.stop()))),
    listConsoleActions: () => [...listConsoleActions(both), ...listFaultToggles(both)],
    readPassword: createInventoryPasswordReader(both),
  };
}

/** Knows the passwords of the inventory, as the program of MOVEOUT_PASSWORD_COMMAND knows real ones. */
function createInventoryPasswordReader(ocps: readonly OcpSimulator[]): PasswordProvider {
  return async (ocp, cluster, user) => {
    const known = ocps
      .flatMap(({ state }) => state().credentials)
      .find((one) => one.tenantName === 'sys' && belongsToCluster(cluster, one));
    if (known !== undefined) return known.password;
    throw new PreconditionError(
      `The inventory has no password of ${user} in ${getClusterKey(cluster)} of OCP ${ocp}.`,
    );
  };
}

/** One of the two, with its stored state. */
async function openPersistentSimulator(
  options: OcpSimulatorPairOptions & {
    readonly name: 'hz' | 'sh';
    readonly others: () => readonly OcpSimulator[];
  },
): Promise<OcpSimulator> {
  const { name, folder, inventory, ocpPaceMs: paceMs, clock, log, others } = options;
  const file = join(folder ?? '', name === 'hz' ? 'ocp.json' : 'ocp-sh.json');
  return openOcpSimulator({
    name,
    getPeers: others,
    file,
    subtaskDurationMs: paceMs,
    clock,
    async inventory() {
      const read = inventory === undefined ? createExampleInventory() : await loadInventory(inventory);
      return name === 'hz' ? read : toIdleHostInventory(read);
    },
    // Survives a killed process, not a power cut: nothing here is real, and the disk is slow.
    adapter: folder === undefined ? new Memory() : new JSONFile<unknown>(file),
    notice: 'Local OCP, no real cluster is touched.',
    // So that both ways can be tried.
    isExportedInConsole: name === 'sh',
    onWriteError: (error) => log.warn('the local OCP could not save its state', { error: String(error) }),
  });
}

/** Clusters of the example whose hosts `sh` does not know. */
const CLUSTERS_UNKNOWN_TO_TARGET = ['orders:1002', 'orders:1003', 'logistics:1005'];

/** What `sh` begins with: most hosts of the others, idle. */
export function toIdleHostInventory({ hosts }: Inventory): Inventory {
  const idle = hosts
    .filter(({ services }) => services.some(({ type }) => type === 'OB_CLUSTER'))
    .filter(({ services }) => !services.some(({ name }) => CLUSTERS_UNKNOWN_TO_TARGET.includes(name)))
    .map(({ goesDown: _goesDown, ...host }) => ({ ...host, status: 'AVAILABLE', services: [] }));
  return { clusters: [], hosts: idle, credentials: [] };
}

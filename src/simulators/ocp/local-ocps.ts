import { join } from 'node:path';
import { Memory } from 'lowdb';
import { JSONFile } from 'lowdb/node';
import type { Log } from '../../monitoring/log.ts';
import { clusterKey } from '../../request/cluster.ts';
import { Blocked } from '../../run/errors.ts';
import type { Clock, ReadPassword } from '../../run/ports/runtime.ts';
import { isAbout } from './clusters.ts';
import { breakages, consoleActions } from './console-actions.ts';
import { exampleInventory } from './example-inventory.ts';
import { type Inventory, readInventory } from './inventory.ts';
import { type LocalOcp, openLocalOcp } from './local-ocp.ts';

interface LocalOcpsOptions {
  /** Where the state is stored; in memory when absent. */
  readonly folder: string | undefined;
  /** The file that MOVEOUT_INVENTORY names; the example when absent. Read when nothing is stored yet. */
  readonly inventory: string | undefined;
  readonly ocpPaceMs: number;
  readonly clock: Clock;
  readonly log: Log;
}

/** `hz` has the clusters of the inventory; `sh` knows their hosts, and can take over what leaves `hz`. */
export async function openLocalOcps(options: LocalOcpsOptions): Promise<{ hz: LocalOcp; sh: LocalOcp }> {
  const hz: LocalOcp = await openStoredOcp({ ...options, name: 'hz', others: () => [sh] });
  const sh: LocalOcp = await openStoredOcp({ ...options, name: 'sh', others: () => [hz] });
  return { hz, sh };
}

/** Both at work, with what people do in their consoles. */
export async function startLocalOcps(options: LocalOcpsOptions) {
  const both = Object.values(await openLocalOcps(options));
  for (const one of both) one.start();
  return {
    ocps: both.map(({ ocp }) => ocp),
    stop: async () => void (await Promise.all(both.map((one) => one.stop()))),
    byHand: () => [...consoleActions(both), ...breakages(both)],
    readPassword: passwordsIn(both),
  };
}

/** Knows the passwords of the inventory, as the program of MOVEOUT_PASSWORD_COMMAND knows real ones. */
function passwordsIn(ocps: readonly LocalOcp[]): ReadPassword {
  return async (ocp, cluster, user) => {
    const known = ocps
      .flatMap(({ state }) => state().credentials)
      .find((one) => one.tenantName === 'sys' && isAbout(cluster, one));
    if (known !== undefined) return known.password;
    throw new Blocked(`The inventory has no password of ${user} in ${clusterKey(cluster)} of OCP ${ocp}.`);
  };
}

/** One of the two, with its stored state. */
async function openStoredOcp(
  options: LocalOcpsOptions & { readonly name: 'hz' | 'sh'; readonly others: () => readonly LocalOcp[] },
): Promise<LocalOcp> {
  const { name, folder, inventory, ocpPaceMs: paceMs, clock, log, others } = options;
  const file = join(folder ?? '', name === 'hz' ? 'ocp.json' : 'ocp-sh.json');
  return openLocalOcp({
    name,
    others,
    file,
    paceMs,
    clock,
    async inventory() {
      const read = inventory === undefined ? exampleInventory() : await readInventory(inventory);
      return name === 'hz' ? read : hostsOnly(read);
    },
    // Survives a killed process, not a power cut: nothing here is real, and the disk is slow.
    adapter: folder === undefined ? new Memory() : new JSONFile<unknown>(file),
    notice: 'Local OCP, no real cluster is touched.',
    // So that both ways can be tried.
    isExportedInConsole: name === 'sh',
    onFault: (error) => log.warn('the local OCP could not save its state', { error: String(error) }),
  });
}

/** Clusters of the example whose hosts `sh` does not know. */
const UNKNOWN = ['orders:1002', 'orders:1003', 'logistics:1005'];

/** What `sh` begins with: most hosts of the others, idle. */
export function hostsOnly({ hosts }: Inventory): Inventory {
  const idle = hosts
    .filter(({ services }) => services.some(({ type }) => type === 'OB_CLUSTER'))
    .filter(({ services }) => !services.some(({ name }) => UNKNOWN.includes(name)))
    .map(({ goesDown: _goesDown, ...host }) => ({ ...host, status: 'AVAILABLE', services: [] }));
  return { clusters: [], hosts: idle, credentials: [] };
}

/** The inventory with which a local OCP begins: the file that MOVEOUT_INVENTORY names. */
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { jsonOf } from '../../ocp/answer-or-refusal.ts';
import { SetupError } from '../../run/errors.ts';
import { clusterRecord, credentialRecord, hostRecord, proxyClusterRecord } from './records.ts';
import { runningCluster, storedBackup } from './state.ts';

const inventory = z.looseObject({
  clusters: z.array(clusterRecord),
  hosts: z.array(hostRecord).default([]),
  credentials: z.array(credentialRecord).default([]),
  proxyClusters: z.array(proxyClusterRecord).optional(),
  backups: z.array(storedBackup).optional(),
  /** Clusters that this OCP does not manage and can take over. */
  unmanaged: z.array(runningCluster).optional(),
});
/** The clusters, hosts and credentials of an OCP, in the shapes of its records. */
export type Inventory = z.infer<typeof inventory>;

/** Throws an error that names every mistake and its place, and never a value, which may be a password. */
export async function readInventory(file: string): Promise<Inventory> {
  const { data, error } = inventory.safeParse(jsonOf(await readFile(file)));
  if (data !== undefined) return data;
  throw new SetupError(`MOVEOUT_INVENTORY: ${file} is no inventory.\n${z.prettifyError(error)}`);
}

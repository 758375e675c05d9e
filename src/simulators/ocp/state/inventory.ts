/** The initial data of a simulated OCP, loaded from the MOVEOUT_INVENTORY file. */
import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { tryParseJson } from '../../../ocp/http/response.ts';
import { SetupError } from '../../../ports/errors.ts';
import {
  simulatedClusterSchema,
  simulatedCredentialSchema,
  simulatedHostSchema,
  simulatedProxyClusterSchema,
} from './schemas.ts';
import { runningClusterSchema, storedBackupSchema } from './state.ts';

const inventorySchema = z.looseObject({
  clusters: z.array(simulatedClusterSchema),
  hosts: z.array(simulatedHostSchema).default([]),
  credentials: z.array(simulatedCredentialSchema).default([]),
  proxyClusters: z.array(simulatedProxyClusterSchema).optional(),
  backups: z.array(storedBackupSchema).optional(),
  /** Clusters that this OCP does not manage and can take over. */
  unmanaged: z.array(runningClusterSchema).optional(),
});
/** The clusters, hosts and credentials of an OCP, in the shapes of its records. */
export type Inventory = z.infer<typeof inventorySchema>;

/**
 * Loads and validates an inventory file.
 *
 * @throws {@link SetupError} listing each invalid field, but never its value, which may be a password.
 */
export async function loadInventory(file: string): Promise<Inventory> {
  const { data, error } = inventorySchema.safeParse(tryParseJson(await readFile(file)));
  if (data !== undefined) return data;
  throw new SetupError(`MOVEOUT_INVENTORY: ${file} is no inventory.\n${z.prettifyError(error)}`);
}

/** The initial data of a simulated OCP, loaded from the MOVEOUT_INVENTORY file. */
import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { formatSystemError } from '../../../lib/errors.ts';
import { tryParseJson } from '../../../ocp/http/response.ts';
import { SetupError } from '../../../ports/errors.ts';
import {
  simulatedClusterSchema,
  simulatedCredentialSchema,
  simulatedHostSchema,
  simulatedProxyClusterSchema,
} from './schemas.ts';
import { runningClusterSchema, storedBackupSchema } from './state.ts';

// OCP's responses are read leniently, but in a handwritten file a missing field is a mistake.
const inventorySchema = z.looseObject({
  /** The OCP's version. Defaults to 4.3.5. */
  version: z
    .string()
    .regex(/^\d+\.\d+\.\d+$/, 'Expected a version such as 4.3.5')
    .optional(),
  /** If true, users type the passwords. Otherwise, the demo acts as if a password command printed them. */
  asksForPasswords: z.boolean().optional(),
  clusters: z.array(
    simulatedClusterSchema.extend({ obClusterId: z.int(), type: z.string(), status: z.string() }),
  ),
  hosts: z
    .array(simulatedHostSchema.extend({ name: z.string(), innerIpAddress: z.string(), status: z.string() }))
    .default([]),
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
  const subject = `The file ${file} in MOVEOUT_INVENTORY`;
  const content = await readFile(file).catch((error: unknown) => {
    throw new SetupError(
      `${subject} cannot be read: ${formatSystemError(error)}. Check the path and its permissions.`,
    );
  });
  const json = tryParseJson(content);
  if (json === undefined) throw new SetupError(`${subject} is not valid JSON. Fix its syntax.`);
  const { data, error } = inventorySchema.safeParse(json);
  if (data !== undefined) return data;
  throw new SetupError(`${subject} is not a valid inventory. Fix these fields:\n${z.prettifyError(error)}`);
}

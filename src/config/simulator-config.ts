/** Reads and validates the environment variables of `moveout simulate-ocp`. */
import { randomBytes } from 'node:crypto';
import * as z from 'zod';
import {
  createConfigError,
  createIntegerSchema,
  formatConfigIssues,
  locateInventory,
  normalizeEnv,
} from './env.ts';

const environmentSchema = z.object({
  OCP_HOST: z.string().default('127.0.0.1'),
  /** The port of OCP `hz`. OCP `sh` listens on the next port. */
  OCP_PORT: createIntegerSchema(0, 65_534).default(8_080),
  OCP_USERNAME: z.string().default('admin'),
  OCP_PASSWORD: z.string().default(() => randomBytes(16).toString('hex')),
  OCP_DATA_DIR: z.string().optional(),
  MOVEOUT_INVENTORY: z.string().optional(),
  MOVEOUT_OCP_PACE_MS: createIntegerSchema(0, 600_000).default(1_000),
});

export const OCP_SIMULATOR_SETTING_NAMES: readonly string[] = Object.keys(environmentSchema.shape);

/** Reads the server's settings. Throws a `ConfigError` that lists every invalid one. */
export function readOcpServerConfig(): z.infer<typeof environmentSchema> {
  const env = normalizeEnv();
  const { data, error } = environmentSchema.safeParse(env);
  if (data === undefined) throw createConfigError('The OCP simulator', formatConfigIssues(error), env);
  return { ...data, MOVEOUT_INVENTORY: locateInventory(env) };
}

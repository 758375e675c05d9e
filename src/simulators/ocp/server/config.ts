/** The environment of `npm run ocp` as a checked configuration. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { createConfigError, createIntegerSchema, normalizeEnv, toConfigIssues } from '../../../config/env.ts';

const environmentSchema = z.object({
  OCP_HOST: z.string().default('127.0.0.1'),
  /** OCP hz listens here, and OCP sh on the next one. */
  OCP_PORT: createIntegerSchema(0, 65_534).default(8_080),
  OCP_USERNAME: z.string().default('admin'),
  OCP_PASSWORD: z.string().default(() => randomBytes(16).toString('hex')),
  OCP_DATA_DIR: z.string().optional(),
  /** Calls of one path in ten seconds. */
  OCP_RATE_LIMIT: createIntegerSchema(1, 1_000_000).optional(),
  MOVEOUT_INVENTORY: z.string().optional(),
  MOVEOUT_OCP_PACE_MS: createIntegerSchema(0, 600_000).default(1_000),
});

/** Throws ConfigError with everything that is wrong. */
export function readOcpServerConfig(): z.infer<typeof environmentSchema> {
  const set = normalizeEnv();
  const { data, error } = environmentSchema.safeParse(set);
  if (data === undefined) throw createConfigError('The OCP server', toConfigIssues(error), set);
  return data;
}

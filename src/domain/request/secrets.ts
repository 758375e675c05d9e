import * as z from 'zod';
import { backupStrategySchema } from '../backup/backup-strategy.ts';

const newHostSettingsSchema = z.object({
  credentialId: z.number().optional(),
  hostTypeId: z.number().optional(),
});

export const secretsSchema = z.object({
  /** The key with which exported credentials are encrypted. */
  key: z.string().optional(),
  /** Each account's passwords, by cluster key. */
  'root@sys': z.record(z.string(), z.string()).optional(),
  'proxyro@sys': z.record(z.string(), z.string()).optional(),
  /** The settings for hosts that an OCP must add during a takeover, by OCP name. */
  hosts: z.record(z.string(), newHostSettingsSchema).optional(),
  /** The backup settings, which may contain storage keys, by cluster key. */
  strategies: z.record(z.string(), z.array(backupStrategySchema)).optional(),
});
/** The secrets that a request needs for its move-outs and takeovers. */
export type RequestSecrets = Readonly<z.infer<typeof secretsSchema>>;

/** Merges two sets of secrets. For each cluster and OCP, the value in `newer` wins. */
export function mergeSecrets(stored: RequestSecrets, newer: RequestSecrets): RequestSecrets {
  return {
    ...stored,
    ...newer,
    'root@sys': { ...stored['root@sys'], ...newer['root@sys'] },
    'proxyro@sys': { ...stored['proxyro@sys'], ...newer['proxyro@sys'] },
    hosts: { ...stored.hosts, ...newer.hosts },
  };
}

/** The secrets that were sent to an OCP for the takeover of a cluster. */
export interface SentSecrets {
  readonly cluster: string;
  readonly ocp: string;
  readonly secrets: RequestSecrets;
}

/** The passwords, encryption key and host settings that users enter for a request. */
import * as z from 'zod';

const newHostSettingsSchema = z.object({
  credentialId: z.number().optional(),
  hostTypeId: z.number().optional(),
});

/** Validates stored secrets. */
export const secretsSchema = z.object({
  /** The key with which exported credentials are encrypted. */
  key: z.string().optional(),
  /** The root@sys passwords, by cluster key (`name:obClusterId`). */
  passwords: z.record(z.string(), z.string()).optional(),
  /** The proxyro@sys passwords, by cluster key. */
  proxyro: z.record(z.string(), z.string()).optional(),
  /** The settings for hosts that an OCP must add during a takeover, by OCP name. */
  hosts: z.record(z.string(), newHostSettingsSchema).optional(),
});
/** The secrets that a request needs for its move-outs and takeovers. */
export type RequestSecrets = Readonly<z.infer<typeof secretsSchema>>;

/** Merges two sets of secrets. For each cluster and OCP, the value in `newer` wins. */
export function mergeSecrets(stored: RequestSecrets, newer: RequestSecrets): RequestSecrets {
  return {
    ...stored,
    ...newer,
    passwords: { ...stored.passwords, ...newer.passwords },
    proxyro: { ...stored.proxyro, ...newer.proxyro },
    hosts: { ...stored.hosts, ...newer.hosts },
  };
}

/** Keeps the passwords and the key of a request sealed in the vault, and deletes each after its last use. */

import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import { z } from 'zod';
import { REQUEST_ID } from '../request/events.ts';
import { type Failure, WRONG_ANSWERS } from '../request/failure.ts';
import { needsPasswords } from '../request/part.ts';
import { hasEnded, type MoveRequest } from '../request/request.ts';
import { ignoreOperationalError } from './errors.ts';
import type { Vault } from './ports/storage.ts';
import type { World } from './world.ts';

const hostAnswer = z.object({ credentialId: z.number().optional(), hostTypeId: z.number().optional() });

/** Each by cluster, `name:obClusterId`, but for the key and the hosts. */
const secretsSchema = z.object({
  key: z.string().optional(),
  /** Of root@sys. */
  passwords: z.record(z.string(), z.string()).optional(),
  /** Of proxyro@sys. */
  proxyro: z.record(z.string(), z.string()).optional(),
  /** For hosts that an OCP does not know, by its name. */
  hosts: z.record(z.string(), hostAnswer).optional(),
});
export type Secrets = Readonly<z.infer<typeof secretsSchema>>;

/** Empty if nothing is sealed, or if another bot token has sealed it. */
export async function knownSecrets(vault: Vault, id: string): Promise<Secrets> {
  const sealed = await vault.unseal(id);
  return sealed === undefined ? {} : secretsSchema.parse(JSON.parse(sealed));
}

/** One change at a time: each must read what the one before has written. */
const turns = new WeakMap<Vault, PQueue>();

function change(vault: Vault, id: string, to: (known: Secrets) => Secrets): Promise<void> {
  const queue = turns.get(vault) ?? new PQueue({ concurrency: 1 });
  turns.set(vault, queue);
  return queue.add(async () => {
    const known = await knownSecrets(vault, id);
    const next = filledOnly(to(known));
    // Another token may have sealed them, and need them again.
    if (isDeepStrictEqual(next, filledOnly(known))) return;
    await (Object.keys(next).length === 0 ? vault.forget(id) : vault.seal(id, JSON.stringify(next)));
  });
}

const filledOnly = (secrets: Secrets) =>
  Object.fromEntries(Object.entries(secrets).filter(([, one = {}]) => Object.keys(one).length > 0));

export async function addSecrets(vault: Vault, id: string, secrets: Secrets): Promise<void> {
  await change(vault, id, (known) => mergeSecrets(known, secrets));
}

export function mergeSecrets(known: Secrets, newer: Secrets): Secrets {
  return {
    ...known,
    ...newer,
    passwords: { ...known.passwords, ...newer.passwords },
    proxyro: { ...known.proxyro, ...newer.proxyro },
    hosts: { ...known.hosts, ...newer.hosts },
  };
}

/** Deletes the secrets that a request no longer needs. Safe to repeat. */
export async function forgetSecrets(vault: Vault, request: MoveRequest): Promise<void> {
  const { id, migrations, spec } = request;
  if (hasEnded(request)) return vault.forget(id);
  const open = migrations.filter(({ outcome }) => outcome === undefined);
  const isAnyToDeliver = open.some(({ clusters, history }) =>
    clusters.some((one) => !history.delivered.includes(one)),
  );
  const arriving = migrations.filter(needsPasswords).flatMap(({ clusters }) => clusters);
  const isAnyArriving = spec.target !== undefined || open.some(({ destination }) => destination === 'source');
  await change(vault, id, ({ key, passwords, proxyro, hosts }) => ({
    key: isAnyToDeliver ? key : undefined,
    passwords: only(arriving, passwords),
    proxyro: only(arriving, proxyro),
    hosts: isAnyArriving ? hosts : undefined,
  }));
}

function only(clusters: readonly string[], all: Readonly<Record<string, string>> = {}) {
  return Object.fromEntries(Object.entries(all).filter(([key]) => clusters.includes(key)));
}

/** The secrets that were sent to an OCP for the takeover of a cluster (`name:obClusterId`). */
export interface SentSecrets {
  readonly cluster: string;
  readonly ocp: string;
  readonly secrets: Secrets;
}

/**
 * Deletes the secret that an OCP has definitely rejected, so that a recovery action asks for it again.
 * A stored value that differs from the one that was sent is kept: the rejection says nothing about it.
 */
export async function forgetWrong(vault: Vault, id: string, sent: SentSecrets, { kind, certainty }: Failure) {
  const field = kind && WRONG_ANSWERS[kind];
  if (field === undefined || certainty !== 'definite') return;
  await change(vault, id, (known) => {
    if (field === 'hosts') {
      const { credentialId, ...hostType } = known.hosts?.[sent.ocp] ?? {};
      const wasSent =
        credentialId !== undefined && credentialId === sent.secrets.hosts?.[sent.ocp]?.credentialId;
      return wasSent ? { ...known, hosts: { ...known.hosts, [sent.ocp]: hostType } } : known;
    }
    const { [sent.cluster]: password, ...others } = known[field] ?? {};
    return password === sent.secrets[field]?.[sent.cluster] ? { ...known, [field]: others } : known;
  });
}

/** Deletes secrets that a crash left behind, of requests that were never opened or have ended. Called before requests are taken. */
export async function forgetStaleSecrets({ vault, store }: Pick<World, 'vault' | 'store'>): Promise<void> {
  // Secrets of clusters go with their records. A damaged request keeps its own: it may be restored from a backup.
  for (const id of (await vault.sealed()).filter((one) => REQUEST_ID.test(one))) {
    const isNeeded = await store.read(id).then(
      (stored) => stored !== undefined && !hasEnded(stored.request),
      // A request that cannot be read keeps its secrets. The store logs a damaged file when it opens.
      (error: unknown) => ignoreOperationalError(error) ?? true,
    );
    // A Moveout with another bot token may have sealed them, and need them again.
    if (!isNeeded && (await vault.unseal(id)) !== undefined) await vault.forget(id);
  }
}

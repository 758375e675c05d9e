/** Keeps the passwords and the key of a request sealed in the vault, and deletes each after its last use. */

import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import { z } from 'zod';
import { type Failure, SECRET_FIELD_BY_FAILURE } from '../../domain/migration/failure.ts';
import { needsPasswords } from '../../domain/migration/migration.ts';
import { REQUEST_ID_PATTERN } from '../../domain/request/events.ts';
import { hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { SecretStore } from '../../ports/storage.ts';
import type { EngineContext } from '../context.ts';

const newHostSettingsSchema = z.object({
  credentialId: z.number().optional(),
  hostTypeId: z.number().optional(),
});

/** Each by cluster, `name:obClusterId`, but for the key and the hosts. */
const secretsSchema = z.object({
  key: z.string().optional(),
  /** Of root@sys. */
  passwords: z.record(z.string(), z.string()).optional(),
  /** Of proxyro@sys. */
  proxyro: z.record(z.string(), z.string()).optional(),
  /** For hosts that an OCP does not know, by its name. */
  hosts: z.record(z.string(), newHostSettingsSchema).optional(),
});
export type RequestSecrets = Readonly<z.infer<typeof secretsSchema>>;

/** Empty if nothing is sealed, or if another bot token has sealed it. */
export async function loadRequestSecrets(secretStore: SecretStore, id: string): Promise<RequestSecrets> {
  const sealed = await secretStore.get(id);
  return sealed === undefined ? {} : secretsSchema.parse(JSON.parse(sealed));
}

/** One change at a time: each must read what the one before has written. */
const updateQueues = new WeakMap<SecretStore, PQueue>();

function updateSecrets(
  secretStore: SecretStore,
  id: string,
  to: (known: RequestSecrets) => RequestSecrets,
): Promise<void> {
  const queue = updateQueues.get(secretStore) ?? new PQueue({ concurrency: 1 });
  updateQueues.set(secretStore, queue);
  return queue.add(async () => {
    const known = await loadRequestSecrets(secretStore, id);
    const next = omitEmptyFields(to(known));
    // Another token may have sealed them, and need them again.
    if (isDeepStrictEqual(next, omitEmptyFields(known))) return;
    await (Object.keys(next).length === 0
      ? secretStore.delete(id)
      : secretStore.put(id, JSON.stringify(next)));
  });
}

const omitEmptyFields = (secrets: RequestSecrets) =>
  Object.fromEntries(Object.entries(secrets).filter(([, one = {}]) => Object.keys(one).length > 0));

export async function addSecrets(
  secretStore: SecretStore,
  id: string,
  secrets: RequestSecrets,
): Promise<void> {
  await updateSecrets(secretStore, id, (known) => mergeSecrets(known, secrets));
}

export function mergeSecrets(known: RequestSecrets, newer: RequestSecrets): RequestSecrets {
  return {
    ...known,
    ...newer,
    passwords: { ...known.passwords, ...newer.passwords },
    proxyro: { ...known.proxyro, ...newer.proxyro },
    hosts: { ...known.hosts, ...newer.hosts },
  };
}

/** Deletes the secrets that a request no longer needs. Safe to repeat. */
export async function deleteUnneededSecrets(
  secretStore: SecretStore,
  request: MigrationRequest,
): Promise<void> {
  const { id, migrations, spec } = request;
  if (hasEnded(request)) return secretStore.delete(id);
  const open = migrations.filter(({ outcome }) => outcome === undefined);
  const isAnyToDeliver = open.some(({ clusters, history }) =>
    clusters.some((one) => !history.delivered.includes(one)),
  );
  const arriving = migrations.filter(needsPasswords).flatMap(({ clusters }) => clusters);
  const isAnyArriving = spec.target !== undefined || open.some(({ destination }) => destination === 'source');
  await updateSecrets(secretStore, id, ({ key, passwords, proxyro, hosts }) => ({
    key: isAnyToDeliver ? key : undefined,
    passwords: pickClusters(arriving, passwords),
    proxyro: pickClusters(arriving, proxyro),
    hosts: isAnyArriving ? hosts : undefined,
  }));
}

function pickClusters(clusters: readonly string[], all: Readonly<Record<string, string>> = {}) {
  return Object.fromEntries(Object.entries(all).filter(([key]) => clusters.includes(key)));
}

/** The secrets that were sent to an OCP for the takeover of a cluster (`name:obClusterId`). */
export interface SentSecrets {
  readonly cluster: string;
  readonly ocp: string;
  readonly secrets: RequestSecrets;
}

/**
 * Deletes the secret that an OCP has definitely rejected, so that a recovery action asks for it again.
 * A stored value that differs from the one that was sent is kept: the rejection says nothing about it.
 */
export async function deleteRejectedSecret(
  secretStore: SecretStore,
  id: string,
  sent: SentSecrets,
  { kind, certainty }: Failure,
) {
  const field = kind && SECRET_FIELD_BY_FAILURE[kind];
  if (field === undefined || certainty !== 'definite') return;
  await updateSecrets(secretStore, id, (known) => {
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
export async function deleteStaleSecrets({
  secretStore,
  requestStore: store,
}: Pick<EngineContext, 'secretStore' | 'requestStore'>): Promise<void> {
  // Secrets of clusters go with their records. A damaged request keeps its own: it may be restored from a backup.
  for (const id of (await secretStore.listIds()).filter((one) => REQUEST_ID_PATTERN.test(one))) {
    const isNeeded = await store.read(id).then(
      (stored) => stored !== undefined && !hasEnded(stored.request),
      // A request that cannot be read keeps its secrets. The store logs a damaged file when it opens.
      (error: unknown) => ignoreOperationalError(error) ?? true,
    );
    // A Moveout with another bot token may have sealed them, and need them again.
    if (!isNeeded && (await secretStore.get(id)) !== undefined) await secretStore.delete(id);
  }
}

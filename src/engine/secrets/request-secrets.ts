/** Keeps a request's secrets in the secret store, and deletes each after its last use. */

import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import type { BackupStrategy } from '../../domain/backup/backup-strategy.ts';
import { type Failure, SECRET_FIELD_BY_FAILURE } from '../../domain/failure/failure.ts';
import { isUnfinished } from '../../domain/migration/migration.ts';
import { hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import type { SentSecrets } from '../../domain/request/secrets.ts';
import { mergeSecrets, type RequestSecrets, secretsSchema } from '../../domain/request/secrets.ts';
import { groupBy } from '../../lib/grouping.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { SecretStore } from '../../ports/storage.ts';
import type { EngineContext } from '../context.ts';

/** Loads a request's secrets. They are empty if none are stored, or if they were encrypted with another bot token. */
export async function loadRequestSecrets(
  secretStore: SecretStore,
  requestId: string,
): Promise<RequestSecrets> {
  const json = await secretStore.get(requestId);
  return json === undefined ? {} : secretsSchema.parse(JSON.parse(json));
}

/** Serializes updates, because each must read what the previous one wrote. */
const updateQueues = new WeakMap<SecretStore, PQueue>();

function updateSecrets(
  secretStore: SecretStore,
  requestId: string,
  update: (stored: RequestSecrets) => RequestSecrets,
): Promise<void> {
  const queue = updateQueues.get(secretStore) ?? new PQueue({ concurrency: 1 });
  updateQueues.set(secretStore, queue);
  return queue.add(async () => {
    const stored = await loadRequestSecrets(secretStore, requestId);
    const updated = omitEmptyFields(update(stored));
    // Skipping a no-op also protects secrets that were encrypted with another bot token, and so appear empty.
    if (isDeepStrictEqual(updated, omitEmptyFields(stored))) return;
    await (Object.keys(updated).length === 0
      ? secretStore.delete(requestId)
      : secretStore.put(requestId, JSON.stringify(updated)));
  });
}

const omitEmptyFields = (secrets: RequestSecrets) =>
  Object.fromEntries(Object.entries(secrets).filter(([, value = {}]) => Object.keys(value).length > 0));

/** Merges secrets into those that are stored for a request. */
export async function addSecrets(
  secretStore: SecretStore,
  requestId: string,
  secrets: RequestSecrets,
): Promise<void> {
  await updateSecrets(secretStore, requestId, (stored) => mergeSecrets(stored, secrets));
}

/** Saves a cluster's backup settings. An earlier strategy stays unless it was read again, because it may be unreadable now. */
export function saveBackupSettings(
  secretStore: SecretStore,
  requestId: string,
  cluster: string,
  strategies: readonly BackupStrategy[],
): Promise<void> {
  return updateSecrets(secretStore, requestId, (stored) => {
    const versions = groupBy([...strategies, ...(stored.strategies?.[cluster] ?? [])], ({ scope }) => scope);
    if (versions.length === 0) return stored;
    return { ...stored, strategies: { ...stored.strategies, [cluster]: versions.map(([newest]) => newest) } };
  });
}

/** Deletes the secrets that a request no longer needs. Idempotent. */
export async function deleteUnneededSecrets(
  secretStore: SecretStore,
  request: MigrationRequest,
): Promise<void> {
  const { id, migrations, spec } = request;
  if (hasEnded(request)) return secretStore.delete(id);
  const unfinished = migrations.filter(isUnfinished);
  const hasUndeliveredCredentials = unfinished.some(({ clusters, history }) =>
    clusters.some((key) => !(key in history.credentialFiles)),
  );
  const openClusters = unfinished.flatMap(({ clusters }) => clusters);
  const mayTakeOver =
    spec.target !== undefined || unfinished.some(({ destination }) => destination === 'source');
  await updateSecrets(secretStore, id, (stored) => ({
    key: hasUndeliveredCredentials ? stored.key : undefined,
    'root@sys': pickClusters(openClusters, stored['root@sys']),
    'proxyro@sys': pickClusters(openClusters, stored['proxyro@sys']),
    strategies: pickClusters(openClusters, stored.strategies),
    hosts: mayTakeOver ? stored.hosts : undefined,
  }));
}

function pickClusters<Secret>(clusters: readonly string[], secrets: Readonly<Record<string, Secret>> = {}) {
  return Object.fromEntries(Object.entries(secrets).filter(([key]) => clusters.includes(key)));
}

/**
 * Deletes the secret that an OCP has definitely rejected, so that a recovery action asks for it again.
 * A stored value that differs from the one that was sent is kept: the rejection says nothing about it.
 */
export async function deleteRejectedSecret(
  secretStore: SecretStore,
  requestId: string,
  sent: SentSecrets,
  { kind, certainty }: Failure,
) {
  const field = kind && SECRET_FIELD_BY_FAILURE[kind];
  if (field === undefined || certainty !== 'definite') return;
  await updateSecrets(secretStore, requestId, (stored) => {
    if (field === 'hosts') {
      const { credentialId, ...hostType } = stored.hosts?.[sent.ocp] ?? {};
      const wasSent =
        credentialId !== undefined && credentialId === sent.secrets.hosts?.[sent.ocp]?.credentialId;
      return wasSent ? { ...stored, hosts: { ...stored.hosts, [sent.ocp]: hostType } } : stored;
    }
    const { [sent.cluster]: password, ...others } = stored[field] ?? {};
    return password === sent.secrets[field]?.[sent.cluster] ? { ...stored, [field]: others } : stored;
  });
}

/**
 * Deletes the secrets that a crash left behind for requests that were never opened or have ended. It must run
 * before new requests are accepted.
 */
export async function deleteStaleSecrets({
  secretStore,
  requestStore,
}: Pick<EngineContext, 'secretStore' | 'requestStore'>): Promise<void> {
  for (const requestId of await secretStore.listIds()) {
    const isNeeded = await requestStore.read(requestId).then(
      (stored) => stored !== undefined && !hasEnded(stored.request),
      // An unreadable request keeps its secrets, because it may be restored from a backup. The store logs it.
      (error: unknown) => ignoreOperationalError(error) ?? true,
    );
    // Secrets that cannot be decrypted are kept, because an instance with another bot token may need them.
    if (!isNeeded && (await secretStore.get(requestId)) !== undefined) await secretStore.delete(requestId);
  }
}

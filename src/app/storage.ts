import type { Config } from '../config/config.ts';
import type { EngineStorage } from '../engine/context.ts';
import { writeAuditLog } from '../observability/audit-log.ts';
import { SetupError, StorageError } from '../ports/errors.ts';
import type { Logger } from '../ports/runtime.ts';
import type { SecretStore, StorageBackend } from '../ports/storage.ts';
import { createSecretStore } from '../secrets/secret-store.ts';
import { withSignatures } from '../storage/backends/signing.ts';
import { assertReadableFormat } from '../storage/format-version.ts';
import { createHeartbeatStore } from '../storage/heartbeat-store.ts';
import { formatMissingKey, isKeyMissing } from '../storage/missing-key.ts';
import { openRequestStore } from '../storage/request-store.ts';
import { openStorage } from '../storage/storage.ts';
import type { StorageHandle } from '../storage/storage-handle.ts';

/** A storage backend that can be read, but not written until its lease is acquired. */
export interface StorageConnection extends Pick<StorageHandle, 'lease' | 'close'> {
  /** Signs and verifies records if a key is configured. */
  readonly backend: StorageBackend;
  /** Encrypts with the configured key, or with the bot token if there is none. */
  readonly secretStore: SecretStore;
  /** Whether the stored data is signed, although no key is set. */
  isKeyMissing(): Promise<boolean>;
}

/** The stores of the leader. */
export interface LoadedStorage {
  readonly stores: EngineStorage;
  /** A message for each damaged file that was skipped. The health check reports them until the next start. */
  readonly damagedFiles: ReadonlySet<string>;
}

/**
 * Connects to the storage backend without acquiring the lease.
 *
 * @param location A directory or a database URL.
 * @param key The configured key. Without one, records are unsigned and the bot token protects the secrets.
 */
export async function connectStorage(
  location: string,
  key: Config['key'],
  botToken: string,
): Promise<StorageConnection> {
  const secret = key ?? botToken;
  const { backend, lease, close } = await openStorage(location, { secret });
  const signed = withSignatures(backend, key);
  return {
    backend: signed,
    secretStore: createSecretStore(signed, secret),
    isKeyMissing: () => isKeyMissing(backend, key),
    lease,
    close,
  };
}

const LEASE_LOST =
  'Another process has taken over the leader lease, or the stored data was deleted. Restart this process, which becomes a standby if another one leads. If requests are then missing in /moveout status, see "Troubleshooting" in docs/operations.md.';
const EVENTS_LOST =
  'Moveout still has these events, and writes them back, but other data may be lost too. A plain restart can run a canceled request, so follow "After a database failover" in docs/operations.md now.';

/**
 * Waits until this process holds the lease, and then loads the stores.
 *
 * @throws If the storage cannot be used. The message names the setting to check.
 */
export async function createStorage(
  connection: StorageConnection,
  log: Logger,
  onLeaseLost: (error: SetupError) => void,
): Promise<LoadedStorage> {
  try {
    return await loadStoresAsLeader(connection, log, onLeaseLost);
  } catch (error) {
    const { location } = connection.backend;
    // Database errors already include their own advice.
    if (!(error instanceof StorageError) || location.startsWith('mysql:')) throw error;
    const message = `${error.message} Make sure that ${location} is a directory with free disk space, whose files Moveout's user can read and write. If it has no data yet, you can set MOVEOUT_DATA_DIR to another directory instead.`;
    throw new SetupError(message, { cause: error });
  }
}

async function loadStoresAsLeader(
  { backend, lease, secretStore, isKeyMissing }: StorageConnection,
  log: Logger,
  onLeaseLost: (error: SetupError) => void,
): Promise<LoadedStorage> {
  await lease.acquire({
    async beforeAttempt() {
      await assertReadableFormat(backend);
      if (await isKeyMissing()) throw new SetupError(formatMissingKey(backend.location));
    },
    onWaiting: (reason, isOutage) => {
      const fields = { reason, data: backend.location };
      if (isOutage) log.warn('waiting for the database', fields);
      else log.info('waiting for the leader lease', fields);
    },
    onLost: () => onLeaseLost(new SetupError(LEASE_LOST)),
  });

  const damagedFiles = new Set<string>();
  const reportDamaged = ({ message }: Error) => {
    if (!damagedFiles.has(message)) log.error('skipped a damaged file', { reason: message });
    damagedFiles.add(message);
  };

  const stores = {
    requestStore: await openRequestStore(backend, {
      onDamaged: reportDamaged,
      onEvents: (request, events) => writeAuditLog(log, request, events),
      onLostEvents: (id) => log.error('the storage has lost events', { request: id, reason: EVENTS_LOST }),
    }),
    secretStore,
    heartbeatStore: createHeartbeatStore(backend),
  };
  return { stores, damagedFiles };
}

import { type Logger, writeAuditLog } from '../monitoring/log.ts';
import { SetupError } from '../run/errors.ts';
import type { EngineStorage } from '../run/world.ts';
import type { Config } from '../settings/config.ts';
import type { StorageBackend } from '../store/files.ts';
import type { StorageHandle } from '../store/open-data.ts';
import { openStorage } from '../store/open-data.ts';
import { openRecordStores } from '../store/records.ts';
import { openRequestStore } from '../store/requests.ts';
import { createSecretStore } from '../store/seal-secrets.ts';
import { withSignatures } from '../store/signed-files.ts';
import { createHeartbeatStore } from '../store/signs-of-life.ts';

/** A storage backend that can be read, but not written until its lease is acquired. */
export interface StorageConnection extends Pick<StorageHandle, 'lease' | 'close'> {
  /** Signs and verifies records if a key is configured. */
  readonly backend: StorageBackend;
  /** The secret from which the encryption key is derived. */
  readonly secret: string;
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
  const { backend: files, lease, close } = await openStorage(location, { secret });
  return { backend: withSignatures(files, key), lease, close, secret };
}

/** Waits until this process holds the lease, and then loads the stores. */
export async function createStorage(
  { backend: files, lease, secret }: StorageConnection,
  log: Logger,
  onLeaseLost: (error: SetupError) => void,
): Promise<LoadedStorage> {
  await lease.acquire({
    onWaiting: (why) => log.info(`waiting: ${why}`, { data: files.location }),
    onLost: () => onLeaseLost(new SetupError('Another one works on its data now.')),
  });
  const damaged = new Set<string>();
  const reportDamaged = ({ message }: Error) => {
    if (!damaged.has(message)) log.error('a file is left out', { why: message });
    damaged.add(message);
  };
  const stores = {
    requestStore: await openRequestStore(files, reportDamaged, (...stored) => writeAuditLog(log, ...stored)),
    ...(await openRecordStores(files, reportDamaged)),
    secretStore: createSecretStore(files, secret),
    heartbeatStore: createHeartbeatStore(files),
  };
  return { stores, damagedFiles: damaged };
}

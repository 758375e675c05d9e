import { type Log, logDecisions } from '../monitoring/log.ts';
import { SetupError } from '../run/errors.ts';
import type { EngineStorage } from '../run/world.ts';
import type { Config } from '../settings/config.ts';
import type { Files } from '../store/files.ts';
import type { Data } from '../store/open-data.ts';
import { openData } from '../store/open-data.ts';
import { openRecords } from '../store/records.ts';
import { openRequests } from '../store/requests.ts';
import { openVault } from '../store/seal-secrets.ts';
import { signedFiles } from '../store/signed-files.ts';
import { signsOfLife } from '../store/signs-of-life.ts';

/** A storage backend that can be read, but not written until its lease is acquired. */
export interface StorageConnection extends Pick<Data, 'lease' | 'close'> {
  /** Signs and verifies records if a key is configured. */
  readonly files: Files;
  /** The secret from which the encryption key is derived. */
  readonly secret: string;
}

/** The stores of the leader. */
export interface LoadedStorage {
  readonly stores: EngineStorage;
  /** A message for each damaged file that was skipped. The health check reports them until the next start. */
  readonly damaged: ReadonlySet<string>;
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
  const { files, lease, close } = await openData(location, { secret });
  return { files: signedFiles(files, key), lease, close, secret };
}

/** Waits until this process holds the lease, and then loads the stores. */
export async function createStorage(
  { files, lease, secret }: StorageConnection,
  log: Log,
  onLeaseLost: (error: SetupError) => void,
): Promise<LoadedStorage> {
  await lease.acquire({
    waits: (why) => log.info(`waiting: ${why}`, { data: files.place }),
    lost: () => onLeaseLost(new SetupError('Another one works on its data now.')),
  });
  const damaged = new Set<string>();
  const reportDamaged = ({ message }: Error) => {
    if (!damaged.has(message)) log.error('a file is left out', { why: message });
    damaged.add(message);
  };
  const stores = {
    store: await openRequests(files, reportDamaged, (...stored) => logDecisions(log, ...stored)),
    ...(await openRecords(files, reportDamaged)),
    vault: openVault(files, secret),
    signs: signsOfLife(files),
  };
  return { stores, damaged };
}

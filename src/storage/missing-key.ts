/** Notices signed data while no key is set. Moveout would accept forged records, and drop the signatures of others. */
import { ignoreOperationalError } from '../ports/errors.ts';
import type { StorageBackend } from '../ports/storage.ts';
import { StorageUnavailableError } from './backends/backend.ts';
import { hasSignature, listRecordPaths } from './backends/signing.ts';
import { createHeartbeatStore, HEARTBEAT_FILE } from './heartbeat-store.ts';

/** The message never suggests a new key or signing, because that would approve a forgery. */
export function formatMissingKey(location: string): string {
  return `The data in ${location} is signed, but no key is set. Use the service's key: set MOVEOUT_KEY to it, or MOVEOUT_KEY_FILE to its file.`;
}

/**
 * Whether the heartbeat is signed or, without a usable one, an active request is. The heartbeat comes first, because
 * it shows how Moveout last ran. Needs no lease.
 *
 * @param backend Must not be wrapped in `withSignatures`, which hides them.
 */
export async function hasSignedData(backend: StorageBackend): Promise<boolean> {
  async function isSigned(path: string): Promise<boolean> {
    const stored = await backend.read(path).catch(ignoreUnreadable);
    return stored !== undefined && hasSignature(path, stored);
  }

  if (await isSigned(HEARTBEAT_FILE)) return true;
  const unsignedHeartbeat = await createHeartbeatStore(backend).read().catch(ignoreUnreadable);
  if (unsignedHeartbeat !== undefined) return false;

  for (const path of (await listRecordPaths(backend, 'active').catch(ignoreUnreadable)) ?? []) {
    if (await isSigned(path)) return true;
  }
  return false;
}

/** Whoever needs an unreadable file reports it. During an outage, though, nothing is known about the data. */
function ignoreUnreadable(error: unknown): undefined {
  if (error instanceof StorageUnavailableError) throw error;
  return ignoreOperationalError(error);
}

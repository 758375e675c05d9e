/** Notices signed data while no key is set. Moveout would accept forged records, and unsign those that it rewrites. */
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
 * Whether the data is signed, although there is no key. The heartbeat decides, because it shows how Moveout last ran.
 * Without a usable one, any signed active request does. Needs no lease.
 *
 * @param backend Must not be wrapped in `withSignatures`, which removes the signatures when it reads.
 */
export async function isKeyMissing(backend: StorageBackend, key: string | undefined): Promise<boolean> {
  if (key !== undefined) return false;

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

/** Selects the storage backend for a location. */

import { hkdfSync } from 'node:crypto';
import { openFilesystemStorage } from './backends/filesystem.ts';
import type { StorageHandle } from './storage-handle.ts';

/**
 * Opens a storage backend. Writing requires the lease, and reading does not. Wrap the backend in `withSignatures` to
 * sign records.
 *
 * @param location A directory or a `mysql://` URL.
 * @param options.secret The key or bot token that all processes must share.
 */
export async function openStorage(
  location: string,
  { secret = '', ttlSeconds = 20 } = {},
): Promise<StorageHandle> {
  // The mark lets processes compare their secrets without storing them.
  const mark = Buffer.from(hkdfSync('sha256', secret, '', 'moveout lease', 16)).toString('hex');
  if (!location.startsWith('mysql://')) return openFilesystemStorage(location, { mark, ttlSeconds });

  // The driver is loaded lazily, because most installations use a directory.
  const { openMysqlStorage } = await import('./backends/mysql.ts');
  return openMysqlStorage(location, { mark, ttlSeconds });
}

/** Opens the data of Moveout in a folder or a database, with the lease for them. */
import { hkdfSync } from 'node:crypto';
import { openFilesystemStorage } from './backends/filesystem.ts';

export type StorageHandle = Awaited<ReturnType<typeof openStorage>>;

/** `place` is a folder or the URL of a database. Reading needs no lease, writing does. `signedFiles` adds the signatures. */
export async function openStorage(place: string, { secret = '', seconds = 20 } = {}) {
  const mark = Buffer.from(hkdfSync('sha256', secret, '', 'moveout lease', 16)).toString('hex');
  if (!place.startsWith('mysql://')) return openFilesystemStorage(place, { mark, ttlSeconds: seconds });
  // Loaded only for those who have one.
  const { openMysqlStorage } = await import('./backends/mysql.ts');
  return openMysqlStorage(place, { mark, ttlSeconds: seconds });
}

/** Signs the records and the last sign of life with the key of MOVEOUT_KEY_FILE, and refuses what somebody else has written. */
import { createHmac, hkdfSync } from 'node:crypto';
import type { StorageBackend } from '../../ports/storage.ts';

export const INVALID_SIGNATURE_MESSAGE = 'it was not written with the key of MOVEOUT_KEY_FILE';

/** People may keep other files beside them. */
function isRecordPath(path: string): boolean {
  return /^(active|archive|clusters|ocps)\/.*(MO|CL|OCP)-[\w-]+\.json$|^alive\.json$/s.test(path);
}

export async function listRecordPaths(files: StorageBackend, folder: string): Promise<string[]> {
  return (await files.list(folder)).map((name) => `${folder}/${name}`).filter(isRecordPath);
}

/** With a key, each record gets a second line that signs its path and text. Reading a record with a wrong signature throws. */
export function withSignatures(files: StorageBackend, key?: string): StorageBackend {
  const secret = key === undefined ? undefined : hkdfSync('sha256', key, '', 'moveout signature', 32);
  const signed = (path: string, text: string) => {
    if (secret === undefined) return text;
    const signature = createHmac('sha256', Buffer.from(secret)).update(`${path}\n${text}`);
    return `${text}\n${signature.digest('base64url')}`;
  };
  return {
    ...files,
    async read(path) {
      const bytes = await files.read(path);
      if (bytes === undefined || !isRecordPath(path)) return bytes;
      const [text = ''] = String(bytes).split('\n');
      if (secret !== undefined && String(bytes) !== signed(path, text))
        throw new Error(INVALID_SIGNATURE_MESSAGE);
      return Buffer.from(text);
    },
    write: (path, content) =>
      files.write(path, typeof content === 'string' && isRecordPath(path) ? signed(path, content) : content),
  };
}

/** Signs all files, also those that somebody else has written. Needs the lease. Gives how many files there are. */
export async function signAllRecords(files: StorageBackend, key: string): Promise<number> {
  const folders = ['active', 'archive', 'clusters', 'ocps'].map((folder) => listRecordPaths(files, folder));
  const alive = (await files.read('alive.json')) === undefined ? [] : ['alive.json'];
  const paths = [...(await Promise.all(folders)).flat(), ...alive];
  for (const path of paths)
    await withSignatures(files, key).write(path, String(await withSignatures(files).read(path)));
  return paths.length;
}

import { copyFile, readFile, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createSecretStore, reencryptSecrets } from '../../../src/secrets/secret-store.ts';
import { createFilesystemBackend } from '../../../src/storage/backends/filesystem.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const [A, B, KEY, TOKEN] = ['MO-AAAAAA', 'MO-BBBBBB', 'Correct-Horse-42', 'xoxb-1-example'] as const;

const filesIn = (folder: string) => createFilesystemBackend(folder, () => true);
const vaultIn = (folder: string, secret: string) => createSecretStore(filesIn(folder), secret);

async function withSealed() {
  const folder = await createTempDir();
  await vaultIn(folder, TOKEN).put(A, KEY);
  return { folder, file: join(folder, 'sealed', A) };
}

it('opens a key after a restart with the same bot token; the file has no trace of it', async () => {
  const { folder, file } = await withSealed();
  const sealed = await readFile(file);
  expect(sealed.includes(KEY)).toBe(false);
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  const again = vaultIn(folder, TOKEN);
  expect(await again.get(A)).toBe(KEY);
  await again.put(A, KEY);
  expect(await readFile(file)).not.toEqual(sealed);
});

it.each<[string, string, (file: string) => Promise<void>]>([
  ['with another bot token', 'xoxb-2-example', async () => undefined],
  ['from a torn file', TOKEN, (file) => truncate(file, 20)],
  ['from an empty file', TOKEN, (file) => truncate(file, 0)],
  ['from a foreign file', TOKEN, (file) => writeFile(file, '{"version":1}')],
])('has lost a key %s, and starts all the same', async (_case, token, harm) => {
  const { folder, file } = await withSealed();
  await harm(file);
  const secretStore = vaultIn(folder, token);
  expect(await secretStore.get(A)).toBeUndefined();
  await secretStore.put(A, KEY);
  expect(await secretStore.get(A)).toBe(KEY);
});

it('does not open the file of another request', async () => {
  const { folder, file } = await withSealed();
  await copyFile(file, join(folder, 'sealed', B));
  expect(await vaultIn(folder, TOKEN).get(B)).toBeUndefined();
});

it('what the bot token has sealed can be sealed under a key, and then the token opens nothing', async () => {
  const { folder } = await withSealed();
  await reencryptSecrets(filesIn(folder), 'the key', TOKEN);
  expect(await vaultIn(folder, 'the key').get(A)).toBe(KEY);
  expect(await vaultIn(folder, TOKEN).get(A)).toBeUndefined();
});

import { copyFile, readFile, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createSecretStore, reencryptSecrets } from '../../../src/secrets/secret-store.ts';
import { createFilesystemBackend } from '../../../src/storage/backends/filesystem.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const [A, B, SECRET, TOKEN] = ['MO-AAAAAA', 'MO-BBBBBB', 'Correct-Horse-42', 'xoxb-1-example'] as const;

const createBackend = (folder: string) => createFilesystemBackend(folder, () => true);
const createStore = (folder: string, secret: string) => createSecretStore(createBackend(folder), secret);

async function storeOneSecret() {
  const folder = await createTempDir();
  await createStore(folder, TOKEN).put(A, SECRET);
  return { folder, file: join(folder, 'sealed', A) };
}

it('stores a secret encrypted, and decrypts it after a restart with the same bot token', async () => {
  const { folder, file } = await storeOneSecret();
  const ciphertext = await readFile(file);
  expect(ciphertext.includes(SECRET)).toBe(false);
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  const restarted = createStore(folder, TOKEN);
  expect(await restarted.get(A)).toBe(SECRET);
  await restarted.put(A, SECRET);
  expect(await readFile(file)).not.toEqual(ciphertext);
});

it.each<[string, string, (file: string) => Promise<void>]>([
  ['with another bot token', 'xoxb-2-example', async () => undefined],
  ['from a truncated file', TOKEN, (file) => truncate(file, 20)],
  ['from an empty file', TOKEN, (file) => truncate(file, 0)],
  ['from a foreign file', TOKEN, (file) => writeFile(file, '{"version":1}')],
])('returns undefined for a secret read %s, and can store it again', async (_case, token, damage) => {
  const { folder, file } = await storeOneSecret();
  await damage(file);
  const secretStore = createStore(folder, token);
  expect(await secretStore.get(A)).toBeUndefined();
  await secretStore.put(A, SECRET);
  expect(await secretStore.get(A)).toBe(SECRET);
});

it('cannot decrypt a file that was copied from another request', async () => {
  const { folder, file } = await storeOneSecret();
  await copyFile(file, join(folder, 'sealed', B));
  expect(await createStore(folder, TOKEN).get(B)).toBeUndefined();
});

it('re-encrypts secrets with a key, after which the bot token cannot decrypt them', async () => {
  const { folder } = await storeOneSecret();
  await reencryptSecrets(createBackend(folder), 'the key', TOKEN);
  expect(await createStore(folder, 'the key').get(A)).toBe(SECRET);
  expect(await createStore(folder, TOKEN).get(A)).toBeUndefined();
});

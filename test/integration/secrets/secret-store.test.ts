import { assert, expect, it } from 'vitest';
import { createSecretStore, reencryptSecrets } from '../../../src/secrets/secret-store.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';

const SECRET = 'Correct-Horse-42';

it('encrypts a secret differently each time, and decrypts neither a copy under another ID nor a damaged file', async () => {
  const disk = createMemoryBackend();
  const store = createSecretStore(disk, 'token');
  await store.put('A', SECRET);
  const ciphertext = (await disk.read('sealed/A')) ?? assert.fail();
  expect(String(ciphertext)).not.toContain(SECRET);
  for (const content of [ciphertext, ciphertext.subarray(0, 20), '']) {
    await disk.write('sealed/B', content);
    expect(await store.get('B')).toBeUndefined();
  }
  expect(await store.listIds()).toEqual(['A', 'B']);
  await store.put('A', SECRET);
  expect(await disk.read('sealed/A')).not.toEqual(ciphertext);
  // An outage must not look like a lost secret.
  disk.read = () => Promise.reject(new Error());
  await expect(store.get('A')).rejects.toThrow();
});

it("re-encrypts the bot token's secrets with a key, and leaves the others unchanged", async () => {
  const disk = createMemoryBackend();
  const [withKey, withToken] = [createSecretStore(disk, 'key'), createSecretStore(disk, 'token')];
  await withKey.put('A', 'other');
  await withToken.put('B', SECRET);
  await reencryptSecrets(disk, 'key', 'token');
  expect([await withKey.get('A'), await withKey.get('B'), await withToken.get('B')]).toEqual([
    'other',
    SECRET,
    undefined,
  ]);
});

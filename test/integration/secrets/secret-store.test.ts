/** The secret store, which keeps each secret encrypted in the file `sealed/<ID>`. */
import { assert, beforeEach, describe, expect, it } from 'vitest';
import type { SecretStore, StorageBackend } from '../../../src/ports/storage.ts';
import { createSecretStore, reencryptSecrets } from '../../../src/secrets/secret-store.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';

const SECRET = 'Correct-Horse-42';

let disk: StorageBackend;
beforeEach(() => {
  disk = createMemoryBackend();
});

describe('a secret stored under the ID A', () => {
  let store: SecretStore;
  let ciphertext: Buffer;
  beforeEach(async () => {
    store = createSecretStore(disk, 'token');
    await store.put('A', SECRET);
    ciphertext = (await disk.read('sealed/A')) ?? assert.fail('No file was written.');
  });

  it('is not readable in its file, but through the store', async () => {
    expect(String(ciphertext)).not.toContain(SECRET);
    expect(await store.get('A')).toBe(SECRET);
  });

  it('is encrypted differently each time', async () => {
    await store.put('A', SECRET);

    expect(await disk.read('sealed/A')).not.toEqual(ciphertext);
  });

  it('cannot be decrypted from a copy under another ID, although that is listed', async () => {
    await disk.write('sealed/B', ciphertext);

    expect(await store.get('B')).toBeUndefined();
    expect(await store.listIds()).toEqual(['A', 'B']);
  });

  it.each([20, 0])('counts as missing if its file is cut off after %i bytes', async (length) => {
    await disk.write('sealed/A', ciphertext.subarray(0, length));

    expect(await store.get('A')).toBeUndefined();
  });

  it('does not count as missing during an outage of the storage', async () => {
    const outage = new Error('The disk does not answer.');
    disk.read = () => Promise.reject(outage);

    await expect(store.get('A')).rejects.toBe(outage);
  });
});

describe('the change from the bot token to a key', () => {
  it("re-encrypts the bot token's secrets with the key, and leaves the others unchanged", async () => {
    const withKey = createSecretStore(disk, 'key');
    const withToken = createSecretStore(disk, 'token');
    await withKey.put('A', 'stored with the key');
    await withToken.put('B', 'stored with the token');

    await reencryptSecrets(disk, 'key', 'token');

    expect(await withKey.get('A')).toBe('stored with the key');
    expect(await withKey.get('B')).toBe('stored with the token');
    expect(await withToken.get('B')).toBeUndefined();
  });
});

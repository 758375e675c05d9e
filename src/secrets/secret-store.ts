/** Encrypts secrets at rest, so that a copy of the stored data alone does not reveal them. */
import { hkdfSync } from 'node:crypto';
import type { SecretStore, StorageBackend } from '../ports/storage.ts';

/** Loads the encryption library on first use. */
export function loadAge(): Promise<typeof import('age-encryption')> {
  return import('age-encryption');
}

/**
 * Creates a store that encrypts each value with age.
 *
 * @param secret The configured key, or the bot token if there is none.
 */
export function createSecretStore(backend: StorageBackend, secret: string): SecretStore {
  const getPath = (id: string) => `sealed/${id}`;
  /** Each ID has its own passphrase, so a file that is copied to another ID cannot be decrypted. */
  const derivePassphrase = (id: string) =>
    Buffer.from(hkdfSync('sha256', secret, '', `moveout ${id}`, 32)).toString('hex');

  return {
    async put(id, value) {
      const { Encrypter } = await loadAge();
      const encrypter = new Encrypter();
      encrypter.setPassphrase(derivePassphrase(id));
      // The passphrase is 32 pseudorandom bytes, so it needs no key stretching.
      encrypter.setScryptWorkFactor(1);
      await backend.write(getPath(id), await encrypter.encrypt(value));
    },

    async get(id) {
      const ciphertext = await backend.read(getPath(id));
      if (ciphertext === undefined) return undefined;

      const { Decrypter } = await loadAge();
      const decrypter = new Decrypter();
      decrypter.addPassphrase(derivePassphrase(id));
      // The library throws untyped errors for a wrong key and for damaged data. Callers ask for the secret again.
      return decrypter.decrypt(ciphertext, 'text').catch(() => undefined);
    },

    delete: (id) => backend.remove(getPath(id)),
    listIds: () => backend.list('sealed'),
  };
}

/** Re-encrypts with `key` the secrets that were encrypted with the bot token. Others are left unchanged. */
export async function reencryptSecrets(
  backend: StorageBackend,
  key: string,
  botToken: string,
): Promise<void> {
  const oldStore = createSecretStore(backend, botToken);
  for (const id of await oldStore.listIds()) {
    const plaintext = await oldStore.get(id);
    if (plaintext !== undefined) await createSecretStore(backend, key).put(id, plaintext);
  }
}

/** Keeps secrets encrypted with the key or the bot token. A copy of the data alone opens none of them. */
import { hkdfSync } from 'node:crypto';
import type { SecretStore, StorageBackend } from '../ports/storage.ts';

export const loadAge = () => import('age-encryption');

export function createSecretStore(files: StorageBackend, secret: string): SecretStore {
  const pathOf = (id: string) => `sealed/${id}`;
  /** Each id has its own, so a sealed file that somebody copies to another id does not open there. */
  const passphrase = (id: string) =>
    Buffer.from(hkdfSync('sha256', secret, '', `moveout ${id}`, 32)).toString('hex');
  return {
    async put(id, key) {
      const { Encrypter } = await loadAge();
      const encrypter = new Encrypter();
      encrypter.setPassphrase(passphrase(id));
      // Nobody guesses 32 random bytes.
      encrypter.setScryptWorkFactor(1);
      await files.write(pathOf(id), await encrypter.encrypt(key));
    },
    async get(id) {
      const box = await files.read(pathOf(id));
      if (box === undefined) return undefined;
      const { Decrypter } = await loadAge();
      const decrypter = new Decrypter();
      decrypter.addPassphrase(passphrase(id));
      // The library throws untyped errors for a wrong key and for damaged data. Callers ask for the secret again.
      return decrypter.decrypt(box, 'text').catch(() => undefined);
    },
    delete: (id) => files.remove(pathOf(id)),
    listIds: () => files.list('sealed'),
  };
}

/** Encrypts with the key what was encrypted with the bot token before there was a key. */
export async function reencryptSecrets(files: StorageBackend, key: string, botToken: string): Promise<void> {
  const before = createSecretStore(files, botToken);
  for (const id of await before.listIds()) {
    const opened = await before.get(id);
    if (opened !== undefined) await createSecretStore(files, key).put(id, opened);
  }
}

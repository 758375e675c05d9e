/** Keeps secrets encrypted with the key or the bot token. A copy of the data alone opens none of them. */
import { hkdfSync } from 'node:crypto';
import type { Vault } from '../run/ports/storage.ts';
import type { Files } from './files.ts';

export const age = () => import('age-encryption');

export function openVault(files: Files, secret: string): Vault {
  const pathOf = (id: string) => `sealed/${id}`;
  /** Each id has its own, so a sealed file that somebody copies to another id does not open there. */
  const passphrase = (id: string) =>
    Buffer.from(hkdfSync('sha256', secret, '', `moveout ${id}`, 32)).toString('hex');
  return {
    async seal(id, key) {
      const { Encrypter } = await age();
      const encrypter = new Encrypter();
      encrypter.setPassphrase(passphrase(id));
      // Nobody guesses 32 random bytes.
      encrypter.setScryptWorkFactor(1);
      await files.write(pathOf(id), await encrypter.encrypt(key));
    },
    async unseal(id) {
      const box = await files.read(pathOf(id));
      if (box === undefined) return undefined;
      const { Decrypter } = await age();
      const decrypter = new Decrypter();
      decrypter.addPassphrase(passphrase(id));
      // The library throws untyped errors for a wrong key and for damaged data. Callers ask for the secret again.
      return decrypter.decrypt(box, 'text').catch(() => undefined);
    },
    forget: (id) => files.remove(pathOf(id)),
    sealed: () => files.names('sealed'),
  };
}

/** Encrypts with the key what was encrypted with the bot token before there was a key. */
export async function resealUnder(files: Files, key: string, botToken: string): Promise<void> {
  const before = openVault(files, botToken);
  for (const id of await before.sealed()) {
    const opened = await before.unseal(id);
    if (opened !== undefined) await openVault(files, key).seal(id, opened);
  }
}

/** Merging the secrets that an operator has entered again into those that a request has stored. */
import { describe, expect, it } from 'vitest';
import { mergeSecrets } from '../../../../src/domain/request/secrets.ts';

describe('a correction of secrets', () => {
  it.each(['root@sys', 'proxyro@sys'])(
    "replaces one cluster's %s password, and keeps the other cluster's and the encryption key",
    (account) => {
      const stored = { key: 'old key', [account]: { 'cards:1': 'old', 'loyalty:2': 'old' } };

      const merged = mergeSecrets(stored, { [account]: { 'loyalty:2': 'new' } });

      expect(merged).toMatchObject({ key: 'old key', [account]: { 'cards:1': 'old', 'loyalty:2': 'new' } });
    },
  );

  it("replaces one OCP's host settings, and keeps the other OCP's and the encryption key", () => {
    const stored = { key: 'old key', hosts: { hz: { credentialId: 1 }, sh: { credentialId: 2 } } };

    const merged = mergeSecrets(stored, { hosts: { sh: { credentialId: 3 } } });

    expect(merged).toMatchObject({
      key: 'old key',
      hosts: { hz: { credentialId: 1 }, sh: { credentialId: 3 } },
    });
  });

  it('replaces the encryption key', () => {
    expect(mergeSecrets({ key: 'old key' }, { key: 'new key' }).key).toBe('new key');
  });
});

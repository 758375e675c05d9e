/**
 * Practice mode copies what real OCPs return, but replaces their passwords and keys.
 *
 * A field holds a secret if its name contains "password", "secret" or "key".
 */
import { describe, expect, it } from 'vitest';
import { redactSecrets } from '../../../src/practice/redaction.ts';

describe("a secret in a copy of OCP's response", () => {
  it('is replaced with the given text', () => {
    expect(redactSecrets({ key: 'abc' }, 'replacement')).toEqual({ key: 'replacement' });
  });

  it('becomes *** if it has an asterisk, so that it is hidden and still looks masked by OCP', () => {
    expect(redactSecrets({ password: 'ab*cdef' }, 'replacement')).toEqual({ password: '***' });
  });
});

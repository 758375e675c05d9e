/** How failures are classified. One has a `certainty` only if OCP reported it, and none if Moveout chose its kind. */
import { describe, expect, it } from 'vitest';
import { failureSchema, isFailedLogin } from '../../../../src/domain/failure/failure.ts';

describe('a failed database login, which could lock the account if Moveout repeated it', () => {
  it('includes a root password that OCP has rejected', () => {
    expect(isFailedLogin({ kind: 'wrong-password', certainty: 'definite' })).toBe(true);
  });

  it('includes a proxyro password that is only probably wrong', () => {
    expect(isFailedLogin({ kind: 'wrong-proxyro-password', certainty: 'probable' })).toBe(true);
  });

  it('does not include a password that Moveout found missing, because OCP never tried it', () => {
    expect(isFailedLogin({ kind: 'wrong-password', certainty: undefined })).toBe(false);
  });

  it('does not include a rejected SSH credential, which is not for the database', () => {
    expect(isFailedLogin({ kind: 'wrong-ssh-credential', certainty: 'definite' })).toBe(false);
  });
});

describe('a stored failure', () => {
  it('is read as an unclassified one if a later release has added its kind', () => {
    expect(failureSchema.parse({ kind: 'added-later', detail: 'No.' })).toEqual({ detail: 'No.' });
  });
});

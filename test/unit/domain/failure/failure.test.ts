/** Which failures could lock an account if Moveout retried them. */
import { expect, it } from 'vitest';
import { type Failure, isFailedLogin } from '../../../../src/domain/failure/failure.ts';

it.each<[string, Failure, boolean]>([
  ['a rejected root password is', { kind: 'wrong-password', certainty: 'definite' }, true],
  ['a probably wrong proxyro password is', { kind: 'wrong-proxyro-password', certainty: 'probable' }, true],
  ['a missing password is not', { kind: 'wrong-password' }, false],
  ['a rejected SSH credential is not', { kind: 'wrong-ssh-credential', certainty: 'definite' }, false],
])('%s a failed login', (_, failure, expected) => {
  expect(isFailedLogin(failure)).toBe(expected);
});

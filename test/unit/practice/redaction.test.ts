import { expect, it } from 'vitest';
import { redactSecrets } from '../../../src/practice/redaction.ts';

it('hides a password that contains an asterisk, and keeps it recognizable as masked', () => {
  expect(redactSecrets({ password: 'ab*cdef', key: 'abc' }, 'x')).toEqual({ password: '***', key: 'x' });
});

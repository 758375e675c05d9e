import { expect, it } from 'vitest';
import { formatError } from '../../../src/lib/errors.ts';

it.each([
  ['Failed', 'Failed (open /data)'],
  ['Denied (EACCES)', 'Denied (EACCES)'],
])('adds the innermost cause to %j only if it is not explained yet', (message, expected) => {
  const cause = Object.assign(new Error('open /data'), { syscall: 'open', code: 'EACCES' });
  expect(formatError(new Error(message, { cause: new Error('wrapper', { cause }) }))).toBe(expected);
});

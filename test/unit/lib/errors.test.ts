/** How an error is put into words, together with its root cause. */
import { describe, expect, it } from 'vitest';
import { formatError } from '../../../src/lib/errors.ts';

describe('an error whose root cause is a system error', () => {
  const systemError = Object.assign(new Error('open /data'), { syscall: 'open', code: 'EACCES' });
  const cause = new Error('wrapper', { cause: systemError });

  it('gets the message of that root cause, not that of the wrapper in between', () => {
    expect(formatError(new Error('Failed', { cause }))).toBe('Failed (open /data)');
  });

  it("gets no addition if it already names the root cause's code", () => {
    expect(formatError(new Error('Denied (EACCES)', { cause }))).toBe('Denied (EACCES)');
  });
});

import { expect, it, vi } from 'vitest';
import { retryRead } from '../../../../src/ocp/http/read-retry.ts';

it('does not repeat a read whose deadline has passed meanwhile', async () => {
  const deadline = new AbortController();
  const read = vi.fn(async () => {
    deadline.abort();
    return { status: 503 };
  });

  await expect(retryRead(read, { firstDelayMs: 0, signal: deadline.signal })).rejects.toThrow();

  expect(read).toHaveBeenCalledOnce();
});

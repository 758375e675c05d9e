import { expect, it, vi } from 'vitest';
import { cacheByKey } from '../../../src/lib/cache.ts';

it('caches per key, and keeps a newer result when an expired load fails', async () => {
  let nowMs = 0;
  const load = vi.fn(async (key: string) => key).mockRejectedValueOnce('late');
  const get = cacheByKey(10, load, () => nowMs);
  const expired = get('a');
  nowMs = 10;
  await Promise.allSettled([expired, get('a'), get('b')]);
  await get('a');
  expect(load.mock.calls.join()).toBe('a,a,b');
});

/** A cache whose results last for 10 ms, on a clock that the test sets. */
import { describe, expect, it, vi } from 'vitest';
import { cacheByKey } from '../../../src/lib/cache.ts';

const TTL_MS = 10;

describe('a cache', () => {
  it('loads each key once', async () => {
    const load = vi.fn(async (key: string) => key.toUpperCase());
    const get = cacheByKey(TTL_MS, load, () => 0);

    const results = [await get('a'), await get('b'), await get('a')];

    expect(results).toEqual(['A', 'B', 'A']);
    expect(load).toHaveBeenCalledTimes(2);
  });

  it('keeps a newer result when a load that has already expired fails', async () => {
    let nowMs = 0;
    const load = vi.fn(async () => 'newer').mockRejectedValueOnce(new Error('Too late.'));
    const get = cacheByKey(TTL_MS, load, () => nowMs);

    const expiredLoad = get('a');
    nowMs = TTL_MS;
    const newerLoad = get('a');
    await Promise.allSettled([expiredLoad, newerLoad]);

    expect(await get('a')).toBe('newer');
    expect(load).toHaveBeenCalledTimes(2);
  });
});

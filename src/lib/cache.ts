/** Caches the result of `load` per key for `ttlMs`. Concurrent callers share one load. Errors are not cached. */
export function cacheByKey<T>(
  ttlMs: number,
  load: (key: string) => Promise<T>,
  nowMs = () => performance.now(),
): (key: string) => Promise<T> {
  const entries = new Map<string, { readonly createdAtMs: number; readonly value: Promise<T> }>();
  return (key) => {
    const cached = entries.get(key);
    if (cached !== undefined && nowMs() - cached.createdAtMs < ttlMs) return cached.value;
    const entry = { createdAtMs: nowMs(), value: load(key) };
    entries.set(key, entry);
    // The caller receives the error. This handler only keeps it out of the cache.
    entry.value.catch(() => entries.get(key) === entry && entries.delete(key));
    return entry.value;
  };
}

/** Caches a single result for `ttlMs`, with the same rules as {@link cacheByKey}. */
export function cacheResult<T>(
  ttlMs: number,
  load: () => Promise<T>,
  nowMs?: () => number,
): () => Promise<T> {
  const loadCached = cacheByKey(ttlMs, load, nowMs);
  return () => loadCached('');
}

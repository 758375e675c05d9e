/** Caches the result of `load` per key for `ttlMs`. Concurrent callers share one load. Errors are not cached. */
export function cacheByKey<T>(
  ttlMs: number,
  load: (key: string) => Promise<T>,
  getMonotonicMs = () => performance.now(),
): (key: string) => Promise<T> {
  const entries = new Map<string, { readonly createdAtMs: number; readonly value: Promise<T> }>();
  return (key) => {
    const cached = entries.get(key);
    if (cached !== undefined && getMonotonicMs() - cached.createdAtMs < ttlMs) return cached.value;

    const entry = { createdAtMs: getMonotonicMs(), value: load(key) };
    entries.set(key, entry);

    // The caller receives the error. This handler only removes it from the cache, unless a newer load has replaced it.
    entry.value.catch(() => {
      if (entries.get(key) === entry) entries.delete(key);
    });
    return entry.value;
  };
}

/** Caches a single result for `ttlMs`, with the same rules as {@link cacheByKey}. */
export function cacheResult<T>(
  ttlMs: number,
  load: () => Promise<T>,
  getMonotonicMs?: () => number,
): () => Promise<T> {
  const loadCached = cacheByKey(ttlMs, load, getMonotonicMs);
  return () => loadCached('');
}

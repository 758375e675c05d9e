/** Caches each answer for `ms`. Callers that ask at the same time share one read. Errors are not cached. */
export function cacheByKey<T>(
  ms: number,
  read: (about: string) => Promise<T>,
  nowMs = () => performance.now(),
): (about: string) => Promise<T> {
  const answers = new Map<string, { readonly at: number; readonly answer: Promise<T> }>();
  return (about) => {
    const known = answers.get(about);
    if (known !== undefined && nowMs() - known.at < ms) return known.answer;
    const current = { at: nowMs(), answer: read(about) };
    answers.set(about, current);
    // The caller receives the error. This handler only keeps it out of the cache.
    current.answer.catch(() => answers.get(about) === current && answers.delete(about));
    return current.answer;
  };
}

/** The same for a single question. */
export function cacheResult<T>(ms: number, read: () => Promise<T>, nowMs?: () => number): () => Promise<T> {
  const answer = cacheByKey(ms, read, nowMs);
  return () => answer('');
}

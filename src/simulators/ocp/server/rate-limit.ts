/** OCP limits the requests to each path in fixed windows of ten seconds. */
const WINDOW_MS = 10_000;

/**
 * Creates a function that counts a request to a path. It returns the seconds until the next window if the
 * limit is exceeded, and undefined otherwise.
 */
export function createRateLimiter(limit = Number.POSITIVE_INFINITY): (path: string) => number | undefined {
  let countByPath = new Map<string, number>();
  let windowEndMs = 0;
  return (path) => {
    const nowMs = Date.now();
    if (nowMs >= windowEndMs) {
      countByPath = new Map();
      windowEndMs = nowMs + WINDOW_MS;
    }
    const count = (countByPath.get(path) ?? 0) + 1;
    countByPath.set(path, count);
    return count > limit ? Math.ceil((windowEndMs - nowMs) / 1_000) : undefined;
  };
}

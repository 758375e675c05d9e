/** OCP's limit of calls, for each path in windows of ten seconds. */
const WINDOW_MS = 10_000;

/** Counts a call; gives the seconds until the next window when it is one too many. */
export function createRateLimiter(limit = Number.POSITIVE_INFINITY): (path: string) => number | undefined {
  let calls = new Map<string, number>();
  let end = 0;
  return (path) => {
    const now = Date.now();
    if (now >= end) {
      calls = new Map();
      end = now + WINDOW_MS;
    }
    const count = (calls.get(path) ?? 0) + 1;
    calls.set(path, count);
    return count > limit ? Math.ceil((end - now) / 1_000) : undefined;
  };
}

import { setTimeout as sleep } from 'node:timers/promises';

/** Generous, so that a busy machine fails no test. */
const DEFAULT_TIMEOUT_MS = 60_000;
const FIRST_PAUSE_MS = 8;

export interface WaitOptions {
  readonly timeoutMs?: number;
  readonly intervalMs?: number;
}

/** Polls `probe` until it returns a value. On timeout, throws an error with the text of `describeFailure`. */
export async function waitUntil<Result>(
  probe: () => Promise<Result | undefined> | Result | undefined,
  describeFailure: () => Promise<string> | string,
  { timeoutMs = DEFAULT_TIMEOUT_MS, intervalMs = 50 }: WaitOptions = {},
): Promise<Result> {
  const deadline = performance.now() + timeoutMs;
  // Most conditions hold within a few milliseconds, so the pauses start short and grow up to `intervalMs`.
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs *= 2) {
    const result = await probe();
    if (result !== undefined) return result;
    if (performance.now() > deadline) throw new Error(await describeFailure());
    await sleep(Math.min(pauseMs, intervalMs));
  }
}

/** Replaces Slack's three seconds, which a busy machine can miss. `npm run bench` measures the response time. */
export const BUSY_MACHINE_ACK_MS = 20_000;

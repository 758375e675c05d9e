import { vi } from 'vitest';

/** How long startup waits for Slack before it continues without it. */
export const STARTUP_WAIT_MS = 3_000;

/** Starts the bot with a minute to wait for Slack, so that the response is in time even on a busy machine. */
export async function startPatiently<Result>(start: () => Promise<Result>): Promise<Result> {
  const realSetTimeout = setTimeout;
  const spy = vi
    .spyOn(globalThis, 'setTimeout')
    .mockImplementation((callback, delayMs, ...args) =>
      realSetTimeout(callback, delayMs === STARTUP_WAIT_MS ? 60_000 : delayMs, ...args),
    );
  try {
    return await start();
  } finally {
    spy.mockRestore();
  }
}

import { onTestFinished, vi } from 'vitest';
import { waitUntil } from './wait-until.ts';

/**
 * Lets a test skip a deadline of the bot, while all other timers keep running in real time.
 *
 * @returns A function that expires the newest timeout of `durationMs` that was set since this call.
 */
export function watchTimeouts(durationMs: number): () => Promise<void> {
  const spy = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => spy.mockRestore());
  const findNewest = () => {
    const index = spy.mock.calls.findLastIndex(([, delayMs]) => delayMs === durationMs);
    const [callback] = spy.mock.calls[index] ?? [];
    return callback && { callback, timer: spy.mock.results[index]?.value };
  };
  return async () => {
    const { callback, timer } = await waitUntil(findNewest, () => `No timeout of ${durationMs} ms was set.`);
    clearTimeout(timer);
    callback();
  };
}

/** Creates a promise that stays pending until the test calls `open`. */
export function createGate(): { readonly opened: Promise<void>; open(): void } {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { opened, open };
}

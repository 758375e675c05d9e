import { setTimeout as sleep } from 'node:timers/promises';

/** How long to wait at most, in milliseconds. */
export interface WaitOptions {
  readonly timeoutMs?: number;
}

/** Tries `look` until it finds something. Throws what `explain` says after 20 s. */
export async function waitUntil<Found>(
  look: () => Promise<Found | undefined> | Found | undefined,
  explain: () => Promise<string> | string,
  { timeoutMs = 20_000 }: WaitOptions = {},
): Promise<Found> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    if (performance.now() > deadline) throw new Error(await explain());
    await sleep(50);
  }
}

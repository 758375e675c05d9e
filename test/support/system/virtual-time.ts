/** Runs code in virtual time: whenever nothing is left to do, the time jumps to the next timer. */
import { syncBuiltinESMExports } from 'node:module';
import { setImmediate } from 'node:timers/promises';
import { install } from '@sinonjs/fake-timers';

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
const MAX_DURATION_MS = 30 * 24 * HOUR;

/** Returns the milliseconds since the scenario began. Setting the wall clock does not affect them. */
export function now(): number {
  return performance.now();
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/**
 * Runs `work` with the process's timers and monotonic clock replaced. Timers that are left at its end never fire.
 *
 * The event loop does not turn meanwhile, so real I/O cannot influence the run: it would never complete.
 */
export async function runInVirtualTime<T>(work: () => Promise<T>): Promise<T> {
  await setImmediate();
  const clock = install({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'],
  });
  syncBuiltinESMExports();
  try {
    let isSettled = false;
    const result = work();
    void Promise.allSettled([result]).then(() => (isSettled = true));
    for (await settlePromises(); !isSettled; await settlePromises()) {
      if (clock.now > MAX_DURATION_MS || clock.countTimers() === 0) {
        throw new Error('The simulation is stuck. It may be waiting for real I/O.');
      }
      clock.next();
    }
    return await result;
  } finally {
    clock.uninstall();
    syncBuiltinESMExports();
  }
}

/** Node.js runs a tick that a promise callback has queued only after all other promise callbacks. */
function settlePromises(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}

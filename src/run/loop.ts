/** One loop drives everything: it looks every second what is due. The lanes of a request do not wait for each other. */
import { schedule } from 'node-cron';
import { getErrorCode } from './errors.ts';
import type { Clock, Jobs } from './ports/runtime.ts';

/** `next`: the part that moves, or is about to. `held up`: parts that could not begin. `publish`: Slack, so its outage stalls no run. */
const LANES = ['vote', 'next', 'held up', 'publish'] as const;
export type Lane = (typeof LANES)[number];

export interface LoopOptions {
  /** Reports its own errors. The loop only retries it, with exponential backoff. */
  pass(lane: Lane, id: string): Promise<Date | undefined>;
  readonly clock: Clock;
  readonly steady: Clock;
  /** Calls `look` regularly, and returns a function that ends this. Default: every second. */
  beats?: ((look: () => void) => () => unknown) | undefined;
}

export interface Loop extends Jobs {
  /** Begins no pass any more; resolves when those under way have ended. */
  stop(): Promise<void>;
}

interface Place {
  readonly lane: Lane;
  readonly id: string;
  running?: Promise<void> | undefined;
  isWoken: boolean;
  /** By both clocks: one may be set, the other one stops while the machine sleeps. */
  due?: { readonly at: number; readonly steadyAt: number } | undefined;
  last: { readonly fault: string; readonly times: number };
}

const FIRST_RETRY_MS = 1_000;
const LONGEST_RETRY_MS = 60_000;

export function createLoop({ pass, clock, steady, beats = everySecond }: LoopOptions): Loop {
  const places = new Map<string, Place>();
  let isStopped = false;

  function wakeLane(lane: Lane, id: string): void {
    if (isStopped) return;
    const key = `${lane} ${id}`;
    const place = places.get(key) ?? { lane, id, isWoken: false, last: { fault: '', times: 0 } };
    places.set(key, place);
    place.isWoken = true;
    place.running ??= run(key, place);
  }

  async function run(key: string, place: Place): Promise<void> {
    // Lets the caller of `wake` finish first.
    await Promise.resolve();
    while (place.isWoken && !isStopped) {
      place.isWoken = false;
      place.due = await passed(place);
    }
    place.running = undefined;
    if (place.due === undefined) places.delete(key);
  }

  async function passed(place: Place): Promise<Place['due']> {
    const { lane, id } = place;
    try {
      const due = await pass(lane, id);
      place.last = { fault: '', times: 0 };
      return due && dueIn(due.getTime() - clock.now().getTime());
    } catch (error) {
      // `pass` has already logged the error.
      const fault = getErrorCode(error);
      const times = place.last.fault === fault ? place.last.times + 1 : 1;
      place.last = { fault, times };
      return dueIn(Math.min(FIRST_RETRY_MS * 2 ** (times - 1), LONGEST_RETRY_MS));
    }
  }

  function dueIn(ms: number): Place['due'] {
    return { at: clock.now().getTime() + ms, steadyAt: steady.now().getTime() + ms };
  }

  function look(): void {
    const [now, steadyNow] = [clock.now().getTime(), steady.now().getTime()];
    for (const { lane, id, due, running } of places.values())
      if (running === undefined && due !== undefined && (due.at <= now || due.steadyAt <= steadyNow))
        wakeLane(lane, id);
  }

  const end = beats(look);
  return {
    wake: (id) => {
      for (const lane of LANES) wakeLane(lane, id);
    },
    publish: (id) => wakeLane('publish', id),
    async stop() {
      isStopped = true;
      await end();
      await Promise.all([...places.values()].map(({ running }) => running));
    },
  };
}

/** A plain timer: setting the clock must not delay it. */
function everySecond(look: () => void): () => unknown {
  const timer = setInterval(look, 1_000).unref();
  return () => clearInterval(timer);
}

export function everyHour(look: () => unknown, timezone: string): () => unknown {
  const nothing = () => undefined;
  const logger = { debug: nothing, info: nothing, warn: nothing, error: nothing };
  const task = schedule('0 * * * *', look, { name: 'hour', timezone, unref: true, logger });
  return () => task.destroy();
}

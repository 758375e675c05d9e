/** One loop drives everything: it looks every second what is due. The lanes of a request do not wait for each other. */
import { schedule } from 'node-cron';
import { getErrorCode } from '../ports/errors.ts';
import type { Clock, SchedulerPort } from '../ports/runtime.ts';

/** `next`: the part that moves, or is about to. `held up`: parts that could not begin. `publish`: Slack, so its outage stalls no run. */
const QUEUE_NAMES = ['vote', 'next', 'held up', 'publish'] as const;
export type QueueName = (typeof QUEUE_NAMES)[number];

export interface SchedulerOptions {
  /** Reports its own errors. The loop only retries it, with exponential backoff. */
  reconcile(queueName: QueueName, id: string): Promise<Date | undefined>;
  readonly clock: Clock;
  readonly monotonicClock: Clock;
  /** Calls `look` regularly, and returns a function that ends this. Default: every second. */
  startTicker?: ((look: () => void) => () => unknown) | undefined;
}

export interface Scheduler extends SchedulerPort {
  /** Begins no pass any more; resolves when those under way have ended. */
  stop(): Promise<void>;
}

interface QueueEntry {
  readonly queueName: QueueName;
  readonly id: string;
  running?: Promise<void> | undefined;
  isWoken: boolean;
  /** By both clocks: one may be set, the other one stops while the machine sleeps. */
  due?: { readonly at: number; readonly steadyAt: number } | undefined;
  last: { readonly fault: string; readonly times: number };
}

const INITIAL_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 60_000;

export function createScheduler({
  reconcile: pass,
  clock,
  monotonicClock,
  startTicker = runEverySecond,
}: SchedulerOptions): Scheduler {
  const places = new Map<string, QueueEntry>();
  let isStopped = false;

  function wakeLane(queueName: QueueName, id: string): void {
    if (isStopped) return;
    const key = `${queueName} ${id}`;
    const place = places.get(key) ?? { queueName, id, isWoken: false, last: { fault: '', times: 0 } };
    places.set(key, place);
    place.isWoken = true;
    place.running ??= run(key, place);
  }

  async function run(key: string, place: QueueEntry): Promise<void> {
    // Lets the caller of `wake` finish first.
    await Promise.resolve();
    while (place.isWoken && !isStopped) {
      place.isWoken = false;
      place.due = await passed(place);
    }
    place.running = undefined;
    if (place.due === undefined) places.delete(key);
  }

  async function passed(place: QueueEntry): Promise<QueueEntry['due']> {
    const { queueName, id } = place;
    try {
      const due = await pass(queueName, id);
      place.last = { fault: '', times: 0 };
      return due && dueIn(due.getTime() - clock.now().getTime());
    } catch (error) {
      // `pass` has already logged the error.
      const fault = getErrorCode(error);
      const times = place.last.fault === fault ? place.last.times + 1 : 1;
      place.last = { fault, times };
      return dueIn(Math.min(INITIAL_BACKOFF_MS * 2 ** (times - 1), MAX_BACKOFF_MS));
    }
  }

  function dueIn(ms: number): QueueEntry['due'] {
    return { at: clock.now().getTime() + ms, steadyAt: monotonicClock.now().getTime() + ms };
  }

  function look(): void {
    const [now, steadyNow] = [clock.now().getTime(), monotonicClock.now().getTime()];
    for (const { queueName, id, due, running } of places.values())
      if (running === undefined && due !== undefined && (due.at <= now || due.steadyAt <= steadyNow))
        wakeLane(queueName, id);
  }

  const end = startTicker(look);
  return {
    enqueue: (id) => {
      for (const queueName of QUEUE_NAMES) wakeLane(queueName, id);
    },
    enqueuePublish: (id) => wakeLane('publish', id),
    async stop() {
      isStopped = true;
      await end();
      await Promise.all([...places.values()].map(({ running }) => running));
    },
  };
}

/** A plain timer: setting the clock must not delay it. */
function runEverySecond(look: () => void): () => unknown {
  const timer = setInterval(look, 1_000).unref();
  return () => clearInterval(timer);
}

export function runEveryHour(look: () => unknown, timezone: string): () => unknown {
  const nothing = () => undefined;
  const logger = { debug: nothing, info: nothing, warn: nothing, error: nothing };
  const task = schedule('0 * * * *', look, { name: 'hour', timezone, unref: true, logger });
  return () => task.destroy();
}

import { beforeEach, expect, it, vi } from 'vitest';
import { createScheduler, type QueueName, type Scheduler } from '../../../src/engine/scheduler.ts';

/** The passes that began, such as `next A`. */
let begun: string[];
/** What passes do; the others end at once, with nothing due. */
let passes: Record<string, () => Promise<Date | undefined>>;
let now: { clock: number; monotonicClock: number };
let look: () => void;
let loop: Scheduler;

beforeEach(() => {
  [begun, passes] = [[], {}];
  now = { clock: Date.parse('2026-11-22T20:00:30Z'), monotonicClock: 0 };
  loop = createScheduler({
    reconcile: async (queueName: QueueName, id) => {
      begun.push(`${queueName} ${id}`);
      return passes[`${queueName} ${id}`]?.();
    },
    clock: { now: () => new Date(now.clock) },
    monotonicClock: { now: () => new Date(now.monotonicClock) },
    startTicker: (beat) => {
      look = beat;
      return () => undefined;
    },
  });
});

const count = (name: string) => begun.filter((one) => one === name).length;
const settle = () => new Promise((resolve) => setImmediate(resolve));

async function wait(ms: number, { clock = ms, monotonicClock = ms } = {}): Promise<void> {
  now = { clock: now.clock + clock, monotonicClock: now.monotonicClock + monotonicClock };
  look();
  await settle();
}

function held(name: string): () => Promise<unknown> {
  let end: (() => void) | undefined;
  passes[name] = () =>
    new Promise((resolve) => {
      end = () => resolve(undefined);
    });
  return () => {
    end?.();
    return settle();
  };
}

it('makes one pass after many wakes, and one more after those that came meanwhile', async () => {
  const letGo = held('next A');
  for (let wake = 0; wake < 5; wake += 1) loop.enqueue('A');
  expect(begun).toEqual([]);
  await settle();
  for (let wake = 0; wake < 5; wake += 1) loop.enqueue('A');
  await settle();
  expect(count('next A')).toBe(1);
  await letGo();
  expect(count('next A')).toBe(2);
  await letGo();
  expect(count('next A')).toBe(2);
});

it('lets no request wait for another, and OCP not for Slack', async () => {
  held('next A');
  held('publish B');
  for (const id of ['A', 'B', 'B']) {
    loop.enqueue(id);
    await settle();
  }
  expect(['publish A', 'next B', 'vote B', 'publish B'].map(count)).toEqual([1, 2, 2, 1]);
});

it('tries again after 1, 2, 4, ... 60 seconds, and at once when woken', async () => {
  passes['publish A'] = async () => {
    // The backoff must grow although every message is different.
    throw new Error(`Attempt ${begun.length} failed.`);
  };
  loop.enqueuePublish('A');
  await settle();
  for (const seconds of [1, 2, 4, 8, 16, 32, 60, 60]) {
    const before = count('publish A');
    await wait(seconds * 1_000 - 1);
    expect(count('publish A')).toBe(before);
    await wait(1);
    expect(count('publish A')).toBe(before + 1);
  }
  loop.enqueuePublish('A');
  await settle();
  expect(count('publish A')).toBe(10);
});

const DAY = 24 * 3_600_000;
it.each([
  ['in three months', 90 * DAY, {}],
  ['though the clock is set back', 1_000, { clock: -DAY }],
  ['though the machine slept, and its steady clock with it', 1_000, { monotonicClock: 0 }],
])('makes the pass that is due, %s', async (_, ms, change) => {
  passes['next A'] = async () => new Date(now.clock + ms);
  loop.enqueue('A');
  await settle();
  await wait(ms - 1);
  expect(count('next A')).toBe(1);
  await wait(1, change);
  expect(count('next A')).toBe(2);
});

it('looks every second, though the time of day is set', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  let looks = 0;
  const real = createScheduler({
    async reconcile() {
      looks += 1;
      return new Date();
    },
    clock: { now: () => new Date() },
    monotonicClock: { now: () => new Date(performance.now()) },
  });
  try {
    real.enqueuePublish('A');
    await vi.waitFor(() => expect(looks).toBe(2), 10_000);
    vi.setSystemTime(Date.now() - DAY);
    await vi.waitFor(() => expect(looks).toBe(4), 10_000);
  } finally {
    vi.useRealTimers();
    await real.stop();
  }
});

it('stops when the passes under way have ended, and begins no other', async () => {
  const letGo = held('next A');
  loop.enqueue('A');
  await settle();
  const stopped = vi.fn();
  const stopping = loop.stop().then(stopped);
  loop.enqueue('C');
  await settle();
  expect(stopped).not.toHaveBeenCalled();
  await letGo();
  await stopping;
  expect(count('next C')).toBe(0);
});

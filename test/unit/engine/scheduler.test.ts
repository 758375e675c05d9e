import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { DEFAULT_TIMEOUTS } from '../../../src/domain/planner/timeouts.ts';
import {
  createScheduler,
  type QueueName,
  runEveryHour,
  type Scheduler,
} from '../../../src/engine/scheduler.ts';

/** The reconciliations that have started, such as `active A`. */
let started: string[];
/** Custom reconcilers by queue and request. All others finish immediately, with nothing due. */
let reconcilers: Record<string, () => Promise<Date | undefined>>;
let now: { clock: number; monotonicClock: number };
let tick: () => void;
let scheduler: Scheduler;

beforeEach(() => {
  [started, reconcilers] = [[], {}];
  now = { clock: Date.parse('2026-11-22T20:00:30Z'), monotonicClock: 0 };
  scheduler = createScheduler({
    reconcile: async (queueName: QueueName, id) => {
      started.push(`${queueName} ${id}`);
      return reconcilers[`${queueName} ${id}`]?.();
    },
    clock: { now: () => new Date(now.clock) },
    monotonicClock: { now: () => new Date(now.monotonicClock) },
    startTicker: (onTick) => {
      tick = onTick;
      return () => undefined;
    },
  });
});

const count = (name: string) => started.filter((key) => key === name).length;
const settle = () => new Promise((resolve) => setImmediate(resolve));

async function wait(ms: number, { clock = ms, monotonicClock = ms } = {}): Promise<void> {
  now = { clock: now.clock + clock, monotonicClock: now.monotonicClock + monotonicClock };
  tick();
  await settle();
}

function blockReconciler(name: string): () => Promise<unknown> {
  let finish: (() => void) | undefined;
  reconcilers[name] = () =>
    new Promise((resolve) => {
      finish = () => resolve(undefined);
    });
  return () => {
    finish?.();
    return settle();
  };
}

it('merges repeated enqueues into one run, and runs once more for those that arrive during it', async () => {
  const release = blockReconciler('active A');
  for (let attempt = 0; attempt < 5; attempt += 1) scheduler.enqueue('A');
  expect(started).toEqual([]);
  await settle();
  for (let attempt = 0; attempt < 5; attempt += 1) scheduler.enqueue('A');
  await settle();
  expect(count('active A')).toBe(1);
  await release();
  expect(count('active A')).toBe(2);
  await release();
  expect(count('active A')).toBe(2);
});

it('runs requests and queues independently of each other', async () => {
  blockReconciler('active A');
  blockReconciler('publish B');
  for (const id of ['A', 'B', 'B']) {
    scheduler.enqueue(id);
    await settle();
  }
  expect(['publish A', 'active B', 'request B', 'publish B'].map(count)).toEqual([1, 2, 2, 1]);
});

it('retries with exponential backoff up to 20 seconds, and immediately when enqueued', async () => {
  reconcilers['publish A'] = async () => {
    // The backoff must grow although every message is different.
    throw new Error(`Attempt ${started.length} failed.`);
  };
  scheduler.enqueuePublish('A');
  await settle();
  for (const seconds of [1, 2, 4, 8, 16, 20, 20, 20]) {
    const before = count('publish A');
    await wait(seconds * 1_000 - 1);
    expect(count('publish A')).toBe(before);
    await wait(1);
    expect(count('publish A')).toBe(before + 1);
  }
  scheduler.enqueuePublish('A');
  await settle();
  expect(count('publish A')).toBe(10);
});

it('does not lengthen the backoff for attempts that new events trigger', async () => {
  reconcilers['publish A'] = () => Promise.reject(new Error('Slack is unreachable.'));
  for (let event = 0; event < 8; event += 1) {
    scheduler.enqueuePublish('A');
    await settle();
  }
  await wait(1_000);
  expect(count('publish A')).toBe(9);
});

it('resets the backoff after a success', async () => {
  const reconcile = vi.fn().mockRejectedValue(new Error('Slack is unreachable.'));
  reconcilers['publish A'] = reconcile;
  scheduler.enqueuePublish('A');
  await settle();
  reconcile.mockResolvedValueOnce(new Date(now.clock));
  for (const ms of [20_000, 1_000, 1_000]) await wait(ms);
  expect(count('publish A')).toBe(4);
});

const DAY = 24 * 3_600_000;
it.each([
  ['after three months', 90 * DAY, {}],
  ['even if the wall clock is set back', 1_000, { clock: -DAY }],
  ['even if the monotonic clock stopped while the machine slept', 1_000, { monotonicClock: 0 }],
])('runs a reconciliation when it is due, %s', async (_, ms, clockChange) => {
  reconcilers['active A'] = async () => new Date(now.clock + ms);
  scheduler.enqueue('A');
  await settle();
  await wait(ms - 1);
  expect(count('active A')).toBe(1);
  await wait(1, clockChange);
  expect(count('active A')).toBe(2);
});

it('polls a running task once on every tick, although each poll takes time', async () => {
  reconcilers['active A'] = async () => {
    now = { clock: now.clock + 40, monotonicClock: now.monotonicClock + 40 };
    return new Date(now.clock + DEFAULT_TIMEOUTS.taskPollMs);
  };
  scheduler.enqueue('A');
  await settle();
  for (const runs of [2, 3, 4]) {
    await wait(960);
    expect(count('active A')).toBe(runs);
  }
});

it('keeps ticking every second when the system time is set back', async () => {
  vi.useFakeTimers();
  let runs = 0;
  const realScheduler = createScheduler({
    async reconcile() {
      runs += 1;
      return new Date();
    },
    clock: { now: () => new Date() },
    monotonicClock: { now: () => new Date(performance.now()) },
  });
  try {
    realScheduler.enqueuePublish('A');
    await vi.advanceTimersByTimeAsync(1_000);
    expect(runs).toBe(2);
    vi.setSystemTime(Date.now() - DAY);
    await vi.advanceTimersByTimeAsync(2_000);
    expect(runs).toBe(4);
  } finally {
    await realScheduler.stop();
    vi.useRealTimers();
  }
});

it('waits for running reconciliations when it stops, and starts no new ones', async () => {
  const release = blockReconciler('active A');
  scheduler.enqueue('A');
  await settle();
  scheduler.enqueue('A');
  const stopped = vi.fn();
  const stopping = scheduler.stop().then(stopped);
  scheduler.enqueue('C');
  await settle();
  expect(stopped).not.toHaveBeenCalled();
  await release();
  await stopping;
  expect(['active A', 'active C'].map(count)).toEqual([1, 0]);
});

it.each([4, 9_000])(
  'runs the hourly job once, late, after the process was busy for %i s',
  async (seconds) => {
    vi.useFakeTimers({ now: new Date('2026-11-23T08:59:59Z') });
    onTestFinished(() => void vi.useRealTimers());
    const job = vi.fn();
    const stop = runEveryHour(job, 'UTC');
    vi.setSystemTime(Date.now() + seconds * 1_000);
    await vi.advanceTimersByTimeAsync(2_000);
    await stop();
    expect(job).toHaveBeenCalledOnce();
  },
);

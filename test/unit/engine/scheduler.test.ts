import { beforeEach, expect, it, vi } from 'vitest';
import { DEFAULT_TIMEOUTS } from '../../../src/domain/planner/timeouts.ts';
import { createScheduler, runEveryHour } from '../../../src/engine/scheduler.ts';
import { DISK_FULL, NO_RESPONSE } from '../../support/app/idle-engine.ts';

const DAY = 86_400_000;
const wait = vi.advanceTimersByTimeAsync;

beforeEach(() => {
  vi.useFakeTimers({ now: new Date('2026-11-23T08:29:59Z') });
  return vi.useRealTimers;
});

/** Starts a scheduler and enqueues A. Every queue but `active A` finishes at once, with nothing due. */
function start(reconcileActive: () => Promise<Date | undefined>) {
  /** The seconds at which each queue has run. */
  const runs: Record<string, string> = {};
  const scheduler = createScheduler({
    async reconcile(queueName, id) {
      const key = `${queueName} ${id}`;
      runs[key] = `${runs[key] ?? 'at'} ${performance.now() / 1_000}`;
      return key === 'active A' ? reconcileActive() : undefined;
    },
    clock: { now: () => new Date() },
    monotonicClock: { now: () => new Date(performance.now()) },
  });
  scheduler.enqueue('A');
  return { ...scheduler, runs };
}

const work = (ms: number) => new Promise<undefined>((resolve) => setTimeout(resolve, ms, undefined));

it('merges repeated enqueues, runs once more for those during a run, and keeps the queues independent', async () => {
  const { enqueue, enqueuePublish, runs } = start(() => work(5_000));
  for (const id of ['A', 'A', 'A', 'B']) {
    enqueue(id);
    await wait(1_000);
  }
  enqueuePublish('B');
  await wait(20_000);
  expect(runs).toMatchObject({
    'active A': 'at 0 5',
    'request A': 'at 0 1 2',
    'active B': 'at 3',
    'publish B': 'at 3 4',
  });
});

it('doubles the backoff up to 20 seconds, whatever the message says and however often it is enqueued', async () => {
  const { enqueue, runs } = start(() => Promise.reject(new Error(`Failed at ${Date.now()}.`)));
  await wait(0);
  enqueue('A');
  await wait(80_000);
  expect(runs['active A']).toBe('at 0 0 1 3 7 15 31 51 71');
});

it('resets the backoff after a success, and for another error', async () => {
  const reconcile = vi.fn().mockRejectedValue(DISK_FULL);
  const { runs } = start(reconcile);
  await wait(2_000);
  reconcile.mockResolvedValueOnce(new Date());
  await wait(4_000);
  reconcile.mockRejectedValue(NO_RESPONSE);
  await wait(4_000);
  expect(runs['active A']).toBe('at 0 1 3 4 5 7 8 10');
});

it.each([
  ['the wall clock is set back', 3_000, -DAY, 'at 0 3'],
  ['the machine sleeps for three months', 90 * DAY, 90 * DAY, 'at 0 2'],
])('runs a queue when it is due, even if %s', async (_, dueInMs, jumpMs, expected) => {
  const { runs } = start(async () => new Date(Date.now() + dueInMs));
  await wait(1_000);
  vi.setSystemTime(Date.now() + jumpMs);
  await wait(4_000);
  expect(runs['active A']).toBe(expected);
});

it.each([
  [40, 'at 0 1 2 3 4'],
  [1_500, 'at 0 2 4'],
])('polls a task on each tick that finds it idle, if a poll takes %i ms', async (ms, expected) => {
  const { runs } = start(() => work(ms).then(() => new Date(Date.now() + DEFAULT_TIMEOUTS.taskPollMs)));
  await wait(4_000);
  expect(runs['active A']).toBe(expected);
});

it('waits for running reconciliations when it stops, and starts no new ones', async () => {
  const { enqueue, stop, runs } = start(() => work(5_000));
  await wait(0);
  enqueue('A');
  const stoppedAt = stop().then(() => performance.now());
  await wait(20_000);
  expect([await stoppedAt, runs['active A'], vi.getTimerCount()]).toEqual([5_000, 'at 0', 0]);
});

it.each([4, 9_000])(
  'runs the job of the local hour once, late, after the process was busy for %i s',
  async (seconds) => {
    const job = vi.fn();
    const stop = runEveryHour(job, 'Asia/Kolkata');
    vi.setSystemTime(Date.now() + seconds * 1_000);
    await wait(2_000);
    await stop();
    expect(job).toHaveBeenCalledOnce();
  },
);

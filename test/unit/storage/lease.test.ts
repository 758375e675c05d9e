/**
 * Leader election, seen by one process during a minute of virtual time. The lease expires 20 seconds after its last
 * renewal. A standby reads it every half second. The leader renews it every 5 seconds, and relies on it for only 18, to
 * allow for clock drift.
 */
import os from 'node:os';
import timers from 'node:timers/promises';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { StorageUnavailableError } from '../../../src/storage/backends/backend.ts';
import { createLease, type LeaseCallbacks, type LeaseStore } from '../../../src/storage/lease.ts';
import { replaceBuiltin } from '../../support/system/builtin-mock.ts';

const TTL_SECONDS = 20;
const RELIABLE_SECONDS = 18;
const OUR_MARK = 'ours';
const OUTAGE = new StorageUnavailableError('The database is down.');

interface LeaseEvent {
  /** `refused` means that `acquire` has failed. `held` and `not held` are sampled at the end of every second. */
  readonly event: 'standby' | 'outage' | 'refused' | 'held' | 'not held' | 'lost';
  readonly second: number;
}

/** A free lease is acquired at once, which the first sample shows. */
const HELD_FROM_THE_START: LeaseEvent = { event: 'held', second: 1 };

const getSecond = () => Number(vi.getMockedSystemTime()) / 1_000;
const waitSeconds = (seconds: number) => new Promise((resolve) => setTimeout(resolve, seconds * 1_000));

afterEach(() => vi.useRealTimers());

/**
 * Runs a process for a minute, releases its lease, and lists what happened. By default, the lease is free, and every
 * call to the store succeeds at once.
 */
async function traceLease(
  overrides: Partial<LeaseStore & Pick<LeaseCallbacks, 'beforeAttempt'>>,
): Promise<LeaseEvent[]> {
  // Only the uptime advances, because other clocks can be set, or stop while the machine is suspended.
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout'] });
  replaceBuiltin(os, 'uptime', getSecond);
  replaceBuiltin(timers, 'setTimeout', (ms = 0) => waitSeconds(ms / 1_000));

  const events: LeaseEvent[] = [];
  const record = (event: LeaseEvent['event']) => events.push({ event, second: getSecond() });
  const store = {
    readHolder: vi.fn(),
    tryAcquire: async () => true,
    renew: async () => true,
    release: vi.fn(),
    ...overrides,
  };
  const lease = createLease(store, { mark: OUR_MARK, ttlSeconds: TTL_SECONDS });
  lease
    .acquire({
      ...overrides,
      onWaiting: (_, isOutage) => record(isOutage ? 'outage' : 'standby'),
      onLost: () => record('lost'),
    })
    .catch(() => record('refused'));

  while (getSecond() < 60) {
    const wasHeld = lease.isHeld();
    await vi.advanceTimersByTimeAsync(1_000);
    if (lease.isHeld() !== wasHeld) record(wasHeld ? 'not held' : 'held');
  }

  await lease.release();
  await vi.advanceTimersByTimeAsync(TTL_SECONDS * 1_000);
  expect(lease.isHeld()).toBe(false);
  return events;
}

/** Returns a `readHolder` that shows another process, which keeps renewing the lease until it dies. */
function simulateLeader({
  diesAt,
  mark,
}: {
  diesAt: number;
  mark: string | undefined;
}): LeaseStore['readHolder'] {
  return async () => ({ renewal: String(Math.min(getSecond(), diesAt)), mark });
}

/** Returns a call that fails from second 10 until second 30, and otherwise returns `result`. */
function failFrom10To30<Result>(error: Error, result: Result): () => Promise<Result> {
  return async () => (getSecond() >= 10 && getSecond() < 30 ? Promise.reject(error) : result);
}

describe('a standby', () => {
  it("takes over 20 seconds after the leader's last renewal", async () => {
    const events = await traceLease({ readHolder: simulateLeader({ diesAt: 30, mark: OUR_MARK }) });

    expect(events).toEqual([
      { event: 'standby', second: 0 },
      { event: 'held', second: 30 + TTL_SECONDS },
    ]);
  });

  it('refuses to run as soon as its second read shows a live leader with another key', async () => {
    const events = await traceLease({ readHolder: simulateLeader({ diesAt: 30, mark: 'other' }) });

    expect(events).toEqual([
      { event: 'standby', second: 0 },
      { event: 'refused', second: 0.5 },
    ]);
  });

  // This leader never renews after second 0, and only a renewal would show that it is alive.
  it('replaces a dead leader with another key', async () => {
    const events = await traceLease({ readHolder: simulateLeader({ diesAt: 0, mark: 'other' }) });

    expect(events).toEqual([
      { event: 'standby', second: 0 },
      { event: 'held', second: TTL_SECONDS },
    ]);
  });

  it('waits for a live leader whose mark it cannot read, instead of refusing to run', async () => {
    const events = await traceLease({ readHolder: simulateLeader({ diesAt: 5, mark: undefined }) });

    expect(events).toEqual([
      { event: 'standby', second: 0 },
      { event: 'held', second: 5 + TTL_SECONDS },
    ]);
  });

  it('waits the full 20 seconds again after an outage, in which the leader could not renew either', async () => {
    const unchangedHolder = { renewal: '1', mark: OUR_MARK };

    const events = await traceLease({ readHolder: failFrom10To30(OUTAGE, unchangedHolder) });

    expect(events).toEqual([
      { event: 'standby', second: 0 },
      { event: 'outage', second: 10 },
      { event: 'standby', second: 30 },
      { event: 'held', second: 30 + TTL_SECONDS },
    ]);
  });

  it('keeps trying while other processes win the free lease', async () => {
    const events = await traceLease({ tryAcquire: async () => getSecond() >= 3 });

    expect(events).toEqual([
      { event: 'standby', second: 0 },
      { event: 'held', second: 3 },
    ]);
  });

  it('does not count the time of its own slow reads toward the expiry', async () => {
    const readDeadLeader = simulateLeader({ diesAt: 0, mark: undefined });

    const events = await traceLease({ readHolder: () => waitSeconds(8).then(readDeadLeader) });

    // The first read ends at second 8, so only a read that starts at 28 or later proves the expiry. Reads start every
    // 8.5 seconds, and the first such one starts at 34.
    expect(events).toEqual([
      { event: 'standby', second: 8 },
      { event: 'held', second: 34 + 8 },
    ]);
  });

  it('checks the data before each attempt, and gives up once that check fails', async () => {
    const events = await traceLease({
      readHolder: simulateLeader({ diesAt: 0, mark: undefined }),
      // This is no outage, so it is final. It comes before the dead leader's lease expires at second 20.
      beforeAttempt: failFrom10To30(new Error('The data has a newer format.'), undefined),
    });

    expect(events).toEqual([
      { event: 'standby', second: 0 },
      { event: 'refused', second: 10 },
    ]);
  });
});

describe('the leader', () => {
  it.each([
    { fault: 'a database outage', error: OUTAGE },
    { fault: 'a disk error', error: Object.assign(new Error(), { code: 'EIO', errno: -5 }) },
  ])(
    'stops relying on its lease before that expires during $fault, and renews it afterward',
    async ({ error }) => {
      // The renewals at seconds 10 to 25 fail, and the one at 30 succeeds.
      const lastRenewalSecond = 5;

      const events = await traceLease({ renew: failFrom10To30(error, true) });

      expect(events).toEqual([
        HELD_FROM_THE_START,
        { event: 'not held', second: lastRenewalSecond + RELIABLE_SECONDS },
        { event: 'held', second: 30 },
      ]);
    },
  );

  it('counts its lease from the start of a slow acquisition', async () => {
    const events = await traceLease({ tryAcquire: () => waitSeconds(15).then(() => true) });

    // The first renewal follows 5 seconds after the acquisition has ended.
    expect(events).toEqual([
      { event: 'held', second: 15 },
      { event: 'not held', second: RELIABLE_SECONDS },
      { event: 'held', second: 15 + 5 },
    ]);
  });

  it('counts its lease from the start of a renewal, so that one which takes 19 seconds never restores it', async () => {
    // The lease from second 0 is reliable until 18. Each renewal returns 19 seconds after its start, a second too late.
    const events = await traceLease({ renew: () => waitSeconds(19).then(() => true) });

    expect(events).toEqual([HELD_FROM_THE_START, { event: 'not held', second: RELIABLE_SECONDS }]);
  });

  it('reports the loss of its lease once, at the first renewal that finds it taken', async () => {
    const events = await traceLease({ renew: async () => false });

    expect(events).toEqual([
      HELD_FROM_THE_START,
      { event: 'lost', second: 5 },
      { event: 'not held', second: 5 },
    ]);
  });

  it('reports no loss if a renewal fails only after it has released the lease', async () => {
    // The renewal runs from second 5 to 65, and the lease is released at second 60.
    // No renewal succeeds, so the lease from second 0 is reliable only until 18.
    const events = await traceLease({ renew: () => waitSeconds(60).then(() => false) });

    expect(events).toEqual([HELD_FROM_THE_START, { event: 'not held', second: RELIABLE_SECONDS }]);
  });
});

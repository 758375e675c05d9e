import os from 'node:os';
import timers from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { StorageUnavailableError } from '../../../src/storage/backends/backend.ts';
import { createLease, type LeaseCallbacks, type LeaseStore } from '../../../src/storage/lease.ts';
import { replaceBuiltin } from '../../support/system/builtin-mock.ts';

const OUTAGE = new StorageUnavailableError('The database is down.');
const getSeconds = () => Number(vi.getMockedSystemTime()) / 1_000;
const sleep = (ms = 0) => new Promise((resolve) => setTimeout(resolve, ms));

afterEach(() => vi.useRealTimers());

/** Runs a process with a 20-second lease for a minute of virtual time, and lists what happened in which second. */
async function traceLease(overrides: Partial<LeaseStore>): Promise<string> {
  // Only the uptime advances, because other clocks can be set, or stop while the machine is suspended.
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout'] });
  replaceBuiltin(os, 'uptime', getSeconds);
  replaceBuiltin(timers, 'setTimeout', sleep);
  const events: string[] = [];
  const record = (event: string) => events.push(`${event} ${getSeconds()}`);
  const store = {
    readHolder: vi.fn(),
    tryAcquire: async () => true,
    renew: async () => true,
    release: vi.fn(),
    ...overrides,
  };
  const lease = createLease(store, { mark: 'ours', ttlSeconds: 20 });
  lease
    .acquire({
      ...overrides,
      onWaiting: (_, isOutage) => record(isOutage ? 'outage' : 'standby'),
      onLost: () => record('lost'),
    })
    .catch(() => record('refused'));
  while (getSeconds() < 60) {
    const wasHeld = lease.isHeld();
    await vi.advanceTimersByTimeAsync(1_000);
    if (lease.isHeld() !== wasHeld) record(wasHeld ? 'not held' : 'held');
  }
  await lease.release();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(lease.isHeld()).toBe(false);
  return events.join(', ');
}

const renewUntil = (second: number, mark?: string) => async () => ({
  renewal: String(Math.min(getSeconds(), second)),
  mark,
});
const failFrom10To30 =
  <T>(error: object, value: T) =>
  async () =>
    getSeconds() >= 10 && getSeconds() < 30 ? Promise.reject(error) : value;

it.each<[string, Partial<LeaseStore & LeaseCallbacks>, string]>([
  [
    "counts the expiry from the leader's last renewal",
    { readHolder: renewUntil(30, 'ours') },
    'standby 0, held 50',
  ],
  [
    'refuses a running leader with another key',
    { readHolder: renewUntil(30, 'other') },
    'standby 0, refused 0.5',
  ],
  ['replaces a dead leader with another key', { readHolder: renewUntil(0, 'other') }, 'standby 0, held 20'],
  ['waits for a leader whose key it cannot read', { readHolder: renewUntil(5) }, 'standby 0, held 25'],
  [
    'counts no outage toward the expiry',
    { readHolder: failFrom10To30(OUTAGE, { renewal: '1', mark: 'ours' }) },
    'standby 0, outage 10, standby 30, held 50',
  ],
  [
    'waits while other processes are faster',
    { tryAcquire: async () => getSeconds() >= 3 },
    'standby 0, held 3',
  ],
  [
    'stops relying on its lease before it expires in an outage',
    { renew: failFrom10To30(OUTAGE, true) },
    'held 1, not held 23, held 30',
  ],
  [
    'renews again after a disk error',
    { renew: failFrom10To30(Object.assign(new Error(), { code: 'EIO', errno: -5 }), true) },
    'held 1, not held 23, held 30',
  ],
  [
    'counts its lease from the start of a slow acquisition',
    { tryAcquire: () => sleep(15_000).then(() => true) },
    'held 15, not held 18, held 20',
  ],
  [
    'counts its lease from the start of a slow renewal',
    { renew: () => sleep(19_000).then(() => true) },
    'held 1, not held 18',
  ],
  [
    'counts no slow read toward the expiry',
    { readHolder: () => sleep(8_000).then(renewUntil(0)) },
    'standby 8, held 42',
  ],
  [
    'checks the data again before each attempt',
    { readHolder: renewUntil(0), beforeAttempt: failFrom10To30(new Error(), undefined) },
    'standby 0, refused 10',
  ],
  ['reports a lost lease once', { renew: async () => false }, 'held 1, lost 5, not held 5'],
  [
    'does not report a released lease as lost',
    { renew: () => sleep(60_000).then(() => false) },
    'held 1, not held 18',
  ],
])('%s', async (_, store, expected) => {
  expect(await traceLease(store)).toBe(expected);
});

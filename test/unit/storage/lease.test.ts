import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { expect, it, onTestFinished, vi } from 'vitest';
import { StorageUnavailableError } from '../../../src/storage/backends/backend.ts';
import { createLease } from '../../../src/storage/lease.ts';

it('counts no storage outage toward the expiry, and stops relying on its own lease before that expires', async () => {
  let seconds = 0;
  const uptime = vi.spyOn(os, 'uptime').mockImplementation(() => seconds);
  syncBuiltinESMExports();
  const store = {
    async readHolder() {
      if (seconds === 200) throw new StorageUnavailableError('The database is down.');
      return { renewal: '1', mark: '' };
    },
    tryAcquire: async () => true,
    renew: async () => true,
    release: async () => undefined,
  };
  const lease = createLease(store, { mark: '', ttlSeconds: 100 });
  onTestFinished(() => {
    uptime.mockRestore();
    syncBuiltinESMExports();
    return lease.release();
  });
  async function beforeAttempt() {
    seconds += 100;
  }
  await lease.acquire({ beforeAttempt, onWaiting: vi.fn(), onLost: vi.fn() });
  // The storage was back at 300.
  expect([seconds, lease.isHeld()]).toEqual([400, true]);
  seconds += 95;
  expect(lease.isHeld()).toBe(false);
});

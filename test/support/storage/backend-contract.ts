/** The contract that every storage backend must satisfy. */
import { spawn } from 'node:child_process';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import { openStorage } from '../../../src/storage/storage.ts';
import { appendToRequest, buildCanceledEvent, buildRequestedEvent } from '../domain/requests.ts';
import { watchProcess } from '../process/bot-process.ts';
import { skipWithout } from '../system/system-features.ts';

/** A short lease expires during a test, and a long one does not. */
const [SHORT_TTL_SECONDS, LONG_TTL_SECONDS] = [2, 600];
export const CALLBACKS = { onWaiting: vi.fn(), onLost: vi.fn() };

/** Defines the contract tests. `createLocation` returns an empty directory or the URL of an empty database. */
export function describeStorageContract(name: string, createLocation: () => Promise<string>): void {
  describe(name, () => {
    it('writes, overwrites, lists and removes files', async () => {
      const { backend } = await openAsLeader(await createLocation());
      expect([await backend.read('active/a'), await backend.list('active')]).toEqual([undefined, []]);
      const bytes = Buffer.from(Array.from({ length: 256 }, (_, index) => index));
      await backend.write('active/b', bytes);
      await backend.write('active/a', 'ä, 東京, 🚚');
      await backend.write('active/a', 'short');
      await backend.write('other/c', '');
      expect(await backend.list('active')).toEqual(['a', 'b']);
      expect(String(await backend.read('active/a'))).toBe('short');
      expect(await backend.read('active/b')).toEqual(bytes);
      expect(await backend.read('other/c')).toHaveLength(0);
      for (const path of ['active/a', 'active/a', 'missing/a']) await backend.remove(path);
      expect(await backend.list('active')).toEqual(['b']);
    });

    it('applies concurrent changes to one path in call order', async () => {
      const { backend } = await openAsLeader(await createLocation());
      await Promise.all(Array.from({ length: 40 }, (_, n) => backend.write('n', `${n}`)));
      expect(String(await backend.read('n'))).toBe('39');
      await Promise.all([backend.write('n', ''), backend.remove('n')]);
      expect(await backend.read('n')).toBeUndefined();
    });

    it('stores active and archived requests', async () => {
      const { backend } = await openAsLeader(await createLocation());
      const store = await openRequestStore(backend);
      await store.open('MO-AAAAAA', buildRequestedEvent());
      await appendToRequest(store, 'MO-AAAAAA', [buildCanceledEvent()]);
      await store.archive('MO-AAAAAA');
      await store.open('MO-BBBBBB', buildRequestedEvent());
      expect(await verifyRequests(backend)).toEqual({ requests: 2, problems: [] });
    });

    it('hands the lease to a standby when the leader stops, and rejects writes without the lease', async () => {
      const location = await createLocation();
      const first = await openAsLeader(location);
      const second = await openTestStorage(location);
      const onWaiting = vi.fn();
      const acquisition = second.lease.acquire({ ...CALLBACKS, onWaiting });
      await expect.poll(() => onWaiting).toHaveBeenCalled();
      expect([first.lease.isHeld(), second.lease.isHeld()]).toEqual([true, false]);
      await expect(second.backend.write('n', '2')).rejects.toThrow('another process has become the leader');
      await expect(second.backend.remove('n')).rejects.toThrow('leader');
      await first.close();
      await acquisition;
      await expect(first.backend.write('n', '1')).rejects.toThrow();
      await second.backend.write('n', '2');
    });

    it('rejects a different bot token only while a leader is running', async () => {
      const location = await createLocation();
      const first = await openAsLeader(location, { secret: 'first', ttlSeconds: SHORT_TTL_SECONDS });
      const second = await openTestStorage(location, { secret: 'second' });
      await expect(second.lease.acquire(CALLBACKS)).rejects.toThrow(/SLACK_BOT_TOKEN or MOVEOUT_KEY_FILE/);
      await first.close();
      await openAsLeader(location, { secret: 'second' });
    });

    it('takes the lease from a killed or suspended leader, which writes nothing and exits if it resumes', async (context) => {
      skipWithout(context, 'signals');

      const location = await createLocation();
      const killed = await spawnLeaseHolder(location);
      killed.kill('SIGKILL');
      const stopped = await spawnLeaseHolder(location);
      stopped.kill('SIGSTOP');
      const { backend } = await openAsLeader(location, { ttlSeconds: SHORT_TTL_SECONDS });
      await backend.write('count', 'ours');
      stopped.kill('SIGCONT');
      expect(await stopped.exited).toMatchObject({ code: 1 });
      expect(stopped.stdout()).toMatch(/lost\n$/);
      expect(String(await backend.read('count'))).toBe('ours');
    });
  });
}

/** Opens the storage without its lease, until the test finishes. */
export async function openTestStorage(location: string, options: Parameters<typeof openStorage>[1] = {}) {
  const storage = await openStorage(location, { ttlSeconds: LONG_TTL_SECONDS, ...options });
  onTestFinished(storage.close);
  return storage;
}

/** Opens the storage and acquires its lease, until the test finishes. */
export async function openAsLeader(location: string, options: Parameters<typeof openStorage>[1] = {}) {
  const storage = await openTestStorage(location, options);
  await storage.lease.acquire(CALLBACKS);
  return storage;
}

/** Starts a child process that holds the lease and writes continuously. */
async function spawnLeaseHolder(location: string) {
  const args = [
    '--import',
    'tsx',
    'test/support/storage/lease-holder.ts',
    location,
    String(SHORT_TTL_SECONDS),
  ];
  // The child gets its own session, because an exiting shell kills its suspended jobs.
  const child = watchProcess(spawn(process.execPath, args, { detached: true }));
  onTestFinished(() => child.kill('SIGKILL'));
  await child.waitForOutput(/held/);
  return child;
}

/**
 * The contract that every storage backend must satisfy. Several processes may open one storage, but only the leader,
 * which holds the lease, may write. The others stand by.
 *
 * `filesystem.test.ts` and `mysql.long.test.ts` in `test/integration/storage/backends` run these tests.
 */
import { spawn } from 'node:child_process';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import { openStorage } from '../../../src/storage/storage.ts';
import { appendToRequest, buildCanceledEvent, buildRequestedEvent } from '../domain/requests.ts';
import { watchProcess } from '../process/bot-process.ts';
import { skipWithout } from '../system/system-features.ts';

/** A short lease expires during a test, and a long one does not. */
const SHORT_TTL_SECONDS = 2;
const LONG_TTL_SECONDS = 600;

/** Lease callbacks for a test that does not look at them. */
export const CALLBACKS = { onWaiting: vi.fn(), onLost: vi.fn() };

/** Defines the contract tests. `createLocation` returns an empty directory or the URL of an empty database. */
export function describeStorageContract(name: string, createLocation: () => Promise<string>): void {
  async function openEmptyBackend() {
    return (await openAsLeader(await createLocation())).backend;
  }

  describe(name, () => {
    it('treats a missing file or folder as empty, not as an error', async () => {
      const backend = await openEmptyBackend();

      expect(await backend.read('missing/a')).toBeUndefined();
      expect(await backend.list('missing')).toEqual([]);
      await expect(backend.remove('missing/a')).resolves.toBeUndefined();
    });

    it('reads back exactly what was last written: any bytes, a shorter text, or nothing', async () => {
      const backend = await openEmptyBackend();
      const allBytes = Buffer.from(Array.from({ length: 256 }, (_, index) => index));

      await backend.write('active/binary', allBytes);
      await backend.write('active/text', 'ä, 東京, 🚚');
      await backend.write('active/text', 'short');
      await backend.write('active/empty', '');

      expect(await backend.read('active/binary')).toEqual(allBytes);
      expect(String(await backend.read('active/text'))).toBe('short');
      expect(await backend.read('active/empty')).toHaveLength(0);
    });

    it("lists one folder's files by name, until they are removed, which can be repeated", async () => {
      const backend = await openEmptyBackend();
      await backend.write('active/b', 'text');
      await backend.write('active/a', 'text');
      await backend.write('other/c', 'text');
      expect(await backend.list('active')).toEqual(['a', 'b']);

      await backend.remove('active/a');
      await backend.remove('active/a');
      expect(await backend.list('active')).toEqual(['b']);
    });

    it('applies concurrent changes to one path in call order, so the last one wins', async () => {
      const backend = await openEmptyBackend();

      await Promise.all(Array.from({ length: 40 }, (_, index) => backend.write('n', `write ${index + 1}`)));
      expect(String(await backend.read('n'))).toBe('write 40');

      await Promise.all([backend.write('n', ''), backend.remove('n')]);
      expect(await backend.read('n')).toBeUndefined();
    });

    it('stores an archived and an active request, both of which pass the verification', async () => {
      const backend = await openEmptyBackend();
      const store = await openRequestStore(backend);

      await store.open('MO-AAAAAA', buildRequestedEvent());
      await appendToRequest(store, 'MO-AAAAAA', [buildCanceledEvent()]);
      await store.archive('MO-AAAAAA');
      await store.open('MO-BBBBBB', buildRequestedEvent());

      expect(await verifyRequests(backend)).toEqual({ requests: 2, problems: [] });
    });

    it('lets only the leader write, and hands the lease to a standby when the leader stops', async () => {
      const location = await createLocation();
      const first = await openAsLeader(location);
      const second = await openTestStorage(location);
      const onWaiting = vi.fn();
      const acquisition = second.lease.acquire({ ...CALLBACKS, onWaiting });

      // The second process stands by.
      await expect.poll(() => onWaiting).toHaveBeenCalled();
      expect(first.lease.isHeld()).toBe(true);
      expect(second.lease.isHeld()).toBe(false);
      await expect(second.backend.write('n', '2')).rejects.toThrow('another process has become the leader');
      await expect(second.backend.remove('n')).rejects.toThrow('leader');

      // The first one stops, and the roles are reversed.
      await first.close();
      await acquisition;
      await expect(first.backend.write('n', '1')).rejects.toThrow();
      await expect(second.backend.write('n', '2')).resolves.toBeUndefined();
    });

    it('rejects a process with a different bot token or key only while a leader is running', async () => {
      const location = await createLocation();
      // A standby knows that the leader runs once it has seen a renewal, which a short lease makes frequent.
      // `secret` is the process's key, or its bot token if it has no key.
      const first = await openAsLeader(location, { secret: 'first', ttlSeconds: SHORT_TTL_SECONDS });
      const second = await openTestStorage(location, { secret: 'second' });
      await expect(second.lease.acquire(CALLBACKS)).rejects.toThrow(
        /SLACK_BOT_TOKEN.*MOVEOUT_KEY or MOVEOUT_KEY_FILE/,
      );

      await first.close();
      const { lease } = await openAsLeader(location, { secret: 'second' });
      expect(lease.isHeld()).toBe(true);
    });

    it('takes the lease from a killed or suspended leader, which writes nothing and exits if it resumes', async (context) => {
      skipWithout(context, 'signals');
      const location = await createLocation();

      // A second process takes over from one that was killed.
      const killed = await spawnLeaseHolder(location);
      killed.kill('SIGKILL');
      const suspended = await spawnLeaseHolder(location);

      // This process takes over from the second one while that is suspended.
      suspended.kill('SIGSTOP');
      const { backend } = await openAsLeader(location, { ttlSeconds: SHORT_TTL_SECONDS });
      await backend.write('count', 'ours');

      suspended.kill('SIGCONT');
      expect(await suspended.exited).toMatchObject({ code: 1 });
      expect(suspended.stdout()).toMatch(/lost\n$/);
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

/**
 * Starts a child process, and waits until it holds the lease. It then keeps writing the file `count`. When it loses the
 * lease, it prints `lost` and exits with code 1.
 */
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

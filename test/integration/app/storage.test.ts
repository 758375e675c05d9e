import { expect, it, vi } from 'vitest';
import { connectStorage, createStorage } from '../../../src/app/storage.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { StorageError } from '../../../src/ports/errors.ts';
import { createFilesystemLeaseStore } from '../../../src/storage/backends/filesystem-lease.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

const connect = (directory: string, botToken = 'xoxb-1') => connectStorage(directory, 'key', botToken);
const SILENT = createLogger('error', vi.fn());

it("logs a damaged file once, and keeps its secrets and the lease's mark when the bot token changes", async () => {
  const connection = await connect(await createTempDir());
  const [acquire, write] = [vi.spyOn(connection.lease, 'acquire'), vi.fn()];
  const { stores } = await createStorage(connection, createLogger('warn', write), vi.fn());
  await stores.secretStore.put('A', 'secret');
  await connection.backend.write('active/MO-AAAAAA.json', '{');
  await stores.requestStore.listActive().then(stores.requestStore.listActive);
  const { readHolder } = createFilesystemLeaseStore(connection.backend.location, '');
  const holder = await readHolder();
  await connection.close();
  acquire.mock.lastCall?.[0].onWaiting('Down.', true);
  expect(write.mock.calls.join('')).toMatch(/^.*"error".*MO-AAAAAA.*\n.*"warn".*Down.*\n$/);
  const { secretStore, lease, close } = await connect(connection.backend.location, 'xoxb-2');
  expect(await secretStore.get('A')).toBe('secret');
  await lease.acquire({ onWaiting: vi.fn(), onLost: vi.fn() });
  expect(await readHolder()).toHaveProperty('mark', holder?.mark);
  await close();
});

it.each([
  ['ENOSPC', '/data', /disk space/],
  ['ER_DISK_FULL', 'mysql://db/moveout', /^Failed\.$/],
])('adds advice only for a directory, after %s in %s', async (code, location, advice) => {
  const connection = await connect(location);
  const cause = Object.assign(new Error(), { code, errno: -1 });
  connection.lease.acquire = () => Promise.reject(new StorageError('Failed.', { cause }));
  await expect(createStorage(connection, SILENT, vi.fn())).rejects.toThrow(advice);
});

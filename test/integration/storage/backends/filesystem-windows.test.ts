/** Injects the errors that only Windows raises, so that every system tests how they are handled. */
import fs from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createFilesystemBackend } from '../../../../src/storage/backends/filesystem.ts';
import { createFilesystemLeaseStore } from '../../../../src/storage/backends/filesystem-lease.ts';
import { openAsLeader } from '../../../support/storage/backend-contract.ts';
import { replaceBuiltin } from '../../../support/system/builtin-mock.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

function buildSystemError(code: string, syscall: string): Error {
  return Object.assign(new Error(code), { code, syscall, errno: -1 });
}

it.each<{ platform: NodeJS.Platform; status: PromiseSettledResult<void>['status'] }>([
  { platform: 'win32', status: 'fulfilled' },
  { platform: 'linux', status: 'rejected' },
])('has a write $status on $platform if no directory can be flushed', async ({ platform, status }) => {
  const backend = createFilesystemBackend(await createTempDir(), () => true);
  const platformSpy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  onTestFinished(() => platformSpy.mockRestore());
  replaceBuiltin(fs, 'open', () => Promise.reject(buildSystemError('EPERM', 'fsync')));

  expect(await Promise.allSettled([backend.write('active/a', 'new')])).toMatchObject([{ status }]);
});

it.each([{ code: 'EPERM' }, { code: 'EBUSY' }])(
  'replaces a file that is briefly in use ($code)',
  async ({ code }) => {
    const { backend } = await openAsLeader(await createTempDir());
    await backend.write('a', 'old');
    replaceBuiltin(fs, 'rename', vi.fn(fs.rename).mockRejectedValueOnce(buildSystemError(code, 'rename')));

    await backend.write('a', 'new');

    expect(String(await backend.read('a'))).toBe('new');
  },
);

it('fails the write and keeps the old content if a file stays in use', async () => {
  const { backend } = await openAsLeader(await createTempDir());
  await backend.write('a', 'old');
  replaceBuiltin(fs, 'rename', () => Promise.reject(buildSystemError('EPERM', 'rename')));

  await expect(backend.write('a', 'new')).rejects.toHaveProperty('code', 'storage-failed');
  expect(String(await backend.read('a'))).toBe('old');
});

it('stores nothing if another process becomes the leader while a file is in use', async () => {
  const directory = await createTempDir();
  const { backend } = await openAsLeader(directory);
  await backend.write('a', 'old');
  const successor = createFilesystemLeaseStore(directory, '');
  onTestFinished(successor.release);
  const rename = vi.fn(fs.rename).mockImplementationOnce(async () => {
    await successor.readHolder();
    await successor.tryAcquire();
    throw buildSystemError('EPERM', 'rename');
  });
  replaceBuiltin(fs, 'rename', rename);

  await expect(backend.write('a', 'late')).rejects.toHaveProperty('code', 'storage-failed');
  expect(await successor.isHeld()).toBe(true);
  expect(String(await backend.read('a'))).toBe('old');
});

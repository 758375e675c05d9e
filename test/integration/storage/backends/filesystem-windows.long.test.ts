/** Injects the errors that only Windows raises, so that every system tests how they are handled. */
import fs from 'node:fs/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createFilesystemBackend } from '../../../../src/storage/backends/filesystem.ts';
import { createFilesystemLeaseStore } from '../../../../src/storage/backends/filesystem-lease.ts';
import { openAsLeader } from '../../../support/storage/backend-contract.ts';
import { replaceBuiltin } from '../../../support/system/builtin-mock.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

function buildSystemError(code: string, syscall: string): Error {
  return Object.assign(new Error(code), { code, syscall, errno: -1 });
}

describe('a directory that cannot be flushed', () => {
  async function createBackendOn(platform: NodeJS.Platform) {
    const backend = createFilesystemBackend(await createTempDir(), () => true);
    const platformSpy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
    onTestFinished(() => platformSpy.mockRestore());
    replaceBuiltin(fs, 'open', () => Promise.reject(buildSystemError('EPERM', 'fsync')));
    return backend;
  }

  it('does not fail a write on Windows, which never flushes directories', async () => {
    const backend = await createBackendOn('win32');

    await expect(backend.write('active/a', 'new')).resolves.toBeUndefined();
  });

  it('fails a write on Linux', async () => {
    const backend = await createBackendOn('linux');

    await expect(backend.write('active/a', 'new')).rejects.toThrow('EPERM');
  });
});

// Windows refuses to replace a file that is open, for example in a virus scanner.
describe('a file that is in use', () => {
  it.each(['EPERM', 'EBUSY'])('is replaced at the next attempt after the error %s', async (code) => {
    const { backend } = await openAsLeader(await createTempDir());
    await backend.write('a', 'old');
    replaceBuiltin(fs, 'rename', vi.fn(fs.rename).mockRejectedValueOnce(buildSystemError(code, 'rename')));

    await backend.write('a', 'new');

    expect(String(await backend.read('a'))).toBe('new');
  });

  it('fails the write and keeps its old content if it stays in use', async () => {
    const { backend } = await openAsLeader(await createTempDir());
    await backend.write('a', 'old');
    replaceBuiltin(fs, 'rename', () => Promise.reject(buildSystemError('EPERM', 'rename')));

    await expect(backend.write('a', 'new')).rejects.toHaveProperty('code', 'storage-failed');
    expect(String(await backend.read('a'))).toBe('old');
  });

  it('keeps its old content if another process becomes the leader before the next attempt', async () => {
    const directory = await createTempDir();
    const { backend } = await openAsLeader(directory);
    await backend.write('a', 'old');
    const successor = createFilesystemLeaseStore(directory, '');
    onTestFinished(successor.release);
    // The successor takes the lease and deletes the staged file, so the next attempt has nothing to rename.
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
});

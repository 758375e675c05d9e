import childProcess from 'node:child_process';
import fs, { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { StorageError } from '../../../../src/ports/errors.ts';
import { createSecretStore } from '../../../../src/secrets/secret-store.ts';
import { createFilesystemBackend } from '../../../../src/storage/backends/filesystem.ts';
import { createFilesystemLeaseStore } from '../../../../src/storage/backends/filesystem-lease.ts';
import { openRequestStore } from '../../../../src/storage/request-store.ts';
import { describeStorageContract, openAsLeader } from '../../../support/storage/backend-contract.ts';
import { replaceBuiltin } from '../../../support/system/builtin-mock.ts';
import { skipWithout } from '../../../support/system/system-features.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

let directory: string;
beforeEach(async () => {
  directory = await createTempDir();
});

describeStorageContract('the filesystem backend', async () => `${directory}/deep/data`);

it('restricts access to the owner, and removes partial writes left by a crash', async (context) => {
  skipWithout(context, 'file modes');

  directory += '/data';
  const previous = await openAsLeader(directory);
  await previous.backend.write('active/a', 'whole');
  await previous.close();
  await writeFile(join(directory, 'unfinished', 'b'), 'half');
  await openAsLeader(directory);
  expect((await stat(directory)).mode & 0o777).toBe(0o700);
  expect((await stat(join(directory, 'active/a'))).mode & 0o777).toBe(0o600);
  expect(await readdir(directory, { recursive: true })).toEqual(['active', 'lease-2', 'active/a']);
});

it('passes no secrets to flock, and without flock holds the lease until it releases it', async () => {
  const spawn = vi.fn(childProcess.spawn).mockImplementationOnce(() => childProcess.execFile('/nowhere'));
  replaceBuiltin(childProcess, 'spawn', spawn);
  const { close } = await openAsLeader(directory);
  const { readHolder } = createFilesystemLeaseStore(directory, '');
  expect(spawn.mock.lastCall?.[2].env).toEqual({});
  expect(await readHolder()).toBeDefined();
  expect(await close().then(readHolder)).toBeUndefined();
});

it('flushes a file, and then checks the lease right before the rename', async () => {
  const write = vi.fn(writeFile);
  replaceBuiltin(fs, 'writeFile', write);
  const backend = createFilesystemBackend(directory, () => write.mock.calls.length === 0);
  await expect(backend.write('a', '')).rejects.toHaveProperty('code', 'storage-failed');
  expect(write.mock.lastCall?.[2]).toHaveProperty('flush', true);
});

it('flushes the directory that a new folder, a write or a removal has changed', async (context) => {
  skipWithout(context, 'directory flushes');

  const backend = createFilesystemBackend(directory, () => true);
  await backend.write('a', '');
  const open = vi.fn(fs.open);
  replaceBuiltin(fs, 'open', open);
  await backend.write('active/b', '');
  await backend.remove('active/b');
  expect(open.mock.calls.map(([path]) => path)).toEqual([
    directory,
    `${directory}/active`,
    `${directory}/active`,
  ]);
});

it('takes an unlocked lease for dead only if it is whole and from this machine', async (context) => {
  skipWithout(context, 'flock');

  await openAsLeader(directory);
  const standby = createFilesystemLeaseStore(directory, '');
  const text = await readFile(`${directory}/lease-1`, 'utf8');
  await writeFile(`${directory}/lease-9`, 'free');
  for (const newest of ['', text.replace('"machine":"', '$&another'), text]) {
    await writeFile(`${directory}/lease-10`, newest);
    expect((await standby.readHolder()) === undefined).toBe(newest === text);
  }
});

it('denies the lease to a process that read it before others acquired it', async () => {
  const [late, first, second] = [
    createFilesystemLeaseStore(directory, ''),
    createFilesystemLeaseStore(directory, ''),
    createFilesystemLeaseStore(directory, ''),
  ];
  for (const lease of [late, first]) expect(await lease.readHolder()).toBeUndefined();
  expect([await first.tryAcquire(), await second.tryAcquire()]).toEqual([true, false]);
  await first.release();
  expect([await second.readHolder(), await second.tryAcquire()]).toEqual([undefined, true]);
  expect([await late.tryAcquire(), await late.isHeld(), await second.isHeld()]).toEqual([false, false, true]);
  await second.release();
});

it('rejects writes once its lease file is deleted, and does not release the lease of its successor', async (context) => {
  skipWithout(context, 'immediate deletion of open files');

  const { backend, close } = await openAsLeader(directory);
  await rm(`${directory}/lease-1`);
  await expect(backend.write('a', 'late')).rejects.toThrow('another process has become the leader');
  expect(await backend.read('a')).toBeUndefined();
  const next = await openAsLeader(directory);
  await close();
  await next.backend.write('a', 'ours');
});

it('names the path in a disk error, and reads a file back after a failed rename or flush', async (context) => {
  skipWithout(context, 'directory flushes');

  const { backend } = await openAsLeader(directory);
  await writeFile(join(directory, 'active'), 'in the way');
  await expect(backend.write('active/a', '')).rejects.toThrow(/cannot be written: active\/a: .+ \(E\w+\)\.$/);
  await expect(backend.list('active')).rejects.toThrow(StorageError);
  await mkdir(`${directory}/folder`);
  await expect(backend.write('folder', '')).rejects.toHaveProperty('code', 'write-outcome-unknown');
  await using handle = await fs.open(directory);
  // The first flush is the file's, and the second is the directory's.
  const sync = vi
    .spyOn(Object.getPrototypeOf(handle), 'sync')
    .mockResolvedValueOnce(undefined)
    .mockRejectedValueOnce(new Error());
  await backend.write('a', 'read back');
  expect(sync).toHaveBeenCalledTimes(2);
});

it('never stores what a former leader writes at the same time', async () => {
  const former = createFilesystemBackend(directory, () => false);
  const leader = createFilesystemBackend(directory, () =>
    former.write('a', 'theirs').then(
      () => false,
      () => true,
    ),
  );
  await leader.write('a', 'ours');
  expect(String(await leader.read('a'))).toBe('ours');
});

it('ignores unrelated files in the data directory', async () => {
  for (const subdirectory of ['', 'active', 'archive', 'sealed'])
    await mkdir(join(directory, subdirectory, '@eaDir', 'MO-AAAAAA.json'), { recursive: true });
  for (const name of ['lease-1.bak', 'active/notes.txt', 'archive/copy of MO-AAAAAA.json~'])
    await writeFile(join(directory, name), '{}');
  const { backend } = await openAsLeader(directory);
  const store = await openRequestStore(backend, (error) => expect.fail(error.message));
  expect([await store.listActive(), await store.listEnded(9)]).toEqual([[], []]);
  expect(await createSecretStore(backend, 'xoxb-1').listIds()).toEqual([]);
});

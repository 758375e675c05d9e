/**
 * The storage backend for a data directory.
 *
 * A file is written to the folder `unfinished`, and then renamed. The lease is the file `lease-<n>` with the highest
 * number, and each new leader creates the next one. The leader keeps its file locked with `flock`.
 */
import childProcess from 'node:child_process';
import fs, { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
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

describe('the data directory', () => {
  it('and its files are accessible only to their owner', async (context) => {
    skipWithout(context, 'file modes');
    const newDirectory = join(directory, 'data');
    const { backend } = await openAsLeader(newDirectory);

    await backend.write('active/a', 'text');

    expect((await stat(newDirectory)).mode & 0o777).toBe(0o700);
    expect((await stat(join(newDirectory, 'active/a'))).mode & 0o777).toBe(0o600);
  });

  it("loses the previous leader's partial writes and lease file when a new leader starts", async () => {
    const previous = await openAsLeader(directory);
    await previous.backend.write('active/a', 'whole');
    await previous.close();
    await writeFile(join(directory, 'unfinished', 'b'), 'half');

    await openAsLeader(directory);

    expect(await readdir(directory, { recursive: true })).toEqual(['active', 'lease-2', join('active', 'a')]);
  });

  it('may contain unrelated files and folders, which are neither requests nor secrets', async () => {
    // Only files count, so not even a folder with a request's name does. A request's file name ends in `MO-<ID>.json`.
    for (const folder of ['', 'active', 'archive', 'sealed']) {
      await mkdir(join(directory, folder, '@eaDir', 'MO-AAAAAA.json'), { recursive: true });
    }
    for (const name of ['lease-1.bak', 'active/notes.txt', 'archive/copy of MO-AAAAAA.json~']) {
      await writeFile(join(directory, name), '{}');
    }
    const onDamaged = vi.fn();

    const { backend } = await openAsLeader(directory);
    const store = await openRequestStore(backend, { onDamaged });

    expect(await store.listActive()).toEqual([]);
    expect(await store.listEnded(9)).toEqual([]);
    expect(await createSecretStore(backend, 'xoxb-1').listIds()).toEqual([]);
    expect(onDamaged).not.toHaveBeenCalled();
  });
});

describe('a write', () => {
  it('flushes its file, and fails if the lease was lost meanwhile', async () => {
    const write = vi.fn(writeFile);
    replaceBuiltin(fs, 'writeFile', write);
    const isLeaseHeld = () => write.mock.calls.length === 0;
    const backend = createFilesystemBackend(directory, isLeaseHeld);

    await expect(backend.write('a', '')).rejects.toHaveProperty('code', 'storage-failed');

    expect(write).toHaveBeenLastCalledWith(expect.any(String), '', expect.objectContaining({ flush: true }));
  });

  it('flushes each directory that it changes, as does a removal', async (context) => {
    skipWithout(context, 'directory flushes');
    const backend = createFilesystemBackend(directory, () => true);
    // The first write also creates the folder `unfinished`.
    await backend.write('a', '');
    // A directory is opened only to flush it.
    const open = vi.fn(fs.open);
    replaceBuiltin(fs, 'open', open);
    const listFlushed = () => open.mock.calls.map(([path]) => path);

    // This creates the folder `active`, and then a file in it.
    await backend.write('active/b', '');
    expect(listFlushed()).toEqual([directory, `${directory}/active`]);

    open.mockClear();
    await backend.remove('active/b');
    expect(listFlushed()).toEqual([`${directory}/active`]);
  });

  it("never stores what a former leader writes between this write's staging and its rename", async () => {
    // The former leader stages its own file, but its lease check then keeps it from renaming that.
    const former = createFilesystemBackend(directory, () => false);
    // The lease is checked at exactly that moment.
    const leader = createFilesystemBackend(directory, async () => {
      await expect(former.write('a', 'theirs')).rejects.toThrow('another process has become the leader');
      return true;
    });

    await leader.write('a', 'ours');

    expect(String(await leader.read('a'))).toBe('ours');
  });
});

describe('a disk error', () => {
  beforeEach((context) => skipWithout(context, 'directory flushes'));

  it('becomes a storage error, which names the relative path and the error code', async () => {
    const { backend } = await openAsLeader(directory);
    await writeFile(join(directory, 'active'), 'a file in the place of the folder');

    await expect(backend.write('active/a', '')).rejects.toThrow(
      /cannot be written: active\/a: .+ \(E\w+\)\.$/,
    );
    await expect(backend.list('active')).rejects.toThrow(StorageError);
  });

  it('in the rename leaves the outcome unknown if the file cannot be read back either', async () => {
    const { backend } = await openAsLeader(directory);
    // A file cannot be renamed onto a folder, and a folder cannot be read as a file.
    await mkdir(`${directory}/folder`);

    await expect(backend.write('folder', '')).rejects.toHaveProperty('code', 'write-outcome-unknown');
  });

  it("in the directory's flush does not fail a write whose file can be read back", async () => {
    const { backend } = await openAsLeader(directory);
    await backend.write('a', 'old');
    await using handle = await fs.open(directory);
    // The first flush is the file's, and the second is the directory's.
    const sync = vi
      .spyOn(Object.getPrototypeOf(handle), 'sync')
      .mockResolvedValueOnce(undefined)
      .mockRejectedValueOnce(new Error());
    onTestFinished(() => sync.mockRestore());

    await expect(backend.write('a', 'new')).resolves.toBeUndefined();

    expect(sync).toHaveBeenCalledTimes(2);
  });
});

describe('the lease', () => {
  /** Returns another process's access to the lease. */
  const connectProcess = () => createFilesystemLeaseStore(directory, '');

  it('is locked by a `flock` that gets no environment, and so no secrets', async () => {
    const spawn = vi.fn(childProcess.spawn);
    replaceBuiltin(childProcess, 'spawn', spawn);

    await openAsLeader(directory);

    expect(spawn).toHaveBeenLastCalledWith('flock', expect.anything(), expect.objectContaining({ env: {} }));
  });

  it('counts as held until it is released, even if its holder has no `flock`', async () => {
    const spawn = vi.fn(childProcess.spawn).mockImplementationOnce(() => childProcess.execFile('/nowhere'));
    replaceBuiltin(childProcess, 'spawn', spawn);
    const standby = connectProcess();

    const leader = await openAsLeader(directory);
    expect(await standby.readHolder()).toBeDefined();

    await leader.close();
    expect(await standby.readHolder()).toBeUndefined();
  });

  it('is denied to a process that last read it before another one acquired it', async () => {
    const late = connectProcess();
    const first = connectProcess();
    const second = connectProcess();
    expect(await late.readHolder()).toBeUndefined();
    expect(await first.readHolder()).toBeUndefined();

    // Both try to create `lease-1`.
    expect(await first.tryAcquire()).toBe(true);
    expect(await second.tryAcquire()).toBe(false);

    // The second one reads again, creates `lease-2`, and deletes `lease-1`.
    await first.release();
    expect(await second.readHolder()).toBeUndefined();
    expect(await second.tryAcquire()).toBe(true);
    onTestFinished(second.release);

    // The late one can now create `lease-1`, but that is no longer the lease.
    expect(await late.tryAcquire()).toBe(false);
    expect(await late.isHeld()).toBe(false);
    expect(await second.isHeld()).toBe(true);
  });

  it("is lost if its file is deleted, and the former leader does not release its successor's", async (context) => {
    skipWithout(context, 'immediate deletion of open files');
    const former = await openAsLeader(directory);

    await rm(`${directory}/lease-1`);
    await expect(former.backend.write('a', 'late')).rejects.toThrow('another process has become the leader');
    expect(await former.backend.read('a')).toBeUndefined();

    const successor = await openAsLeader(directory);
    await former.close();
    await expect(successor.backend.write('a', 'ours')).resolves.toBeUndefined();
  });

  describe('in a file that nobody has locked', () => {
    beforeEach((context) => skipWithout(context, 'flock'));

    /** Makes an unlocked copy of a real lease file the newest one, and returns the holder that a standby sees. */
    async function readHolderOfCopy(edit: (text: string) => string) {
      await openAsLeader(directory);
      const text = await readFile(`${directory}/lease-1`, 'utf8');
      // This released lease would be the newest if the numbers were compared as text.
      await writeFile(`${directory}/lease-9`, 'free');
      await writeFile(`${directory}/lease-10`, edit(text));
      return connectProcess().readHolder();
    }

    it('is free if it is from this machine, because its holder must have died', async () => {
      expect(await readHolderOfCopy((text) => text)).toBeUndefined();
    });

    it('is held if it is from another machine, whose locks cannot be seen', async () => {
      expect(
        await readHolderOfCopy((text) => text.replace('"machine":"', '"machine":"another')),
      ).toBeDefined();
    });

    it('is held if the file is still empty, because its holder may be writing it', async () => {
      expect(await readHolderOfCopy(() => '')).toBeDefined();
    });
  });
});

import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { StorageError } from '../../../../src/ports/errors.ts';
import { createSecretStore } from '../../../../src/secrets/secret-store.ts';
import { createFilesystemBackend } from '../../../../src/storage/backends/filesystem.ts';
import { createFilesystemLeaseStore } from '../../../../src/storage/backends/filesystem-lease.ts';
import { openRequestStore } from '../../../../src/storage/request-store.ts';
import { openStorage } from '../../../../src/storage/storage.ts';
import { createTempDir } from '../../../support/temp-directory.ts';
import { describeStorageContract } from './backend-contract.ts';

describeStorageContract('the filesystem backend', async () => join(await createTempDir(), 'deep', 'data'));

const callbacks = { onWaiting: () => undefined, onLost: () => undefined };

it('restricts access to the owner, and removes partial writes left by a crash', async () => {
  const directory = join(await createTempDir(), 'data');
  const previous = await openStorage(directory);
  await previous.lease.acquire(callbacks);
  await previous.backend.write('active/a', 'whole');
  await previous.close();
  await writeFile(join(directory, 'unfinished', 'b'), 'half');
  const { lease, close } = await openStorage(directory);
  await lease.acquire(callbacks);
  expect((await stat(directory)).mode & 0o777).toBe(0o700);
  expect((await stat(join(directory, 'active/a'))).mode & 0o777).toBe(0o600);
  await close();
  expect(await readdir(directory, { recursive: true })).toEqual(['active', 'lease-2', 'active/a']);
});

it('does not pass secrets to flock', async () => {
  const directory = await createTempDir();
  await writeFile(join(directory, 'flock'), `#!/bin/sh\nenv > ${directory}/seen\nexec /usr/bin/flock "$@"`, {
    mode: 0o700,
  });
  vi.stubEnv('PATH', `${directory}:${process.env.PATH}`);
  vi.stubEnv('SLACK_BOT_TOKEN', 'xoxb-hidden');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { lease, close } = await openStorage(directory);
  await lease.acquire(callbacks);
  // The machine ID is recorded only if locking succeeded.
  expect(JSON.parse(await readFile(join(directory, 'lease-1'), 'utf8')).machine).not.toBe('');
  expect(await readFile(join(directory, 'seen'), 'utf8').catch(() => '')).not.toContain('hidden');
  await close();
});

it('waits for a lease held on another machine to expire', async () => {
  const directory = await createTempDir();
  const holder = { holder: 'x', machine: 'another', mark: '', renewal: '1' };
  await writeFile(join(directory, 'lease-7'), JSON.stringify(holder));
  const startedAtMs = performance.now();
  const { lease, close } = await openStorage(directory, { ttlSeconds: 1 });
  await lease.acquire(callbacks);
  expect(performance.now() - startedAtMs).toBeGreaterThan(990);
  await close();
});

it('denies the lease to a process that read it before others acquired it', async () => {
  const directory = await createTempDir();
  const [late, first, second] = [
    createFilesystemLeaseStore(directory, ''),
    createFilesystemLeaseStore(directory, ''),
    createFilesystemLeaseStore(directory, ''),
  ];
  for (const lease of [late, first]) expect(await lease.readHolder()).toBeUndefined();
  expect(await first.tryAcquire()).toBe(true);
  await first.release();
  expect([await second.readHolder(), await second.tryAcquire()]).toEqual([undefined, true]);
  expect([await late.tryAcquire(), await late.isHeld(), await second.isHeld()]).toEqual([false, false, true]);
  await second.release();
});

it('rejects writes and reports the loss when the lease file is deleted', async () => {
  const directory = await createTempDir();
  const { backend, lease, close } = await openStorage(directory, { ttlSeconds: 1 });
  let resolveLost = () => {};
  const lost = new Promise<void>((resolve) => {
    resolveLost = resolve;
  });
  await lease.acquire({ ...callbacks, onLost: resolveLost });
  await rm(join(directory, 'lease-1'));
  await expect(backend.write('a', 'late')).rejects.toThrow('another process has become the leader');
  const next = await openStorage(directory);
  await next.lease.acquire(callbacks);
  await lost;
  await next.backend.write('a', 'ours');
  await close();
  expect(String(await next.backend.read('a'))).toBe('ours');
  await next.close();
});

it('names the path in a disk error', async () => {
  const directory = await createTempDir();
  const backend = createFilesystemBackend(directory, () => true);
  await writeFile(join(directory, 'active'), 'in the way');
  const failedWrite = backend.write('active/a', 'target');
  await expect(failedWrite).rejects.toBeInstanceOf(StorageError);
  await expect(failedWrite).rejects.toThrow(/cannot be written: .+ \(active\/a, E\w+\)\.$/);
  const { lease } = await openStorage(join(directory, 'active'));
  await expect(lease.acquire(callbacks)).rejects.toThrow(`(${directory}/active, E`);
});

it('ignores unrelated files in the data directory', async () => {
  const directory = await createTempDir();
  for (const subdirectory of ['', 'active', 'archive', 'sealed'])
    await mkdir(join(directory, subdirectory, '@eaDir', 'MO-AAAAAA.json'), { recursive: true });
  for (const name of ['active/notes.txt', 'archive/copy of MO-AAAAAA.json~'])
    await writeFile(join(directory, name), '{}');
  const { backend, lease, close } = await openStorage(directory);
  await lease.acquire(callbacks);
  const store = await openRequestStore(backend, (error) => expect.fail(error.message));
  expect([await store.listActive(), await store.listEnded(9)]).toEqual([[], []]);
  expect(await createSecretStore(backend, 'xoxb-1').listIds()).toEqual([]);
  await close();
});

it('rejects data from a newer version without changing it', async () => {
  const directory = await createTempDir();
  await writeFile(join(directory, 'version'), '9');
  const backend = createFilesystemBackend(directory, () => true);
  await expect(openRequestStore(backend)).rejects.toThrow(
    `The data in ${directory} was written by a newer version`,
  );
  expect(await readdir(directory)).toEqual(['version']);
});

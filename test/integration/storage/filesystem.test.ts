import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { StorageError } from '../../../src/ports/errors.ts';
import { createSecretStore } from '../../../src/secrets/secret-store.ts';
import {
  createFilesystemBackend,
  createFilesystemLeaseStore,
} from '../../../src/storage/backends/filesystem.ts';
import { openRequestStore } from '../../../src/storage/request-store.ts';
import { openStorage } from '../../../src/storage/storage.ts';
import { createTempDir } from '../../support/temp-directory.ts';
import { describeStorageContract } from './backend-contract.ts';

describeStorageContract('a folder', async () => join(await createTempDir(), 'deep', 'data'));

const news = { onWaiting: () => undefined, onLost: () => undefined };

it('is for this user only, and holds nothing that a crash left half-written', async () => {
  const folder = join(await createTempDir(), 'data');
  const before = await openStorage(folder);
  await before.lease.acquire(news);
  await before.backend.write('active/a', 'whole');
  await before.close();
  await writeFile(join(folder, 'unfinished', 'b'), 'half');
  const { lease, close } = await openStorage(folder);
  await lease.acquire(news);
  expect((await stat(folder)).mode & 0o777).toBe(0o700);
  expect((await stat(join(folder, 'active/a'))).mode & 0o777).toBe(0o600);
  await close();
  expect(await readdir(folder, { recursive: true })).toEqual(['active', 'lease-2', 'active/a']);
});

it('the program that locks the lease gets none of our secrets', async () => {
  const folder = await createTempDir();
  await writeFile(join(folder, 'flock'), `#!/bin/sh\nenv > ${folder}/seen\nexec /usr/bin/flock "$@"`, {
    mode: 0o700,
  });
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`);
  vi.stubEnv('SLACK_BOT_TOKEN', 'xoxb-hidden');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { lease, close } = await openStorage(folder);
  await lease.acquire(news);
  // The name of the machine is there only if the lock works.
  expect(JSON.parse(await readFile(join(folder, 'lease-1'), 'utf8')).machine).not.toBe('');
  expect(await readFile(join(folder, 'seen'), 'utf8').catch(() => '')).not.toContain('hidden');
  await close();
});

it('a process of another machine has the lease until it runs out', async () => {
  const folder = await createTempDir();
  const holder = { holder: 'x', machine: 'another', mark: '', renewal: '1' };
  await writeFile(join(folder, 'lease-7'), JSON.stringify(holder));
  const begun = performance.now();
  const { lease, close } = await openStorage(folder, { seconds: 1 });
  await lease.acquire(news);
  expect(performance.now() - begun).toBeGreaterThan(990);
  await close();
});

it('who saw it free, and was held up while others came and went, does not get the lease', async () => {
  const folder = await createTempDir();
  const [late, first, second] = [
    createFilesystemLeaseStore(folder, ''),
    createFilesystemLeaseStore(folder, ''),
    createFilesystemLeaseStore(folder, ''),
  ];
  for (const lease of [late, first]) expect(await lease.readHolder()).toBeUndefined();
  expect(await first.tryAcquire()).toBe(true);
  await first.release();
  expect([await second.readHolder(), await second.tryAcquire()]).toEqual([undefined, true]);
  expect([await late.tryAcquire(), await late.isHeld(), await second.isHeld()]).toEqual([false, false, true]);
  await second.release();
});

it('whose lease was removed by hand writes no more, and ends', async () => {
  const folder = await createTempDir();
  const { backend: files, lease, close } = await openStorage(folder, { seconds: 1 });
  let lose = () => {};
  const lost = new Promise<void>((resolve) => {
    lose = resolve;
  });
  await lease.acquire({ ...news, onLost: lose });
  await rm(join(folder, 'lease-1'));
  await expect(files.write('a', 'late')).rejects.toThrow('another one works on them');
  const next = await openStorage(folder);
  await next.lease.acquire(news);
  await lost;
  await next.backend.write('a', 'ours');
  await close();
  expect(String(await next.backend.read('a'))).toBe('ours');
  await next.close();
});

it('what is refused names its file', async () => {
  const folder = await createTempDir();
  const files = createFilesystemBackend(folder, () => true);
  await writeFile(join(folder, 'active'), 'in the way');
  const refused = files.write('active/a', 'target');
  await expect(refused).rejects.toBeInstanceOf(StorageError);
  await expect(refused).rejects.toThrow(/cannot be written: .+ \(active\/a, E\w+\)\.$/);
  const { lease } = await openStorage(join(folder, 'active'));
  await expect(lease.acquire(news)).rejects.toThrow(`(${folder}/active, E`);
});

it('what others keep among the data is passed over', async () => {
  const folder = await createTempDir();
  for (const room of ['', 'active', 'archive', 'sealed'])
    await mkdir(join(folder, room, '@eaDir', 'MO-AAAAAA.json'), { recursive: true });
  for (const name of ['active/notes.txt', 'archive/copy of MO-AAAAAA.json~'])
    await writeFile(join(folder, name), '{}');
  const { backend: files, lease, close } = await openStorage(folder);
  await lease.acquire(news);
  const store = await openRequestStore(files, (damage) => expect.fail(damage.message));
  expect([await store.listActive(), await store.listEnded(9)]).toEqual([[], []]);
  expect(await createSecretStore(files, 'xoxb-1').listIds()).toEqual([]);
  await close();
});

it('data of another version are refused, and stay as they are', async () => {
  const folder = await createTempDir();
  await writeFile(join(folder, 'version'), '9');
  const files = createFilesystemBackend(folder, () => true);
  await expect(openRequestStore(files)).rejects.toThrow(`A newer Moveout has written the data in ${folder}`);
  expect(await readdir(folder)).toEqual(['version']);
});

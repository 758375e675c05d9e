/** Data in a folder. The lease is its newest file `lease-<number>`, which its holder keeps locked: so its death is seen at once. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import * as disk from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import PQueue from 'p-queue';
import { z } from 'zod';
import { WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { StorageBackend } from '../../ports/storage.ts';
import { createLease, type LeaseOptions, type LeaseStore } from '../lease.ts';
import { createLeaseNotHeldError, withWriteVerification } from './backend.ts';
import { ignoreErrorCode, wrapDiskErrors } from './filesystem-errors.ts';

export function openFilesystemStorage(folder: string, spec: LeaseOptions) {
  const record = createFilesystemLeaseStore(folder, spec.mark);
  const lease = createLease(record, spec);
  return {
    backend: withWriteVerification(createFilesystemBackend(folder, record.isHeld)),
    lease,
    close: lease.release,
  };
}

/** Files are written in this folder, then moved. A new holder of the lease deletes it, so late writes of the last one fail. */
const STAGING_DIRECTORY = 'unfinished';

/** Nothing changes unless `isOurs`. */
export function createFilesystemBackend(
  folder: string,
  isOurs: () => boolean | Promise<boolean>,
): StorageBackend {
  const changes = new PQueue({ concurrency: 1 });
  const at = (path: string) => join(folder, path);
  const unfinished = join(folder, STAGING_DIRECTORY, randomUUID());
  const requireOurs = async () => {
    if (!(await isOurs())) throw createLeaseNotHeldError();
  };
  return {
    location: resolve(folder),
    read: (path) => wrapDiskErrors(path, 'read', () => ignoreErrorCode('ENOENT', disk.readFile(at(path)))),
    write: (path, content) =>
      changes.add(async () => {
        await wrapDiskErrors(path, 'written', async () => {
          for (const file of [unfinished, at(path)]) await ensurePrivateDirectory(dirname(file));
          await disk.writeFile(unfinished, content, { mode: 0o600, flush: true });
          await requireOurs();
        });
        await wrapDiskErrors(path, 'written', async () => {
          await disk.rename(unfinished, at(path));
          await syncDirectory(dirname(at(path)));
        }).catch((fault: unknown) => {
          throw new WriteOutcomeUnknownError(fault);
        });
      }),
    remove: (path) =>
      changes.add(() =>
        wrapDiskErrors(path, 'written', async () => {
          await requireOurs();
          await disk.rm(at(path), { force: true });
          await ignoreErrorCode('ENOENT', syncDirectory(dirname(at(path))));
        }),
      ),
    list: (path) =>
      wrapDiskErrors(path, 'read', async () => {
        const entries =
          (await ignoreErrorCode('ENOENT', disk.readdir(at(path), { withFileTypes: true }))) ?? [];
        return entries.flatMap((entry) => (entry.isFile() ? [entry.name] : [])).sort();
      }),
  };
}

async function ensurePrivateDirectory(path: string): Promise<void> {
  const made = await disk.mkdir(path, { recursive: true, mode: 0o700 });
  if (made !== undefined) await syncDirectory(dirname(path));
}

async function syncDirectory(path: string): Promise<void> {
  await using folder = await disk.open(path, 'r');
  await folder.sync();
}

const RELEASED_LEASE = 'free';
const leaseFileSchema = z.object({ holder: z.string(), machine: z.string(), mark: z.string() });

export function createFilesystemLeaseStore(
  folder: string,
  mark: string,
): LeaseStore & { isHeld(): Promise<boolean> } {
  const me = randomUUID();
  const pathOf = (number: number) => join(folder, `lease-${number}`);
  let seen = 0;
  let own: { readonly file: disk.FileHandle; readonly machine: string } | undefined;

  async function newest() {
    const number = Math.max(0, ...(await listLeaseNumbers(folder)));
    const text =
      number === 0 ? RELEASED_LEASE : await ignoreErrorCode('ENOENT', disk.readFile(pathOf(number), 'utf8'));
    return { number, text, written: parseLeaseFile(text) };
  }
  const isOurs = async () => (await newest()).written?.holder === me;

  async function holder() {
    await ensurePrivateDirectory(folder);
    const { number, text, written } = await newest();
    seen = number;
    const isHere = written?.machine === (await readMachineId(folder));
    const isDead = isHere && (await canLock(pathOf(number)));
    return text === RELEASED_LEASE || isDead
      ? undefined
      : { renewal: `${number} ${text}`, mark: written?.mark };
  }

  async function take(): Promise<boolean> {
    const path = pathOf(seen + 1);
    const file = await ignoreErrorCode('EEXIST', disk.open(path, 'wx', 0o600));
    if (file === undefined) return false;
    // Without a lock nobody can see that this process has died. With no `machine`, others wait until the lease expires.
    own = { file, machine: (await tryLock(file)) ? await readMachineId(folder) : '' };
    await write();
    // Another process may have taken the lease since `seen` was read.
    if (!(await isOurs())) {
      await file.close();
      await disk.rm(path, { force: true });
      return false;
    }
    const older = (await listLeaseNumbers(folder)).filter((number) => number <= seen);
    for (const number of older) await disk.rm(pathOf(number), { force: true });
    await disk.rm(join(folder, STAGING_DIRECTORY), { recursive: true, force: true });
    return true;
  }

  /** The text always has the same length, so a renewal also works on a full disk. */
  async function write(): Promise<void> {
    const text = JSON.stringify({ holder: me, machine: own?.machine, mark, renewal: randomUUID() });
    await own?.file.write(text, 0);
  }

  return {
    isHeld: isOurs,
    // Both run only at the start. Their faults go to the log, which may show the whole path of the folder.
    readHolder: () => wrapDiskErrors(resolve(folder), 'written', holder),
    tryAcquire: () => wrapDiskErrors(resolve(folder), 'written', take),
    async renew() {
      if (!(await isOurs())) return false;
      await write();
      return true;
    },
    async release() {
      const file = own?.file;
      own = undefined;
      await file?.truncate();
      await file?.write(RELEASED_LEASE, 0);
      await file?.close();
    },
  };
}

async function listLeaseNumbers(folder: string): Promise<number[]> {
  const names = (await ignoreErrorCode('ENOENT', disk.readdir(folder))) ?? [];
  return names.flatMap((name) => (/^lease-\d+$/.test(name) ? [Number(name.slice('lease-'.length))] : []));
}

/** Undefined while it is being written. */
function parseLeaseFile(text = ''): z.infer<typeof leaseFileSchema> | undefined {
  try {
    return leaseFileSchema.safeParse(JSON.parse(text)).data;
  } catch {
    // Another process is still writing the file.
    return undefined;
  }
}

/** The same for all processes that see each other's locks in the folder; containers share it. */
async function readMachineId(folder: string): Promise<string> {
  // Without a boot ID, a random one makes every other process count as another machine, which is safe.
  const boot = await disk.readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(randomUUID);
  return `${boot.trim()} ${(await disk.stat(folder)).dev}`;
}

/** Locks a file until it is closed, also by the death of this process. False when another one has it, or without the program `flock`. */
async function tryLock(file: disk.FileHandle): Promise<boolean> {
  const flock = spawn('flock', ['-n', '3'], {
    // Do not pass on our environment: it holds secrets.
    env: {},
    stdio: ['ignore', 'ignore', 'ignore', file.fd],
  });
  // If `flock` cannot be started, the lease expires by time instead.
  const [code] = await once(flock, 'exit').catch(() => []);
  return code === 0;
}

async function canLock(path: string): Promise<boolean> {
  await using file = await ignoreErrorCode('ENOENT', disk.open(path, 'r+'));
  return file !== undefined && (await tryLock(file));
}

/** The leader lease of the filesystem backend. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import * as fs from 'node:fs/promises';
import { join, resolve } from 'node:path';
import * as z from 'zod';
import type { LeaseOptions, LeaseStore } from '../lease.ts';
import { ensurePrivateDirectory, STAGING_DIRECTORY } from './filesystem-directories.ts';
import { ignoreErrorCode, wrapDiskErrors } from './filesystem-errors.ts';

const RELEASED_LEASE = 'free';
const leaseFileSchema = z.object({ holder: z.string(), machine: z.string(), mark: z.string() });

/**
 * Creates a lease store in a directory.
 *
 * The lease is the file `lease-<generation>` with the highest number, and acquiring it means creating the
 * next one exclusively. The holder keeps its file locked, so a standby on the same machine detects a crash
 * immediately.
 *
 * @param mark See {@link LeaseOptions.mark}.
 */
export function createFilesystemLeaseStore(
  directory: string,
  mark: string,
): LeaseStore & { isHeld(): Promise<boolean> } {
  const holderId = randomUUID();
  const getLeasePath = (generation: number) => join(directory, `lease-${generation}`);
  let lastReadGeneration = 0;
  let ownLease: { readonly file: fs.FileHandle; readonly machine: string } | undefined;

  /** Reads the lease file with the highest generation. If there is none, the lease counts as released. */
  async function readNewest() {
    const generation = Math.max(0, ...(await listLeaseGenerations(directory)));
    const text =
      generation === 0
        ? RELEASED_LEASE
        : await ignoreErrorCode('ENOENT', fs.readFile(getLeasePath(generation), 'utf8'));
    return { generation, text, record: parseLeaseFile(text) };
  }
  const isHeld = async () => (await readNewest()).record?.holder === holderId;

  async function readHolder() {
    await ensurePrivateDirectory(directory);
    const { generation, text, record } = await readNewest();
    lastReadGeneration = generation;

    // On the holder's own machine, a file that can be locked proves that the holder has died.
    const isSameMachine = record?.machine === (await readMachineId(directory));
    const isDead = isSameMachine && (await canLock(getLeasePath(generation)));
    if (text === RELEASED_LEASE || isDead) return undefined;

    return { renewal: `${generation} ${text}`, mark: record?.mark };
  }

  async function tryAcquire(): Promise<boolean> {
    // Only one process can create the next generation's file.
    const path = getLeasePath(lastReadGeneration + 1);
    const file = await ignoreErrorCode('EEXIST', fs.open(path, 'wx', 0o600));
    if (file === undefined) return false;

    // Without a lock, a crash cannot be detected. An empty `machine` makes standbys wait for the lease to expire.
    const isLocked = await tryLock(file);
    ownLease = { file, machine: isLocked ? await readMachineId(directory) : '' };
    await writeOwnLease();

    // Another process may have acquired a later generation since `readHolder` ran.
    if (!(await isHeld())) {
      await file.close();
      await fs.rm(path, { force: true });
      return false;
    }

    // Without the staging directory, a write that an earlier leader has begun cannot finish.
    const olderGenerations = (await listLeaseGenerations(directory)).filter(
      (generation) => generation <= lastReadGeneration,
    );
    for (const generation of olderGenerations) await fs.rm(getLeasePath(generation), { force: true });
    await fs.rm(join(directory, STAGING_DIRECTORY), { recursive: true, force: true });
    return true;
  }

  /** The text always has the same length, so a renewal also works on a full disk. */
  async function writeOwnLease(): Promise<void> {
    const text = JSON.stringify({
      holder: holderId,
      machine: ownLease?.machine,
      mark,
      renewal: randomUUID(),
    });
    await ownLease?.file.write(text, 0);
  }

  return {
    isHeld,
    // These two run only at startup. Their errors go to the log, so they may contain the absolute path.
    readHolder: () => wrapDiskErrors(resolve(directory), 'written', readHolder),
    tryAcquire: () => wrapDiskErrors(resolve(directory), 'written', tryAcquire),
    async renew() {
      if (!(await isHeld())) return false;
      await writeOwnLease();
      return true;
    },
    async release() {
      const file = ownLease?.file;
      ownLease = undefined;
      await file?.truncate();
      await file?.write(RELEASED_LEASE, 0);
      await file?.close();
    },
  };
}

async function listLeaseGenerations(directory: string): Promise<number[]> {
  const names = (await ignoreErrorCode('ENOENT', fs.readdir(directory))) ?? [];
  return names.filter((name) => /^lease-\d+$/.test(name)).map((name) => Number(name.slice('lease-'.length)));
}

/** Returns undefined if the file is missing, released or only partly written. */
function parseLeaseFile(text = ''): z.infer<typeof leaseFileSchema> | undefined {
  try {
    return leaseFileSchema.safeParse(JSON.parse(text)).data;
  } catch {
    // Another process is still writing the file.
    return undefined;
  }
}

/** Returns an ID shared by all processes that see each other's locks in the directory, even across containers. */
async function readMachineId(directory: string): Promise<string> {
  // Without a boot ID, a random one makes every other process count as another machine, which is safe.
  const bootId = await fs.readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(randomUUID);
  return `${bootId.trim()} ${(await fs.stat(directory)).dev}`;
}

/**
 * Locks a file until it is closed or this process dies. Returns false if it is already locked or `flock` is
 * missing.
 */
async function tryLock(file: fs.FileHandle): Promise<boolean> {
  // The child gets the file as its descriptor 3. The lock belongs to the open file, so it outlasts the child.
  const flock = spawn('flock', ['-n', '3'], {
    // Moveout's environment holds secrets, so it is not passed on.
    env: {},
    stdio: ['ignore', 'ignore', 'ignore', file.fd],
  });

  // If `flock` cannot be started, the lease expires by time instead.
  const [code] = await once(flock, 'exit').catch(() => []);
  return code === 0;
}

async function canLock(path: string): Promise<boolean> {
  await using file = await ignoreErrorCode('ENOENT', fs.open(path, 'r+'));
  return file !== undefined && (await tryLock(file));
}

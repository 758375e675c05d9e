/** Keeps a running leader from going back in time when the storage loses writes, as a database can in a failover. */
import type PQueue from 'p-queue';
import { ignoreOperationalError } from '../ports/errors.ts';

interface EventFile {
  readonly id: string;
  readonly events: readonly unknown[];
}

interface LossGuardOptions<T> {
  /** Serializes every write of these files. */
  readonly writeQueue: PQueue;
  read(id: string): Promise<T | undefined>;
  write(file: T): Promise<void>;
  /** Called once for each loss, before the first attempt to write the events back. */
  readonly onLostEvents: ((id: string) => void) | undefined;
}

/** Remembers the newest copy of each file, and prefers it to a stored one with fewer events. A missing file stays missing. */
interface LossGuard<T> {
  /** Returns the newest copy of a file that has just been read. If that is another one, a repair is queued. */
  recover(stored: T): T;
  /** Reads a file, and writes back any events that it has lost. Call it only inside the write queue. */
  readAndRepair(id: string): Promise<T | undefined>;
  /** The file becomes the newest copy only once it is written. Call it only inside the write queue. */
  write(file: T): Promise<void>;
  forget(id: string): void;
}

export function createLossGuard<T extends EventFile>(options: LossGuardOptions<T>): LossGuard<T> {
  const newestFiles = new Map<string, T>();
  // A read-only database shows the same loss at every read, which must fill neither the queue nor the log.
  const queuedIds = new Set<string>();
  const reportedIds = new Set<string>();

  function keepNewest(stored: T): T {
    const newest = newestFiles.get(stored.id);
    if (newest !== undefined && stored.events.length < newest.events.length) return newest;

    newestFiles.set(stored.id, stored);
    return stored;
  }

  function recover(stored: T): T {
    const newest = keepNewest(stored);
    if (newest !== stored) enqueueRepair(stored.id);
    return newest;
  }

  /** A read that overlaps a write also looks older, so the repair compares again inside the queue. */
  function enqueueRepair(id: string): void {
    if (queuedIds.has(id)) return;
    queuedIds.add(id);

    // The caller may itself run in the queue, so it cannot wait. After a storage error, the next read tries again.
    const repair = () => readAndRepair(id).finally(() => queuedIds.delete(id));
    void options.writeQueue.add(repair).catch(ignoreOperationalError);
  }

  async function readAndRepair(id: string): Promise<T | undefined> {
    const stored = await options.read(id);
    if (stored === undefined) return undefined;

    const newest = keepNewest(stored);
    if (newest !== stored) {
      if (!reportedIds.has(id)) options.onLostEvents?.(id);
      reportedIds.add(id);
      await write(newest);
    }
    reportedIds.delete(id);
    return newest;
  }

  async function write(file: T): Promise<void> {
    await options.write(file);
    newestFiles.set(file.id, file);
  }

  return { recover, readAndRepair, write, forget: (id) => newestFiles.delete(id) };
}

/** Who may work on the data: one process has the lease, the others wait until it lets go, dies or hangs. */
import { uptime } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { ignoreOperationalError, isSystemError, SetupError } from '../ports/errors.ts';
import { StorageUnavailableError } from './backends/backend.ts';

/** The share of a lease by which the clocks of two machines may drift apart. */
const CLOCK_DRIFT_MARGIN = 0.1;
const POLL_INTERVAL_MS = 500;

export interface LeaseCallbacks {
  onWaiting(why: string): void;
  onLost(): void;
}

export interface LeaseStore {
  /** Undefined when nobody has it, or who has it is dead. */
  readHolder(): Promise<LeaseHolder | undefined>;
  /** Takes it from the holder that was read last. False when another process was faster. */
  tryAcquire(): Promise<boolean>;
  renew(): Promise<boolean>;
  release(): Promise<void>;
}

interface LeaseHolder {
  /** Changes with each renewal. */
  readonly renewal: string;
  /** The {@link LeaseOptions.mark} of the holder; undefined when it cannot be read. */
  readonly mark: string | undefined;
}

export interface LeaseOptions {
  /** Derived from the key or the bot token. All processes that wait for the same lease must have the same. */
  readonly mark: string;
  /** A lease that is not renewed for so long is free. */
  readonly ttlSeconds: number;
}

export function createLease(record: LeaseStore, { mark, ttlSeconds: seconds }: LeaseOptions) {
  const stopped = new AbortController();
  const { signal } = stopped;
  // By the uptime, which also counts while the machine sleeps.
  let renewedAt = Number.NEGATIVE_INFINITY;
  let seen: LeaseHolder | undefined;
  let seenAt = 0;

  /** Tries once to take the lease. Returns the reason if that fails. Does not compare the clocks of two machines. */
  async function attempt(): Promise<string | undefined> {
    const begun = uptime();
    const holder = await record.readHolder();
    if (holder?.renewal !== seen?.renewal) {
      const isAtWork = seen !== undefined && holder?.mark !== undefined;
      if (isAtWork && holder.mark !== mark)
        throw new SetupError(
          'Another Moveout works on these data with another bot token or key. All need the same.',
        );
      seenAt = uptime();
    }
    seen = holder;
    const isFree = holder === undefined || begun - seenAt >= seconds;
    if (!isFree || !(await record.tryAcquire())) return 'Another process works on these data.';
    renewedAt = begun;
    return undefined;
  }

  async function acquire(news: LeaseCallbacks): Promise<void> {
    for (let said = ''; ; await pause(POLL_INTERVAL_MS, undefined, { signal })) {
      const why = await attempt().catch((error: unknown) => {
        if (!(error instanceof StorageUnavailableError)) throw error;
        // The holder could not renew the lease either, so the time until it expires starts again.
        seen = undefined;
        return error.message;
      });
      if (why === undefined) return void keep(news);
      if (why !== said) news.onWaiting(why);
      said = why;
    }
  }

  async function keep({ onLost: lost }: LeaseCallbacks): Promise<void> {
    for (;;) {
      // The pause rejects only when it is aborted, which the next line handles.
      await pause(seconds * 250, undefined, { ref: false, signal }).catch(() => undefined);
      if (signal.aborted) return;
      const begun = uptime();
      // If the store does not answer, this process tries again: perhaps nobody else can take the lease either.
      const isRenewed = await record
        .renew()
        .catch((error: unknown) => (isSystemError(error) ? undefined : ignoreOperationalError(error)));
      if (isRenewed) renewedAt = begun;
      // A lease that this process has released meanwhile does not count as lost.
      if (isRenewed !== false || signal.aborted) continue;
      stopped.abort();
      return lost();
    }
  }

  return {
    acquire,
    /** Whether nobody else can have it now. */
    isHeld: () => !signal.aborted && uptime() - renewedAt < seconds * (1 - CLOCK_DRIFT_MARGIN),
    /** Also ends a wait. Safe to repeat. */
    async release() {
      stopped.abort();
      if (renewedAt > Number.NEGATIVE_INFINITY) await record.release();
    },
  };
}

/** Logs internal errors, and remembers them for the health check and the cards. */
import { describeError, OperationalError } from './errors.ts';
import type { Lane } from './loop.ts';
import { RequestNotBuiltError } from './ocp-port.ts';
import type { Clock, Jobs, Log, LogFields } from './ports/runtime.ts';

/** Twice the longest backoff of the scheduler, so that an error that persists is always recent. */
const RECENT_MS = 2 * 60_000;
/** An error that has not occurred for this long is logged like a new one. */
const FORGET_MS = 10 * 60_000;

/** The internal errors of this process. */
export interface InternalErrors {
  /**
   * Logs an error that the caller does not rethrow: an internal error with its stack, an operational one as a warning.
   * Of its repetitions, only the 2nd, 4th, 8th and so on are logged.
   */
  report(operation: string, error: unknown, fields?: LogFields): void;
  /** Runs one reconciliation of a request, and reports and rethrows its error. */
  track<T>(lane: Lane, requestId: string, reconcile: () => Promise<T>): Promise<T>;
  /** Whether the latest attempt to reconcile the request ended with an internal error. */
  isBlocking(requestId: string): boolean;
  /** Whether any internal error occurred in the last two minutes. */
  isRecent(): boolean;
}

interface Dependencies {
  readonly log: Log;
  readonly steady: Clock;
  readonly jobs: Pick<Jobs, 'publish'>;
}

/** Creates the {@link InternalErrors} of a process. They are kept in memory only. */
export function createInternalErrors({ log, steady, jobs }: Dependencies): InternalErrors {
  const occurrences = new Map<string, { readonly times: number; readonly lastMs: number }>();
  const blockedLanes = new Map<string, Set<Lane>>();
  let lastInternalMs = Number.NEGATIVE_INFINITY;

  function countOccurrence(key: string, nowMs: number): number {
    for (const [other, { lastMs }] of occurrences) if (nowMs - lastMs > FORGET_MS) occurrences.delete(other);
    const times = (occurrences.get(key)?.times ?? 0) + 1;
    occurrences.set(key, { times, lastMs: nowMs });
    return times;
  }

  function report(operation: string, error: unknown, fields: LogFields = {}): void {
    const nowMs = steady.now().getTime();
    const isInternal = !(error instanceof OperationalError) || error instanceof RequestNotBuiltError;
    if (isInternal) lastInternalMs = nowMs;
    const { stack, ...details } = describeError(error);
    // Two bugs can have the same code, so the place that threw tells them apart.
    const topFrame = isInternal ? /^\s+at .*/m.exec(stack)?.[0] : undefined;
    const times = countOccurrence([operation, fields.request, details.code, topFrame].join(), nowMs);
    if (!Number.isInteger(Math.log2(times))) return;
    if (isInternal) log.error('internal error', { operation, ...fields, ...details, times, stack });
    else log.warn(`${operation} failed`, { ...fields, ...details, times });
  }

  function setBlocked(requestId: string, lane: Lane, isBlocked: boolean): void {
    const lanes = blockedLanes.get(requestId) ?? new Set();
    // The publisher cannot show its own error on the card. It posts an alert instead.
    if (lane === 'publish' || lanes.has(lane) === isBlocked) return;
    if (isBlocked) lanes.add(lane);
    else lanes.delete(lane);
    if (lanes.size > 0) blockedLanes.set(requestId, lanes);
    else blockedLanes.delete(requestId);
    jobs.publish(requestId);
  }

  return {
    report,
    async track(lane, requestId, reconcile) {
      try {
        const result = await reconcile();
        setBlocked(requestId, lane, false);
        return result;
      } catch (error) {
        report(lane, error, { request: requestId });
        setBlocked(requestId, lane, !(error instanceof OperationalError));
        throw error;
      }
    },
    isBlocking: (requestId) => blockedLanes.has(requestId),
    isRecent: () => steady.now().getTime() - lastInternalMs < RECENT_MS,
  };
}

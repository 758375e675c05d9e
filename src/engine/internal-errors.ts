/** Logs internal errors, and remembers them for the health check and the cards. */
import { describeError, OperationalError } from '../ports/errors.ts';
import { RequestNotBuiltError } from '../ports/ocp-client.ts';
import type { Clock, ErrorReporter, LogFields, Logger, SchedulerPort } from '../ports/runtime.ts';
import type { QueueName } from './scheduler.ts';

/** Well above the longest backoff of the scheduler, so that an error that persists is always recent. */
const RECENT_WINDOW_MS = 2 * 60_000;
/** An error that has not occurred for this long is logged like a new one. */
const DEDUPLICATION_WINDOW_MS = 10 * 60_000;

export interface InternalErrors extends ErrorReporter {
  /** Runs one reconciliation of a request, and reports and rethrows its error. */
  track<T>(queueName: QueueName, requestId: string, reconcile: () => Promise<T>): Promise<T>;
  /** Whether the latest reconciliation of the request ended with an internal error. */
  isBlocking(requestId: string): boolean;
  /** Whether any internal error occurred in the last two minutes. */
  isRecent(): boolean;
}

interface InternalErrorsOptions {
  readonly log: Logger;
  readonly monotonicClock: Clock;
  readonly scheduler: Pick<SchedulerPort, 'enqueuePublish'>;
}

/** Creates the {@link InternalErrors} of a process. They are kept in memory only. */
export function createInternalErrors({
  log,
  monotonicClock,
  scheduler,
}: InternalErrorsOptions): InternalErrors {
  /** How often each distinct error has occurred, and when it last did on the monotonic clock. */
  const occurrences = new Map<string, { readonly times: number; readonly lastMs: number }>();
  /** The queues whose latest run ended with an internal error, by request ID. */
  const failingQueues = new Map<string, Set<QueueName>>();
  /** When the latest internal error occurred, on the monotonic clock. */
  let lastInternalMs = Number.NEGATIVE_INFINITY;

  /** Counts an error, and returns how often it has occurred. Errors that have stopped occurring are forgotten. */
  function countOccurrence(key: string, monotonicMs: number): number {
    for (const [otherKey, { lastMs }] of occurrences) {
      if (monotonicMs - lastMs > DEDUPLICATION_WINDOW_MS) occurrences.delete(otherKey);
    }

    const times = (occurrences.get(key)?.times ?? 0) + 1;
    occurrences.set(key, { times, lastMs: monotonicMs });
    return times;
  }

  /** Logs a bug as an error, and an operational error, such as an OCP's outage, as a warning. */
  function report(operation: string, error: unknown, fields: LogFields = {}): void {
    const monotonicMs = monotonicClock.now().getTime();

    // Anything but an operational error is a bug. A call that Moveout could not even build is an operational error,
    // but its cause lies in this process and not in OCP, so it too is logged with its stack and fails the health check.
    const isInternal = !(error instanceof OperationalError) || error instanceof RequestNotBuiltError;
    if (isInternal) lastInternalMs = monotonicMs;

    // Repetitions of an error are recognized by the operation, the request and the code. Two bugs can have the same
    // code, so the place that threw tells them apart.
    const { stack, ...details } = describeError(error);
    const topFrame = isInternal ? /^\s+at .*/m.exec(stack)?.[0] : undefined;
    const errorKey = [operation, fields.request, details.code, topFrame].join();

    // An error that recurs with every retry must not flood the log. Only occurrences 1, 2, 4, 8 and so on are logged.
    const times = countOccurrence(errorKey, monotonicMs);
    const isPowerOfTwo = Number.isInteger(Math.log2(times));
    if (!isPowerOfTwo) return;

    if (isInternal) log.error('internal error', { operation, ...fields, ...details, times, stack });
    else log.warn(`${operation} failed`, { ...fields, ...details, times });
  }

  /** Notes whether a queue's latest run ended with an internal error, and has the card show any change. */
  function setFailing(requestId: string, queueName: QueueName, isFailing: boolean): void {
    // The publisher cannot show its own error on the card. It posts an alert instead.
    if (queueName === 'publish') return;

    const queues = failingQueues.get(requestId) ?? new Set();
    const wasFailing = queues.has(queueName);
    if (isFailing === wasFailing) return;

    if (isFailing) queues.add(queueName);
    else queues.delete(queueName);

    if (queues.size > 0) failingQueues.set(requestId, queues);
    else failingQueues.delete(requestId);

    scheduler.enqueuePublish(requestId);
  }

  return {
    report,
    async track(queueName, requestId, reconcile) {
      try {
        const result = await reconcile();
        setFailing(requestId, queueName, false);
        return result;
      } catch (error) {
        report(queueName, error, { request: requestId });

        // An operational error, such as an outage of the storage, is no bug, so the card must not report it as one. A
        // `RequestNotBuiltError` is left off the card too. It is also an OCP call that was not sent, which a migration
        // shows as a delay, with the error's own explanation.
        setFailing(requestId, queueName, !(error instanceof OperationalError));
        throw error;
      }
    },
    isBlocking: (requestId) => failingQueues.has(requestId),
    isRecent: () => monotonicClock.now().getTime() - lastInternalMs < RECENT_WINDOW_MS,
  };
}

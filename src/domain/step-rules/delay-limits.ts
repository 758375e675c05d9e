/** The time limits for a migration that cannot take its next step. */

import type { Failure } from '../failure/failure.ts';
import { hasUnmanagedCluster } from '../migration/migration.ts';
import { getOcpName } from '../request/request.ts';
import type { MigrationMemory } from './memory.ts';
import type { StepContext } from './step-context.ts';

const MAX_BACKOFF_MS = 5 * 60_000;

/**
 * Whether a migration has been held up for long enough to stall. An unmanaged cluster is not monitored, so it has less
 * time.
 *
 * @param since When the delay began, on the monotonic clock; `undefined` if there is none.
 */
export function hasDelayLasted(context: StepContext, since = context.memory.delay?.since): boolean {
  const { migration, timeouts, monotonicMs } = context;
  const limitMs = hasUnmanagedCluster(migration) ? timeouts.unmanagedStallAfterMs : timeouts.stallAfterMs;
  return since !== undefined && isOverdue(context, monotonicMs - since, limitMs);
}

/**
 * Whether a wait has reached its limit.
 *
 * @param waitedMs How long this process has waited.
 */
export function isOverdue({ memory, timeouts }: StepContext, waitedMs: number, limitMs: number): boolean {
  const { waitBeforeRestartMs = 0, surprises = [] } = memory;

  // The wait before a restart counts too, but only once this process has waited for a minute itself and has no
  // observation left to confirm. Otherwise one bad read after the restart would stall the migration.
  const countsEarlierWait = waitedMs >= timeouts.debounceMs && surprises.length === 0;
  const totalMs = countsEarlierWait ? waitedMs + waitBeforeRestartMs : waitedMs;
  return totalMs >= limitMs;
}

/** Returns the name of the open operation's OCP, or else of the source. */
export function getResponsibleOcp({ request, migration: { operation } }: StepContext): string {
  return getOcpName(request.spec, operation.intent?.role ?? 'source');
}

/**
 * Returns the backoff after one more write that was not sent. It doubles, because each attempt stores events.
 *
 * @param retryAfterMs The wait that OCP has asked for. It applies even if it is longer than the usual maximum.
 */
export function extendBackoff(
  { memory: { backoff }, monotonicMs }: StepContext,
  failure: Failure,
  retryAfterMs = 0,
): MigrationMemory['backoff'] {
  const doubledMs = Math.min(2 * (backoff?.intervalMs ?? 0), MAX_BACKOFF_MS);
  const intervalMs = Math.max(retryAfterMs, doubledMs);
  return { failure, since: backoff?.since ?? monotonicMs, intervalMs, until: monotonicMs + intervalMs };
}

/** Says that an OCP responds, but does not show the open operation or its result yet. */
export function explainLag(context: StepContext): Failure {
  const ocp = getResponsibleOcp(context);
  const code = context.migration.operation.kind === 'sent' ? 'operation-unlisted' : 'result-unlisted';
  return { cause: { code, ocp }, ocp };
}

/** Whether a slow precheck has left the other reads too old to act on. */
export function areReadsOutdated({ readAt, timeouts, monotonicMs }: StepContext): boolean {
  return monotonicMs - readAt > timeouts.maxReadAgeMs;
}

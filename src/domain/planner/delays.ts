/** What happens while a migration cannot take its next step: it retries, backs off, and finally stalls. */

import type { Failure } from '../failure/failure.ts';
import { getFailureDescription } from '../failure/failure.ts';
import { hasUnmanagedCluster } from '../migration/migration.ts';
import { getOcpName } from '../request/request.ts';
import type { MigrationMemory } from './memory.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { store } from './plan.ts';

const MAX_BACKOFF_MS = 5 * 60_000;

/** Whether a migration has been held up for long enough to stall. An unmanaged cluster is not monitored, so it has less time. */
export function hasDelayLasted(context: PlannerContext, since = context.memory.delay?.since): boolean {
  const { migration, timeouts, monotonicMs } = context;
  const limitMs = hasUnmanagedCluster(migration) ? timeouts.unmanagedStallAfterMs : timeouts.stallAfterMs;
  return since !== undefined && isOverdue(context, monotonicMs - since, limitMs);
}

/**
 * Whether a wait has reached its limit. The time before a restart counts once this process has waited for a minute
 * itself and has nothing left to confirm, so that one bad read does not stall the migration.
 */
export function isOverdue({ memory, timeouts }: PlannerContext, waitedMs: number, limitMs: number): boolean {
  const { waitBeforeRestartMs = 0, surprises = [] } = memory;
  const countsEarlierWait = waitedMs >= timeouts.debounceMs && surprises.length === 0;
  return waitedMs + (countsEarlierWait ? waitBeforeRestartMs : 0) >= limitMs;
}

/** Notes a failure for the card, and tries again shortly. */
export function planRetry(
  { migration, memory, timeouts, monotonicMs }: PlannerContext,
  failure: Failure,
  since = monotonicMs,
): Plan {
  return {
    waitMs: migration.stallReason === undefined ? timeouts.retryDelayMs : timeouts.stalledPollMs,
    memory: { delay: { failure, since: memory.delay?.since ?? since } },
  };
}

/**
 * Handles a step that has failed for lack of a response: it is retried, and stalls if that goes on.
 *
 * @param since When the failures began, if events have been stored since.
 */
export function planOutage(context: PlannerContext, cause: Failure, since?: number): Plan {
  const { ocp = getResponsibleOcp(context), origin } = cause;
  const failure = { ...getFailureDescription(cause), ocp, ...(origin && { origin }) };
  // A single precheck can hang for longer than the limit. Counting from its failure would double the time to the stall.
  const start = since ?? context.memory.delay?.since ?? context.snapshot.startedAt;
  return hasDelayLasted(context, start) && context.migration.stallReason !== 'unreachable'
    ? store({ type: 'stalled', reason: 'unreachable', failure })
    : planRetry(context, failure, start);
}

/** Returns the name of the open operation's OCP, or else of the source. */
export function getResponsibleOcp({ request, migration: { operation } }: PlannerContext): string {
  return getOcpName(request.spec, operation.intent?.ocp ?? 'source');
}

/** Returns the backoff after one more write that was not sent. It doubles, because each attempt stores events. */
export function extendBackoff(
  { memory: { backoff }, monotonicMs }: PlannerContext,
  failure: Failure,
  retryAfterMs = 0,
): MigrationMemory['backoff'] {
  const intervalMs = Math.max(retryAfterMs, Math.min(2 * (backoff?.intervalMs ?? 0), MAX_BACKOFF_MS));
  return { failure, since: backoff?.since ?? monotonicMs, intervalMs, until: monotonicMs + intervalMs };
}

/** Waits out the backoff; `undefined` once a write may be sent again. */
export function planBackoff(context: PlannerContext): Plan | undefined {
  const { backoff } = context.memory;
  if (backoff === undefined || context.monotonicMs > backoff.until) return undefined;
  return planOutage(context, backoff.failure, backoff.since);
}

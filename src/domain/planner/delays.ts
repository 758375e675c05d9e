/** What happens while a migration cannot take its next step: it retries, backs off, and finally stalls. */

import type { Failure } from '../failure/failure.ts';
import { getFailureDescription } from '../failure/failure.ts';
import { hasUnmanagedCluster } from '../migration/migration.ts';
import { getOcpName } from '../request/request.ts';
import type { MigrationMemory } from './memory.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { store } from './plan.ts';

const MAX_BACKOFF_MS = 5 * 60_000;

/**
 * Whether a migration has been held up for long enough to stall. An unmanaged cluster is not monitored, so it has less
 * time.
 *
 * @param since When the delay began, on the monotonic clock; `undefined` if there is none.
 */
export function hasDelayLasted(context: PlannerContext, since = context.memory.delay?.since): boolean {
  const { migration, timeouts, monotonicMs } = context;
  const limitMs = hasUnmanagedCluster(migration) ? timeouts.unmanagedStallAfterMs : timeouts.stallAfterMs;
  return since !== undefined && isOverdue(context, monotonicMs - since, limitMs);
}

/**
 * Whether a wait has reached its limit.
 *
 * @param waitedMs How long this process has waited.
 */
export function isOverdue({ memory, timeouts }: PlannerContext, waitedMs: number, limitMs: number): boolean {
  const { waitBeforeRestartMs = 0, surprises = [] } = memory;

  // The wait before a restart counts too, but only once this process has waited for a minute itself and has no
  // observation left to confirm. Otherwise one bad read after the restart would stall the migration.
  const countsEarlierWait = waitedMs >= timeouts.debounceMs && surprises.length === 0;
  const totalMs = countsEarlierWait ? waitedMs + waitBeforeRestartMs : waitedMs;
  return totalMs >= limitMs;
}

/**
 * Notes a failure for the card, and tries again shortly.
 *
 * @param since When the delay began, on the monotonic clock. A delay that is already running keeps its start.
 */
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
 * @param since When the failures began, on the monotonic clock. A backoff passes this, because each of its attempts
 * stores events, which resets the delay in the memory.
 */
export function planOutage(context: PlannerContext, cause: Failure, since?: number): Plan {
  const { migration, memory, snapshot } = context;
  // The failure keeps its description, but not the fields that classify it, such as `kind`: here it only explains an
  // outage. It always names an OCP. `origin` is set if Slack or Moveout itself has failed instead, so that the message
  // does not blame that OCP.
  let failure: Failure = { ...getFailureDescription(cause), ocp: cause.ocp ?? getResponsibleOcp(context) };
  if (cause.origin !== undefined) failure = { ...failure, origin: cause.origin };

  // A delay that is already running keeps its start. A new one counts from the start of the reads, not from their
  // failure: a single precheck can hang for longer than the limit, and counting from its end would double the time
  // until the stall.
  const delayedSince = since ?? memory.delay?.since ?? snapshot.startedAt;

  // The stall is stored only once. A migration that has already stalled on an outage keeps retrying.
  if (hasDelayLasted(context, delayedSince) && migration.stallReason !== 'unreachable') {
    return store({ type: 'stalled', reason: 'unreachable', failure });
  }
  return planRetry(context, failure, delayedSince);
}

/** Returns the name of the open operation's OCP, or else of the source. */
export function getResponsibleOcp({ request, migration: { operation } }: PlannerContext): string {
  return getOcpName(request.spec, operation.intent?.ocp ?? 'source');
}

/**
 * Returns the backoff after one more write that was not sent. It doubles, because each attempt stores events.
 *
 * @param retryAfterMs The wait that OCP has asked for. It applies even if it is longer than the usual maximum.
 */
export function extendBackoff(
  { memory: { backoff }, monotonicMs }: PlannerContext,
  failure: Failure,
  retryAfterMs = 0,
): MigrationMemory['backoff'] {
  const doubledMs = Math.min(2 * (backoff?.intervalMs ?? 0), MAX_BACKOFF_MS);
  const intervalMs = Math.max(retryAfterMs, doubledMs);
  return { failure, since: backoff?.since ?? monotonicMs, intervalMs, until: monotonicMs + intervalMs };
}

/** Waits out the backoff; `undefined` once a write may be sent again. */
export function planBackoff(context: PlannerContext): Plan | undefined {
  const { backoff } = context.memory;
  if (backoff === undefined || context.monotonicMs > backoff.until) return undefined;
  return planOutage(context, backoff.failure, backoff.since);
}

import type { Failure } from '../../domain/migration/failure.ts';
import { hasUnmanagedCluster } from '../../domain/migration/migration.ts';
import { STALL_MESSAGES } from '../../domain/migration/stall-reasons.ts';
import type { StallReason } from '../../domain/request/events.ts';
import { StorageError, WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { OcpError } from '../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../context.ts';
import { toFailure } from '../failure-mapping.ts';
import { getTimeAfter, hasElapsed } from '../time.ts';

function recordTransientError(context: StepContext, key: string, what: string, isOurs?: boolean): Date {
  const { engine: world, request, runtime: last } = context;
  const { transientError: before } = last;
  // If another part already has the same trouble, count from its beginning.
  const same = world.runtimeStates
    .list(request.id)
    .find(({ transientError: trouble }) => trouble?.key === key)?.transientError;
  const { since } = before ?? same ?? { since: world.monotonicClock.now() };
  last.transientError = { key, value: what, since, isStorageFailure: isOurs };
  if (isOurs || before?.key !== key) world.scheduler.enqueuePublish(request.id);
  return since;
}

/** `fault`: why something is not known. */
export function retryOrStall(
  context: StepContext,
  reason: StallReason,
  fault: Failure = { message: '' },
): StepResult {
  const { engine: world, request, migration: part } = context;
  const { timeouts } = world;
  // Without a call only the new OCP can be the one whose list does not agree.
  const side =
    part.operation.kind !== 'none'
      ? part.operation.intent.ocp
      : reason === 'listing-mismatch'
        ? 'target'
        : 'source';
  const { spec } = request;
  const { ocp = side === 'source' ? spec.source : (spec.target ?? spec.source), origin } = fault;
  const message = STALL_MESSAGES[reason].says({ ocp: `OCP ${ocp}`, host: '', why: fault.message });
  const since = recordTransientError(context, `${reason} ${origin ?? ocp}`, message);
  // Nobody watches a cluster that is in no OCP, so Moveout reports it sooner.
  const limit = hasUnmanagedCluster(part) ? timeouts.unmanagedStallAfterMs : timeouts.stallAfterMs;
  if (hasElapsed(world, since, limit) && part.stallReason !== reason)
    return { events: [{ type: 'stalled', reason, failure: { message, ocp, ...(origin && { origin }) } }] };
  return {
    requeueAt: getTimeAfter(
      world,
      part.stallReason === undefined ? timeouts.retryDelayMs : timeouts.stalledPollMs,
    ),
  };
}

const MAX_RESEND_DELAY_MS = 60_000;

/** Notes that a write was not sent. Each further attempt doubles the delay, because every attempt stores events. */
export function recordUnsentWrite(
  { engine: world, runtime: last }: StepContext,
  { failure, nextTryMs = 0 }: OcpError,
): void {
  const backoffMs = Math.min(2 * (last.unsentWrite?.delayMs ?? 0), MAX_RESEND_DELAY_MS);
  last.unsentWrite = { at: world.monotonicClock.now(), delayMs: Math.max(nextTryMs, backoffMs), failure };
}

/** Waits out the backoff after a write that was not sent; `undefined` once it may be repeated. */
export function waitToResend(context: StepContext): StepResult | undefined {
  const { unsentWrite: unsent } = context.runtime;
  if (unsent === undefined || hasElapsed(context.engine, unsent.at, unsent.delayMs)) return undefined;
  return retryOrStall(context, 'unreachable', unsent.failure);
}

/** Schedules the next read of the source's hosts. If the last one failed, the card says so until the migration stalls. */
export function waitForHosts(context: StepContext, failure: Failure | undefined): StepResult {
  if (failure === undefined) context.runtime.transientError = undefined;
  else recordTransientError(context, `hosts ${context.request.spec.source}`, failure.message);
  return { requeueAt: getTimeAfter(context.engine, context.engine.timeouts.retryDelayMs) };
}

/** If the store fails, no event can say so. Moveout notes it in memory, and the card shows it. */
export function recordStorageError(context: StepContext, error: unknown): never {
  if (isStorageError(error)) recordTransientError(context, error.code, error.message, true);
  throw error;
}

function isStorageError(error: unknown): error is StorageError | WriteOutcomeUnknownError {
  return error instanceof StorageError || error instanceof WriteOutcomeUnknownError;
}

/** What follows from an error: another try, or a stop if it has lasted too long. Storage errors and internal errors are rethrown. */
export function handleStepError(context: StepContext, error: unknown): StepResult {
  if (isStorageError(error)) return recordStorageError(context, error);
  const failure = toFailure(error);
  context.engine.internalErrors.report('step', error, { request: context.request.id });
  return retryOrStall(context, 'unreachable', failure);
}

import { ACTIONS } from '../../domain/actions/actions.ts';
import { type Failure, getFailureDescription } from '../../domain/migration/failure.ts';
import { hasUnmanagedCluster, type MigrationState } from '../../domain/migration/migration.ts';
import type { OcpRole, StallReason } from '../../domain/request/events.ts';
import { isRequestAction } from '../../domain/request/events.ts';
import { StorageError, WriteOutcomeUnknownError } from '../../ports/errors.ts';
import { toFailure } from '../../ports/failure-mapping.ts';
import type { OcpError } from '../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../context.ts';
import type { UnsentWrite } from '../runtime-state.ts';
import { getTimeAfter, hasElapsed } from '../time.ts';

/** Whether a stall is recorded only if its cause persists, because lists lag and OCPs have brief outages. */
export function mayBeTransient(reason: StallReason): boolean {
  return reason === 'unreachable' || reason === 'outcome-unknown' || reason === 'listing-mismatch';
}

/** Notes an error in memory, and returns when the errors began. Errors with the same cause share a `key`. */
function recordTransientError(
  context: StepContext,
  key: string,
  failure: Failure,
  isStorageFailure?: boolean,
): Date {
  const { engine, request, runtime } = context;
  const { transientError: previous } = runtime;
  // If another migration is failing for the same cause, its start time applies here too.
  const sharedError = engine.runtimeStates
    .list(request.id)
    .find(({ transientError }) => transientError?.key === key)?.transientError;
  const { since } = previous ?? sharedError ?? { since: engine.monotonicClock.now() };
  runtime.transientError = { key, value: key, failure, since, isStorageFailure };
  if (isStorageFailure || previous?.key !== key) engine.scheduler.enqueuePublish(request.id);
  return since;
}

/**
 * Schedules a retry, or stalls the migration if it has been failing for too long.
 *
 * @param failure The underlying failure, if one is known.
 * @param failingSince When it began, if events have been stored since then.
 */
export function retryOrStall(
  context: StepContext,
  reason: StallReason,
  failure: Failure = {},
  failingSince?: Date,
): StepResult {
  const { engine, request, migration } = context;
  const { timeouts } = engine;
  const role = findResponsibleRole(migration, reason);
  const { spec } = request;
  const { ocp = role === 'source' ? spec.source : (spec.target ?? spec.source), origin } = failure;
  const since = recordTransientError(context, `${reason} ${origin ?? ocp}`, { ...failure, ocp });
  // An unmanaged cluster is not monitored, so its migration stalls sooner.
  const stallAfterMs = hasUnmanagedCluster(migration)
    ? timeouts.unmanagedStallAfterMs
    : timeouts.stallAfterMs;
  if (hasElapsed(engine, failingSince ?? since, stallAfterMs) && migration.stallReason !== reason)
    return {
      events: [
        {
          type: 'stalled',
          reason,
          failure: { ...getFailureDescription(failure), ocp, ...(origin && { origin }) },
        },
      ],
    };
  return {
    requeueAt: getTimeAfter(
      engine,
      migration.stallReason === undefined ? timeouts.retryDelayMs : timeouts.stalledPollMs,
    ),
  };
}

function findResponsibleRole({ operation }: MigrationState, reason: StallReason): OcpRole {
  if (operation.kind !== 'none') return operation.intent.ocp;
  // Without an operation, only the target's listing can be the one that does not match.
  return reason === 'listing-mismatch' ? 'target' : 'source';
}

const MAX_RESEND_DELAY_MS = 5 * 60_000;

function findUnsentWrite(context: StepContext): UnsentWrite | undefined {
  const { unsentWrite } = context.runtime;
  return unsentWrite?.decisionCount === countRecoveryDecisions(context) ? unsentWrite : undefined;
}

function countRecoveryDecisions({ request, migration }: StepContext): number {
  return request.decisions.filter(
    ({ action, clusters }) =>
      isRequestAction(action) &&
      ACTIONS[action].listObserved &&
      migration.clusters.some((key) => clusters.includes(key)),
  ).length;
}

/**
 * Notes that a write was not sent, and schedules the next attempt or stalls the migration.
 * Each further attempt doubles the delay, because every attempt stores events.
 *
 * @param ocp The name of the OCP that the write was meant for.
 */
export function deferUnsentWrite(context: StepContext, ocp: string, error: OcpError): StepResult {
  const previous = findUnsentWrite(context);
  const now = context.engine.monotonicClock.now();
  const backoffMs = Math.min(2 * (previous?.delayMs ?? 0), MAX_RESEND_DELAY_MS);
  const unsentWrite = {
    firstAttemptAt: previous?.firstAttemptAt ?? now,
    lastAttemptAt: now,
    delayMs: Math.max(error.retryAfterMs ?? 0, backoffMs),
    failure: { ocp, ...error.failure },
    decisionCount: countRecoveryDecisions(context),
  };
  context.runtime.unsentWrite = unsentWrite;
  return retryOrStall(context, 'unreachable', unsentWrite.failure, unsentWrite.firstAttemptAt);
}

/** Waits out the backoff after a write that was not sent; `undefined` once it may be repeated. */
export function waitToResend(context: StepContext): StepResult | undefined {
  const unsentWrite = findUnsentWrite(context);
  if (unsentWrite === undefined || hasElapsed(context.engine, unsentWrite.lastAttemptAt, unsentWrite.delayMs))
    return undefined;
  return retryOrStall(context, 'unreachable', unsentWrite.failure, unsentWrite.firstAttemptAt);
}

/** Schedules the next read of the source's hosts. If the last one failed, the card says so until the migration stalls. */
export function waitForHosts(context: StepContext, failure: Failure | undefined): StepResult {
  const { source } = context.request.spec;
  if (failure === undefined) context.runtime.transientError = undefined;
  else recordTransientError(context, `hosts ${source}`, { ocp: source, ...failure });
  return { requeueAt: getTimeAfter(context.engine, context.engine.timeouts.retryDelayMs) };
}

/** Notes a storage error in memory so that the card can show it, because no event can be stored. Always rethrows. */
export function recordStorageError(context: StepContext, error: unknown): never {
  if (isStorageError(error))
    recordTransientError(context, error.code, { message: error.message, origin: 'moveout' }, true);
  throw error;
}

function isStorageError(error: unknown): error is StorageError | WriteOutcomeUnknownError {
  return error instanceof StorageError || error instanceof WriteOutcomeUnknownError;
}

/**
 * Turns an error from a step into a retry, or into a stall if it has lasted too long.
 *
 * @throws Storage errors and internal errors, unchanged.
 */
export function handleStepError(context: StepContext, error: unknown): StepResult {
  if (isStorageError(error)) return recordStorageError(context, error);
  const failure = toFailure(error);
  context.engine.internalErrors.report('step', error, { request: context.request.id });
  return retryOrStall(context, 'unreachable', failure);
}

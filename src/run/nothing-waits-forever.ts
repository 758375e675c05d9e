import type { Why } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import { isBetween } from '../request/part.ts';
import { REASONS } from '../request/stop-reasons.ts';
import { NotKnown, StoreFault } from './errors.ts';
import { failureOf } from './failure-mapping.ts';
import type { OcpFault } from './ocp-port.ts';
import { isOver, later } from './time.ts';
import type { Job, StepResult } from './world.ts';

function noteTrouble(job: Job, key: string, what: string, isOurs?: boolean): Date {
  const { world, request, last } = job;
  const { trouble: before } = last;
  // If another part already has the same trouble, count from its beginning.
  const same = world.seen.list(request.id).find(({ trouble }) => trouble?.key === key)?.trouble;
  const { since } = before ?? same ?? { since: world.steady.now() };
  last.trouble = { key, what, since, isOurs };
  if (isOurs || before?.key !== key) world.jobs.publish(request.id);
  return since;
}

/** `fault`: why something is not known. */
export function retryThenStop(job: Job, reason: Why, fault: Failure = { message: '' }): StepResult {
  const { world, request, part } = job;
  const { pace } = world;
  // Without a call only the new OCP can be the one whose list does not agree.
  const side =
    part.operation.kind !== 'none'
      ? part.operation.intent.ocp
      : reason === 'listing-mismatch'
        ? 'target'
        : 'source';
  const { spec } = request;
  const { ocp = side === 'source' ? spec.source : (spec.target ?? spec.source), origin } = fault;
  const message = REASONS[reason].says({ ocp: `OCP ${ocp}`, host: '', why: fault.message });
  const since = noteTrouble(job, `${reason} ${origin ?? ocp}`, message);
  // Nobody watches a cluster that is in no OCP, so Moveout reports it sooner.
  const limit = isBetween(part) ? pace.between : pace.patience;
  if (isOver(world, since, limit) && part.stallReason !== reason)
    return { events: [{ type: 'stalled', reason, failure: { message, ocp, ...(origin && { origin }) } }] };
  return { again: later(world, part.stallReason === undefined ? pace.secondLook : pace.watch) };
}

const MAX_RESEND_DELAY_MS = 60_000;

/** Notes that a write was not sent. Each further attempt doubles the delay, because every attempt stores events. */
export function noteUnsent({ world, last }: Job, { failure, nextTryMs = 0 }: OcpFault): void {
  const backoffMs = Math.min(2 * (last.unsent?.delayMs ?? 0), MAX_RESEND_DELAY_MS);
  last.unsent = { at: world.steady.now(), delayMs: Math.max(nextTryMs, backoffMs), failure };
}

/** Waits out the backoff after a write that was not sent; `undefined` once it may be repeated. */
export function waitToResend(job: Job): StepResult | undefined {
  const { unsent } = job.last;
  if (unsent === undefined || isOver(job.world, unsent.at, unsent.delayMs)) return undefined;
  return retryThenStop(job, 'unreachable', unsent.failure);
}

/** Schedules the next read of the source's hosts. If the last one failed, the card says so until the migration stalls. */
export function waitForHosts(job: Job, failure: Failure | undefined): StepResult {
  if (failure === undefined) job.last.trouble = undefined;
  else noteTrouble(job, `hosts ${job.request.spec.source}`, failure.message);
  return { again: later(job.world, job.world.pace.secondLook) };
}

/** If the store fails, no event can say so. Moveout notes it in memory, and the card shows it. */
export function noteStoreFault(job: Job, error: unknown): never {
  if (isStorageError(error)) noteTrouble(job, error.code, error.message, true);
  throw error;
}

function isStorageError(error: unknown): error is StoreFault | NotKnown {
  return error instanceof StoreFault || error instanceof NotKnown;
}

/** What follows from an error: another try, or a stop if it has lasted too long. Storage errors and internal errors are rethrown. */
export function afterError(job: Job, error: unknown): StepResult {
  if (isStorageError(error)) return noteStoreFault(job, error);
  const failure = failureOf(error);
  job.world.internalErrors.report('step', error, { request: job.request.id });
  return retryThenStop(job, 'unreachable', failure);
}

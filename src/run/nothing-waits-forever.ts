/** Tries again what has failed or is not known yet, and tells people when that lasts. */
import type { Subtask, Task } from '../request/cluster.ts';
import type { Why } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import { isBetween } from '../request/part.ts';
import { hasEnded, type MoveRequest, partOnItsWay } from '../request/request.ts';
import { subtaskName } from '../request/sentence.ts';
import { REASONS, type WARNINGS } from '../request/stop-reasons.ts';
import { failureOf } from './failure-mapping.ts';
import type { OcpFault } from './ocp-port.ts';
import { NotKnown, StoreFault } from './ports.ts';
import { isOver, later } from './time.ts';
import type { Job, StepResult, World } from './world.ts';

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
export function retryThenStop(job: Job, why: Why, fault: Failure = { message: '' }): StepResult {
  const { world, request, part } = job;
  const { pace } = world;
  // Without a call only the new OCP can be the one whose list does not agree.
  const side = part.call.is !== 'none' ? part.call.step.ocp : why === 'not listed' ? 'new' : 'old';
  const { terms } = request;
  const { ocp = side === 'old' ? terms.ocp : (terms.to ?? terms.ocp), origin } = fault;
  const message = REASONS[why].says({ ocp: `OCP ${ocp}`, host: '', why: fault.message });
  const since = noteTrouble(job, `${why} ${origin ?? ocp}`, message);
  // Nobody watches a cluster that is in no OCP, so Moveout reports it sooner.
  const limit = isBetween(part) ? pace.between : pace.patience;
  if (isOver(world, since, limit) && part.halt !== why)
    return { events: [{ type: 'stopped', why, failure: { message, ocp, ...(origin && { origin }) } }] };
  return { again: later(world, part.halt === undefined ? pace.secondLook : pace.watch) };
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
  return retryThenStop(job, 'silent', unsent.failure);
}

/** Schedules the next read of the source's hosts. If the last one failed, the card says so until the migration stalls. */
export function waitForHosts(job: Job, failure: Failure | undefined): StepResult {
  if (failure === undefined) job.last.trouble = undefined;
  else noteTrouble(job, `hosts ${job.request.terms.ocp}`, failure.message);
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
  return retryThenStop(job, 'silent', failure);
}

export interface Warning {
  readonly is: keyof typeof WARNINGS;
  readonly part: number;
  readonly why: string;
}

/** Where OCP names no time limit. */
const STEP_LIMIT_S = 1_800;

export function warningsOf(
  world: Pick<World, 'seen' | 'steady' | 'pace' | 'internalErrors'>,
  request: MoveRequest,
): Warning[] {
  // The other warnings are omitted, because the observations behind them are no longer updated.
  if (world.internalErrors.isBlocking(request.id))
    return [{ is: 'internal error', part: partOnItsWay(request) ?? 0, why: '' }];
  if (hasEnded(request)) return [];
  return request.parts.flatMap(({ end, halt, ...part }, at): Warning[] => {
    if (end !== undefined || halt !== undefined) return [];
    const { trouble, running, task, surprise, places = {} } = world.seen.get(request.id, at);
    const step = nextSubtask(task);
    const isSlow = running && step && isOver(world, running.since, (step.limitS ?? STEP_LIMIT_S) * 1_000);
    // Not if an OCP unexpectedly lists the cluster: the second look decides.
    const isAlone = isBetween(part) && surprise === undefined && !Object.values(places).includes('new');
    const isUnsaved = trouble?.isOurs && isOver(world, trouble.since, world.pace.patience);
    const isShown = trouble && surprise === undefined && isOver(world, trouble.since, world.pace.shown);
    const is = isUnsaved ? 'not saved' : isAlone ? 'no OCP' : 'OCP is silent';
    return [
      ...(isUnsaved || (isShown && !trouble.isOurs) ? [{ is, part: at, why: trouble.what } as const] : []),
      ...(isSlow ? [{ is: 'slow step', part: at, why: subtaskName(step) } as const] : []),
    ];
  });
}

export function nextSubtask(task: Task | undefined): Subtask | undefined {
  return task?.subtasks.find(({ status }) => status !== 'SUCCESSFUL');
}

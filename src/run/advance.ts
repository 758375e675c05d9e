/** Makes OCP follow the events of a request. What comes next is decided in request/next-step.ts; here it is done. */

import { isDeepStrictEqual } from 'node:util';
import { isAtRest } from '../request/cluster.ts';
import type { PartEvent, RequestEvent } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import { isDriven, nextPart } from '../request/next-part-and-pause.ts';
import { nextStep } from '../request/next-step.ts';
import { foldPart, mayHaveLeft } from '../request/part.ts';
import type { RequestPart } from '../request/part-history.ts';
import { isPausedAfterGap, type MoveRequest, partOnItsWay } from '../request/request.ts';
import { REASONS } from '../request/stop-reasons.ts';
import { learned, ocpRecordId, shownBy } from '../request/trouble-for-next-cluster.ts';
import { ABORTED } from '../request/what-blocks-or-warns.ts';
import { beginOfNext } from '../request/when-it-begins.ts';
import { canStay } from '../request/where-it-is.ts';
import { heldUp } from '../request/which-buttons.ts';
import { pauseAfterGap } from './after-a-gap.ts';
import { checkNeeds } from './check-needs.ts';
import { knownSecrets } from './keep-and-delete-secrets.ts';
import { type Looked, look } from './look-at-all-ocps.ts';
import {
  afterError,
  noteStoreFault,
  retryThenStop,
  waitForHosts,
  waitToResend,
} from './nothing-waits-forever.ts';
import { ocpAt } from './ocp-lookup.ts';
import { checkTakeOver } from './precheck.ts';
import { followPart } from './record-clusters.ts';
import { prepare } from './steps/check-again-before-start.ts';
import { observeHosts, requestHostDeletion } from './steps/delete-hosts.ts';
import { leave } from './steps/move-out.ts';
import { steerTask, whyTaskFailed } from './steps/retry-skip-or-roll-back.ts';
import { setBackups } from './steps/set-backups.ts';
import { arrive } from './steps/takeover.ts';
import { later, sinceWhen } from './time.ts';
import { canBeginNow, endIfTooLate } from './try-again-for-two-hours.ts';
import { nextSubtask } from './warnings.ts';
import { type Job, lookingAt, type StepResult, type World } from './world.ts';

/** The part that moves, or is about to. Gives the time of the next look. */
export async function advanceNext(world: World, id: string): Promise<Date | undefined> {
  const request = (await world.store.read(id))?.request;
  if (request === undefined) return undefined;
  const at = partOnItsWay(request) ?? nextPart(ignoringGapPause(request));
  return typeof at === 'number' ? advance(world, id, at) : undefined;
}

/** After a gap Moveout also looks at the next part while it is paused: no OCP may have its cluster by now. */
function ignoringGapPause(request: MoveRequest): MoveRequest {
  return isPausedAfterGap(request) ? { ...request, isPaused: false } : request;
}

/** Works on the parts that could not begin, apart from the others, so that they hold up nothing. */
export async function advanceHeldUp(world: World, id: string): Promise<Date | undefined> {
  const request = (await world.store.read(id))?.request;
  const held = request === undefined ? [] : heldUp(request);
  for (const at of held) await advance(world, id, at, true);
  return held.length === 0 ? undefined : later(world, world.pace.watch);
}

async function advance(world: World, id: string, at: number, isHeld = false): Promise<Date | undefined> {
  for (;;) {
    const stored = await world.store.read(id);
    const part = stored?.request.migrations[at];
    if (stored === undefined || part === undefined || part.outcome !== undefined) return undefined;
    const { request } = stored;
    // A part that can continue is the work of advanceNext.
    if (!isDriven(ignoringGapPause(request), at) || (isHeld && part.stallReason === undefined))
      return undefined;
    const job: Job = { ...lookingAt(world, request, at, part), record: recorder(world, request, at) };
    const done = await step(job).catch((error: unknown) => afterError(job, error));
    const result = endIfTooLate(job, done);
    if ('again' in result) return result.again;
    await job.record(...result.events).catch((error: unknown) => noteStoreFault(job, error));
    job.last.trouble = undefined;
  }
}

/** Records events of one part. Ignores changes to other parts. */
function recorder(world: World, before: MoveRequest, at: number): Job['record'] {
  let part = before.migrations[at];
  return async (...events) => {
    const now = world.clock.now().toISOString();
    // Saved before the event: after a crash in between, Moveout repeats both.
    for (const event of events) await learnFrom(world, before, part, event);
    const bodies = events.map(
      (event): RequestEvent => ({ ...event, migration: at, at: now, actor: 'moveout' }),
    );
    for (let request = before; ; ) {
      const result = await world.store.append(request, bodies);
      if ('appended' in result) {
        part = result.appended.request.migrations[at];
        world.seen.get(before.id, at).stallReason = part?.stallReason;
        world.jobs.wake(request.id);
        return true;
      }
      request = result.conflict.request;
      if (!isDeepStrictEqual(request.migrations[at], part) || !isDriven(request, at)) return false;
    }
  };
}

/** What stops a take-over in an OCP stops the next one there, too. */
async function learnFrom(
  world: World,
  request: MoveRequest,
  part: RequestPart | undefined,
  event: PartEvent,
) {
  if (part === undefined || part.operation.kind === 'none') return;
  const shown = shownBy(part, event);
  if (shown === undefined) return;
  const id = ocpRecordId(ocpAt(world, request, part.operation.intent.ocp).name);
  await world.ocpRecords.change(id, (known) => learned(known, id, shown));
}

async function step(job: Job): Promise<StepResult> {
  const { world, part, request, last } = job;
  await followPart(world, request, part);
  const seen = await look(job);
  const subtask = nextSubtask(last.task);
  const what = `${seen.task?.kind} ${subtask?.id} ${subtask?.runTime}`;
  // If an answer is missing, the time of the running step counts on.
  if (seen.task !== undefined)
    last.running = seen.task.kind === 'failed' ? undefined : sinceWhen(world, what, last.running);
  // Keep only states at rest: during a move OCP's state says nothing about the database.
  const atRest = Object.entries(seen.records).filter(([, record]) => isAtRest(record));
  last.records = { ...last.records, ...Object.fromEntries(atRest) };
  last.locations = seen.locations;
  last.unclear = seen.unclear ?? last.unclear;
  last.areAllInSource = seen.areAllInSource;
  // If somebody has already moved a cluster by hand, the part does not wait for its start time.
  const hasNoneMoved = Object.values(seen.locations).every((place) => ['source', 'unknown'].includes(place));
  // After a gap the request has just been paused, so look at it again.
  if (!mayHaveLeft(part) && (await pauseAfterGap(world))) return { again: world.clock.now() };
  const notYet = hasNoneMoved ? waitForStart(job) : undefined;
  if (notYet !== undefined) return notYet;
  const hosts = await observeHosts(job, seen);
  const next = nextStep(part, { ...seen, hosts });
  // While an OCP is silent the same row decides every few seconds.
  if (next.kind !== 'wait' && next.row !== last.row)
    world.explain?.({ request: request.id, clusters: part.clusters.join(', '), why: next.row });
  last.row = next.row;
  switch (next.kind) {
    case 'record':
      return withDetails(job, next.events, seen, hosts?.failure);
    case 'send':
      return (
        waitToResend(job) ??
        (next.intent.kind === 'move-out' ? leave(job, next.intent) : arrive(job, next.intent))
      );
    case 'recover-task':
      return waitToResend(job) ?? steerTask(job);
    case 'delete-hosts':
      return requestHostDeletion(job, next.hosts);
    case 'recreate-backups':
      return setBackups(job, Object.values(seen.locations).includes('target') ? 'target' : 'source');
    case 'wait':
      if (hosts !== undefined && part.stallReason === undefined) return waitForHosts(job, hosts.failure);
      last.trouble = undefined;
      if (await canBeginNow(job)) return { events: [{ type: 'stall-cleared' }] };
      return { again: later(world, part.stallReason === undefined ? world.pace.follow : world.pace.watch) };
  }
}

/** Waits for the start time, or ends a part that has missed it. Undefined when the part may begin, or has begun. */
function waitForStart({ world, request, part, last }: Job): StepResult | undefined {
  if (mayHaveLeft(part) || part.stallReason !== undefined) return undefined;
  if (request.isPaused) return { again: later(world, world.pace.watch) };
  const now = world.clock.now();
  const begin = beginOfNext(request, now, world.times);
  if (begin === 'never')
    return canStay(part, last)
      ? { events: [{ type: 'ended', outcome: 'not-migrated', reason: 'It could not begin in time.' }] }
      : undefined;
  if (begin <= now) return undefined;
  const until = begin.toISOString();
  return until === part.history.scheduledFor ? { again: begin } : { events: [{ type: 'scheduled', until }] };
}

async function withDetails(
  job: Job,
  events: readonly PartEvent[],
  { fault, records, unclear = [] }: Looked,
  inventoryFailure: Failure | undefined,
): Promise<StepResult> {
  const { world, part, request, last } = job;
  const { operation } = part;
  const [event] = events;
  if (event?.type === 'stalled') {
    if (event.isInventoryUnreadable) return { events: [{ ...event, failure: inventoryFailure }] };
    if (event.reason === 'unreachable')
      return retryThenStop(job, 'unreachable', { message: fault ?? '', ocp: unclear[0] });
    // These are about the OCP of the call. Another one may be silent, too.
    if (REASONS[event.reason].lasts) return retryThenStop(job, event.reason);
    // `fault` names the third OCP that has it.
    if (Object.values(event.locations ?? {}).includes('other') && fault !== undefined)
      return { events: [{ ...event, failure: { message: fault } }] };
    if (operation.kind === 'task' && last.task !== undefined)
      return { events: [{ ...event, ...(await whyTaskFailed(job, last.task, operation.intent)) }] };
  }
  if (event?.type === 'stall-cleared') return { events: [event, ...(await checkAfterSilence(job))] };
  if (event?.type === 'ended') {
    // The part has ended, so people can now read what its clusters lack.
    await checkNeeds(world, request, { ...part, ...foldPart(part, event) });
    const isAborted = Object.values(records).some(({ status }) => status === 'MOVINGOUT');
    if (isAborted) return { events: [{ ...event, reason: ABORTED }] };
  }
  return { events };
}

/** The OCPs answer again. Checks that they also answer all that the next step asks, and throws if not. */
async function checkAfterSilence(job: Job): Promise<readonly PartEvent[]> {
  const { world, request, part } = job;
  const { stallReason, operation, destination, clusterSpecs } = part;
  if (stallReason !== 'unreachable' || operation.kind !== 'none') return [];
  const event = mayHaveLeft(part) ? undefined : await prepare(job);
  const next = clusterSpecs.at(-1);
  if (mayHaveLeft(part) && destination !== 'none' && next !== undefined)
    await checkTakeOver(
      ocpAt(world, request, destination),
      next,
      await knownSecrets(world.vault, request.id),
    );
  // Drops other results: the rules are checked again when the part begins.
  return event?.type === 'credentials-delivered' ? [event] : [];
}

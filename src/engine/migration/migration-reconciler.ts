/** Makes OCP follow the events of a request. What comes next is decided in domain/migration/state-machine.ts; here it is done. */

import { isDeepStrictEqual } from 'node:util';
import { listBlockedIndexes } from '../../domain/actions/available-actions.ts';
import { hasStableStatus } from '../../domain/cluster/cluster.ts';
import { ABORTED_MOVE_OUT_MESSAGE } from '../../domain/cluster/preflight.ts';
import {
  applyHostAdditionResult,
  toHostAdditionResult,
  toOcpRecordId,
} from '../../domain/follow-up/ocp-record.ts';
import type { Failure } from '../../domain/migration/failure.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { canEndUnmigrated } from '../../domain/migration/location.ts';
import { foldMigration, mayHaveLeftSource } from '../../domain/migration/migration.ts';
import { STALL_MESSAGES } from '../../domain/migration/stall-reasons.ts';
import { decideNextStep } from '../../domain/migration/state-machine.ts';
import type { MigrationEvent, RequestEvent } from '../../domain/request/events.ts';
import {
  findActiveMigrationIndex,
  isPausedAfterDowntime,
  type MigrationRequest,
} from '../../domain/request/request.ts';
import { selectNextMigration, shouldReconcile } from '../../domain/request/sequencing.ts';
import { getNextStartTime } from '../../domain/schedule/start-time.ts';
import {
  createObservationContext,
  type EngineContext,
  type StepContext,
  type StepResult,
} from '../context.ts';
import { syncTrackedClusters } from '../follow-up/cluster-recorder.ts';
import { checkFollowUps } from '../follow-up/follow-up-checker.ts';
import { type DetailedObservation, observeMigration } from '../observation/observer.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { pauseAfterDowntime } from '../request/downtime-guard.ts';
import { loadRequestSecrets } from '../secrets/request-secrets.ts';
import { runPrecheck } from '../takeover/precheck.ts';
import { getTimeAfter, trackCondition } from '../time.ts';
import { endIfPastDeadline, isUnblocked } from './blocked-retry.ts';
import {
  handleStepError,
  recordStorageError,
  retryOrStall,
  waitForHosts,
  waitToResend,
} from './retry-policy.ts';
import { restoreBackupStrategies } from './steps/backup-strategies.ts';
import { observeHosts, requestHostDeletion } from './steps/host-deletion.ts';
import { startMoveOut } from './steps/move-out.ts';
import { prepareMigration } from './steps/preflight.ts';
import { startTakeover } from './steps/takeover.ts';
import { fetchTaskFailure, recoverTask } from './steps/task-recovery.ts';
import { findCurrentSubtask } from './warnings.ts';

/** The part that moves, or is about to. Gives the time of the next look. */
export async function reconcileNextMigration(world: EngineContext, id: string): Promise<Date | undefined> {
  const request = (await world.requestStore.read(id))?.request;
  if (request === undefined) return undefined;
  const at = findActiveMigrationIndex(request) ?? selectNextMigration(ignoreDowntimePause(request));
  return typeof at === 'number' ? reconcileMigration(world, id, at) : undefined;
}

/** After a gap Moveout also looks at the next part while it is paused: no OCP may have its cluster by now. */
function ignoreDowntimePause(request: MigrationRequest): MigrationRequest {
  return isPausedAfterDowntime(request) ? { ...request, isPaused: false } : request;
}

/** Works on the parts that could not begin, apart from the others, so that they hold up nothing. */
export async function reconcileBlockedMigrations(
  world: EngineContext,
  id: string,
): Promise<Date | undefined> {
  const request = (await world.requestStore.read(id))?.request;
  const held = request === undefined ? [] : listBlockedIndexes(request);
  for (const at of held) await reconcileMigration(world, id, at, true);
  return held.length === 0 ? undefined : getTimeAfter(world, world.timeouts.stalledPollMs);
}

async function reconcileMigration(
  world: EngineContext,
  id: string,
  at: number,
  isHeld = false,
): Promise<Date | undefined> {
  for (;;) {
    const stored = await world.requestStore.read(id);
    const part = stored?.request.migrations[at];
    if (stored === undefined || part === undefined || part.outcome !== undefined) return undefined;
    const { request } = stored;
    // A part that can continue is the work of advanceNext.
    if (!shouldReconcile(ignoreDowntimePause(request), at) || (isHeld && part.stallReason === undefined))
      return undefined;
    const context: StepContext = {
      ...createObservationContext(world, request, at, part),
      record: createEventRecorder(world, request, at),
    };
    const done = await runStep(context).catch((error: unknown) => handleStepError(context, error));
    const result = endIfPastDeadline(context, done);
    if ('requeueAt' in result) return result.requeueAt;
    await context.record(...result.events).catch((error: unknown) => recordStorageError(context, error));
    context.runtime.transientError = undefined;
  }
}

/** Records events of one part. Ignores changes to other parts. */
function createEventRecorder(
  world: EngineContext,
  before: MigrationRequest,
  at: number,
): StepContext['record'] {
  let part = before.migrations[at];
  return async (...events) => {
    const now = world.clock.now().toISOString();
    // Saved before the event: after a crash in between, Moveout repeats both.
    for (const event of events) await updateOcpRecord(world, before, part, event);
    const bodies = events.map(
      (event): RequestEvent => ({ ...event, migration: at, at: now, actor: 'moveout' }),
    );
    for (let request = before; ; ) {
      const result = await world.requestStore.append(request, bodies);
      if ('appended' in result) {
        part = result.appended.request.migrations[at];
        world.runtimeStates.get(before.id, at).stallReason = part?.stallReason;
        world.scheduler.enqueue(request.id);
        return true;
      }
      request = result.conflict.request;
      if (!isDeepStrictEqual(request.migrations[at], part) || !shouldReconcile(request, at)) return false;
    }
  };
}

/** What stops a take-over in an OCP stops the next one there, too. */
async function updateOcpRecord(
  world: EngineContext,
  request: MigrationRequest,
  part: Migration | undefined,
  event: MigrationEvent,
) {
  if (part === undefined || part.operation.kind === 'none') return;
  const shown = toHostAdditionResult(part, event);
  if (shown === undefined) return;
  const id = toOcpRecordId(getOcpByRole(world, request, part.operation.intent.ocp).name);
  await world.ocpRecords.update(id, (known) => applyHostAdditionResult(known, id, shown));
}

async function runStep(context: StepContext): Promise<StepResult> {
  const { engine: world, migration: part, request, runtime: last } = context;
  await syncTrackedClusters(world, request, part);
  const seen = await observeMigration(context);
  const subtask = findCurrentSubtask(last.task);
  const what = `${seen.task?.kind} ${subtask?.id} ${subtask?.runTime}`;
  // If an answer is missing, the time of the running step counts on.
  if (seen.task !== undefined)
    last.runningSubtask =
      seen.task.kind === 'failed' ? undefined : trackCondition(world, what, last.runningSubtask);
  // Keep only states at rest: during a move OCP's state says nothing about the database.
  const atRest = Object.entries(seen.clusterSummaries).filter(([, record]) => hasStableStatus(record));
  last.clusterSummaries = { ...last.clusterSummaries, ...Object.fromEntries(atRest) };
  last.locations = seen.locations;
  last.inconclusiveOcps = seen.inconclusiveOcps ?? last.inconclusiveOcps;
  last.areAllInSource = seen.areAllInSource;
  // If somebody has already moved a cluster by hand, the part does not wait for its start time.
  const hasNoneMoved = Object.values(seen.locations).every((place) => ['source', 'unknown'].includes(place));
  // After a gap the request has just been paused, so look at it again.
  if (!mayHaveLeftSource(part) && (await pauseAfterDowntime(world))) return { requeueAt: world.clock.now() };
  const notYet = hasNoneMoved ? waitForStart(context) : undefined;
  if (notYet !== undefined) return notYet;
  const hosts = await observeHosts(context, seen);
  const next = decideNextStep(part, { ...seen, hosts });
  // While an OCP is silent the same row decides every few seconds.
  if (next.kind !== 'wait' && next.row !== last.lastTransition)
    world.logTransition?.({ request: request.id, clusters: part.clusters.join(', '), why: next.row });
  last.lastTransition = next.row;
  switch (next.kind) {
    case 'record':
      return enrichEvents(context, next.events, seen, hosts?.failure);
    case 'send':
      return (
        waitToResend(context) ??
        (next.intent.kind === 'move-out'
          ? startMoveOut(context, next.intent)
          : startTakeover(context, next.intent))
      );
    case 'recover-task':
      return waitToResend(context) ?? recoverTask(context);
    case 'delete-hosts':
      return requestHostDeletion(context, next.hosts);
    case 'recreate-backups':
      return restoreBackupStrategies(
        context,
        Object.values(seen.locations).includes('target') ? 'target' : 'source',
      );
    case 'wait':
      if (hosts !== undefined && part.stallReason === undefined) return waitForHosts(context, hosts.failure);
      last.transientError = undefined;
      if (await isUnblocked(context)) return { events: [{ type: 'stall-cleared' }] };
      return {
        requeueAt: getTimeAfter(
          world,
          part.stallReason === undefined ? world.timeouts.taskPollMs : world.timeouts.stalledPollMs,
        ),
      };
  }
}

/** Waits for the start time, or ends a part that has missed it. Undefined when the part may begin, or has begun. */
function waitForStart({
  engine: world,
  request,
  migration: part,
  runtime: last,
}: StepContext): StepResult | undefined {
  if (mayHaveLeftSource(part) || part.stallReason !== undefined) return undefined;
  if (request.isPaused) return { requeueAt: getTimeAfter(world, world.timeouts.stalledPollMs) };
  const now = world.clock.now();
  const begin = getNextStartTime(request, now, world.schedulePolicy);
  if (begin === 'never')
    return canEndUnmigrated(part, last)
      ? { events: [{ type: 'ended', outcome: 'not-migrated', reason: 'It could not begin in time.' }] }
      : undefined;
  if (begin <= now) return undefined;
  const until = begin.toISOString();
  return until === part.history.scheduledFor
    ? { requeueAt: begin }
    : { events: [{ type: 'scheduled', until }] };
}

async function enrichEvents(
  context: StepContext,
  events: readonly MigrationEvent[],
  { explanation: fault, clusterSummaries: records, inconclusiveOcps = [] }: DetailedObservation,
  inventoryFailure: Failure | undefined,
): Promise<StepResult> {
  const { engine: world, migration: part, request, runtime: last } = context;
  const { operation } = part;
  const [event] = events;
  if (event?.type === 'stalled') {
    if (event.isInventoryUnreadable) return { events: [{ ...event, failure: inventoryFailure }] };
    if (event.reason === 'unreachable')
      return retryOrStall(context, 'unreachable', { message: fault ?? '', ocp: inconclusiveOcps[0] });
    // These are about the OCP of the call. Another one may be silent, too.
    if (STALL_MESSAGES[event.reason].lasts) return retryOrStall(context, event.reason);
    // `fault` names the third OCP that has it.
    if (Object.values(event.locations ?? {}).includes('other') && fault !== undefined)
      return { events: [{ ...event, failure: { message: fault } }] };
    if (operation.kind === 'task' && last.task !== undefined)
      return { events: [{ ...event, ...(await fetchTaskFailure(context, last.task, operation.intent)) }] };
  }
  if (event?.type === 'stall-cleared') return { events: [event, ...(await recheckAfterOutage(context))] };
  if (event?.type === 'ended') {
    // The part has ended, so people can now read what its clusters lack.
    await checkFollowUps(world, request, { ...part, ...foldMigration(part, event) });
    const isAborted = Object.values(records).some(({ status }) => status === 'MOVINGOUT');
    if (isAborted) return { events: [{ ...event, reason: ABORTED_MOVE_OUT_MESSAGE }] };
  }
  return { events };
}

/** The OCPs answer again. Checks that they also answer all that the next step asks, and throws if not. */
async function recheckAfterOutage(context: StepContext): Promise<readonly MigrationEvent[]> {
  const { engine: world, request, migration: part } = context;
  const { stallReason, operation, destination, clusterSpecs } = part;
  if (stallReason !== 'unreachable' || operation.kind !== 'none') return [];
  const event = mayHaveLeftSource(part) ? undefined : await prepareMigration(context);
  const next = clusterSpecs.at(-1);
  if (mayHaveLeftSource(part) && destination !== 'none' && next !== undefined)
    await runPrecheck(
      getOcpByRole(world, request, destination),
      next,
      await loadRequestSecrets(world.secretStore, request.id),
    );
  // Drops other results: the rules are checked again when the part begins.
  return event?.type === 'credentials-delivered' ? [event] : [];
}

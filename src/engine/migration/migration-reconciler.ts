/**
 * The reconciler for migrations: it observes the OCPs, asks the state machine
 * (`domain/migration/state-machine.ts`) for the next step, executes that step and records the resulting
 * events.
 */

import { isDeepStrictEqual } from 'node:util';
import { listBlockedIndexes } from '../../domain/actions/recovery.ts';
import { hasStableStatus } from '../../domain/cluster/cluster.ts';
import { findCurrentSubtask } from '../../domain/cluster/task.ts';
import {
  applyHostAdditionResult,
  toHostAdditionResult,
  toOcpRecordId,
} from '../../domain/follow-up/ocp-record.ts';
import type { Failure } from '../../domain/migration/failure.ts';
import type { Migration } from '../../domain/migration/migration.ts';
import {
  isInProgress,
  isReadyToStart,
  mayHaveLeftSource,
  needsPreparation,
} from '../../domain/migration/migration.ts';
import { foldMigration } from '../../domain/migration/migration-fold.ts';
import { decideNextStep } from '../../domain/migration/state-machine.ts';
import { isUnderControl } from '../../domain/migration/watchdog.ts';
import type { MigrationEvent } from '../../domain/request/events.ts';
import { isPausedAfterDowntime, type MigrationRequest } from '../../domain/request/request.ts';
import { selectNextMigration, shouldReconcile } from '../../domain/request/sequencing.ts';
import {
  createObservationContext,
  type EngineContext,
  type StepContext,
  type StepResult,
} from '../context.ts';
import { syncTrackedClusters, trackMovedClusters } from '../follow-up/cluster-recorder.ts';
import { checkFollowUps } from '../follow-up/follow-up-checker.ts';
import { type DetailedObservation, observeMigration } from '../observation/observer.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { writeHeartbeatAndPauseIfLate } from '../request/downtime-guard.ts';
import { appendEvents } from '../request/event-writer.ts';
import { loadRequestSecrets } from '../secrets/request-secrets.ts';
import { runPrecheck } from '../takeover/precheck.ts';
import { getTimeAfter, trackCondition } from '../time.ts';
import { endIfPastDeadline, recheckBlocker } from './blocked-retry.ts';
import {
  handleStepError,
  mayBeTransient,
  recordStorageError,
  retryOrStall,
  waitForHosts,
  waitToResend,
} from './retry-policy.ts';
import { waitForStart } from './start-gate.ts';
import { restoreBackupStrategies } from './steps/backup-strategies.ts';
import { observeHosts, requestHostDeletion } from './steps/host-deletion.ts';
import { startMoveOut } from './steps/move-out.ts';
import { prepareMigration } from './steps/preflight.ts';
import { startTakeover } from './steps/takeover.ts';
import { fetchTaskFailure, recoverTask } from './steps/task-recovery.ts';

/**
 * Reconciles a request's migrations that are in progress, or else the next one to start. Moveout starts one at a
 * time, but someone in a console may move the clusters of others.
 *
 * @returns When to reconcile again, or `undefined` if nothing is due until the request changes.
 */
export async function reconcileNextMigration(
  engine: EngineContext,
  requestId: string,
): Promise<Date | undefined> {
  const request = (await engine.requestStore.read(requestId))?.request;
  if (request === undefined) return undefined;
  const next = selectNextMigration(ignoreDowntimePause(request));
  const dueTimes: number[] = [];
  for (const [index, migration] of request.migrations.entries()) {
    // A migration that waits for its turn is not attempted, so an earlier error no longer delays it.
    if (index !== next && isReadyToStart(migration))
      engine.runtimeStates.get(requestId, index).transientError = undefined;
    if (index !== next && !isInProgress(migration)) continue;
    const due = await reconcileMigration(engine, requestId, index);
    if (due !== undefined) dueTimes.push(due.getTime());
  }
  return dueTimes.length === 0 ? undefined : new Date(Math.min(...dueTimes));
}

/** The next migration is observed even during a pause after downtime, because its cluster may be unmanaged by now. */
function ignoreDowntimePause(request: MigrationRequest): MigrationRequest {
  return isPausedAfterDowntime(request) ? { ...request, paused: undefined } : request;
}

/**
 * Reconciles a request's blocked migrations. They have their own queue, so that they never delay the others.
 *
 * @returns When to reconcile again, or `undefined` if no migration is blocked.
 */
export async function reconcileBlockedMigrations(
  engine: EngineContext,
  requestId: string,
): Promise<Date | undefined> {
  const request = (await engine.requestStore.read(requestId))?.request;
  const blockedIndexes = request === undefined ? [] : listBlockedIndexes(request);
  for (const index of blockedIndexes) await reconcileMigration(engine, requestId, index, true);
  return blockedIndexes.length === 0 ? undefined : getTimeAfter(engine, engine.timeouts.stalledPollMs);
}

/** Runs steps until the migration ends or has to wait. */
async function reconcileMigration(
  engine: EngineContext,
  requestId: string,
  index: number,
  onlyWhileStalled = false,
): Promise<Date | undefined> {
  for (;;) {
    const stored = await engine.requestStore.read(requestId);
    const migration = stored?.request.migrations[index];
    if (stored === undefined || migration === undefined || migration.outcome !== undefined) return undefined;
    const { request } = stored;
    // Once a migration is no longer blocked, `reconcileNextMigration` is responsible for it.
    if (
      !shouldReconcile(ignoreDowntimePause(request), index) ||
      (onlyWhileStalled && migration.stallReason === undefined)
    )
      return undefined;
    const context: StepContext = {
      ...createObservationContext(engine, request, index, migration),
      record: createEventRecorder(engine, request, index),
    };
    const stepResult = await runStep(context).catch((error: unknown) => handleStepError(context, error));
    const result = endIfPastDeadline(context, stepResult);
    if ('requeueAt' in result) return result.requeueAt;
    await context.record(...result.events).catch((error: unknown) => recordStorageError(context, error));
    context.runtime.transientError = undefined;
  }
}

/** Creates {@link StepContext.record}. After a write conflict it retries, unless this migration was affected. */
function createEventRecorder(
  engine: EngineContext,
  initialRequest: MigrationRequest,
  index: number,
): StepContext['record'] {
  let request = initialRequest;
  return async (...events) => {
    // The OCP record is saved before the event, so that a crash in between repeats both writes.
    for (const event of events) await updateOcpRecord(engine, request, request.migrations[index], event);
    const expected = request;
    const isUnaffected = (current: MigrationRequest) =>
      current === expected ||
      (isDeepStrictEqual(current.migrations[index], expected.migrations[index]) &&
        shouldReconcile(current, index));
    const { denial } = await appendEvents(engine, expected, {
      decide: (current) =>
        isUnaffected(current)
          ? { events: events.map((event) => ({ ...event, migration: index })) }
          : { denial: 'superseded' },
      onStored(stored) {
        request = stored;
        engine.runtimeStates.get(stored.id, index).stallReason = stored.migrations[index]?.stallReason;
      },
    });
    return denial === undefined;
  };
}

/** Remembers whether an OCP could add hosts, because a failure is likely to affect its next takeover too. */
async function updateOcpRecord(
  engine: EngineContext,
  request: MigrationRequest,
  migration: Migration | undefined,
  event: MigrationEvent,
) {
  if (migration === undefined || migration.operation.kind === 'none') return;
  const hostAddition = toHostAdditionResult(migration, event);
  if (hostAddition === undefined) return;
  const recordId = toOcpRecordId(getOcpByRole(engine, request, migration.operation.intent.ocp).name);
  await engine.ocpRecords.update(recordId, (record) =>
    applyHostAdditionResult(record, recordId, hostAddition),
  );
}

/** Copies an observation into the runtime state, from which cards and warnings are derived. */
function updateRuntimeState({ engine, runtime }: StepContext, observation: DetailedObservation): void {
  const { task, clusterSummaries } = observation;
  // If the task could not be read, the timer of the running subtask continues.
  if (task !== undefined) {
    const subtask = findCurrentSubtask(runtime.task);
    const subtaskKey = `${task.kind} ${subtask?.id} ${subtask?.runTime}`;
    runtime.runningSubtask =
      task.kind === 'failed' ? undefined : trackCondition(engine, subtaskKey, runtime.runningSubtask);
  }
  // Only stable statuses are kept: during an operation, OCP's status says nothing about the database.
  const stableSummaries = Object.entries(clusterSummaries).filter(([, summary]) => hasStableStatus(summary));
  runtime.clusterSummaries = { ...runtime.clusterSummaries, ...Object.fromEntries(stableSummaries) };
  runtime.locations = observation.locations;
  runtime.inconclusiveOcps = observation.inconclusiveOcps ?? runtime.inconclusiveOcps;
  runtime.thirdOcps = observation.thirdOcps;
  runtime.areAllInSource = observation.areAllInSource;
}

/** Observes the migration once, and executes the step that the state machine selects. */
async function runStep(context: StepContext): Promise<StepResult> {
  const { engine, migration, request, runtime } = context;
  runtime.watchdog ??= { watchedSince: engine.monotonicClock.now() };
  await syncTrackedClusters(engine, request, migration);
  const observation = await observeMigration(context);
  updateRuntimeState(context, observation);
  const { sightings } = runtime;
  if (sightings !== undefined && !isDeepStrictEqual(sightings, migration.sightings ?? [])) {
    await context.record({ type: 'sightings-changed', sightings });
    return { requeueAt: engine.clock.now() };
  }
  // If someone has already moved a cluster manually, the migration does not wait for its start time.
  const hasNoneMoved = Object.values(observation.locations).every((location) =>
    ['source', 'unknown'].includes(location),
  );
  if (!hasNoneMoved) await trackMovedClusters(engine, request, migration);
  // If downtime has just paused the request, it must be read again.
  if (!mayHaveLeftSource(migration) && (await writeHeartbeatAndPauseIfLate(engine)))
    return { requeueAt: engine.clock.now() };
  const waitResult = hasNoneMoved ? waitForStart(context) : undefined;
  // Nothing is attempted during the wait, so an earlier error no longer delays the migration.
  if (waitResult !== undefined && 'requeueAt' in waitResult) runtime.transientError = undefined;
  if (waitResult !== undefined) return waitResult;
  const hosts = await observeHosts(context, observation);
  if (isUnderControl(migration, { ...observation, hosts }))
    runtime.watchdog = { ...runtime.watchdog, underControlAt: engine.monotonicClock.now() };
  const decision = decideNextStep(migration, { ...observation, hosts });
  // While an OCP is unreachable, the same transition is selected every few seconds. It is logged only once.
  if (decision.kind !== 'wait' && decision.transition !== runtime.lastTransition)
    engine.log.info('next step', {
      request: request.id,
      clusters: migration.clusters.join(', '),
      transition: decision.transition,
    });
  runtime.lastTransition = decision.transition;
  switch (decision.kind) {
    case 'record':
      return enrichEvents(context, decision.events, observation, hosts?.failure);
    case 'send':
      return (
        waitToResend(context) ??
        (decision.intent.kind === 'move-out'
          ? startMoveOut(context, decision.intent)
          : startTakeover(context, decision.intent))
      );
    case 'recover-task':
      return waitToResend(context) ?? recoverTask(context);
    case 'delete-hosts':
      return waitToResend(context) ?? requestHostDeletion(context, decision.hosts);
    case 'recreate-backups':
      return restoreBackupStrategies(
        context,
        Object.values(observation.locations).includes('target') ? 'target' : 'source',
      );
    case 'wait': {
      if (hosts !== undefined && migration.stallReason === undefined)
        return waitForHosts(context, hosts.failure);
      runtime.transientError = undefined;
      const event = await recheckBlocker(context);
      if (event !== undefined) return { events: [event] };
      return {
        requeueAt: getTimeAfter(
          engine,
          migration.stallReason === undefined ? engine.timeouts.taskPollMs : engine.timeouts.stalledPollMs,
        ),
      };
    }
  }
}

/** Adds details from the OCPs to the state machine's events, and delays a stall whose cause may be transient. */
async function enrichEvents(
  context: StepContext,
  events: readonly MigrationEvent[],
  { explanation, clusterSummaries, staleRecord, inconclusiveOcps = [] }: DetailedObservation,
  inventoryFailure: Failure | undefined,
): Promise<StepResult> {
  const { engine, migration, request, runtime } = context;
  const { operation } = migration;
  const [event] = events;
  if (event?.type === 'stalled') {
    if (event.isInventoryUnreadable) return { events: [{ ...event, failure: inventoryFailure }] };
    if (event.reason === 'unreachable')
      return retryOrStall(context, 'unreachable', { ...explanation, ocp: inconclusiveOcps[0] });
    // These reasons concern the operation's OCP, whereas the explanation may be about another one.
    if (mayBeTransient(event.reason)) return retryOrStall(context, event.reason);
    // The explanation names the third OCP that manages the cluster.
    if (Object.values(event.locations ?? {}).includes('other') && explanation !== undefined)
      return { events: [{ ...event, failure: explanation }] };
    if (operation.kind === 'task' && runtime.task !== undefined)
      return { events: [{ ...event, ...(await fetchTaskFailure(context, runtime.task, operation.intent)) }] };
  }
  // Successful reads do not show that writes can be sent again, so the stall lasts until the next attempt.
  if (event?.type === 'stall-cleared')
    return waitToResend(context) ?? { events: [event, ...(await recheckAfterOutage(context))] };
  if (event?.type === 'ended') {
    // Follow-ups are checked first, so that the message about the outcome can list them.
    await checkFollowUps(engine, request, { ...migration, ...foldMigration(migration, event) });
    const [cluster, summary] =
      Object.entries(clusterSummaries).find(([, { status }]) => status === 'MOVINGOUT') ?? [];
    if (cluster !== undefined && summary !== undefined)
      return {
        events: [{ ...event, reason: { cause: { code: 'move-out-aborted', ocp: summary.ocp, cluster } } }],
      };
    if (staleRecord !== undefined) {
      const { ocp, key } = staleRecord;
      const cause = { code: 'stale-record', ocp, cluster: key, status: 'taking-over', proxies: [] } as const;
      return { events: [{ ...event, reason: { cause } }] };
    }
  }
  return { events };
}

/**
 * Verifies that an outage is over by repeating the reads of the next step.
 *
 * @throws If one of those reads still fails, so that the migration stays stalled.
 */
async function recheckAfterOutage(context: StepContext): Promise<readonly MigrationEvent[]> {
  const { engine, request, migration } = context;
  const { stallReason, operation, destination, clusterSpecs } = migration;
  if (stallReason !== 'unreachable' || operation.kind !== 'none') return [];
  const event = needsPreparation(migration) ? await prepareMigration(context) : undefined;
  const clusterSpec = clusterSpecs.at(-1);
  if (!needsPreparation(migration) && destination !== 'none' && clusterSpec !== undefined)
    await runPrecheck(
      getOcpByRole(engine, request, destination),
      clusterSpec,
      await loadRequestSecrets(engine.secretStore, request.id),
    );
  // Other events are dropped, because the preflight checks run again when the migration starts.
  return event?.type === 'credentials-delivered' ? [event] : [];
}

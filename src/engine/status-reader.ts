/** Collects the engine's cached observations and derives a request's status from them. It calls no OCP. */

import { findCurrentSubtask } from '../domain/cluster/task.ts';
import { isInProgress, isPending } from '../domain/migration/migration.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import { listFollowUpsByUrgency } from '../domain/status/follow-up-status.ts';
import type {
  MigrationObservation,
  PastObservations,
  RequestObservations,
} from '../domain/status/observations.ts';
import { createStatusReport, type StatusReport } from '../domain/status/report.ts';
import { deriveRequestStatus } from '../domain/status/request-status.ts';
import type { RequestStatus } from '../domain/status/status.ts';
import type { RequestActivity } from '../ports/engine.ts';
import type { EngineContext } from './context.ts';
import { listClusterFollowUps, listFollowUps } from './follow-up/follow-up-checker.ts';
import type { RuntimeState } from './runtime-state.ts';
import { type Clocks, hasElapsed } from './time.ts';

type TimerDependencies = Clocks & Pick<EngineContext, 'timeouts'>;

/** The parts of the engine that a status is derived from. */
export type StatusSources = TimerDependencies &
  Pick<
    EngineContext,
    | 'runtimeStates'
    | 'internalErrors'
    | 'trackedClusters'
    | 'followUpCache'
    | 'ocpRecords'
    | 'durationHistory'
    | 'schedulePolicy'
  >;

export function getRequestStatus(engine: StatusSources, request: MigrationRequest): RequestStatus {
  const { calendar, approvalTtlMs } = engine.schedulePolicy;
  const context = { now: engine.clock.now(), calendar, approvalTtlMs };
  return deriveRequestStatus(request, collectObservations(engine, request), context);
}

/** Loads the open requests, and returns what monitoring may know about them and about all follow-ups. */
export async function loadStatusReport(
  engine: StatusSources & Pick<EngineContext, 'requestStore'>,
): Promise<StatusReport> {
  const statuses = (await engine.requestStore.listActive()).map((request) =>
    getRequestStatus(engine, request),
  );
  const { trackedClusters, credentialImports } = listFollowUps(engine);
  return createStatusReport(statuses, listFollowUpsByUrgency(trackedClusters), credentialImports);
}

/** Returns what the engine is doing for a request now. */
export function getActivity(
  { runtimeStates }: StatusSources,
  { id, migrations }: MigrationRequest,
): RequestActivity {
  const hasStall = migrations.some(
    ({ outcome }, index) => outcome === undefined && runtimeStates.get(id, index).stallReason !== undefined,
  );
  // A failing read becomes a warning without an event, even before the migration has started.
  const active = migrations.filter(
    (migration, index) =>
      isInProgress(migration) ||
      (isPending(migration) && runtimeStates.get(id, index).transientError !== undefined),
  );
  const activePace = active.every(({ stallReason }) => stallReason !== undefined) ? 'stalled' : 'running';
  return {
    pace: active.length === 0 ? 'idle' : activePace,
    hasStall,
    requestCount: runtimeStates.countRequests(),
  };
}

export function getPastObservations({ ocpRecords, durationHistory }: StatusSources): PastObservations {
  return { ocpRecords: ocpRecords.list(), pastMigrations: durationHistory.list() };
}

/** Returns what was last observed about a request. */
function collectObservations(
  engine: StatusSources,
  { id }: Pick<MigrationRequest, 'id'>,
): RequestObservations {
  return {
    migrations: engine.runtimeStates.list(id).map((runtime) => toObservation(engine, runtime)),
    hasInternalError: engine.internalErrors.isBlocking(id),
    trackedClusters: listClusterFollowUps(engine),
    ...getPastObservations(engine),
  };
}

function toObservation(engine: TimerDependencies, runtime: RuntimeState): MigrationObservation {
  const { locations, thirdOcps, clusterSummaries = {}, inconclusiveOcps, unconfirmed, task } = runtime;
  const { watchedSince, underControlAt } = runtime.watchdog ?? {};
  return {
    locations,
    thirdOcps,
    databaseStates: Object.fromEntries(
      Object.entries(clusterSummaries).map(([key, { status }]) => [key, status]),
    ),
    inconclusiveOcps,
    isUnconfirmed: unconfirmed !== undefined,
    task,
    watchedSince: watchedSince && toWallClock(engine, watchedSince),
    underControlAt: underControlAt && toWallClock(engine, underControlAt),
    lastFailure: runtime.transientError?.failure,
    error: findLastingError(engine, runtime),
    slowSubtask: findSlowSubtask(engine, runtime),
  };
}

function findLastingError(
  engine: TimerDependencies,
  { transientError, unconfirmed }: RuntimeState,
): MigrationObservation['error'] {
  if (transientError === undefined) return undefined;
  const { since, failure, isStorageFailure: isStorage = false } = transientError;
  // An unexpected observation must be confirmed before users are warned.
  if (!isStorage && unconfirmed !== undefined) return undefined;
  const { stallAfterMs, warnAfterMs } = engine.timeouts;
  if (!hasElapsed(engine, since, isStorage ? stallAfterMs : warnAfterMs)) return undefined;
  return { failure, since: toWallClock(engine, since), isStorage };
}

/** Applies to subtasks for which OCP reports no time limit. */
const DEFAULT_SUBTASK_TIMEOUT_SECONDS = 1_800;

function findSlowSubtask(
  engine: TimerDependencies,
  { task, runningSubtask }: RuntimeState,
): MigrationObservation['slowSubtask'] {
  const subtask = findCurrentSubtask(task);
  if (subtask === undefined || runningSubtask === undefined) return undefined;
  const timeoutMs = (subtask.timeoutSeconds ?? DEFAULT_SUBTASK_TIMEOUT_SECONDS) * 1_000;
  if (!hasElapsed(engine, runningSubtask.since, timeoutMs)) return undefined;
  return { subtask, since: toWallClock(engine, runningSubtask.since) };
}

function toWallClock({ clock, monotonicClock }: Clocks, monotonicTime: Date): string {
  const ageMs = monotonicClock.now().getTime() - monotonicTime.getTime();
  return new Date(clock.now().getTime() - ageMs).toISOString();
}

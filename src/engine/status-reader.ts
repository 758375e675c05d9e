/** Collects the engine's cached observations and derives a request's status from them. It calls no OCP. */

import { isInProgress, isPending } from '../domain/migration/migration.ts';
import { toMigrationObservation } from '../domain/planner/memory.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { RequestObservations } from '../domain/status/observations.ts';
import { createStatusReport, type StatusReport } from '../domain/status/report.ts';
import { deriveRequestStatus } from '../domain/status/request-status.ts';
import type { RequestStatus } from '../domain/status/status.ts';
import type { RequestActivity } from '../ports/engine.ts';
import type { EngineContext } from './context.ts';
import { getMemory } from './context.ts';
import type { Clocks } from './time.ts';

/** The parts of the engine that a status is derived from. */
export type StatusSources = Clocks &
  Pick<
    EngineContext,
    'timeouts' | 'memories' | 'internalErrors' | 'checkMemories' | 'proxyMemories' | 'schedulePolicy'
  >;

export function getRequestStatus(engine: StatusSources, request: MigrationRequest): RequestStatus {
  const context = { ...engine.schedulePolicy, now: engine.clock.now() };
  const proxyChecks = { ...request.proxyChecks, ...engine.proxyMemories.get(request.id)?.unstoredChecks };
  return deriveRequestStatus({ ...request, proxyChecks }, collectObservations(engine, request), context);
}

/** Returns what monitoring may know about the requests that are not archived. */
export async function loadStatusReport(
  engine: StatusSources & Pick<EngineContext, 'requestStore'>,
): Promise<StatusReport> {
  const statuses = (await engine.requestStore.listActive()).map((request) =>
    getRequestStatus(engine, request),
  );
  return createStatusReport(statuses, engine.requestStore.hasSkippedActive());
}

/** Returns what the engine is doing for a request now. */
export function getActivity(engine: StatusSources, { id, migrations }: MigrationRequest): RequestActivity {
  const hasStall = migrations.some(
    ({ outcome }, index) =>
      outcome === undefined && getMemory(engine, id, index).migration?.stallReason !== undefined,
  );
  // A failing read becomes a warning without an event, even before the migration has started.
  const active = migrations.filter(
    (migration, index) =>
      isInProgress(migration) || (isPending(migration) && getMemory(engine, id, index).delay !== undefined),
  );
  const activePace = active.every(({ stallReason }) => stallReason !== undefined) ? 'stalled' : 'running';
  return {
    pace: active.length === 0 ? 'idle' : activePace,
    hasStall,
    requestCount: engine.memories.size,
  };
}

/** Returns what was last observed about a request. */
function collectObservations(
  engine: StatusSources,
  { id, migrations }: MigrationRequest,
): RequestObservations {
  const { clock, monotonicClock, timeouts } = engine;
  const time = { monotonicMs: monotonicClock.now().getTime(), wallClock: clock.now(), timeouts };
  return {
    migrations: migrations.map((_, index) => toMigrationObservation(getMemory(engine, id, index), time)),
    hasInternalError: engine.internalErrors.isBlocking(id),
    checks: engine.checkMemories.get(id),
  };
}

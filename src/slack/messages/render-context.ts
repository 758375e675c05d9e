import type { OcpRecord } from '../../domain/follow-up/ocp-record.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { PastMigration } from '../../domain/schedule/estimate.ts';
import type { EngineCaches, EngineContext, SchedulePolicy } from '../../engine/context.ts';
import { type ClusterFollowUps, listClusterFollowUps } from '../../engine/follow-up/follow-up-checker.ts';
import { deriveWarnings, type MigrationWarning } from '../../engine/migration/warnings.ts';
import type { RuntimeState } from '../../engine/runtime-state.ts';
import type { Clocks } from '../../engine/time.ts';

export interface RenderContext {
  readonly now: Date;
  readonly times: Pick<SchedulePolicy, 'calendar'>;
  readonly getRuntime?: (request: MigrationRequest, index: number) => RuntimeState;
  readonly warnings?: (request: MigrationRequest) => readonly MigrationWarning[];
  /** The clusters of which Moveout keeps a record, with what they need now. */
  readonly checkedClusters?: readonly ClusterFollowUps[];
  readonly ocpRecords?: readonly OcpRecord[];
  /** Of ended requests, the oldest first. */
  readonly pastMigrations?: readonly PastMigration[];
}

export function createRenderContext(
  engine: EngineCaches &
    Clocks &
    Pick<EngineContext, 'trackedClusters' | 'ocpRecords' | 'schedulePolicy' | 'timeouts' | 'internalErrors'>,
) {
  const getRuntime = (request: MigrationRequest, index: number) =>
    engine.runtimeStates.get(request.id, index);
  const warnings = (request: MigrationRequest) => deriveWarnings(engine, request);
  const { clock, schedulePolicy, ocpRecords, durationHistory } = engine;
  return {
    now: clock.now(),
    times: schedulePolicy,
    getRuntime,
    warnings,
    checkedClusters: listClusterFollowUps(engine),
    ocpRecords: ocpRecords.list(),
    pastMigrations: durationHistory.list(),
  };
}

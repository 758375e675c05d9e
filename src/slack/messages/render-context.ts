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
  readonly getRuntime?: (request: MigrationRequest, part: number) => RuntimeState;
  readonly warnings?: (request: MigrationRequest) => readonly MigrationWarning[];
  /** The clusters of which Moveout keeps a record, with what they need now. */
  readonly checkedClusters?: readonly ClusterFollowUps[];
  readonly ocpRecords?: readonly OcpRecord[];
  /** Of ended requests, the oldest first. */
  readonly pastMigrations?: readonly PastMigration[];
}

export function createRenderContext(
  world: EngineCaches &
    Clocks &
    Pick<EngineContext, 'trackedClusters' | 'ocpRecords' | 'schedulePolicy' | 'timeouts' | 'internalErrors'>,
) {
  const seen = (request: MigrationRequest, part: number) => world.runtimeStates.get(request.id, part);
  const warnings = (request: MigrationRequest) => deriveWarnings(world, request);
  const { clock, schedulePolicy: times, ocpRecords, durationHistory } = world;
  return {
    now: clock.now(),
    times,
    getRuntime: seen,
    warnings,
    checkedClusters: listClusterFollowUps(world),
    ocpRecords: ocpRecords.list(),
    pastMigrations: durationHistory.list(),
  };
}

import type { OcpRecord } from '../../domain/follow-up/ocp-record.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { PastMigration } from '../../domain/schedule/estimate.ts';
import type { ClusterFollowUps } from '../../domain/status/follow-up-status.ts';
import type { EngineCaches, EngineContext, SchedulePolicy } from '../../engine/context.ts';
import { listClusterFollowUps } from '../../engine/follow-up/follow-up-checker.ts';
import { deriveWarnings, type MigrationWarning } from '../../engine/migration/warnings.ts';
import type { RuntimeState } from '../../engine/runtime-state.ts';
import type { Clocks } from '../../engine/time.ts';

/** Everything besides the request itself that messages are rendered from. */
export interface RenderContext {
  readonly now: Date;
  readonly schedulePolicy: Pick<SchedulePolicy, 'calendar'>;
  readonly getRuntime?: (request: MigrationRequest, index: number) => RuntimeState;
  readonly warnings?: (request: MigrationRequest) => readonly MigrationWarning[];
  /** The tracked clusters, with their current follow-ups. */
  readonly checkedClusters?: readonly ClusterFollowUps[];
  readonly ocpRecords?: readonly OcpRecord[];
  /** The migrations of ended requests, oldest first, for estimates. */
  readonly pastMigrations?: readonly PastMigration[];
}

/** Creates a {@link RenderContext} from the engine's current state. */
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
    schedulePolicy,
    getRuntime,
    warnings,
    checkedClusters: listClusterFollowUps(engine),
    ocpRecords: ocpRecords.list(),
    pastMigrations: durationHistory.list(),
  };
}

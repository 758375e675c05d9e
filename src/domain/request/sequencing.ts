import {
  isInProgress,
  isReadyToStart,
  isUnfinished,
  type MigrationState,
  mayHaveLeftSource,
} from '../migration/migration.ts';

/** The fields of a request that determine which migration runs next. */
interface MigrationSequence {
  readonly migrations: readonly MigrationState[];
  readonly isApproved: boolean;
  readonly paused?: object | undefined;
  readonly currentGroup?: readonly number[];
}

/** The index of a migration, or what the request waits for. `none` means that all of its migrations have ended. */
type NextInSequence = number | 'approval' | 'operator' | 'resume' | 'none';

/** Returns the index of the migration to work on now, or the reason why there is none. */
export function selectNextMigration({
  migrations,
  isApproved,
  paused,
  currentGroup,
}: MigrationSequence): NextInSequence {
  // A migration in progress comes first, even during a pause. If one is stalled, all others wait for it.
  const inProgress = migrations.filter(isInProgress);
  if (inProgress.some(({ stallReason }) => stallReason !== undefined)) return 'operator';
  if (inProgress.length > 0) return migrations.findIndex(isInProgress);

  if (!migrations.some(isUnfinished)) return 'none';
  if (!isApproved) return 'approval';
  if (paused !== undefined) return 'resume';

  // Some OBProxies move out before their clusters, and are unmanaged until the migrations of their group have run. So
  // these go first, even if an earlier migration is no longer blocked.
  const memberIndex = migrations.findIndex(
    (migration, index) => currentGroup?.includes(index) && isReadyToStart(migration),
  );
  if (memberIndex >= 0) return memberIndex;

  // A blocked migration does not delay the others. If all are blocked, the request needs attention, but Moveout keeps
  // checking them, so one may still start without an operator.
  const readyIndex = migrations.findIndex(isReadyToStart);
  return readyIndex >= 0 ? readyIndex : 'operator';
}

/** Whether a started migration has just been rolled back or handed off, which pauses the request. */
export function shouldPauseRequest(before: MigrationState, after: MigrationState): boolean {
  return (
    before.outcome === undefined &&
    mayHaveLeftSource(before) &&
    (after.outcome === 'rolled-back' || after.outcome === 'handed-off')
  );
}

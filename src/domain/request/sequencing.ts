/** Which part of a request is next, and when the others wait for it. */
import {
  isInProgress,
  isPending,
  isReadyToStart,
  type MigrationState,
  mayHaveLeftSource,
} from '../migration/migration.ts';

export interface MigrationSequence {
  readonly migrations: readonly MigrationState[];
  readonly isApproved: boolean;
  readonly isPaused: boolean;
  /** Rejected, cancelled or expired. */
  readonly isClosed: boolean;
}

const isUnfinished = ({ outcome }: MigrationState) => outcome === undefined;

/** The part to work on now, or what is waited for. */
type NextInSequence = number | 'approval' | 'people' | 'Continue' | 'nothing';

export function selectNextMigration({ migrations, isApproved, isPaused }: MigrationSequence): NextInSequence {
  const onItsWay = migrations.findIndex(isInProgress);
  // A part on its way comes first. If it has stopped, the others wait until a person decides.
  if (onItsWay >= 0) return migrations[onItsWay]?.stallReason === undefined ? onItsWay : 'people';
  if (!migrations.some(isUnfinished)) return 'nothing';
  if (!isApproved) return 'approval';
  if (isPaused) return 'Continue';
  // A part that could not begin does not hold up the others.
  const ready = migrations.findIndex(isReadyToStart);
  return ready >= 0 ? ready : 'people';
}

/** It had begun, and will not arrive: rolled back, taken back, finished by hand. The others wait until somebody presses Continue. */
export function shouldPauseRequest(was: MigrationState, now: MigrationState): boolean {
  return (
    was.outcome === undefined &&
    mayHaveLeftSource(was) &&
    (now.outcome === 'rolled-back' || now.outcome === 'handed-off')
  );
}

/** Whether Moveout works on this part: the next one, and any that is on its way or has stopped, even after Pause or Cancel. */
export function shouldReconcile(row: MigrationSequence, at: number): boolean {
  const part = row.migrations[at];
  if (part === undefined || !isUnfinished(part)) return false;
  return mayHaveLeftSource(part) || part.stallReason !== undefined || selectNextMigration(row) === at;
}

/** Once a request is closed, parts that have not left end as `stays`, so that no button can begin them. */
export function endWaitingIfClosed<P extends MigrationState>(
  parts: readonly P[],
  isClosed: boolean,
): readonly P[] {
  if (!isClosed) return parts;
  return parts.map((part) => (isPending(part) ? { ...part, outcome: 'not-migrated' } : part));
}

/** Which part of a request is next, and when the others wait for it. */
import { isOnItsWay, isReady, isWaiting, mayHaveLeft, type Part } from './part.ts';

export interface Row {
  readonly migrations: readonly Part[];
  readonly isApproved: boolean;
  readonly isPaused: boolean;
  /** Rejected, cancelled or expired. */
  readonly isClosed: boolean;
}

const isOpen = ({ outcome }: Part) => outcome === undefined;

/** The part to work on now, or what is waited for. */
type Next = number | 'approval' | 'people' | 'Continue' | 'nothing';

export function nextPart({ migrations, isApproved, isPaused }: Row): Next {
  const onItsWay = migrations.findIndex(isOnItsWay);
  // A part on its way comes first. If it has stopped, the others wait until a person decides.
  if (onItsWay >= 0) return migrations[onItsWay]?.stallReason === undefined ? onItsWay : 'people';
  if (!migrations.some(isOpen)) return 'nothing';
  if (!isApproved) return 'approval';
  if (isPaused) return 'Continue';
  // A part that could not begin does not hold up the others.
  const ready = migrations.findIndex(isReady);
  return ready >= 0 ? ready : 'people';
}

/** It had begun, and will not arrive: rolled back, taken back, finished by hand. The others wait until somebody presses Continue. */
export function pausesOthers(was: Part, now: Part): boolean {
  return (
    was.outcome === undefined &&
    mayHaveLeft(was) &&
    (now.outcome === 'rolled-back' || now.outcome === 'handed-off')
  );
}

/** Whether Moveout works on this part: the next one, and any that is on its way or has stopped, even after Pause or Cancel. */
export function isDriven(row: Row, at: number): boolean {
  const part = row.migrations[at];
  if (part === undefined || !isOpen(part)) return false;
  return mayHaveLeft(part) || part.stallReason !== undefined || nextPart(row) === at;
}

/** Once a request is closed, parts that have not left end as `stays`, so that no button can begin them. */
export function settled<P extends Part>(parts: readonly P[], isClosed: boolean): readonly P[] {
  if (!isClosed) return parts;
  return parts.map((part) => (isWaiting(part) ? { ...part, outcome: 'not-migrated' } : part));
}

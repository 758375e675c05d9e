/** When a part begins: one rule for the first and the others, whatever was chosen. */

import { APPROVAL_VALIDITY_MS, getApprovalDeadline, MAX_START_DELAY_MS } from '../request/deadlines.ts';
import type { StartPolicy } from '../request/events.ts';
import type { MigrationRequest } from '../request/request.ts';
import { type Calendar, excludeFreezes, HOUR_MS, listOffPeakRanges, maxDate } from './calendar.ts';

const MIN_OFF_PEAK_REMAINING_MS = HOUR_MS / 2;

/** Ignores freeze dates: a time that was chosen within off-peak hours means the night, even on a frozen date. */
function isOffPeak(calendar: Calendar, at: Date): boolean {
  const [hours] = listOffPeakRanges(
    { ...calendar, freeze: [] },
    { from: at, to: new Date(at.getTime() + 1) },
  );
  return hours !== undefined;
}

/** Off-peak hours are set, and the requester has chosen another start. Form and card warn of that. */
export function mayMissOffPeak({ kind }: StartPolicy, offPeak: Calendar['offPeak'] = []): boolean {
  return offPeak.length > 0 && kind !== 'off-peak';
}

interface StartConstraints {
  readonly start: StartPolicy;
  readonly calendar: Calendar;
  readonly approvedAt: Date;
}

/** `since`: the approval, the end of the part before, or Resume. An answer up to `now` means now. */
export function getStartTime(choice: StartConstraints, since: Date, now: Date): Date | 'never' {
  const { start, calendar, approvedAt } = choice;
  const chosen = start.kind === 'at' ? new Date(start.at) : approvedAt;
  const end = new Date(approvedAt.getTime() + APPROVAL_VALIDITY_MS);
  const within = { from: maxDate(chosen, approvedAt), to: end };
  // What misses one night waits for the next.
  const isNightly = start.kind === 'off-peak' || (start.kind === 'at' && isOffPeak(calendar, chosen));
  const needed = isNightly ? MIN_OFF_PEAK_REMAINING_MS : 0;
  for (const { from, to } of isNightly
    ? listOffPeakRanges(calendar, within)
    : excludeFreezes(within, calendar.freeze)) {
    const begin = maxDate(from, since);
    if (to.getTime() - begin.getTime() <= needed) continue;
    const isMissed =
      now.getTime() - begin.getTime() > MAX_START_DELAY_MS || to.getTime() - now.getTime() <= needed;
    if (!isMissed) return begin;
    return isNightly ? getStartTime(choice, now, now) : 'never';
  }
  return 'never';
}

export function getNextStartTime(
  { spec, approvals, since }: Pick<MigrationRequest, 'spec' | 'approvals' | 'since'>,
  now: Date,
  { calendar }: { readonly calendar: Calendar },
): Date | 'never' {
  // After the clock was set back, stored times may lie in the future. They must not delay the part.
  const happened = (at: string) => new Date(Math.min(Date.parse(at), now.getTime()));
  const approvedAt = happened(approvals.at(-1)?.at ?? since);
  // An approval after the deadline starts no move.
  const isLate = spec.start.kind === 'at' && approvedAt >= getApprovalDeadline(approvedAt, spec.start, 0);
  const choice = { start: spec.start, calendar: { ...calendar, ...spec.hours }, approvedAt };
  return isLate ? 'never' : getStartTime(choice, happened(since), now);
}

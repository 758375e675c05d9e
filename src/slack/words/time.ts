/** Times and durations as people read them, and {@link About}: what all texts about a request are made from. */
import { DateTime } from 'luxon';
import prettyMilliseconds from 'pretty-ms';
import { HOUR_MS } from '../../request/calendar.ts';
import { nightsOf, type PastMove, pastMovesOf, usualMs } from '../../request/how-long.ts';
import type { MoveRequest } from '../../request/request.ts';
import type { OcpRecord } from '../../request/trouble-for-next-cluster.ts';
import { type CheckedCluster, needsNow } from '../../run/check-needs.ts';
import type { PartSeen } from '../../run/runtime-state.ts';
import type { Clocks } from '../../run/time.ts';
import { type Warning, warningsOf } from '../../run/warnings.ts';
import type { EngineCaches, Times, World } from '../../run/world.ts';

export interface About {
  readonly now: Date;
  readonly times: Pick<Times, 'calendar'>;
  readonly seen?: (request: MoveRequest, part: number) => PartSeen;
  readonly warnings?: (request: MoveRequest) => readonly Warning[];
  /** The clusters of which Moveout keeps a record, with what they need now. */
  readonly checked?: readonly CheckedCluster[];
  readonly ocpRecords?: readonly OcpRecord[];
  /** Of ended requests, the oldest first. */
  readonly past?: readonly PastMove[];
}

export function aboutNow(
  world: EngineCaches & Clocks & Pick<World, 'clusters' | 'ocpRecords' | 'times' | 'pace' | 'internalErrors'>,
) {
  const seen = (request: MoveRequest, part: number) => world.seen.get(request.id, part);
  const warnings = (request: MoveRequest) => warningsOf(world, request);
  const { clock, times, ocpRecords, pastMoves } = world;
  return {
    now: clock.now(),
    times,
    seen,
    warnings,
    checked: needsNow(world),
    ocpRecords: ocpRecords.all(),
    past: pastMoves.list(),
  };
}

export const NOT_OFF_PEAK = '⚠ It may start outside of off-peak hours.';

/** `Tuesday 22:00 UTC+8`, and with the date when it is more than six days away. */
export function dayText(when: Date | string, { now, times }: About, format?: string): string {
  const zone = times.calendar.timezone;
  const time = DateTime.fromJSDate(new Date(when), { zone });
  const daysAway = Math.abs(time.diff(DateTime.fromJSDate(now, { zone }), 'days').days);
  // Readers may live in another time zone.
  const offset = time.offset === 0 ? '' : time.toFormat('Z');
  return `${time.toFormat(format ?? (daysAway > 6 ? 'cccc d MMMM HH:mm' : 'cccc HH:mm'))} UTC${offset}`;
}

/** `02:41 UTC+8`, for what is less than twelve hours away; else with its day. */
export function hourText(when: Date | string, about: About): string {
  return dayText(when, about, isWithinHalfDay(when, about) ? 'HH:mm' : undefined);
}

function isWithinHalfDay(when: Date | string, { now }: About): boolean {
  return Math.abs(now.getTime() - new Date(when).getTime()) < 12 * HOUR_MS;
}

/** The time between two moments in at most two units, such as `3m 20s`. At least a second. */
export function elapsed(from: Date | string, to: Date | string): string {
  const ms = new Date(to).getTime() - new Date(from).getTime();
  return prettyMilliseconds(Math.max(1_000, ms || 0), { unitCount: 2, secondsDecimalDigits: 0 });
}

/** Times are estimates. So a card is not edited every minute. */
const STEP_MS = 5 * 60_000;

const rounded = (ms: number) => Math.ceil(ms / STEP_MS) * STEP_MS;

/** Undefined before a cluster has moved between these OCPs. */
export function planNow(request: MoveRequest, { past = [], now, times }: About) {
  const ms = usualMs(request.spec, [...past, ...pastMovesOf(request)]);
  return ms === undefined ? undefined : nightsOf(request, ms, now, times);
}

/** `about 03:10`, or `on Thursday about 01:20`. */
export function endTimeText(end: Date, about: About): string {
  const roundedEnd = new Date(rounded(end.getTime()));
  const time = hourText(roundedEnd, about);
  return isWithinHalfDay(roundedEnd, about) ? `about ${time}` : `on ${time.replace(/(?=\d\d:)/, 'about ')}`;
}

/** It never says "tonight" of another day. */
export function nightText(begin: Date, about: About): string {
  return isWithinHalfDay(begin, about) ? 'Tonight' : 'Next night';
}

/** `about 3 hours, 2 nights: done on Thursday about 01:20`, if it is approved now. Undefined for one cluster, and while nobody knows. */
export function durationText(request: MoveRequest, about: About): string | undefined {
  const plan = request.migrations.length === 1 ? undefined : planNow(request, about);
  if (plan === undefined) return undefined;
  const hours = Math.round(plan.ms / HOUR_MS);
  const long = hours < 2 ? prettyMilliseconds(rounded(plan.ms), { verbose: true }) : `${hours} hours`;
  const nights = plan.nights.length === 1 ? '' : `, ${plan.nights.length} nights`;
  return `about ${long}${nights}: done ${endTimeText(plan.end, about)}`;
}

import type { Clock } from '../ports/runtime.ts';

export interface Clocks {
  /** The wall clock, for timestamps and schedules. */
  readonly clock: Clock;
  /** The monotonic clock, for durations. Correcting the system time does not affect it. */
  readonly monotonicClock: Clock;
}

/** A condition, and since when it has held by the monotonic clock. */
export interface TimedCondition {
  readonly value: string;
  readonly since: Date;
}

/** Returns the wall-clock time `ms` milliseconds from now. */
export function getTimeAfter({ clock }: Pick<Clocks, 'clock'>, ms: number): Date {
  return new Date(clock.now().getTime() + ms);
}

/** Returns `previous` if it describes the same condition, and otherwise starts timing the new one. */
export function trackCondition(
  { monotonicClock }: Pick<Clocks, 'monotonicClock'>,
  value: string,
  previous?: TimedCondition,
): TimedCondition {
  return previous?.value === value ? previous : { value, since: monotonicClock.now() };
}

/** Whether at least `ms` milliseconds have passed since a time on the monotonic clock. */
export function hasElapsed(
  { monotonicClock }: Pick<Clocks, 'monotonicClock'>,
  since: Date,
  ms: number,
): boolean {
  return monotonicClock.now().getTime() - since.getTime() >= ms;
}

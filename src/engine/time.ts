import type { Clock } from '../ports/runtime.ts';

export interface Clocks {
  /** The wall clock, for timestamps and schedules. */
  readonly clock: Clock;
  /** The monotonic clock, for durations. Correcting the system time does not affect it. */
  readonly monotonicClock: Clock;
}

export function getTimeAfter({ clock }: Pick<Clocks, 'clock'>, ms: number): Date {
  return new Date(clock.now().getTime() + ms);
}

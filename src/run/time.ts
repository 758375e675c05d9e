import type { Clock } from './ports/runtime.ts';

/** The two clocks of the engine. */
export interface Clocks {
  /** The wall clock, for timestamps and schedules. */
  readonly clock: Clock;
  /** The monotonic clock, for durations. Correcting the system time does not affect it. */
  readonly steady: Clock;
}

/** A condition, and since when it has held by the monotonic clock. */
export interface Lasting {
  readonly what: string;
  readonly since: Date;
}

/** Returns the wall-clock time `ms` milliseconds from now. */
export function later({ clock }: Pick<Clocks, 'clock'>, ms: number): Date {
  return new Date(clock.now().getTime() + ms);
}

/** Returns `before` if it describes the same condition, and otherwise starts timing the new one. */
export function sinceWhen({ steady }: Pick<Clocks, 'steady'>, what: string, before?: Lasting): Lasting {
  return before?.what === what ? before : { what, since: steady.now() };
}

/** Whether at least `ms` milliseconds have passed since a time on the monotonic clock. */
export function isOver({ steady }: Pick<Clocks, 'steady'>, since: Date, ms: number): boolean {
  return steady.now().getTime() - since.getTime() >= ms;
}

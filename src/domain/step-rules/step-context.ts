import type { Migration } from '../migration/migration.ts';
import type { MigrationRequest } from '../request/request.ts';
import type { Calendar } from '../schedule/calendar.ts';
import type { MigrationMemory } from './memory.ts';
import type { Timeouts } from './timeouts.ts';

/** What the rules know about a migration at one moment, apart from the OCPs' responses. */
export interface StepContext {
  readonly request: MigrationRequest;
  /** The migration's position in the request. */
  readonly index: number;
  readonly migration: Migration;
  readonly memory: MigrationMemory;
  /** The names of the configured OCPs. */
  readonly ocpNames: readonly string[];
  readonly timeouts: Timeouts;
  readonly calendar: Calendar;
  /** In milliseconds on the monotonic clock, for durations. */
  readonly monotonicMs: number;
  /** When the current reads began, on the same clock. */
  readonly readAt: number;
  /** For timestamps and schedules. */
  readonly wallClock: Date;
  /** Set while a check of an earlier cluster may be about to pause the request. */
  readonly isAwaitingSecondRead?: boolean;
  /** Set if a user's action waits for the observation. It then asks every OCP, and waits only briefly for each. */
  readonly isForAction?: boolean;
}

/** The planner's input and output. Commands can contain secrets, so they are never logged or stored. */

import type { BackupStrategy } from '../backup/backup-strategy.ts';
import type { MigrationEvent } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import type { ClusterObservation } from '../migration/location.ts';
import type { Migration } from '../migration/migration.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import type { Query, Snapshot } from '../observation/snapshot.ts';
import type { MigrationRequest } from '../request/request.ts';
import type { SentSecrets } from '../request/secrets.ts';
import type { Calendar } from '../schedule/calendar.ts';
import type { MigrationMemory } from './memory.ts';
import type { Timeouts } from './timeouts.ts';
import type { SendCommand, Write, WriteResult } from './write.ts';

/** Something for the executor to do. */
export type Command =
  | { readonly kind: 'observe'; readonly queries: readonly Query[] }
  /** Begins a new snapshot. */
  | { readonly kind: 'refresh'; readonly keepsPrechecks?: true }
  /** If a concurrent change keeps the events from being stored, the commands that follow are dropped. */
  | {
      readonly kind: 'store';
      readonly events: readonly MigrationEvent[];
      /** The index of the events' migration, if it is not the one that is being planned. */
      readonly migration?: number;
    }
  | SendCommand
  /** Saves the backup strategies that a move-out is about to delete. */
  | {
      readonly kind: 'save-backups';
      readonly cluster: string;
      readonly strategies: readonly BackupStrategy[];
    }
  | { readonly kind: 'discard-secret'; readonly sent: SentSecrets; readonly failure: Failure };

/** What the executor has gathered in the current pass. */
export interface Pass {
  readonly request: MigrationRequest;
  readonly snapshot: Snapshot;
  /** The result of the last write, until an event is stored. */
  readonly result?: WriteResult | undefined;
  /** Whether the snapshot is newer than the prechecks and the delivery of this attempt. */
  readonly isRefreshed?: boolean | undefined;
}

/** Everything that the planner knows about a migration. */
export interface PlannerContext extends Pass {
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
  /** For timestamps and schedules. */
  readonly wallClock: Date;
  /** Set while a check of an earlier cluster may be about to pause the request. */
  readonly isAwaitingSecondRead?: boolean;
  /** Set if a user's action waits for the observation. It then asks every OCP, and waits only briefly for each. */
  readonly isForAction?: boolean;
}

/** What to do next for a migration. */
export interface Plan {
  /** Once they are executed, the planner is asked again. Without any, the migration waits. */
  readonly commands?: readonly Command[];
  /** How long it waits. Without this, it waits until its request changes. */
  readonly waitMs?: number | undefined;
  /** The changes to its memory. From `planMigration`, they cover all of it. */
  readonly memory?: MigrationMemory;
  /** What the plan follows from. Only the log reads it. */
  readonly basis?: Pick<ClusterObservation, 'task'> & {
    readonly reports: readonly PresenceReport[];
    readonly transition?: string | undefined;
  };
}

/** Plans to store events. */
export function store(...events: readonly MigrationEvent[]): Plan {
  return { commands: [{ kind: 'store', events }] };
}

/** Plans a new snapshot that keeps the results of the prechecks. */
export const REFRESH: Plan = { commands: [{ kind: 'refresh', keepsPrechecks: true }] };

/** Whether a slow precheck has left the other reads too old to act on. One refresh is enough, however long it takes. */
export function isOutdated({ isRefreshed, snapshot, timeouts, monotonicMs }: PlannerContext): boolean {
  return !isRefreshed && monotonicMs - snapshot.startedAt > timeouts.snapshotAgeMs;
}

/** Plans to end a stall. That begins a new attempt, which repeats the checks. */
export function planNewAttempt(): Plan {
  return { commands: [{ kind: 'store', events: [{ type: 'stall-cleared' }] }, { kind: 'refresh' }] };
}

/** Adds changes to the memory. Those that the plan already has take precedence. */
export function remember(memory: MigrationMemory, plan: Plan): Plan {
  return { ...plan, memory: { ...memory, ...plan.memory } };
}

/**
 * Plans a write whose intent is stored first, so that a crash cannot hide the call.
 *
 * @param deferral The event that withdraws the intent if the call turns out not to have been sent.
 */
export function sendOnce(intent: MigrationEvent, write: Write, deferral: MigrationEvent): Command[] {
  return [
    { kind: 'store', events: [intent] },
    { kind: 'send', write, deferral },
  ];
}

/** The inputs of the status besides the request's events. The engine collects them from its caches. */
import type { Task } from '../cluster/task.ts';
import type { Failure } from '../failure/failure.ts';
import type { WatchTimes } from '../migration/watchdog.ts';
import type { Calendar } from '../schedule/calendar.ts';

/**
 * What the status knows about one migration besides its events. Unlike a `ClusterObservation`, it is not read
 * afresh, but taken from the engine's memory. After a restart, it is empty until the migration is observed again.
 */
export interface LastSeen extends WatchTimes {
  /** The name of the OCP outside the request that manages a cluster, by cluster key. */
  readonly thirdOcps?: Readonly<Record<string, string>> | undefined;
  /** The last stable state of each database, by cluster key. */
  readonly databaseStates?: Readonly<Record<string, string>> | undefined;
  /** The OCPs that did not confirm whether they manage the clusters. */
  readonly inconclusiveOcps?: readonly string[] | undefined;
  /** The keys of the clusters that the OCP of their recorded location does not list. */
  readonly missingClusters?: readonly string[] | undefined;
  /** An unexpected observation awaits confirmation. Until then, actions that depend on it are denied. */
  readonly isUnconfirmed?: boolean | undefined;
  readonly task?: Task | undefined;
  /** Why the last attempt at the next step failed. It is a problem of its own only once it `isLasting`. */
  readonly delay?:
    | {
        readonly failure: Failure;
        readonly since: string;
        readonly isStorage?: boolean;
        readonly isLasting: boolean;
      }
    | undefined;
  /** A running move-out or takeover that Moveout does not track as its own, with the name of its OCP. */
  readonly consoleTask?: (Task & { readonly ocp: string }) | undefined;
}

/** The {@link LastSeen} of each of a request's migrations, and what is known about the whole request. */
export interface RequestLastSeen {
  /** By migration index. */
  readonly migrations?: readonly LastSeen[];
  /** An internal error keeps the request from being reconciled, so the observations are not being updated. */
  readonly hasInternalError?: boolean;
  /** When each cluster was last checked, by key. An unchanged result leaves no event. */
  readonly checks?: ReadonlyMap<string, { readonly checkedAt?: string | undefined }> | undefined;
}

/** When migrations may start, and how long a request waits for approval. */
export interface SchedulePolicy {
  readonly calendar: Calendar;
  readonly approvalTtlMs: number;
}

/** The time and the settings that a status depends on. */
export interface StatusContext extends SchedulePolicy {
  readonly now: Date;
}

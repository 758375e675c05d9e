import type { ClusterSummary } from '../domain/cluster/cluster.ts';
import type { Task } from '../domain/cluster/task.ts';
import type { BackupOutcome } from '../domain/follow-up/backup-strategy.ts';
import type { Failure } from '../domain/migration/failure.ts';
import type { ClusterLocations, Sighting, StallReason } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { TimedCondition } from './time.ts';

/** A series of attempts at a write, none of which was sent. Times are from the monotonic clock. */
export interface UnsentWrite {
  readonly firstAttemptAt: Date;
  readonly lastAttemptAt: Date;
  /** The backoff after the last attempt. */
  readonly delayMs: number;
  readonly failure: Failure;
  /** How many operator decisions the migration had. A new decision ends the series. */
  readonly decisionCount: number;
}

/** A migration's latest observations and timers. They are kept in memory only, and rebuilt after a restart. */
export interface RuntimeState {
  /** The stall reason after the reconciler's latest write. Messages that are queued for Slack read it. */
  stallReason?: StallReason | undefined;
  /** The name of the state machine's most recently selected transition. */
  lastTransition?: string | undefined;
  /** The OCP task of the current operation. */
  task?: Task | undefined;
  locations?: ClusterLocations | undefined;
  /** The name of the OCP outside the request that manages a cluster, by cluster key. */
  thirdOcps?: Readonly<Record<string, string>> | undefined;
  areAllInSource?: boolean | undefined;
  /** Each cluster's last record with a stable status, by cluster key. */
  clusterSummaries?: Readonly<Record<string, ClusterSummary>> | undefined;
  /** The names of the OCPs that did not confirm whether they manage the clusters. */
  inconclusiveOcps?: readonly string[] | undefined;
  /** An unexpected observation that a second one must still confirm. */
  unconfirmed?: TimedCondition | undefined;
  /** The sightings after the last observation, which may not be stored yet. */
  sightings?: readonly Sighting[] | undefined;
  /** The error that is being retried. `key` identifies its cause, and `failure` describes it. */
  transientError?:
    | (TimedCondition & {
        readonly key: string;
        readonly failure: Failure;
        readonly isStorageFailure?: boolean | undefined;
      })
    | undefined;
  /** When the migration was first reconciled, and when it was last seen under control, by the monotonic clock. */
  watchdog?: { readonly watchedSince: Date; readonly underControlAt?: Date } | undefined;
  /** The current subtask, and since when it has been running. */
  runningSubtask?: TimedCondition | undefined;
  /** Since when hosts in the source have delayed the migration. */
  hostWait?: TimedCondition | undefined;
  /** The last write was not sent, and is not repeated before `delayMs` has passed. */
  unsentWrite?: UnsentWrite | undefined;
  /** When a recovery action was last sent to OCP, by the monotonic clock. */
  recoverySentAt?: Date | undefined;
  /** When the wait for a blocked migration's next preflight check began, by the monotonic clock. */
  recheckTimerStartedAt?: Date | undefined;
  /** The progress of recreating backup strategies. `outcomes` is keyed by tracked cluster ID and scope. */
  backupRestore?: { readonly since: Date; readonly outcomes: Map<string, BackupOutcome> } | undefined;
}

/** The runtime state of all migrations. It is lost on restart and rebuilt from new observations. */
export interface RuntimeStateStore {
  /** Returns a migration's state, or an empty state that is not stored if its request is not tracked. */
  get(requestId: string, migrationIndex: number): RuntimeState;
  /** Returns a migration's state for updating in place, and starts tracking its request if necessary. */
  getOrCreate(request: Pick<MigrationRequest, 'id' | 'migrations'>, migrationIndex: number): RuntimeState;
  /** Lists the states of a request's migrations in order. Empty if the request is not tracked. */
  list(requestId: string): readonly RuntimeState[];
  delete(requestId: string): void;
  countRequests(): number;
}

export function createRuntimeStateStore(): RuntimeStateStore {
  const statesByRequest = new Map<string, readonly RuntimeState[]>();
  return {
    get: (requestId, migrationIndex) => statesByRequest.get(requestId)?.[migrationIndex] ?? {},
    getOrCreate(request, migrationIndex) {
      const states = statesByRequest.get(request.id) ?? request.migrations.map((): RuntimeState => ({}));
      statesByRequest.set(request.id, states);
      return states[migrationIndex] ?? {};
    },
    list: (requestId) => statesByRequest.get(requestId) ?? [],
    delete: (requestId) => void statesByRequest.delete(requestId),
    countRequests: () => statesByRequest.size,
  };
}

import type { ClusterSummary } from '../domain/cluster/cluster.ts';
import type { Task } from '../domain/cluster/task.ts';
import type { Failure } from '../domain/migration/failure.ts';
import type { ClusterLocations, StallReason } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { BackupOutcome } from '../ports/ocp-client.ts';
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

/** What was last seen of a part. In memory only: it is read again after a restart. */
export interface RuntimeState {
  /** As Moveout itself recorded it last. Messages that wait for Slack read it. */
  stallReason?: StallReason | undefined;
  /** Of the table in domain/migration/state-machine.ts: the one that decided last. */
  lastTransition?: string | undefined;
  task?: Task | undefined;
  locations?: ClusterLocations | undefined;
  areAllInSource?: boolean | undefined;
  clusterSummaries?: Readonly<Record<string, ClusterSummary>> | undefined;
  /** Names of OCPs that did not say whether they have its clusters. */
  inconclusiveOcps?: readonly string[] | undefined;
  unconfirmed?: TimedCondition | undefined;
  /** Each OCP and cluster for which the OCP must respond before a takeover; see claims.ts. */
  claims?: Set<string> | undefined;
  /** The OCPs without which an operator has decided to continue. */
  waivedOcps?: readonly string[] | undefined;
  /** What is not known, or cannot be done now. `key` identifies its cause. `isOurs`: Moveout cannot record it. */
  transientError?:
    | (TimedCondition & { readonly key: string; readonly isStorageFailure?: boolean | undefined })
    | undefined;
  runningSubtask?: TimedCondition | undefined;
  /** Since when hosts in the source have delayed the migration. */
  hostWait?: TimedCondition | undefined;
  /** The last write was not sent, and is not repeated before `delayMs` has passed. */
  unsentWrite?: UnsentWrite | undefined;
  recoverySentAt?: Date | undefined;
  recheckTimerStartedAt?: Date | undefined;
  /** `answers`: by cluster and tenant. */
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
  /** Stops tracking a request. */
  delete(requestId: string): void;
  /** Counts the tracked requests. */
  countRequests(): number;
}

/** Creates an empty {@link RuntimeStateStore}. */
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

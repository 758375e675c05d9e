/** The dependencies of the engine, and the contexts that it passes to observers and steps. */

import type PQueue from 'p-queue';
import type { TrackedCluster } from '../domain/follow-up/cluster-record.ts';
import type { OcpRecord } from '../domain/follow-up/ocp-record.ts';
import type { Migration } from '../domain/migration/migration.ts';
import type { Timeouts } from '../domain/planner/timeouts.ts';
import type { MigrationEvent } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { SchedulePolicy } from '../domain/status/observations.ts';
import type { Logger, PasswordProvider, SchedulerPort } from '../ports/runtime.ts';
import type { CredentialDelivery, UserDirectory } from '../ports/slack.ts';
import type { HeartbeatStore, RecordStore, RequestStore, SecretStore } from '../ports/storage.ts';
import type { DurationHistory } from './duration-history.ts';
import type { FollowUpCache } from './follow-up/follow-up-cache.ts';
import type { InternalErrors } from './internal-errors.ts';
import type { OcpClients } from './ocp-lookup.ts';
import type { RuntimeState, RuntimeStateStore } from './runtime-state.ts';
import type { Clocks } from './time.ts';

export interface EngineStorage {
  readonly requestStore: RequestStore;
  readonly secretStore: SecretStore;
  readonly heartbeatStore: HeartbeatStore;
  /** The tracked clusters, with what is needed to derive their follow-ups. */
  readonly trackedClusters: RecordStore<TrackedCluster>;
  /** What earlier takeovers have revealed about each target OCP. */
  readonly ocpRecords: RecordStore<OcpRecord>;
}

/** The engine's in-memory state, which is rebuilt after a restart. */
interface EngineCaches {
  readonly runtimeStates: RuntimeStateStore;
  readonly followUpCache: FollowUpCache;
  /** Takes the actions on follow-ups one at a time, so that a click that arrives twice is logged once. */
  readonly followUpQueue: PQueue;
  readonly durationHistory: DurationHistory;
}

/** The services that the engine calls, other than OCPs and storage. */
export interface EngineServices {
  readonly users: UserDirectory;
  readonly delivery: CredentialDelivery;
  readonly scheduler: SchedulerPort;
  /** Absent if users must type the passwords. */
  readonly readPassword?: PasswordProvider | undefined;
}

interface EngineConfig {
  readonly timeouts: Timeouts;
  readonly schedulePolicy: SchedulePolicy;
  readonly admins: readonly string[];
}

/** Where the engine reports its decisions and errors. */
interface EngineDiagnostics {
  readonly log: Logger;
  readonly internalErrors: InternalErrors;
}

/** All dependencies of the engine. A function that needs only a few of them declares just those. */
export interface EngineContext
  extends EngineStorage,
    EngineCaches,
    EngineServices,
    EngineConfig,
    EngineDiagnostics,
    OcpClients,
    Clocks {}

/** One migration of a request, with what is needed to observe it. */
export interface ObservationContext {
  readonly engine: EngineContext;
  readonly request: MigrationRequest;
  /** The migration's position in the request. */
  readonly index: number;
  readonly migration: Migration;
  readonly runtime: RuntimeState;
}

/** The context of a reconciliation step, which may also record events. */
export interface StepContext extends ObservationContext {
  /** Stores events of this migration. Returns `false`, and stores nothing, if a concurrent change affects it. */
  record(...events: readonly MigrationEvent[]): Promise<boolean>;
}

/** The result of a step: events to record, or the time at which to reconcile again. A step that throws is retried. */
export type StepResult =
  | { readonly events: readonly MigrationEvent[] }
  | { readonly requeueAt: Date | undefined };

export function createObservationContext(
  engine: EngineContext,
  request: MigrationRequest,
  index: number,
  migration: Migration,
): ObservationContext {
  return {
    engine,
    request,
    index,
    migration,
    runtime: engine.runtimeStates.getOrCreate(request, index),
  };
}

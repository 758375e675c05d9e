/** The dependencies of the engine, and the contexts that it passes to observers and steps. */

import type { TrackedCluster } from '../domain/follow-up/cluster-record.ts';
import type { OcpRecord } from '../domain/follow-up/ocp-record.ts';
import type { Migration } from '../domain/migration/history.ts';
import type { MigrationEvent } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { Calendar } from '../domain/schedule/calendar.ts';
import type { Logger, PasswordProvider, SchedulerPort } from '../ports/runtime.ts';
import type { CredentialDelivery, UserDirectory } from '../ports/slack.ts';
import type { HeartbeatStore, RecordStore, RequestStore, SecretStore } from '../ports/storage.ts';
import type { DurationHistory } from './duration-history.ts';
import type { FollowUpCache } from './follow-up/follow-up-cache.ts';
import type { InternalErrors } from './internal-errors.ts';
import type { OcpClients } from './ocp-lookup.ts';
import type { RuntimeState, RuntimeStateStore } from './runtime-state.ts';
import type { Clocks } from './time.ts';
import type { Timeouts } from './timeouts.ts';

export interface SchedulePolicy {
  readonly calendar: Calendar;
  readonly approvalTtlMs: number;
}

/** The engine's persistent data. */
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
export interface EngineCaches {
  readonly runtimeStates: RuntimeStateStore;
  readonly followUpCache: FollowUpCache;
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

/** The settings that affect the engine. */
interface EngineConfig {
  readonly timeouts: Timeouts;
  readonly schedulePolicy: SchedulePolicy;
  readonly admins: readonly string[];
}

/** Where the engine reports its decisions and errors. */
interface EngineDiagnostics {
  readonly log: Logger;
  readonly internalErrors: InternalErrors;
  /** Logs which transition of the state machine was selected. */
  readonly logTransition?: (
    fields: Readonly<{ request: string; clusters: string; transition: string | undefined }>,
  ) => void;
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

/** A part of a request, and its place in the row. */
export interface ObservationContext {
  readonly engine: EngineContext;
  readonly request: MigrationRequest;
  readonly index: number;
  readonly migration: Migration;
  readonly runtime: RuntimeState;
}

export interface StepContext extends ObservationContext {
  /** Records events of the part. False when somebody else changed it meanwhile: then nothing was recorded. */
  record(...events: readonly MigrationEvent[]): Promise<boolean>;
}

/** What a step leads to: events to record, or a time for the next look. What it throws is tried again. */
export type StepResult =
  | { readonly events: readonly MigrationEvent[] }
  | { readonly requeueAt: Date | undefined };

/** Creates the context for observing one migration of a request. */
export function createObservationContext(
  world: EngineContext,
  request: MigrationRequest,
  at: number,
  part: Migration,
): ObservationContext {
  return {
    engine: world,
    request,
    index: at,
    migration: part,
    runtime: world.runtimeStates.getOrCreate(request, at),
  };
}

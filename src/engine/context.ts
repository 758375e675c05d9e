/** The dependencies of the engine. */

import type PQueue from 'p-queue';
import type { TrackedCluster } from '../domain/follow-up/cluster-record.ts';
import type { OcpRecord } from '../domain/follow-up/ocp-record.ts';
import type { Memory, MigrationMemory } from '../domain/planner/memory.ts';
import type { Timeouts } from '../domain/planner/timeouts.ts';
import type { SchedulePolicy } from '../domain/status/observations.ts';
import type { Logger, PasswordProvider, SchedulerPort } from '../ports/runtime.ts';
import type { CredentialDelivery, UserDirectory } from '../ports/slack.ts';
import type { HeartbeatStore, RecordStore, RequestStore, SecretStore } from '../ports/storage.ts';
import type { DurationHistory } from './duration-history.ts';
import type { FollowUpCache } from './follow-up/follow-up-cache.ts';
import type { InternalErrors } from './internal-errors.ts';
import type { OcpClients } from './ocp-lookup.ts';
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
  /** The planner's memory, by the ID of each approved request that has not ended. */
  readonly memories: Map<string, Memory>;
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

/** Returns what the planner remembers about a migration. */
export function getMemory(
  { memories }: Pick<EngineContext, 'memories'>,
  requestId: string,
  index: number,
): MigrationMemory {
  return memories.get(requestId)?.[index] ?? {};
}

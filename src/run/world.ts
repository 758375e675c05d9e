/** The dependencies of the engine, and the contexts that it passes to observers and steps. */
import type { Calendar } from '../request/calendar.ts';
import type { KeptCluster } from '../request/cluster-record.ts';
import type { PartEvent } from '../request/events.ts';
import type { RequestPart } from '../request/part-history.ts';
import type { MoveRequest } from '../request/request.ts';
import type { OcpRecord } from '../request/trouble-for-next-cluster.ts';
import type { DurationHistory } from './duration-history.ts';
import type { FollowUpCache } from './follow-up-cache.ts';
import type { InternalErrors } from './internal-errors.ts';
import type { OcpClients } from './ocp-lookup.ts';
import type { Jobs, Log, ReadPassword } from './ports/runtime.ts';
import type { Delivery, People } from './ports/slack.ts';
import type { Records, SignsOfLife, Store, Vault } from './ports/storage.ts';
import type { PartSeen, RuntimeStateStore } from './runtime-state.ts';
import type { Clocks } from './time.ts';
import type { Pace } from './waiting-times.ts';

export interface Times {
  readonly calendar: Calendar;
  readonly approvalTtlMs: number;
}

/** The engine's persistent data. */
export interface EngineStorage {
  readonly store: Store;
  readonly vault: Vault;
  readonly signs: SignsOfLife;
  /** The tracked clusters, with what is needed to derive their follow-ups. */
  readonly clusters: Records<KeptCluster>;
  /** What earlier takeovers have revealed about each target OCP. */
  readonly ocpRecords: Records<OcpRecord>;
}

/** The engine's in-memory state, which is rebuilt after a restart. */
export interface EngineCaches {
  readonly seen: RuntimeStateStore;
  readonly checked: FollowUpCache;
  readonly pastMoves: DurationHistory;
}

/** The services that the engine calls, other than OCPs and storage. */
export interface EngineServices {
  readonly people: People;
  readonly delivery: Delivery;
  readonly jobs: Jobs;
  /** Absent if users must type the passwords. */
  readonly readPassword?: ReadPassword | undefined;
}

/** The settings that affect the engine. */
export interface EngineConfig {
  readonly pace: Pace;
  readonly times: Times;
  readonly admins: readonly string[];
}

/** Where the engine reports its decisions and errors. */
export interface EngineDiagnostics {
  readonly log: Log;
  readonly internalErrors: InternalErrors;
  /** Logs which transition of the state machine was selected. */
  readonly explain?: (
    about: Readonly<{ request: string; clusters: string; why: string | undefined }>,
  ) => void;
}

/** All dependencies of the engine. A function that needs only a few of them declares just those. */
export interface World
  extends EngineStorage,
    EngineCaches,
    EngineServices,
    EngineConfig,
    EngineDiagnostics,
    OcpClients,
    Clocks {}

/** A part of a request, and its place in the row. */
export interface Looking {
  readonly world: World;
  readonly request: MoveRequest;
  readonly at: number;
  readonly part: RequestPart;
  readonly last: PartSeen;
}

export interface Job extends Looking {
  /** Records events of the part. False when somebody else changed it meanwhile: then nothing was recorded. */
  record(...events: readonly PartEvent[]): Promise<boolean>;
}

/** What a step leads to: events to record, or a time for the next look. What it throws is tried again. */
export type StepResult = { readonly events: readonly PartEvent[] } | { readonly again: Date | undefined };

/** Creates the context for observing one migration of a request. */
export function lookingAt(world: World, request: MoveRequest, at: number, part: RequestPart): Looking {
  return { world, request, at, part, last: world.seen.getOrCreate(request, at) };
}

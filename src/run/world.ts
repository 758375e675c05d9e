/** What a run works with: OCPs, store, clocks, and what was last seen of each part. */
import type { Calendar } from '../request/calendar.ts';
import type { ClusterSummary, Task } from '../request/cluster.ts';
import type { KeptCluster } from '../request/cluster-record.ts';
import type { PartEvent, Places, Side, Why } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import { type PastMove, pastMovesOf } from '../request/how-long.ts';
import type { SeenCluster } from '../request/needs.ts';
import type { RequestPart } from '../request/part-history.ts';
import type { MoveRequest } from '../request/request.ts';
import type { OcpRecord } from '../request/trouble-for-next-cluster.ts';
import { OcpNotConfiguredError, OperationalError, toNonOcpFailure } from './errors.ts';
import type { InternalErrors } from './internal-errors.ts';
import { type BackupOutcome, type Ocp, OcpFault } from './ocp-port.ts';
import {
  Blocked,
  type Clock,
  type Delivery,
  type Jobs,
  type Log,
  type People,
  type ReadPassword,
  type Records,
  type SignsOfLife,
  type Store,
  type Vault,
} from './ports.ts';
import type { Pace } from './waiting-times.ts';

/** By the steady clock. */
export interface Lasting {
  readonly what: string;
  readonly since: Date;
}

/** What was last seen of a part. In memory only: it is read again after a restart. */
export interface PartSeen {
  /** As Moveout itself recorded it last. Messages that wait for Slack read it. */
  halt?: Why | undefined;
  /** Of the table in request/next-step.ts: the one that decided last. */
  row?: string | undefined;
  task?: Task | undefined;
  places?: Places | undefined;
  areInOld?: boolean | undefined;
  records?: Readonly<Record<string, ClusterSummary>> | undefined;
  /** Names of OCPs that did not say whether they have its clusters. */
  unclear?: readonly string[] | undefined;
  surprise?: Lasting | undefined;
  /** Each OCP and cluster for which the OCP must respond before a takeover; see claims.ts. */
  claims?: Set<string> | undefined;
  /** The OCPs without which an operator has decided to continue. */
  waivedOcps?: readonly string[] | undefined;
  /** What is not known, or cannot be done now. `key` identifies its cause. `isOurs`: Moveout cannot record it. */
  trouble?: (Lasting & { readonly key: string; readonly isOurs?: boolean | undefined }) | undefined;
  running?: Lasting | undefined;
  /** Since when hosts in the source have delayed the migration. */
  hostWait?: Lasting | undefined;
  /** The last write was not sent, and is not repeated before `delayMs` has passed. */
  unsent?: { readonly at: Date; readonly delayMs: number; readonly failure: Failure } | undefined;
  steeredAt?: Date | undefined;
  triedAt?: Date | undefined;
  /** `answers`: by cluster and tenant. */
  backups?: { readonly since: Date; readonly answers: Map<string, BackupOutcome> } | undefined;
}

export interface Times {
  readonly calendar: Calendar;
  readonly approvalTtlMs: number;
}

export interface World {
  readonly log: Log;
  readonly internalErrors: InternalErrors;
  readonly store: Store;
  readonly vault: Vault;
  readonly signs: SignsOfLife;
  /** What the clusters of requests had and need. */
  readonly clusters: Records<KeptCluster>;
  /** What the OCPs that take clusters over have shown. */
  readonly ocpRecords: Records<OcpRecord>;
  /** What the OCPs said last of the clusters that are kept, by their ids. Read again after a restart. */
  readonly checked: Map<
    string,
    { readonly seen?: SeenCluster; readonly at?: Date; readonly surprise?: Lasting | undefined }
  >;
  /** By the id of their request, the oldest first. In memory, since the archive is too long to be read for each card. */
  readonly pastMoves: Map<string, readonly PastMove[]>;
  readonly ocps: readonly Ocp[];
  readonly people: People;
  readonly delivery: Delivery;
  readonly jobs: Jobs;
  readonly clock: Clock;
  /** Nobody can set this clock, so a corrected time of day delays nothing. */
  readonly steady: Clock;
  readonly pace: Pace;
  readonly times: Times;
  readonly readPassword?: ReadPassword | undefined;
  readonly admins: readonly string[];
  /** Tells the log which row of the table in request/next-step.ts has decided. */
  readonly explain?: (
    about: Readonly<{ request: string; clusters: string; why: string | undefined }>,
  ) => void;
  /** Of each part, by the id of its request. */
  readonly seen: Map<string, PartSeen[]>;
}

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

const MAX_PAST_REQUESTS = 20;

export async function readPastMoves({ store, pastMoves }: World): Promise<void> {
  for (const { request } of (await store.ended(MAX_PAST_REQUESTS)).toReversed())
    pastMoves.set(request.id, pastMovesOf(request));
}

export function lastSeen({ seen }: Pick<World, 'seen'>, { id }: MoveRequest, at: number): PartSeen {
  return seen.get(id)?.[at] ?? {};
}

export function lookingAt(world: World, request: MoveRequest, at: number, part: RequestPart): Looking {
  const parts = world.seen.get(request.id) ?? request.parts.map((): PartSeen => ({}));
  world.seen.set(request.id, parts);
  return { world, request, at, part, last: parts[at] ?? {} };
}

export function ocpNamed({ ocps }: Pick<World, 'ocps'>, name: string): Ocp {
  const ocp = ocps.find((candidate) => candidate.name === name);
  if (ocp === undefined) throw new OcpNotConfiguredError(name);
  return ocp;
}

export function ocpAt(world: Pick<World, 'ocps'>, { terms }: Pick<MoveRequest, 'terms'>, side: Side): Ocp {
  return ocpNamed(world, side === 'old' ? terms.ocp : (terms.to ?? ''));
}

export function later({ clock }: Pick<World, 'clock'>, ms: number): Date {
  return new Date(clock.now().getTime() + ms);
}

export function sinceWhen({ steady }: Pick<World, 'steady'>, what: string, before?: Lasting): Lasting {
  return before?.what === what ? before : { what, since: steady.now() };
}

export function isOver({ steady }: Pick<World, 'steady'>, since: Date, ms: number): boolean {
  return steady.now().getTime() - since.getTime() >= ms;
}

/**
 * Converts an operational error into a failure that can be stored and shown.
 *
 * @throws The error itself if it is an internal error, so that a bug is never mistaken for an outage.
 */
export function failureOf(error: unknown): Failure {
  if (error instanceof OcpFault || error instanceof Blocked) return error.failure;
  if (error instanceof OperationalError) return toNonOcpFailure(error);
  throw error;
}

/** What a run needs besides the OCPs: data, secrets, people and Slack. Each is implemented elsewhere. */
import { z } from 'zod';
import type { Move, RequestEvent } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import type { MoveRequest } from '../request/request.ts';
import type { AccountStatus, NotAllowed, Role } from '../request/who-may.ts';
import { OperationalError } from './errors.ts';
import type { CredentialFile } from './ocp-port.ts';

export interface Clock {
  now(): Date;
}

/** The fields of a log line. Never include a payload or a view. */
export type LogFields = Readonly<Record<string, string | number | boolean | undefined>>;

/** Writes structured log lines, with secrets masked. */
export type Log = Readonly<
  Record<'debug' | 'info' | 'warn' | 'error', (message: string, fields?: LogFields) => void>
>;

export interface StoredRequest {
  readonly request: MoveRequest;
  /** Event number `seq` is at `seq - 1`. */
  readonly events: readonly RequestEvent[];
}

export const cursorSchema = z.object({
  /** The last event that the thread tells of; 0 at first. */
  postedSeq: z.number().int().min(0),
  card: z.object({ channel: z.string(), ts: z.string() }).optional(),
  progressTs: z.string().optional(),
  /** Of the list of what people must do in the OCPs. */
  toDoTs: z.string().optional(),
  /** When the thread was last checked for a morning message about needs. */
  morningAt: z.iso.datetime().optional(),
  /** It says no more in the morning. */
  isMorningOver: z.boolean().optional(),
});
/** How far the messages in Slack are. If this is lost, a message may appear twice. */
export type Cursor = Readonly<z.infer<typeof cursorSchema>>;

export interface Store {
  /** Opens a request, unless one is open for one of its clusters: then that one is `busy`. Atomic, and on disk when it resolves. */
  open(id: string, event: RequestEvent): Promise<{ opened: StoredRequest } | { busy: StoredRequest }>;
  /** Appends if nobody has changed the request since `known`, else gives what is there now. On disk when it resolves. */
  append(
    known: MoveRequest,
    events: readonly RequestEvent[],
  ): Promise<{ appended: StoredRequest } | { conflict: StoredRequest }>;
  /** Open or archived. */
  read(id: string): Promise<StoredRequest | undefined>;
  /** Those that are not archived yet, oldest first. */
  active(): Promise<readonly StoredRequest[]>;
  /** The last ended first. `cluster`: only requests of that cluster, as people type it. */
  ended(limit: number, cluster?: string): Promise<readonly StoredRequest[]>;
  cursor(id: string): Promise<Cursor>;
  saveCursor(id: string, cursor: Cursor): Promise<void>;
  /** Moves an ended request to the archive; safe to repeat. */
  archive(id: string): Promise<void>;
}

/** What Moveout knows of clusters, or of OCPs. In memory, too, since cards print it at once. */
export interface Records<T> {
  all(): readonly T[];
  /** One change after the other, and on disk when it resolves. Saves the result of `to`; undefined deletes the record. */
  change(id: string, to: (before: T | undefined) => T | undefined): Promise<void>;
}

/** Times are ISO 8601. */
export interface SignsOfLife {
  /** Undefined if there is none that this Moveout could have written. */
  last(): Promise<string | undefined>;
  give(at: string): Promise<void>;
}

/** Seals a text for each request, and for each cluster that is kept. Nobody reads it from the files alone. */
export interface Vault {
  seal(id: string, key: string): Promise<void>;
  /** Undefined where nothing is sealed, and where it does not open: another bot token may have sealed it. */
  unseal(id: string): Promise<string | undefined>;
  /** Safe to repeat. */
  forget(id: string): Promise<void>;
  sealed(): Promise<readonly string[]>;
}

export interface People {
  /** Why somebody may not; undefined for who may. Never throws: `unknown` when Slack does not say. */
  whyNot(person: string, role: Role): Promise<NotAllowed | undefined>;
  /** Whether a user's account still exists. Never throws. */
  readAccountStatus(user: string): Promise<AccountStatus>;
  /** The people behind ids of people and user groups. A group that cannot be read is left out. */
  peopleIn(ids: readonly string[]): Promise<readonly string[]>;
}

export interface Delivery {
  /** Throws {@link Blocked} when Slack refuses for good. The file may come twice. */
  deliver(request: MoveRequest, move: Move, file: CredentialFile, howToOpen: string): Promise<void>;
}

/** The store refuses: nothing is recorded, and it may be tried again as it is. `message` is a sentence that says why. */
export class StoreFault extends OperationalError {
  override readonly name = 'StoreFault';
  readonly code = 'storage-failed';
}

/** The store did not say whether it has recorded something, and cannot be read now. Later reads tell. */
export class NotKnown extends OperationalError {
  override readonly name = 'NotKnown';
  readonly code = 'write-outcome-unknown';
  constructor(cause: unknown) {
    super('Moveout cannot reach its data, so nobody knows yet whether that was saved.', { cause });
  }
}

/** Something stands in the way, and nothing was done. `message` is a sentence that says what. */
export class Blocked extends OperationalError {
  override readonly name = 'Blocked';
  readonly code = 'precondition-failed';
  readonly failure: Failure;
  constructor(why: string | Failure) {
    const failure = typeof why === 'string' ? { message: why } : why;
    super(failure.message);
    this.failure = failure;
  }
}

/** Gives a password that nobody types. `isAhead`: the next call for it gets the same answer. Throws {@link Blocked} with a sentence that holds nothing of what the program wrote. */
export type ReadPassword = (
  ocp: string,
  cluster: Pick<Move, 'name' | 'obClusterId'>,
  user: 'root@sys' | 'proxyro@sys',
  isAhead?: boolean,
) => Promise<string>;

/** Causes passes over a request; waking it during a pass causes one more. */
export interface Jobs {
  wake(id: string): void;
  publish(id: string): void;
}

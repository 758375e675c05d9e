/** The ports through which the engine persists requests, records, heartbeats and secrets. */

import { z } from 'zod';
import type { RequestEvent } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import { StorageError, WriteOutcomeUnknownError } from './errors.ts';

export interface StoredRequest {
  readonly request: MigrationRequest;
  /** Event number `seq` is at `seq - 1`. */
  readonly events: readonly RequestEvent[];
}

export const cursorSchema = z.object({
  /** The last event that the thread tells of; 0 at first. */
  postedSeq: z.number().int().min(0),
  card: z.object({ channel: z.string(), ts: z.string() }).optional(),
  progressTs: z.string().optional(),
  /** Of the list of what people must do in the OCPs. */
  checklistTs: z.string().optional(),
  /** When the thread was last checked for a morning message about needs. */
  reminderCheckedAt: z.iso.datetime().optional(),
  /** It says no more in the morning. */
  areRemindersDone: z.boolean().optional(),
});

/** How far the messages in Slack are. If this is lost, a message may appear twice. */
export type Cursor = Readonly<z.infer<typeof cursorSchema>>;

export interface RequestStore {
  /** Opens a request, unless one is open for one of its clusters: then that one is `busy`. Atomic, and on disk when it resolves. */
  open(id: string, event: RequestEvent): Promise<{ opened: StoredRequest } | { busy: StoredRequest }>;
  /** Appends if nobody has changed the request since `known`, else gives what is there now. On disk when it resolves. */
  append(
    known: MigrationRequest,
    events: readonly RequestEvent[],
  ): Promise<{ appended: StoredRequest } | { conflict: StoredRequest }>;
  /** Open or archived. */
  read(id: string): Promise<StoredRequest | undefined>;
  /** Those that are not archived yet, oldest first. */
  listActive(): Promise<readonly StoredRequest[]>;
  /** The last ended first. `cluster`: only requests of that cluster, as people type it. */
  listEnded(limit: number, cluster?: string): Promise<readonly StoredRequest[]>;
  loadCursor(id: string): Promise<Cursor>;
  saveCursor(id: string, cursor: Cursor): Promise<void>;
  /** Moves an ended request to the archive; safe to repeat. */
  archive(id: string): Promise<void>;
}

/** What Moveout knows of clusters, or of OCPs. In memory, too, since cards print it at once. */
export interface RecordStore<T> {
  list(): readonly T[];
  /** One change after the other, and on disk when it resolves. Saves the result of `to`; undefined deletes the record. */
  update(id: string, to: (before: T | undefined) => T | undefined): Promise<void>;
}

/** Times are ISO 8601. */
export interface HeartbeatStore {
  /** Undefined if there is none that this Moveout could have written. */
  read(): Promise<string | undefined>;
  write(at: string): Promise<void>;
}

/** Seals a text for each request, and for each cluster that is kept. Nobody reads it from the files alone. */
export interface SecretStore {
  put(id: string, key: string): Promise<void>;
  /** Undefined where nothing is sealed, and where it does not open: another bot token may have sealed it. */
  get(id: string): Promise<string | undefined>;
  /** Safe to repeat. */
  delete(id: string): Promise<void>;
  listIds(): Promise<readonly string[]>;
}

/** Files by their path, such as `active/MO-7K3F2A.json`, each replaced as a whole. Faults are {@link StorageError}s. */
export interface StorageBackend {
  /** For people: a folder, or a database without its password. */
  readonly location: string;
  read(path: string): Promise<Buffer | undefined>;
  /** Survives a power cut once it resolves. Writes keep their order. Throws {@link WriteOutcomeUnknownError} if nobody knows whether it was written. */
  write(path: string, content: string | Uint8Array): Promise<void>;
  /** Safe to repeat. */
  remove(path: string): Promise<void>;
  list(folder: string): Promise<readonly string[]>;
}

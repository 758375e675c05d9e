/** The record of everything that happened in a run. Invariants judge it, and the trace prints it. */
import type { ActionKind, RequestEvent } from '../../../src/domain/events/events.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import type { LogFields } from '../../../src/ports/runtime.ts';
import type { ReplyTopic } from '../../../src/slack/views/thread/reply.ts';
import { now } from '../system/virtual-time.ts';
import type { OcpStates } from './presence.ts';
import type { Action, ConsoleUse, OcpName, ProxyMove, UserName } from './scenario.ts';

/** The last part of the path of each POST that Moveout sends to an OCP. */
export type WriteCall =
  | 'moveOut'
  | 'takeOverPreCheck'
  | 'takeOver'
  | 'batchDelete'
  | 'backupStrategy'
  | 'retry'
  | 'rollback'
  | 'abort'
  | 'skip'
  | 'export';

interface EntryFields {
  /** An event has reached the storage, whether or not Moveout learns that. */
  event: {
    readonly requestId: string;
    readonly event: RequestEvent;
    /** The request with this event as its last. */
    readonly request: MigrationRequest;
    /** `false` if Moveout was told that the outcome of the write is unknown. */
    readonly isAcknowledged: boolean;
  };
  /** Moveout has sent a POST to an OCP, and has no proof that it did not arrive. */
  write: {
    readonly ocp: OcpName;
    readonly call: WriteCall;
    readonly path: string;
    readonly body: unknown;
    /** The key of the cluster that the call is about. */
    readonly cluster: string | undefined;
    readonly before: OcpStates;
    /** Stays `unknown` unless OCP responds. `objected` is a precheck that ran and did not pass. */
    outcome: 'accepted' | 'objected' | 'rejected' | 'unknown';
  };
  /** Slack has accepted a new message. */
  post: {
    readonly requestId: string | undefined;
    readonly place: 'card' | 'thread' | 'direct';
    readonly topic: ReplyTopic | undefined;
    /** The IDs of the mentioned users, or of the recipient of a direct message. */
    readonly notified: readonly string[];
    readonly text: string;
  };
  /** A user has received a file. */
  file: { readonly user: string; readonly name: string };
  /** A user has submitted a confirmation, which named these unreachable OCPs. Its answer may be lost. */
  confirm: { readonly requestId: string; readonly waivedOcps: readonly string[]; readonly clickedAt: number };
  /** Moveout has answered a click. */
  click: {
    readonly requestId: string;
    readonly button: ActionKind;
    readonly user: UserName;
    readonly result: string;
    readonly clickedAt: number;
  };
  /** Moveout has answered `/moveout status hz`. */
  verdict: { readonly canShutDown: boolean };
  step: { readonly action: Action };
  /** An OCP has accepted what someone did in its console. */
  console: Required<Omit<ConsoleUse, 'do'>> & { readonly before: OcpStates };
  /** Someone has moved the OBProxy with this name in a console. */
  proxy: Omit<ProxyMove, 'do'> & { readonly proxy: string };
  process: { readonly state: 'killed' | 'ready' };
  log: { readonly level: string; readonly text: string; readonly fields: LogFields };
  /** `healed`: the faults have ended. `morning`: the clock was set to 09:00 after the last request. */
  phase: { readonly name: 'healed' | 'morning' };
}

export type EntryKind = keyof EntryFields;

/** Something that happened. `at` is in virtual milliseconds, and `position` orders entries with the same time. */
export type Entry<Kind extends EntryKind = EntryKind> = {
  [K in Kind]: { readonly kind: K; readonly at: number; readonly position: number } & EntryFields[K];
}[Kind];

export type Journal = ReturnType<typeof createJournal>;

export function createJournal() {
  const entries: Entry[] = [];
  const entriesByKind = new Map<EntryKind, unknown[]>();
  const listeners: ((entry: Entry) => void)[] = [];
  return {
    entries: entries as readonly Entry[],
    add<Kind extends EntryKind>(kind: Kind, fields: EntryFields[Kind]): Entry<Kind> {
      const entry = { kind, at: now(), position: entries.length, ...fields } as Entry<Kind>;
      entries.push(entry as Entry);
      entriesByKind.set(kind, [...(entriesByKind.get(kind) ?? []), entry]);
      for (const listener of listeners) listener(entry as Entry);
      return entry;
    },
    /** Lists the entries of one kind, oldest first. */
    list: <Kind extends EntryKind>(kind: Kind) => (entriesByKind.get(kind) ?? []) as readonly Entry<Kind>[],
    /** Calls `listener` for each new entry, before the code that added it continues. */
    subscribe: (listener: (entry: Entry) => void) => void listeners.push(listener),
  };
}

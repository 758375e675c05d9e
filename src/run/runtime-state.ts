import type { ClusterSummary, Task } from '../request/cluster.ts';
import type { Places, Why } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import type { MoveRequest } from '../request/request.ts';
import type { BackupOutcome } from './ocp-port.ts';
import type { Lasting } from './time.ts';

/** What was last seen of a part. In memory only: it is read again after a restart. */
export interface PartSeen {
  /** As Moveout itself recorded it last. Messages that wait for Slack read it. */
  stallReason?: Why | undefined;
  /** Of the table in request/next-step.ts: the one that decided last. */
  row?: string | undefined;
  task?: Task | undefined;
  locations?: Places | undefined;
  areAllInSource?: boolean | undefined;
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

/** The runtime state of all migrations. It is lost on restart and rebuilt from new observations. */
export interface RuntimeStateStore {
  /** Returns a migration's state, or an empty state that is not stored if its request is not tracked. */
  get(requestId: string, migrationIndex: number): PartSeen;
  /** Returns a migration's state for updating in place, and starts tracking its request if necessary. */
  getOrCreate(request: Pick<MoveRequest, 'id' | 'migrations'>, migrationIndex: number): PartSeen;
  /** Lists the states of a request's migrations in order. Empty if the request is not tracked. */
  list(requestId: string): readonly PartSeen[];
  /** Stops tracking a request. */
  delete(requestId: string): void;
  /** Counts the tracked requests. */
  countRequests(): number;
}

/** Creates an empty {@link RuntimeStateStore}. */
export function createRuntimeStateStore(): RuntimeStateStore {
  const statesByRequest = new Map<string, readonly PartSeen[]>();
  return {
    get: (requestId, migrationIndex) => statesByRequest.get(requestId)?.[migrationIndex] ?? {},
    getOrCreate(request, migrationIndex) {
      const states = statesByRequest.get(request.id) ?? request.migrations.map((): PartSeen => ({}));
      statesByRequest.set(request.id, states);
      return states[migrationIndex] ?? {};
    },
    list: (requestId) => statesByRequest.get(requestId) ?? [],
    delete: (requestId) => void statesByRequest.delete(requestId),
    countRequests: () => statesByRequest.size,
  };
}

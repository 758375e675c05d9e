/** What Moveout needs from an OCP: the calls, what they send, and what they answer. */

import pTimeout from 'p-timeout';
import { z } from 'zod';
import type { Cluster, ClusterIdentity, ClusterSummary, InventoryHost } from '../domain/cluster/cluster.ts';
import type { Task } from '../domain/cluster/task.ts';
import type { OcpResources } from '../domain/follow-up/decommission.ts';
import type { ObservedBackup } from '../domain/follow-up/follow-up.ts';
import type { Failure } from '../domain/migration/failure.ts';
import { OperationalError } from './errors.ts';

export class OcpError extends OperationalError {
  override readonly name = 'OcpError';
  readonly code: 'ocp-rejected' | 'ocp-not-sent' | 'ocp-outcome-unknown';
  readonly failure: Failure;
  /** Nobody knows whether OCP did it: no answer came, or none that gives a reason. Else it refused. */
  readonly unanswered: boolean;
  /** Set when OCP did nothing: it got no call, or too many. Milliseconds until Moveout tries again. */
  readonly nextTryMs: number | undefined;
  constructor(
    failure: Failure,
    options: { unanswered: boolean; nextTryMs?: number | undefined; cause?: unknown },
  ) {
    super(failure.message, { cause: options.cause });
    this.failure = failure;
    this.unanswered = options.unanswered;
    this.nextTryMs = options.nextTryMs;
    if (options.unanswered) this.code = 'ocp-outcome-unknown';
    else this.code = options.nextTryMs === undefined ? 'ocp-rejected' : 'ocp-not-sent';
  }
}

/** Moveout could not build or sign a request, so OCP received nothing. It is logged like an internal error. */
export class RequestNotBuiltError extends OcpError {
  constructor(ocp: string, reason: string, cause: unknown) {
    const message = `Nothing was sent to OCP ${ocp}, because Moveout could not build and sign the request (${reason}).`;
    super({ message, ocp, origin: 'moveout' }, { unanswered: false, nextTryMs: 2_000, cause });
  }
}

/** Limits the time of a read from the named OCP. A timeout is thrown as an {@link OcpError}. */
export function withOcpTimeout<T>(ocp: string, read: Promise<T>, milliseconds: number): Promise<T> {
  const fallback = () => {
    throw new OcpError({ message: `OCP ${ocp} did not answer in time.`, ocp }, { unanswered: true });
  };
  return pTimeout(read, { milliseconds, fallback });
}

/** OCP said no, and did nothing. */
export function isRejection(error: unknown): error is OcpError {
  return error instanceof OcpError && !error.unanswered && error.nextTryMs === undefined;
}

/** Why OCP said no. Throws when nobody knows, or when OCP takes no calls now. */
export function requireRejection(error: unknown): Failure {
  if (isRejection(error)) return error.failure;
  throw error;
}

/** Undefined when OCP refuses: our user may not see it, or this OCP has no such call. */
export function ignoreRejection<T>(read: Promise<T>): Promise<T | undefined> {
  return read.catch((error: unknown) => void requireRejection(error));
}

export interface CredentialFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** A move-out as it is sent to OCP, once. Older OCPs know only the cluster. */
export interface MoveOutParams {
  readonly deleteHostIds: readonly number[];
  /** Hosts on which OCP executes nothing. */
  readonly skipHostIds: readonly number[];
  /** Whether its config server goes on answering for the cluster; false if absent. */
  readonly keepClusterInfo?: boolean | undefined;
}

/** What an OCP needs to take a cluster over: the address of one of its servers, and the passwords. */
export interface TakeoverParams {
  readonly address: string;
  readonly port: number;
  readonly rootSysPassword: string;
  readonly proxyroPassword?: string | undefined;
  /** How OCP reaches hosts that it does not know: one set for all of them. */
  readonly newHosts?: Readonly<{ credentialId: number; typeId: number; sshPort: number }> | undefined;
}

export interface NamedResource {
  readonly id: number;
  readonly name: string;
}

interface HostOptions {
  /** Addresses of its hosts. */
  readonly known: readonly string[];
  /** SSH credentials; undefined where it does not list them. */
  readonly credentials?: readonly NamedResource[] | undefined;
  readonly types: readonly NamedResource[];
}

/** `valid` is OCP's verdict; `unknownHosts` are the addresses of servers whose hosts this OCP does not know. */
export interface PrecheckResult {
  readonly valid: boolean;
  readonly objections: readonly Failure[];
  readonly unknownHosts: readonly string[];
  /** Service names of its tenants that this OCP has already: they become invalid there. */
  readonly conflicts?: readonly string[];
  /** The one that answered at that address. */
  readonly cluster?: { readonly name: string; readonly obClusterId: number } | undefined;
}

export const backupStrategySchema = z.object({
  /** '' is the cluster's own, which counts for tenants without one. */
  tenant: z.string(),
  /** As another OCP takes it, without ids. It may hold storage keys, so it is as secret as a password. */
  settings: z.record(z.string(), z.unknown()),
  /** OCP masked the storage keys or left them out, so a person has to set this one. */
  isKeyMissing: z.boolean(),
  /** In words and without secrets, such as `full on Tuesday, 02:15 +08:00, logs, NFS /obbackup/pay`. */
  summary: z.string(),
});
export type BackupStrategy = Readonly<z.infer<typeof backupStrategySchema>>;

/** `unread` holds the scopes whose strategy OCP did not report; see `domain/follow-up/backup-scope.ts`. */
export interface BackupReport {
  readonly strategies: readonly BackupStrategy[];
  readonly unread: readonly string[];
  /** The call or the field of its answer that could not be read; without values. */
  readonly fault?: string | undefined;
  /** Every tenant has a strategy of its own, so none needs the cluster's. */
  readonly coversAllTenants?: boolean | undefined;
  /** Where this OCP runs the strategy of a tenant only after one backup by hand: the newest that has succeeded. */
  readonly waiting?: readonly { readonly tenant: string; readonly newest: Exclude<ObservedBackup, 'on'> }[];
  readonly followers?: readonly string[];
}

/** Its sentences hold no secret. */
export type BackupOutcome =
  /** `taskId`: the task that sets it up, when OCP needs one. */
  | { readonly set: { readonly taskId?: number | undefined } }
  | { readonly refused: string }
  /** OCP does not list the tenant yet, or still works on it. */
  | { readonly notReady: string };

/** One OCP. Every method throws {@link OcpError} when OCP refuses or does not answer; a listing is complete or it throws. */
export interface OcpClient {
  readonly name: string;
  /** A sentence for every card, modal and list when no real cluster is touched. */
  readonly notice?: string | undefined;
  listClusters(): Promise<readonly ClusterSummary[]>;
  fetchCluster(id: number): Promise<Cluster | undefined>;
  /** The OCP's whole host inventory. */
  listHosts(): Promise<readonly InventoryHost[]>;
  /** The same, up to two seconds old: for forms, lists and homes, never for a run. */
  readonly recent?: Pick<OcpClient, 'listClusters' | 'fetchCluster' | 'listHosts' | 'withCachedLists'>;
  /** The same for one form of many clusters, which takes longer to read. */
  withCachedLists?(): Pick<OcpClient, 'listClusters' | 'fetchCluster' | 'listHosts'>;
  /** Where a person exports the credentials in the console, in Slack's mrkdwn. There when Moveout cannot export them itself. */
  readonly manualExportInstructions?: string | undefined;
  exportCredentials(cluster: ClusterIdentity, key: string): Promise<CredentialFile>;
  /** How a person opens or imports the file that this OCP makes: a short sentence in Slack's mrkdwn. `FILE` stands for its name. */
  readonly importInstructions: string;
  /** Whether a move-out can also delete and skip hosts: from V4.3.5 on. Otherwise Moveout deletes the hosts afterwards. */
  hasMoveOutOptions(): Promise<boolean>;
  moveOut(clusterId: number, order: MoveOutParams): Promise<Task>;
  /** Only starts the deletion: `listHosts` shows when the hosts are gone. */
  deleteHosts(hostIds: readonly number[]): Promise<void>;
  precheckTakeover(order: TakeoverParams): Promise<PrecheckResult>;
  /** Sent once. The cluster gets a new id here, which the task names. */
  takeOver(order: TakeoverParams): Promise<Task>;
  fetchHostOptions(): Promise<HostOptions>;
  fetchResources(): Promise<OcpResources>;
  /** Throws only when OCP does not answer. `withNewest`: tells `waiting`, too, which takes a call for each tenant. */
  fetchBackups(clusterId: number, withNewest?: boolean): Promise<BackupReport>;
  /** Safe to repeat: a strategy that is there already counts as set. Throws only when OCP does not answer. */
  createBackupStrategy(clusterId: number, strategy: BackupStrategy): Promise<BackupOutcome>;
  /** The tasks of a cluster that OCP remembers, newest first. */
  listTasks(clusterId: number): Promise<readonly Task[]>;
  fetchTask(taskId: number): Promise<Task | undefined>;
  /** The last line of its log that gives a reason, without the time. Masks `secrets` and whatever is labeled as a secret. */
  fetchSubtaskFailure(
    taskId: number,
    subtaskId: number,
    secrets?: readonly string[],
  ): Promise<Failure | undefined>;
  retryTask(taskId: number): Promise<void>;
  skipSubtask(taskId: number, subtaskId: number): Promise<void>;
  rollBackTask(taskId: number): Promise<void>;
  /** Gives a failed task up for good: what it did stays as it is. */
  abortTask(taskId: number): Promise<void>;
}

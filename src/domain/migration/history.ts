/** The record of what happened to a migration: times, failures and tasks. */

import { getClusterKey } from '../cluster/cluster.ts';
import { getUniqueHostName, listSpecHosts } from '../cluster/cluster-plan.ts';
import type {
  ClusterSpec,
  MigrationEvent,
  OcpRole,
  Operation,
  StoredMigrationEvent,
} from '../request/events.ts';
import type { Failure } from './failure.ts';
import { type MigrationState, mayHaveLeftSource } from './migration.ts';

type StallRecord = Omit<Extract<MigrationEvent, { type: 'stalled' }>, 'type'> & {
  /** The event's sequence number. Buttons carry it, so a click is denied if a newer failure has occurred. */
  readonly seq: number;
  /** When it failed. For a repeated failure to start, when the first one happened. */
  readonly at: string;
  /** The migration had already failed to start since the last operator decision. */
  readonly isRepeat?: true;
  readonly ocp?: OcpRole | undefined;
  /** The key of the cluster whose operation was open. */
  readonly cluster?: string | undefined;
};

/** Details that are folded from events but that the state machine does not use. Times are ISO 8601. */
interface MigrationHistory {
  readonly scheduledFor?: string;
  readonly startedAt?: string | undefined;
  readonly endedAt?: string;
  readonly stalledAt?: string;
  /** The total duration of the stalls that have ended since the migration started. */
  readonly stalledMs: number;
  /** Who ended the migration: a Slack user ID, or `moveout`. */
  readonly by?: string;
  /** Why the migration ended, if the event gave a reason. */
  readonly reason?: Failure | undefined;
  /** The most recent stall. It is kept after the migration continues. */
  readonly stall?: StallRecord;
  /** When it first failed to start since the last operator decision. */
  readonly firstFailureAt?: string | undefined;
  /** When an operator last repeated a step, unless they have chosen another recovery action since. */
  readonly retriedAt?: string | undefined;
  /** The clusters whose credential files were delivered to the requester. */
  readonly delivered: readonly string[];
  /** The names of those credential files, in the same order. */
  readonly files: readonly string[];
  /** The names of hosts that were approved for deletion but remain in the source. */
  readonly remainingHosts: readonly string[];
  /** The clusters whose hosts the source has deleted, apart from `remainingHosts`. */
  readonly clustersWithDeletedHosts: readonly string[];
  /** Whether an operator continued without the source after it became unreachable during a move-out. */
  readonly isMoveOutUnconfirmed?: boolean | undefined;
  /** The most recent OCP task. */
  readonly task?: { readonly intent: Operation; readonly id: number };
  /** The ID of the cluster's newest task before the last operation was sent. */
  readonly lastTaskId: number;
  /** Each cluster's ID in the source and in the target, by cluster key. */
  readonly ids: Readonly<Record<string, Partial<Record<OcpRole, number>>>>;
  /** The clusters that have left the source, even if they have returned since. */
  readonly departed: readonly string[];
  /** When the first move-out was confirmed. */
  readonly movedOutAt?: string;
  /** Each cluster's OCP status before its last operation, by cluster key. */
  readonly statuses: Readonly<Record<string, string | undefined>>;
  /** The SSH credential of the last takeover, if that takeover adds hosts. */
  readonly credentialId?: number | undefined;
}

/** The transfer of one cluster, or of a primary together with its standbys: its state, specs and history. */
export interface Migration extends MigrationState {
  readonly clusterSpecs: readonly ClusterSpec[];
  readonly history: MigrationHistory;
}

/** The history of a migration that has no events yet. */
export const EMPTY_HISTORY: MigrationHistory = {
  delivered: [],
  files: [],
  departed: [],
  remainingHosts: [],
  clustersWithDeletedHosts: [],
  ids: {},
  statuses: {},
  lastTaskId: 0,
  stalledMs: 0,
};

/**
 * Whether the preflight checks, the precheck and the credential delivery must pass before the next move-out. They
 * must until Moveout has moved a cluster out, even if someone else already has. A resend repeats only the call.
 */
export function needsPreparation({ history, knownLocations, destination, operation }: Migration): boolean {
  if (operation.kind !== 'none' || operation.isResend || destination === 'source') return false;
  const { startedAt, movedOutAt } = history;
  // A move-out that was confirmed before the start was someone else's, in a console.
  const hasMovedOut = startedAt !== undefined && movedOutAt !== undefined && movedOutAt >= startedAt;
  return !hasMovedOut && Object.values(knownLocations).includes('source');
}

/** Lists the specs of the clusters that are still in the source. */
export function listSpecsInSource({ clusterSpecs, knownLocations }: Migration): readonly ClusterSpec[] {
  return clusterSpecs.filter((clusterSpec) => knownLocations[getClusterKey(clusterSpec)] === 'source');
}

function addClusterId(
  { ids }: MigrationHistory,
  { cluster, ocp }: Operation,
  id: number | undefined,
): MigrationHistory['ids'] {
  return id === undefined ? ids : { ...ids, [cluster]: { ...ids[cluster], [ocp]: id } };
}

/**
 * Returns the history fields that an event changes.
 *
 * @param before The migration before the event.
 * @param after Its state after the event.
 * @param seq The event's sequence number in the request.
 */
export function foldHistory(
  before: Migration,
  after: MigrationState,
  event: StoredMigrationEvent,
  seq: number,
): Partial<MigrationHistory> {
  const departed = after.clusters.filter(
    (key) =>
      before.history.departed.includes(key) ||
      ['none', 'target', 'other'].some((location) => location === after.knownLocations[key]),
  );
  return { departed, ...foldStallTime(before, after, event), ...foldEventDetails(before, after, event, seq) };
}

function foldStallTime(
  { stallReason, history }: Migration,
  after: MigrationState,
  { type, at }: StoredMigrationEvent,
): Partial<MigrationHistory> {
  if (type === 'started') return { stalledMs: 0 };
  if (stallReason === undefined) return after.stallReason === undefined ? {} : { stalledAt: at };
  if (after.stallReason !== undefined) return {};
  return { stalledMs: history.stalledMs + Date.parse(at) - Date.parse(history.stalledAt ?? at) };
}

/** Failures to start form one series, whatever their reasons, so they share one alert and one deadline. */
function foldFailure(
  { firstFailureAt }: MigrationHistory,
  migration: MigrationState,
  stall: StallRecord,
): Partial<MigrationHistory> {
  if (mayHaveLeftSource(migration)) return { stall };
  if (firstFailureAt === undefined) return { stall, firstFailureAt: stall.at };
  return { stall: { ...stall, at: firstFailureAt, isRepeat: true } };
}

/** Replaces what an earlier, provisional result said about the hosts of these clusters. */
function foldDeletedHosts(migration: Migration, clusters: readonly string[], stillListed: readonly string[]) {
  const { history, clusterSpecs, hostDeletion } = migration;
  const hosts = clusterSpecs
    .filter((clusterSpec) => clusters.includes(getClusterKey(clusterSpec)))
    .flatMap(listSpecHosts);
  const names = hosts.map((host) => getUniqueHostName(migration, host));
  const ofOtherClusters = history.remainingHosts.filter((name) => !names.includes(name));
  return {
    remainingHosts: [...new Set([...ofOtherClusters, ...hostDeletion.retained, ...stillListed])],
    clustersWithDeletedHosts: [...new Set([...history.clustersWithDeletedHosts, ...clusters])],
  };
}

function foldEventDetails(
  before: Migration,
  after: MigrationState,
  event: StoredMigrationEvent,
  seq: number,
): Partial<MigrationHistory> {
  const { history, operation } = before;
  const { at, actor: by } = event;
  const ocp = operation.kind === 'none' ? undefined : operation.intent.ocp;
  const cluster = operation.kind === 'none' ? undefined : operation.intent.cluster;
  switch (event.type) {
    case 'scheduled':
      // Passing the preflight checks proves that a blocker or an outage is over, but not that OCP will accept.
      return {
        scheduledFor: event.until,
        firstFailureAt: history.stall?.reason === 'rejected' ? history.firstFailureAt : undefined,
      };
    case 'started':
      // The hosts of a standby that was moved out in a console have already been dealt with.
      return {
        startedAt: at,
        remainingHosts: mayHaveLeftSource(before) ? history.remainingHosts : [],
      };
    case 'hosts-retained':
      return { remainingHosts: [...new Set([...history.remainingHosts, ...event.hosts])] };
    case 'credentials-delivered':
      return { delivered: [...history.delivered, event.cluster], files: [...history.files, event.file] };
    case 'operation-intended': {
      const {
        intent,
        lastTaskId,
        clusterId,
        credentialId,
        status = history.statuses[intent.cluster],
      } = event;
      const statuses = { ...history.statuses, [intent.cluster]: status };
      return { ids: addClusterId(history, intent, clusterId), statuses, lastTaskId, credentialId };
    }
    case 'operation-accepted':
      if (operation.kind === 'none') return {};
      return {
        ids: addClusterId(history, operation.intent, event.clusterId),
        task: { intent: operation.intent, id: event.taskId },
      };
    case 'operation-rejected':
      return foldFailure(history, after, {
        seq,
        at,
        ocp,
        cluster,
        reason: 'rejected',
        failure: event.failure,
      });
    case 'stalled':
      return foldFailure(history, after, { ...event, seq, at, ocp, cluster });
    case 'operation-rolled-back':
      // Keep the earlier reason: it is more specific.
      return after.stallReason === undefined && history.stall
        ? {}
        : { stall: { seq, at, ocp, cluster, reason: 'task-rolled-back' } };
    case 'operation-confirmed':
      return { movedOutAt: history.movedOutAt ?? at };
    case 'hosts-deleted':
      return foldDeletedHosts(before, event.clusters, event.remainingHosts);
    case 'recovery-chosen': {
      // Take Over Anyway leaves these hosts in the source.
      const retainedHosts = event.action === 'take-over-anyway' ? (history.stall?.hosts ?? []) : [];
      return {
        remainingHosts: [...new Set([...history.remainingHosts, ...retainedHosts])],
        retriedAt: ['retry', 'retry-blocked', 'resend'].includes(event.action) ? at : undefined,
        firstFailureAt: undefined,
        isMoveOutUnconfirmed:
          history.isMoveOutUnconfirmed ||
          (event.isOcpAbandoned && operation.kind !== 'none' && operation.intent.kind === 'move-out'),
        // A migration that has not left the source goes through the preflight checks again.
        startedAt: mayHaveLeftSource(before) ? history.startedAt : undefined,
      };
    }
    case 'ended':
      return { reason: event.reason, endedAt: at, by };
    case 'backups-recreated':
    case 'hosts-reappeared':
    case 'host-deletion-requested':
    case 'operation-deferred':
    case 'task-recovery-sent':
    case 'operation-succeeded':
    case 'stall-cleared':
      return {};
  }
}

/** What has happened to a part: when, by whom, why it stopped, and what people have decided. */
import { getClusterKey } from '../cluster/cluster.ts';
import { getUniqueHostName, listSpecHosts } from '../cluster/cluster-plan.ts';
import type {
  ClusterSpec,
  MigrationEvent,
  OcpRole,
  Operation,
  RecoveryAction,
  StoredMigrationEvent,
} from '../request/events.ts';
import { getClearedClusters, isStalledOnHosts, type MigrationState, mayHaveLeftSource } from './migration.ts';

type StallRecord = Omit<Extract<MigrationEvent, { type: 'stalled' }>, 'type'> & {
  /** The number of the event: a click carries it, and is refused when another failure has come since. */
  readonly seq: number;
  /** When it failed. For a repeated failure to start, when the first one happened. */
  readonly at: string;
  /** The migration had already failed to start since the last operator decision. */
  readonly isRepeat?: true;
  readonly ocp?: OcpRole | undefined;
};

interface MigrationHistory {
  readonly scheduledFor?: string;
  readonly startedAt?: string | undefined;
  readonly endedAt?: string;
  readonly stalledAt?: string;
  /** How long it was stopped since it began. */
  readonly stalledMs: number;
  readonly by?: string;
  readonly reason?: string | undefined;
  readonly stall?: StallRecord;
  /** When it first failed to start since the last operator decision. */
  readonly firstFailureAt?: string | undefined;
  readonly decisions: readonly {
    readonly by: string;
    readonly at: string;
    readonly action: RecoveryAction | 'skip' | 'take-over-anyway';
  }[];
  /** The clusters whose credentials are with the requester. */
  readonly delivered: readonly string[];
  /** Names of the files with their credentials. */
  readonly files: readonly string[];
  /** Hosts that should have been deleted, and stay; by name. */
  readonly remainingHosts: readonly string[];
  /** The clusters whose hosts the old OCP has deleted, except `keptHosts`. */
  readonly clustersWithDeletedHosts: readonly string[];
  /** The old OCP fell silent during a move-out, and people went on without it. */
  readonly isMoveOutUnconfirmed?: boolean | undefined;
  readonly task?: { readonly intent: Operation; readonly id: number };
  /** The newest task of the cluster before the last call. */
  readonly lastTaskId: number;
  /** The id of each cluster in the old and in the new OCP, by `name:obClusterId`. */
  readonly ids: Readonly<Record<string, Partial<Record<OcpRole, number>>>>;
  /** When the first of its clusters had left its OCP. */
  readonly movedOutAt?: string;
  readonly statuses: Readonly<Record<string, string | undefined>>;
  /** The SSH credential of the last take-over, if that adds hosts. */
  readonly credentialId?: number | undefined;
}

export interface Migration extends MigrationState {
  readonly clusterSpecs: readonly ClusterSpec[];
  readonly history: MigrationHistory;
}

export const EMPTY_HISTORY: MigrationHistory = {
  decisions: [],
  delivered: [],
  files: [],
  remainingHosts: [],
  clustersWithDeletedHosts: [],
  ids: {},
  statuses: {},
  lastTaskId: 0,
  stalledMs: 0,
};

function addClusterId(
  { ids }: MigrationHistory,
  { cluster, ocp }: Operation,
  id: number | undefined,
): MigrationHistory['ids'] {
  return id === undefined ? ids : { ...ids, [cluster]: { ...ids[cluster], [ocp]: id } };
}

/** What an event adds to the notes. `was`, `now`: the part before and after it; `seq`: the number of the event. */
export function foldHistory(
  was: Migration,
  now: MigrationState,
  event: StoredMigrationEvent,
  seq: number,
): Partial<MigrationHistory> {
  return { ...foldStallTime(was, now, event), ...foldEventDetails(was, now, event, seq) };
}

function foldStallTime(
  { stallReason, history }: Migration,
  now: MigrationState,
  { type, at }: StoredMigrationEvent,
): Partial<MigrationHistory> {
  if (type === 'started') return { stalledMs: 0 };
  if (stallReason === undefined) return now.stallReason === undefined ? {} : { stalledAt: at };
  if (now.stallReason !== undefined) return {};
  return { stalledMs: history.stalledMs + Date.parse(at) - Date.parse(history.stalledAt ?? at) };
}

/** Failures to start form one series, whatever their reasons, so they share one alert and one deadline. */
function foldFailure(
  { firstFailureAt }: MigrationHistory,
  part: MigrationState,
  stall: StallRecord,
): Partial<MigrationHistory> {
  if (mayHaveLeftSource(part)) return { stall };
  if (firstFailureAt === undefined) return { stall, firstFailureAt: stall.at };
  return { stall: { ...stall, at: firstFailureAt, isRepeat: true } };
}

/** Replaces what an earlier, provisional result said about the hosts of these clusters. */
function foldDeletedHosts(part: Migration, clusters: readonly string[], stillListed: readonly string[]) {
  const { history, clusterSpecs, hostDeletion } = part;
  const hosts = clusterSpecs.filter((move) => clusters.includes(getClusterKey(move))).flatMap(listSpecHosts);
  const names = hosts.map((host) => getUniqueHostName(part, host));
  const ofOtherClusters = history.remainingHosts.filter((name) => !names.includes(name));
  return {
    remainingHosts: [...new Set([...ofOtherClusters, ...hostDeletion.retained, ...stillListed])],
    clustersWithDeletedHosts: [...new Set([...history.clustersWithDeletedHosts, ...clusters])],
  };
}

function foldEventDetails(
  was: Migration,
  now: MigrationState,
  event: StoredMigrationEvent,
  seq: number,
): Partial<MigrationHistory> {
  const { history, operation } = was;
  const { at, actor: by } = event;
  const ocp = operation.kind === 'none' ? undefined : operation.intent.ocp;
  switch (event.type) {
    case 'scheduled':
      // Passing the preflight checks proves that a blocker or an outage is over, but not that OCP will accept.
      return {
        scheduledFor: event.until,
        firstFailureAt: history.stall?.reason === 'rejected' ? history.firstFailureAt : undefined,
      };
    case 'started':
      return { startedAt: at, remainingHosts: event.remainingHosts ?? [] };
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
      return foldFailure(history, now, { seq, at, ocp, reason: 'rejected', failure: event.failure });
    case 'stalled':
      return foldFailure(history, now, { ...event, seq, at, ocp });
    case 'operation-rolled-back':
      // Keep the earlier reason: it is more specific.
      return now.stallReason === undefined && history.stall
        ? {}
        : { stall: { seq, at, ocp, reason: 'task-rolled-back' } };
    case 'operation-confirmed':
      return { movedOutAt: history.movedOutAt ?? at };
    case 'hosts-deleted':
      return foldDeletedHosts(was, getClearedClusters(was, event), event.remainingHosts);
    case 'recovery-chosen': {
      const isOverride = isStalledOnHosts(was) && event.action === 'retry';
      const chosen = event.skip === undefined ? event.action : 'skip';
      const decision = { by, at, action: isOverride ? 'take-over-anyway' : chosen } as const;
      // Take Over Anyway leaves these hosts in the source.
      const keptHosts = isOverride ? (history.stall?.hosts ?? []) : [];
      return {
        remainingHosts: [...new Set([...history.remainingHosts, ...keptHosts])],
        decisions: [...history.decisions, decision],
        firstFailureAt: undefined,
        isMoveOutUnconfirmed:
          history.isMoveOutUnconfirmed ||
          (event.isOcpAbandoned && operation.kind !== 'none' && operation.intent.kind === 'move-out'),
        // A part that has not left is checked again.
        startedAt: mayHaveLeftSource(was) ? history.startedAt : undefined,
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

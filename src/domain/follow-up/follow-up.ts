/** Derives what a cluster still needs after its migration. Only the credential import is stored. */
import { DAY_MS } from '../schedule/calendar.ts';
import type { TrackedCluster, TrackedStrategy } from './cluster-record.ts';
import { listCredentialImports } from './credential-import.ts';
import type { ObservedBackup } from './observed-backup.ts';

/** What the OCPs currently report about a tracked cluster. */
export interface ObservedCluster {
  /** The OCPs that manage the cluster; `undefined` if none was seen to and some are unreachable. */
  readonly ocps: readonly string[] | undefined;
  /** Whether every OCP either responded or may have been decommissioned. */
  readonly isCertain: boolean;
  /** Whether the cluster has a running or failed task in its OCP. */
  readonly isBusy?: boolean;
  /** The keys of the clusters that share a host with it and are still in its source. */
  readonly neighbors?: readonly string[] | undefined;
  /** The backup state by scope key; `undefined` if it has not been read since Moveout started. */
  readonly backups?: ReadonlyMap<string, ObservedBackup> | undefined;
}

/** Something that a cluster still lacks after its migration. */
export type FollowUp =
  | { readonly kind: 'unmanaged' }
  /** Several OCPs manage the cluster, unaware of each other. */
  | { readonly kind: 'managed-twice'; readonly ocps: readonly string[] }
  /** A cluster that shares a host with it is in another OCP, so two OCPs manage that host. */
  | { readonly kind: 'shared-host'; readonly neighbor: string }
  | { readonly kind: 'backups-off' | 'first-backup'; readonly strategy: TrackedStrategy }
  /** The first backup has been started. This is the only follow-up that asks nothing of anyone. */
  | { readonly kind: 'backup-pending'; readonly strategy: TrackedStrategy }
  /** The migration was handed off, and its move-out task has failed or is still running. */
  | { readonly kind: 'handoff-task-failed' }
  /** It is unknown whether any OCP manages the cluster. */
  | { readonly kind: 'location-unknown' }
  /** It is unknown whether the tenant is backed up, so its backups are reported as neither on nor off. */
  | { readonly kind: 'backups-unknown'; readonly strategy: TrackedStrategy };

/** Whether a follow-up means that no backups will run until someone acts. */
export function areBackupsOff(
  followUp: FollowUp,
): followUp is FollowUp & { readonly kind: 'backups-off' | 'first-backup' } {
  return followUp.kind === 'backups-off' || followUp.kind === 'first-backup';
}

/** Whether a follow-up is work on a cluster that has safely arrived in one OCP. */
export function isChore(followUp: FollowUp): boolean {
  return 'strategy' in followUp || followUp.kind === 'shared-host';
}

export function isBackupPending({ kind }: FollowUp): boolean {
  return kind === 'backup-pending';
}

/**
 * Whether a cluster's backups may turn out to be on or off at any moment: a first backup is pending, or a read has
 * failed. A day after the move-out, the hourly check is enough.
 */
export function areBackupsUnsettled(
  { cluster, followUps }: { readonly cluster: TrackedCluster; readonly followUps: readonly FollowUp[] },
  now: Date,
): boolean {
  const isRecent = cluster.leftAt !== undefined && now.getTime() - Date.parse(cluster.leftAt) < DAY_MS;
  const shouldBeReadable = ({ summary, obstacle }: TrackedStrategy) =>
    summary !== undefined && (obstacle === undefined || obstacle === 'not-ready');
  const isUnsettled = (followUp: FollowUp) =>
    followUp.kind === 'backups-unknown' ? shouldBeReadable(followUp.strategy) : isBackupPending(followUp);
  return isRecent && followUps.some(isUnsettled);
}

export function deriveFollowUps(
  tracked: TrackedCluster,
  { ocps, backups, isBusy, neighbors = [] }: ObservedCluster,
): readonly FollowUp[] {
  const { isMigrating, isResolved, strategies, leftAt, externalOcp, handoff, source } = tracked;
  if (isMigrating) return [];
  if (ocps !== undefined && ocps.length > 1) return [{ kind: 'managed-twice', ocps }];
  if (isResolved) return [];
  // Backups can be configured only in a managing OCP, so until there is one, nothing else is reported.
  if (ocps === undefined || ocps.length === 0)
    return externalOcp !== undefined ? [] : [{ kind: ocps === undefined ? 'location-unknown' : 'unmanaged' }];
  // A cluster that never moved out has lost nothing.
  if (leftAt === undefined) return [];
  if (handoff !== undefined && ocps.includes(source)) return isBusy ? [{ kind: 'handoff-task-failed' }] : [];
  const hostFollowUps = neighbors.map((neighbor) => ({ kind: 'shared-host' as const, neighbor }));
  const backupFollowUps = strategies.flatMap((strategy): FollowUp[] => {
    const backup = backups === undefined ? 'unreadable' : backups.get(strategy.scope);
    if (backup === 'on') return [];
    const isKnown = backup !== 'unreadable' && (backup !== undefined || strategy.summary !== undefined);
    if (!isKnown) return [{ kind: 'backups-unknown', strategy }];
    if (backup === undefined) return [{ kind: 'backups-off', strategy }];
    return [{ kind: backup === 'first-backup-due' ? 'first-backup' : 'backup-pending', strategy }];
  });
  return [...hostFollowUps, ...backupFollowUps];
}

/**
 * How long after a move-out Moveout watches for a second managing OCP, such as a source restored from a
 * backup. A cluster that stayed in its source is watched as long, because someone may move it in the consoles instead.
 */
const TRACKING_PERIOD_MS = 30 * DAY_MS;

/**
 * Marks a record as resolved when no follow-up is left, and drops it after the tracking period. The record is
 * kept until a configured OCP manages the cluster, even if a user has named an external one.
 *
 * @returns The record to store, or `undefined` if it can be deleted.
 */
export function pruneTrackedCluster(
  tracked: TrackedCluster,
  observed: ObservedCluster,
  now: Date,
): TrackedCluster | undefined {
  const { isMigrating, leftAt, stayedAt, handoff, source } = tracked;
  if (isMigrating || tracked.isMetadataCluster || !observed.isCertain || !observed.ocps?.length)
    return tracked;
  const since = stayedAt ?? leftAt;
  const isExpired = since === undefined || now.getTime() - Date.parse(since) > TRACKING_PERIOD_MS;
  if (isExpired && listCredentialImports([tracked]).length === 0)
    return deriveFollowUps(tracked, observed).some(({ kind }) => kind !== 'handoff-task-failed')
      ? tracked
      : undefined;
  // Its strategies are kept, because it can still lose them.
  const isStillInSource = (handoff !== undefined || stayedAt !== undefined) && observed.ocps.includes(source);
  if (tracked.isResolved || isStillInSource || deriveFollowUps(tracked, observed).length > 0) return tracked;
  return { ...tracked, strategies: [], isResolved: true };
}

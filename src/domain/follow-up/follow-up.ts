/** What a cluster still needs after its move. Needs are never stored: they follow from its record and from what the OCPs say now. */
import { DAY_MS } from '../schedule/calendar.ts';
import type { TrackedCluster, TrackedStrategy } from './cluster-record.ts';

/** How an OCP backs a tenant up. `newest`: it waits for one backup by hand, and that is its newest so far. */
export type ObservedBackup = 'on' | 'unread' | { readonly newest: Date | undefined };

export interface ObservedCluster {
  /** Those that have it; undefined while none was seen with it, and not all answer. */
  readonly ocps: readonly string[] | undefined;
  /** All of them answer, or may be switched off. */
  readonly isCertain: boolean;
  /** The OCP that has it works on it, or a task of it has failed there. */
  readonly isBusy?: boolean;
  /** Clusters that share a host with it, and are still in the OCP that it left; their keys. */
  readonly neighbors?: readonly string[] | undefined;
  /** Undefined where nobody has looked since the start. */
  readonly backups?: ReadonlyMap<string, ObservedBackup> | undefined;
}

export type FollowUp =
  | { readonly kind: 'unmanaged' }
  /** Two manage it, each without the other. */
  | { readonly kind: 'managed-twice'; readonly ocps: readonly string[] }
  /** A cluster that shares a host with it is in another OCP, so two OCPs manage that host. */
  | { readonly kind: 'shared-host'; readonly neighbor: string }
  | { readonly kind: 'backups-off' | 'first-backup'; readonly strategy: TrackedStrategy }
  /** People finish it by hand, and its failed task blocks the cluster. */
  | { readonly kind: 'handoff-task-failed' }
  /** Nobody can say whether an OCP has it. */
  | { readonly kind: 'location-unknown' }
  /** It is not known whether the tenant is backed up, so people read neither "fine" nor "off". */
  | { readonly kind: 'backups-unknown'; readonly strategy: TrackedStrategy };

export function deriveFollowUps(
  kept: TrackedCluster,
  { ocps, backups, isBusy, neighbors = [] }: ObservedCluster,
): readonly FollowUp[] {
  const { isMigrating, isResolved, strategies, leftAt, externalOcp, handoff, source } = kept;
  if (isMigrating) return [];
  if (ocps !== undefined && ocps.length > 1) return [{ kind: 'managed-twice', ocps }];
  if (isResolved) return [];
  // Backups can only be set in the OCP that has the cluster, so until then this is its only need.
  if (ocps === undefined || ocps.length === 0)
    return externalOcp !== undefined ? [] : [{ kind: ocps === undefined ? 'location-unknown' : 'unmanaged' }];
  // It never left: nothing was taken from it.
  if (leftAt === undefined) return [];
  if (handoff !== undefined && ocps.includes(source)) return isBusy ? [{ kind: 'handoff-task-failed' }] : [];
  const apart = neighbors.map((neighbor) => ({ kind: 'shared-host' as const, neighbor }));
  const unset = strategies.flatMap((strategy): FollowUp[] => {
    const found = backups === undefined ? 'unread' : backups.get(strategy.tenant);
    if (found === 'on') return [];
    const isKnown = found !== 'unread' && (found !== undefined || strategy.summary !== undefined);
    if (!isKnown) return [{ kind: 'backups-unknown', strategy }];
    if (found === undefined) return [{ kind: 'backups-off', strategy }];
    const isBackedUp = found.newest !== undefined && found.newest >= new Date(leftAt);
    return isBackedUp ? [] : [{ kind: 'first-backup', strategy }];
  });
  return [...apart, ...unset];
}

/** For this long after a move Moveout reports a second OCP with the cluster, such as one that was restored from its backup. */
const TRACKING_PERIOD_MS = 30 * DAY_MS;

/**
 * What is left of the record after a look; undefined when it can go.
 * It stays until one of our OCPs has the cluster, even if a person has named another OCP.
 */
export function pruneTrackedCluster(
  kept: TrackedCluster,
  seen: ObservedCluster,
  now: Date,
): TrackedCluster | undefined {
  const { isMigrating, leftAt, handoff, source } = kept;
  if (isMigrating || kept.isMetadataCluster || !seen.isCertain || !seen.ocps?.length) return kept;
  if (leftAt === undefined || now.getTime() - Date.parse(leftAt) > TRACKING_PERIOD_MS)
    return deriveFollowUps(kept, seen).some(({ kind }) => kind !== 'handoff-task-failed') ? kept : undefined;
  const isStillThere = handoff !== undefined && seen.ocps.includes(source);
  if (kept.isResolved || isStillThere || deriveFollowUps(kept, seen).length > 0) return kept;
  return { ...kept, strategies: [], isResolved: true };
}

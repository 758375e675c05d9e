/** Decides whether the backups of a tracked cluster are on, from what its OCP reports. */
import { ALL_TENANTS_SCOPE, CLUSTER_SCOPE, isClusterScope } from './backup-scope.ts';
import type { BackupActivity, BackupReport } from './backup-strategy.ts';
import type { TrackedCluster } from './cluster-record.ts';

/** The state of a backup strategy in an OCP. A first backup is `due` if someone must start it, and `pending` while it starts or runs. */
export type ObservedBackup = 'on' | 'unreadable' | 'first-backup-due' | 'first-backup-pending';

/**
 * How long OCP may take to list a backup that Moveout has asked for. OCP first prepares it in a task. This time is an
 * assumption that has not been confirmed with a real OCP.
 */
const BACKUP_START_MS = 10 * 60_000;

/** Returns the state of each strategy by scope key. A strategy that the OCP does not have is left out. */
export function toObservedBackups(
  tracked: TrackedCluster,
  { strategies, unreadable, coversAllTenants, firstBackups = [] }: BackupReport,
  now: Date,
): ReadonlyMap<string, ObservedBackup> {
  const unreadTenants = unreadable.includes(ALL_TENANTS_SCOPE)
    ? tracked.strategies.map(({ scope }) => scope).filter((key) => !isClusterScope(key))
    : [];
  const covered = coversAllTenants ? [CLUSTER_SCOPE, ALL_TENANTS_SCOPE] : [];
  return new Map<string, ObservedBackup>([
    ...covered.map((scope) => [scope, 'on'] as const),
    ...strategies.map(({ scope }) => [scope, 'on'] as const),
    ...firstBackups.map((tenant) => [tenant.scope, classifyFirstBackup(tracked, tenant, now)] as const),
    ...[...unreadable, ...unreadTenants].map((scope) => [scope, 'unreadable'] as const),
  ]);
}

function classifyFirstBackup(
  { leftAt, strategies }: TrackedCluster,
  { scope, activity }: { readonly scope: string; readonly activity: BackupActivity | 'unreadable' },
  now: Date,
): ObservedBackup {
  if (activity === 'unreadable') return activity;
  if (isAtOrAfter(activity.succeededAt, leftAt)) return 'on';
  const { firstBackup } = strategies.find((strategy) => strategy.scope === scope) ?? {};
  const isStarting =
    firstBackup !== undefined &&
    firstBackup.rejection === undefined &&
    !isAtOrAfter(activity.failedAt, firstBackup.requestedAt) &&
    Math.abs(now.getTime() - Date.parse(firstBackup.requestedAt)) < BACKUP_START_MS;
  return activity.isRunning || isStarting ? 'first-backup-pending' : 'first-backup-due';
}

function isAtOrAfter(time: Date | undefined, start: string | undefined): boolean {
  return start !== undefined && time !== undefined && time >= new Date(start);
}

/** Decides whether the backups of a cluster are on, from what its OCP reports. */

import * as z from 'zod';
import { ALL_TENANTS_SCOPE, CLUSTER_SCOPE, coversBackupScope } from './backup-scope.ts';
import type { BackupReport } from './backup-strategy.ts';
import type { PreviousStrategy } from './previous-strategy.ts';

export const observedBackupSchema = z.enum([
  'on',
  'backup-pending',
  'backup-overdue',
  'first-backup',
  'backups-off',
  'backups-unknown',
]);
/** The state of a backup strategy in an OCP. Any state other than `on` is the kind of its follow-up. */
export type ObservedBackup = z.infer<typeof observedBackupSchema>;

/**
 * How long OCP may take to list a backup whose task it has started, unless that task is seen running. This time is an
 * assumption that has not been confirmed with a real OCP.
 */
const BACKUP_START_MS = 10 * 60_000;
const BACKUP_OVERDUE_MS = 24 * 60 * 60_000;

/**
 * Returns what has become of a strategy in the OCP that manages its cluster now. `checkStrategy` adds failures and tasks.
 *
 * @param time Only a backup that began since `takeoverAt` (ISO 8601) counts as the first one.
 */
export function classifyBackup(
  { scope, summary, isPaused, firstBackup }: PreviousStrategy,
  { strategies, unreadable, coversAllTenants, firstBackups }: BackupReport,
  { takeoverAt, now }: { readonly takeoverAt: string; readonly now: Date },
): ObservedBackup {
  const activity = firstBackups?.find((tenant) => tenant.scope === scope)?.activity;
  if (activity === 'unreadable' || unreadable.some((unread) => coversBackupScope(unread, scope)))
    return 'backups-unknown';
  if (activity === undefined) {
    const current = strategies.find((strategy) => strategy.scope === scope);
    if (current?.isPaused && !isPaused) return 'backups-off';
    const isCovered = coversAllTenants && [CLUSTER_SCOPE, ALL_TENANTS_SCOPE].includes(scope);
    if (isCovered || current !== undefined) return 'on';
    // If the source did not report the strategy, there may never have been one.
    return summary === undefined ? 'backups-unknown' : 'backups-off';
  }
  if (isAtOrAfter(activity.succeededAt, takeoverAt)) return 'on';
  if (activity.isRunning)
    return classifyRunningBackup(
      activity.runningSince ?? new Date(firstBackup?.requestedAt ?? takeoverAt),
      now,
    );
  const isStarting =
    firstBackup?.taskId !== undefined &&
    Math.abs(now.getTime() - Date.parse(firstBackup.requestedAt)) < BACKUP_START_MS;
  return isStarting ? 'backup-pending' : 'first-backup';
}

export function classifyRunningBackup(startedAt: Date, now: Date): ObservedBackup {
  return now.getTime() - startedAt.getTime() > BACKUP_OVERDUE_MS ? 'backup-overdue' : 'backup-pending';
}

export function isAtOrAfter(time: Date | undefined, start: string): boolean {
  return time !== undefined && time >= new Date(start);
}

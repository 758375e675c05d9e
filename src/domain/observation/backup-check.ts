/** Checks the backups of a cluster in the OCP that manages it after its migration. */

import type { BackupReport } from '../backup/backup-strategy.ts';
import { classifyBackup, isAtOrAfter, type ObservedBackup } from '../backup/observed-backup.ts';
import { addConvertedStrategies, type PreviousStrategy } from '../backup/previous-strategy.ts';
import { type ClusterSummary, getClusterKey } from '../cluster/cluster.ts';
import type { ClusterCheck, FirstBackupResult } from '../cluster/cluster-check.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import { getTakeoverTime, listPreviousStrategies } from '../migration/history.ts';
import type { Migration } from '../migration/migration.ts';
import type { MigrationRequest } from '../request/request.ts';
import { deriveIfKnown, read, type Snapshot } from './snapshot.ts';

interface BackupCheckContext {
  readonly snapshot: Snapshot;
  readonly request: MigrationRequest;
  readonly migration: Migration;
  readonly clusterSpec: ClusterSpec;
  readonly entry: ClusterSummary;
  readonly now: Date;
}

type BackupCheck = Pick<ClusterCheck, 'backups' | 'firstBackups'>;

/** Checks each strategy. One that cannot be read keeps its `earlier` result. */
export function checkBackups(context: BackupCheckContext, earlier: BackupCheck | undefined): BackupCheck {
  const { snapshot, migration, clusterSpec, entry } = context;
  const previous = listPreviousStrategies(migration.history, clusterSpec);
  if (previous.length === 0) return { backups: {} };
  const report = deriveIfKnown(() => read(snapshot, { kind: 'first-backups', ocp: entry.ocp, id: entry.id }));
  const tenants = report?.firstBackups?.map(({ scope }) => scope) ?? [];
  const strategies = addConvertedStrategies(previous, [...Object.keys(earlier?.backups ?? {}), ...tenants]);
  const backups: Record<string, ObservedBackup> = {};
  const firstBackups: Record<string, FirstBackupResult> = {};
  for (const strategy of strategies) {
    const { scope } = strategy;
    const reading = report && checkStrategy(context, strategy, report);
    backups[scope] = reading?.state ?? earlier?.backups[scope] ?? 'backups-unknown';
    const result = reading ? reading.result : earlier?.firstBackups?.[scope];
    if (result !== undefined) firstBackups[scope] = result;
  }
  return { backups, ...(Object.keys(firstBackups).length > 0 && { firstBackups }) };
}

function checkStrategy(
  context: BackupCheckContext,
  strategy: PreviousStrategy,
  report: BackupReport,
): { readonly state: ObservedBackup; readonly result?: FirstBackupResult } | undefined {
  const { migration, request, now } = context;
  const takeoverAt = getTakeoverTime(migration.history, request.requestedAt);
  const state = classifyBackup(strategy, report, { takeoverAt, now });
  const { activity, isKeyless = false } =
    report.firstBackups?.find(({ scope }) => scope === strategy.scope) ?? {};
  if (state === 'backups-unknown' || activity === 'unreadable') return undefined;
  if (activity === undefined) return { state };
  if (state === 'on') return { state, result: { kind: 'succeeded' } };
  if (activity.isRunning) return { state };

  const { requestedAt = takeoverAt, taskId } = strategy.firstBackup ?? {};
  const reason = isAtOrAfter(activity.failedAt, requestedAt)
    ? activity.failureReason
    : readTaskFailure(context, taskId, isKeyless);
  return reason === undefined ? { state } : { state: 'first-backup', result: { kind: 'failed', reason } };
}

/** Returns why the task that prepares a backup has failed: the subtask, and its error if the log is safe to show. */
function readTaskFailure(
  { snapshot, request, clusterSpec, entry: { ocp } }: BackupCheckContext,
  taskId: number | undefined,
  isLogSafe: boolean,
): string | undefined {
  if (taskId === undefined) return undefined;
  const task = deriveIfKnown(() => read(snapshot, { kind: 'task', ocp, id: taskId }));
  if (task?.state !== 'failed') return undefined;
  const subtask = task.subtasks.find(({ status }) => status === 'FAILED');
  if (subtask === undefined) return task.status;
  const query = { ocp, id: subtask.id, taskId, requestId: request.id, cluster: getClusterKey(clusterSpec) };
  const log = deriveIfKnown(() =>
    isLogSafe ? read(snapshot, { kind: 'subtask-failure', ...query }) : undefined,
  );
  return `${subtask.name}: ${log?.detail || subtask.status}`;
}

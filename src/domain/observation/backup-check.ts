/** Checks the backups of a cluster in the OCP that manages it after its migration. */

import {
  classifyBackup,
  classifyRunningBackup,
  isAtOrAfter,
  type ObservedBackup,
} from '../backup/observed-backup.ts';
import { addConvertedStrategies, type PreviousStrategy } from '../backup/previous-strategy.ts';
import { type ClusterSummary, getClusterKey } from '../cluster/cluster.ts';
import type { ClusterCheck, FirstBackupResult } from '../cluster/cluster-check.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { Task } from '../cluster/task.ts';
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
    const reading = deriveIfKnown(() => checkStrategy(context, strategy));
    const isKnown = reading !== undefined && reading.state !== 'backups-unknown';
    backups[scope] = isKnown ? reading.state : carryOver(context, earlier?.backups[scope]);
    const result = isKnown ? reading.result : earlier?.firstBackups?.[scope];
    if (result !== undefined) firstBackups[scope] = result;
  }
  return { backups, ...(Object.keys(firstBackups).length > 0 && { firstBackups }) };
}

/** Returns the state of a strategy that cannot be read. A running backup is routine, so it must not stand forever. */
function carryOver(
  { migration, now }: BackupCheckContext,
  state: ObservedBackup = 'backups-unknown',
): ObservedBackup {
  const isOverdue =
    classifyRunningBackup(new Date(migration.history.endedAt ?? now), now) === 'backup-overdue';
  return state === 'backup-pending' && isOverdue ? 'backups-unknown' : state;
}

/**
 * Returns what has become of a strategy and its first backup, going by OCP's report and by their tasks.
 *
 * @throws `UnknownFactError` if OCP did not respond.
 */
export function checkStrategy(
  context: BackupCheckContext,
  strategy: PreviousStrategy,
): { readonly state: ObservedBackup; readonly result?: FirstBackupResult } {
  const { snapshot, migration, request, entry, now } = context;
  // OCP may list a strategy although the task that sets it up has not succeeded.
  const setup = readTask(context, strategy.taskId)?.state;
  if (setup === 'running' || setup === 'failed') return { state: 'backups-off' };

  const report = read(snapshot, { kind: 'first-backups', ocp: entry.ocp, id: entry.id });
  const takeoverAt = getTakeoverTime(migration.history, request.requestedAt);
  const state = classifyBackup(strategy, report, { takeoverAt, now });
  const { activity, isKeyless } = report.firstBackups?.find(({ scope }) => scope === strategy.scope) ?? {};
  if (activity === undefined || activity === 'unreadable') return { state };
  if (state === 'on') return { state, result: { kind: 'succeeded' } };
  if (activity.isRunning) return { state };

  const { requestedAt = takeoverAt, taskId } = strategy.firstBackup ?? {};
  const task = readTask(context, taskId);
  const reason = isAtOrAfter(activity.failedAt, requestedAt)
    ? activity.failureReason
    : readTaskFailure(context, task, isKeyless);
  if (reason !== undefined) return { state: 'first-backup', result: { kind: 'failed', reason } };
  return { state: task?.state === 'running' ? classifyRunningBackup(new Date(requestedAt), now) : state };
}

function readTask(
  { snapshot, entry: { ocp } }: BackupCheckContext,
  id: number | undefined,
): Task | undefined {
  return id === undefined ? undefined : read(snapshot, { kind: 'task', ocp, id });
}

/** Returns why the task that prepares a backup has failed: the subtask, and its error if the log is safe to show. */
function readTaskFailure(
  { snapshot, request, clusterSpec, entry: { ocp } }: BackupCheckContext,
  task: Task | undefined,
  isLogSafe?: boolean,
): string | undefined {
  if (task?.state !== 'failed') return undefined;
  const subtask = task.subtasks.find(({ status }) => status === 'FAILED');
  if (subtask === undefined) return task.status;
  const query = {
    ocp,
    id: subtask.id,
    taskId: task.id,
    requestId: request.id,
    cluster: getClusterKey(clusterSpec),
  };
  const log = deriveIfKnown(() =>
    isLogSafe ? read(snapshot, { kind: 'subtask-failure', ...query }) : undefined,
  );
  return `${subtask.name}: ${log?.detail || subtask.status}`;
}

/** Recreates the backup strategies in the OCP that has taken the clusters over, which makes no backups without them. */

import { sortBy } from '../../lib/sorting.ts';
import { isClusterScope } from '../backup/backup-scope.ts';
import type { BackupStrategy } from '../backup/backup-strategy.ts';
import type { ObservedBackup } from '../backup/observed-backup.ts';
import { addConvertedStrategies, type PreviousStrategy } from '../backup/previous-strategy.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type { MigrationEvent } from '../events/events.ts';
import type { FollowUpRef } from '../events/follow-up-ref.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import type { Migration } from '../migration/migration.ts';
import { isManaging } from '../observation/presence.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { deriveIfKnown, read, readEach } from '../observation/snapshot.ts';
import { isBackupWaived } from '../request/unapproved-results.ts';
import { type ArrivedCluster, type BackupStep, checkBackup, planFirstBackups } from './first-backups.ts';
import { getAttemptKey, getLastAttempt, type MigrationMemory, wasAccepted } from './memory.ts';
import type { DetailedObservation } from './observation.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { planNewAttempt, store } from './plan.ts';

type AttemptState = 'due' | 'awaited' | 'failed' | 'set';

/**
 * Sends one missing strategy after another, and then starts their first backups. The migration stalls if an approved
 * one is rejected, or still missing after five minutes. Any other one becomes a follow-up.
 */
export function planBackups(input: PlannerContext, { reports, locations }: DetailedObservation): Plan {
  const { migration, timeouts } = input;
  const clusters = listArrivedClusters(migration, reports);
  const memory = { ...input.memory, backups: listAttempts(input) };
  const context = { ...input, memory };
  const taskEvents = clusters.flatMap((cluster) => noteSetupTasks(context, cluster));
  if (taskEvents.length > 0) return { ...store(...taskEvents), memory };
  if (migration.stallReason === 'backups-failed')
    return hasMissingBackupChanged(context, clusters) ? planNewAttempt() : { waitMs: timeouts.stalledPollMs };

  const steps = readEach(clusters, (cluster) => planSetup(context, cluster)).flat();
  const commands = steps.find((step) => Array.isArray(step));
  if (commands !== undefined) return { commands, memory };

  const isUnfinished = steps.includes('waiting');
  // The start of the wait is stored, so that a restart does not prolong it.
  if (isUnfinished && migration.history.backupsAwaitedAt === undefined)
    return { ...store({ type: 'backups-awaited' }), memory };
  if (isUnfinished && !isSetupOverdue(context)) return { waitMs: timeouts.retryDelayMs, memory };

  const missingBackups = readEach(clusters, (cluster) =>
    listMissingBackups(context, cluster, isUnfinished),
  ).flat();
  return store(
    ...clusters.flatMap((cluster) => explainFailedAttempts(context, cluster)),
    missingBackups.length === 0
      ? { type: 'backups-recreated' }
      : { type: 'stalled', reason: 'backups-failed', missingBackups, locations },
  );
}

function listArrivedClusters(
  { clusterSpecs, history }: Migration,
  reports: readonly PresenceReport[],
): ArrivedCluster[] {
  return clusterSpecs.flatMap((clusterSpec) => {
    const key = getClusterKey(clusterSpec);
    const listed = reports.findLast(
      (report) => report.key === key && report.role !== undefined && isManaging(report.presence),
    )?.presence.entry;
    return listed === undefined
      ? []
      : { key, clusterSpec, strategies: listPreviousStrategies(history, clusterSpec), listed };
  });
}

/** Whether one of the backups that the migration stalled on has changed, or someone has returned its cluster. */
function hasMissingBackupChanged(context: PlannerContext, clusters: readonly ArrivedCluster[]): boolean {
  const { missingBackups = [] } = context.migration.history.stall ?? {};
  if (clusters.some(({ listed }) => listed.ocp !== context.request.spec.target)) return true;
  return clusters.some((cluster) =>
    cluster.strategies.some((strategy) => {
      const missing = missingBackups.find(
        (backup) => backup.cluster === cluster.key && backup.scope === strategy.scope,
      );
      return (
        missing && ![missing.kind, 'backups-unknown'].includes(observeBackup(context, cluster, strategy))
      );
    }),
  );
}

/** Adds the result of the last write. Without a response, the strategy is sent again like one that OCP is not ready for. */
function listAttempts({ memory, result, snapshot }: PlannerContext): MigrationMemory['backups'] {
  if (result?.write.kind !== 'create-strategy') return memory.backups;
  const outcome = (result.outcome === 'accepted' && result.strategy) || { obstacle: 'not-ready' };
  const key = getAttemptKey(result.write.cluster, result.write.strategy.scope);
  return { ...memory.backups, [key]: { ...outcome, at: snapshot.startedAt } };
}

/** Plans a cluster's strategies and, once there is none to send, its first backups. After a failed read, it waits. */
function planSetup(context: PlannerContext, cluster: ArrivedCluster): BackupStep[] {
  const steps = deriveIfKnown((): BackupStep[] => {
    const step = planStrategies(context, cluster);
    if (Array.isArray(step)) return [step];
    const isAwaiting = cluster.strategies.some((strategy) => isAwaitingResult(context, cluster, strategy));
    return [isAwaiting ? 'waiting' : step, ...planFirstBackups(context, cluster)];
  });
  return steps ?? ['waiting'];
}

/** Whether OCP has neither rejected a strategy or its first backup, nor shown what became of it. */
function isAwaitingResult(
  context: PlannerContext,
  cluster: ArrivedCluster,
  strategy: PreviousStrategy,
): boolean {
  const { scope, taskId, firstBackup } = strategy;
  const { state, result } = checkBackup(context, cluster, strategy);
  if (state === 'backups-off') return taskId !== undefined || wasAccepted(context.memory, cluster.key, scope);
  return state === 'first-backup' && firstBackup !== undefined && !firstBackup.rejection && !result;
}

function observeBackup(
  context: PlannerContext,
  cluster: ArrivedCluster,
  strategy: PreviousStrategy,
): ObservedBackup {
  return deriveIfKnown(() => checkBackup(context, cluster, strategy).state) ?? 'backups-unknown';
}

/** Plans the next strategy to send. Tenants come first, because they would otherwise inherit the cluster's. */
function planStrategies(context: PlannerContext, cluster: ArrivedCluster): BackupStep {
  const {
    key,
    listed: { ocp, id },
  } = cluster;
  const missing = listMissingStrategies(context, cluster);
  const tenantStrategies = missing.filter(({ scope }) => !isClusterScope(scope));
  const mustHoldBack = tenantStrategies.some(({ scope }) => blocksClusterStrategy(context, cluster, scope));
  const candidates = mustHoldBack
    ? tenantStrategies
    : sortBy(missing, ({ scope }) => Number(isClusterScope(scope)));

  const strategy = candidates.find(({ scope }) => classifyAttempt(context, cluster, scope) === 'due');
  if (strategy !== undefined)
    return [{ kind: 'send', write: { kind: 'create-strategy', ocp, clusterId: id, cluster: key, strategy } }];
  return candidates.some(({ scope }) => classifyAttempt(context, cluster, scope) === 'awaited')
    ? 'waiting'
    : 'done';
}

/** Lists the saved strategies that the cluster does not have yet. */
function listMissingStrategies(
  { snapshot, request }: PlannerContext,
  { key, strategies, listed: { ocp, id } }: ArrivedCluster,
): BackupStrategy[] {
  const { strategies: existing, coversAllTenants } = read(snapshot, { kind: 'backups', ocp, id });
  const existingScopes = existing.map(({ scope }) => scope);
  const saved = read(snapshot, { kind: 'saved-strategies', id: request.id })?.[key] ?? [];
  // Sending the cluster's strategy again could overwrite the tenant strategies that OCP has made of it.
  const isConverted =
    coversAllTenants &&
    addConvertedStrategies(strategies, existingScopes).some((strategy) => strategy.isConverted);
  // Only settings that match the signed events are used: the encrypted copy may be old and name another storage.
  // Both summaries were stored together and are never regenerated, so they serve as an opaque version token.
  return saved.filter(
    ({ scope, summary }) =>
      strategies.some((strategy) => strategy.scope === scope && strategy.summary === summary) &&
      !(isConverted && isClusterScope(scope)) &&
      !existingScopes.includes(scope),
  );
}

/** Returns how far a missing strategy has come. One that OCP was not ready for is due again in the next snapshot. */
function classifyAttempt(
  { memory, snapshot }: PlannerContext,
  { key, strategies }: ArrivedCluster,
  scope: string,
): AttemptState {
  if (strategies.some((strategy) => strategy.scope === scope && strategy.taskId)) return 'awaited';
  const last = getLastAttempt(memory, key, scope);
  if (last === undefined) return 'due';
  if ('obstacle' in last && last.obstacle === 'not-ready')
    return last.at < snapshot.startedAt ? 'due' : 'awaited';
  return 'set' in last ? 'set' : 'failed';
}

/** Whether the cluster's strategy must wait for a tenant's, which is still awaited, or was approved and not set. */
function blocksClusterStrategy(context: PlannerContext, cluster: ArrivedCluster, scope: string): boolean {
  const { request, migration } = context;
  const state = classifyAttempt(context, cluster, scope);
  if (state === 'awaited' && !isSetupOverdue(context)) return true;
  return (
    (state === 'failed' || state === 'awaited') &&
    cluster.listed.ocp === request.spec.target &&
    !isBackupWaived(request, migration, { kind: 'backups-off', cluster: cluster.key, scope })
  );
}

function isSetupOverdue({ migration, timeouts, wallClock }: PlannerContext): boolean {
  const { backupsAwaitedAt } = migration.history;
  if (backupsAwaitedAt === undefined) return false;
  return Math.abs(wallClock.getTime() - Date.parse(backupsAwaitedAt)) >= timeouts.stallAfterMs;
}

/** Lists the approved backups that have failed in the target. If the setup is unfinished, any that is not on counts. */
function listMissingBackups(
  context: PlannerContext,
  cluster: ArrivedCluster,
  isUnfinished: boolean,
): FollowUpRef[] {
  const { request, migration } = context;
  if (cluster.listed.ocp !== request.spec.target) return [];
  return cluster.strategies.flatMap((strategy) => {
    const { scope, summary } = strategy;
    if (summary === undefined || !(isUnfinished || hasSetupFailed(context, cluster, strategy))) return [];
    const kind = observeBackup(context, cluster, strategy);
    if (kind === 'on' || kind === 'backup-pending') return [];
    const missing = { kind, cluster: cluster.key, scope };
    return isBackupWaived(request, migration, missing) ? [] : missing;
  });
}

/** Whether a strategy or its first backup has failed, or it is the cluster's strategy and only others were sent. */
function hasSetupFailed(
  { memory }: PlannerContext,
  { key }: ArrivedCluster,
  { scope, firstBackup }: PreviousStrategy,
): boolean {
  if (firstBackup?.rejection !== undefined) return true;
  const last = getLastAttempt(memory, key, scope);
  return last === undefined ? isClusterScope(scope) && memory.backups !== undefined : !('set' in last);
}

/** Builds the events that store the task of a strategy that was just sent, or drop one that no longer matters. */
function noteSetupTasks(context: PlannerContext, cluster: ArrivedCluster): MigrationEvent[] {
  return cluster.strategies.flatMap((strategy) => {
    const taskId = findSetupTask(context, cluster, strategy);
    return taskId === strategy.taskId
      ? []
      : { type: 'strategy-updated', cluster: cluster.key, strategy: { ...strategy, taskId } };
  });
}

/**
 * Returns the ID of a strategy's task until that has ended. A failed task is kept only if it has left a strategy behind,
 * because it says nothing about one that someone creates later.
 */
function findSetupTask(
  context: PlannerContext,
  cluster: ArrivedCluster,
  { taskId: id, ...strategy }: PreviousStrategy,
): number | undefined {
  const { memory, snapshot } = context;
  const last = getLastAttempt(memory, cluster.key, strategy.scope);
  if (last?.at === snapshot.startedAt && 'set' in last) return last.set.taskId;
  if (id === undefined) return undefined;
  const hasEnded = deriveIfKnown(() => {
    const state = read(snapshot, { kind: 'task', ocp: cluster.listed.ocp, id })?.state;
    return state === 'failed'
      ? observeBackup(context, cluster, strategy) === 'backups-off'
      : state !== 'running';
  });
  return hasEnded ? undefined : id;
}

/** Builds the events that store why strategies were not recreated. */
function explainFailedAttempts(
  { memory }: PlannerContext,
  { key, strategies }: ArrivedCluster,
): MigrationEvent[] {
  return strategies.flatMap((strategy) => {
    const last = getLastAttempt(memory, key, strategy.scope);
    if (last === undefined || 'set' in last) return [];
    const reason = 'rejected' in last ? { rejection: last.rejected } : { obstacle: last.obstacle };
    return { type: 'strategy-updated', cluster: key, strategy: { ...strategy, ...reason } };
  });
}

/** Recreates the backup strategies in the OCP that has taken the clusters over, which makes no backups without them. */

import { sortBy } from '../../lib/sorting.ts';
import { isClusterScope } from '../backup/backup-scope.ts';
import { addConvertedStrategies } from '../backup/previous-strategy.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type { MigrationEvent } from '../events/events.ts';
import type { FollowUpRef } from '../events/follow-up-ref.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import type { Migration } from '../migration/migration.ts';
import { isManaging } from '../observation/presence.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { attempt, read, readEach } from '../observation/snapshot.ts';
import { isBackupWaived } from '../request/unapproved-results.ts';
import { type ArrivedCluster, type BackupStep, observeBackup, planFirstBackups } from './first-backups.ts';
import type { MigrationMemory } from './memory.ts';
import type { DetailedObservation } from './observation.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { planNewAttempt, store } from './plan.ts';

type Attempts = NonNullable<MigrationMemory['backups']>;

/**
 * Sends one missing strategy after another, and then starts their first backups. The migration stalls if an approved
 * one is rejected, or still missing after five minutes. Any other one becomes a follow-up.
 */
export function planBackups(context: PlannerContext, { reports, locations }: DetailedObservation): Plan {
  const { migration, timeouts, wallClock } = context;
  const clusters = listArrivedClusters(migration, reports);
  if (migration.stallReason === 'backups-failed')
    return hasMissingBackupChanged(context, clusters) ? planNewAttempt() : { waitMs: timeouts.stalledPollMs };

  const { backupsAwaitedAt } = migration.history;
  const isOverdue =
    backupsAwaitedAt !== undefined &&
    Math.abs(wallClock.getTime() - Date.parse(backupsAwaitedAt)) >= timeouts.stallAfterMs;
  const attempts = listAttempts(context);
  const memory = { backups: attempts };
  const steps = readEach(clusters, (cluster): BackupStep[] => {
    const result = attempt(() => {
      const step = planStrategies(context, cluster, { attempts, isOverdue });
      if (Array.isArray(step)) return [step];
      return [
        step,
        ...planFirstBackups(context, cluster, (scope) => attempts[getAttemptKey(cluster.key, scope)]),
      ];
    });
    return 'value' in result ? result.value : ['waiting'];
  }).flat();
  const commands = steps.find((step) => Array.isArray(step));
  if (commands !== undefined) return { commands, memory };
  const isWaiting = steps.includes('waiting');
  if (isWaiting && backupsAwaitedAt === undefined) return { ...store({ type: 'backups-awaited' }), memory };
  if (isWaiting && !isOverdue) return { waitMs: timeouts.retryDelayMs, memory };

  const missingBackups = readEach(clusters, (cluster) =>
    listMissingBackups(context, cluster, { attempts, isWaiting }),
  ).flat();
  return store(
    ...clusters.flatMap((cluster) => explainStrategies(cluster, attempts)),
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
    )?.presence.record;
    return listed === undefined
      ? []
      : { key, clusterSpec, strategies: listPreviousStrategies(history, clusterSpec), listed };
  });
}

/** Lists the approved backups that the target has rejected, or for which Moveout is still waiting. */
function listMissingBackups(
  context: PlannerContext,
  cluster: ArrivedCluster,
  { attempts, isWaiting }: { readonly attempts: Attempts; readonly isWaiting: boolean },
): FollowUpRef[] {
  const { request, migration } = context;
  if (cluster.listed.ocp !== request.spec.target) return [];
  return cluster.strategies.flatMap((strategy) => {
    const { scope, summary, firstBackup } = strategy;
    const last = attempts[getAttemptKey(cluster.key, scope)];
    const isRejected = (last !== undefined && !('set' in last)) || firstBackup?.rejection !== undefined;
    const isHeldBack = isClusterScope(scope) && last === undefined && Object.keys(attempts).length > 0;
    if (summary === undefined || !(isRejected || isHeldBack || isWaiting)) return [];
    const kind = observeBackup(context, cluster, strategy);
    if (kind === 'on' || kind === 'backup-pending') return [];
    const missing = { kind, cluster: cluster.key, scope };
    return isBackupWaived(request, migration, missing) ? [] : missing;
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

const getAttemptKey = (cluster: string, scope: string) => `${cluster} ${scope}`;

/** Adds the result of the last write. Without a response, the strategy is sent again like one that OCP is not ready for. */
function listAttempts({ memory, result, snapshot }: PlannerContext): Attempts {
  const attempts = memory.backups ?? {};
  if (result?.write.kind !== 'create-strategy') return attempts;
  const outcome = (result.outcome === 'accepted' && result.strategy) || { obstacle: 'not-ready' };
  const key = getAttemptKey(result.write.cluster, result.write.strategy.scope);
  return { ...attempts, [key]: { ...outcome, at: snapshot.startedAt } };
}

function planStrategies(
  { snapshot, request, migration }: PlannerContext,
  { key, strategies, listed: { ocp, id } }: ArrivedCluster,
  { attempts, isOverdue }: { readonly attempts: Attempts; readonly isOverdue: boolean },
): BackupStep {
  const { strategies: existing, unreadable, coversAllTenants } = read(snapshot, { kind: 'backups', ocp, id });
  const saved = read(snapshot, { kind: 'saved-strategies', id: request.id })?.[key] ?? [];
  // Sending the cluster's strategy again could overwrite the tenant strategies that OCP has made of it.
  const isConverted =
    coversAllTenants &&
    addConvertedStrategies(
      strategies,
      existing.map(({ scope }) => scope),
    ).some((strategy) => strategy.isConverted);
  // Only settings that match the signed events are used: the encrypted copy may be old and name another storage.
  // Both summaries were stored together and are never regenerated, so they serve as an opaque version token.
  const missing = saved.filter(
    ({ scope, summary }) =>
      strategies.some((strategy) => strategy.scope === scope && strategy.summary === summary) &&
      !(isConverted && isClusterScope(scope)) &&
      !existing.some((strategy) => strategy.scope === scope),
  );
  let isWaiting = false;
  let lacksApproved = false;
  // Tenant strategies come first, because the tenants would otherwise inherit the cluster's.
  for (const strategy of sortBy(missing, ({ scope }) => Number(isClusterScope(scope)))) {
    if (isClusterScope(strategy.scope) && (lacksApproved || (isWaiting && !isOverdue))) break;
    const last = attempts[getAttemptKey(key, strategy.scope)];
    const isNotReady = last !== undefined && 'obstacle' in last && last.obstacle === 'not-ready';
    if (last === undefined || (isNotReady && last.at < snapshot.startedAt))
      return [
        {
          kind: 'send',
          write: { kind: 'create-strategy', ocp, clusterId: id, cluster: key, strategy },
        },
      ];
    lacksApproved ||=
      !('set' in last) &&
      ocp === request.spec.target &&
      !isBackupWaived(request, migration, { kind: 'backups-off', cluster: key, scope: strategy.scope });
    // If the OCP does not report its strategies, the end of the task cannot be observed, so it is not awaited.
    isWaiting ||= isNotReady || ('set' in last && last.set.taskId !== undefined && unreadable.length === 0);
  }
  return isWaiting ? 'waiting' : 'done';
}

function explainStrategies({ key, strategies }: ArrivedCluster, attempts: Attempts): MigrationEvent[] {
  return strategies.flatMap((strategy) => {
    const last = attempts[getAttemptKey(key, strategy.scope)];
    if (last === undefined || 'set' in last) return [];
    const reason = 'rejected' in last ? { rejection: last.rejected } : { obstacle: last.obstacle };
    return { type: 'strategy-updated', cluster: key, strategy: { ...strategy, ...reason } };
  });
}

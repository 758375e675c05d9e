/** Recreates the backup strategies in the OCP that has taken the clusters over, which makes no backups without them. */

import { sortBy } from '../../lib/sorting.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import { isClusterScope } from '../follow-up/backup-scope.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import { isManaging } from '../observation/presence.ts';
import { attempt, read, readEach } from '../observation/snapshot.ts';
import type { MigrationEvent } from '../request/events.ts';
import { type ArrivedCluster, type BackupStep, planFirstBackups } from './first-backups.ts';
import type { MigrationMemory } from './memory.ts';
import type { DetailedObservation } from './observation.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { record } from './plan.ts';

type Attempts = NonNullable<MigrationMemory['backups']>['attempts'];

/**
 * Sends one missing strategy after another, and then starts their first backups. After five minutes the migration
 * continues, and the rest become follow-ups.
 */
export function planBackups(context: PlannerContext, { reports }: DetailedObservation): Plan {
  const { migration, memory, timeouts, now } = context;
  const backups = { since: memory.backups?.since ?? now, attempts: listAttempts(context) };
  const isOverdue = context.snapshot.startedAt - backups.since >= timeouts.stallAfterMs;
  const clusters = migration.clusterSpecs.flatMap((clusterSpec) => {
    const report = reports.findLast(
      ({ key, role, presence }) =>
        key === getClusterKey(clusterSpec) && role !== undefined && isManaging(presence),
    );
    const listed = report?.presence.record;
    const strategies = listPreviousStrategies(migration.history, clusterSpec);
    return listed === undefined ? [] : [{ key: getClusterKey(clusterSpec), clusterSpec, strategies, listed }];
  });
  const steps = readEach(clusters, (cluster): BackupStep[] => {
    const result = attempt(() => {
      const step = planStrategies(context, cluster, { ...backups, isOverdue });
      if (Array.isArray(step)) return [step];
      const getOutcome = (scope: string) => backups.attempts[getAttemptKey(cluster.key, scope)];
      return [step, ...planFirstBackups(context, cluster, getOutcome)];
    });
    return 'value' in result ? result.value : ['waiting'];
  }).flat();
  const commands = steps.find((step) => Array.isArray(step));
  if (commands !== undefined) return { commands, memory: { backups } };
  if (!isOverdue && steps.includes('waiting')) return { waitMs: timeouts.retryDelayMs, memory: { backups } };
  const explanations = clusters.flatMap((cluster) => explainStrategies(cluster, backups.attempts));
  return record(...explanations, { type: 'backups-recreated' });
}

const getAttemptKey = (cluster: string, scope: string) => `${cluster} ${scope}`;

/** Adds the result of the last write. Without a response, the strategy is sent again like one that OCP is not ready for. */
function listAttempts({ memory, result, snapshot }: PlannerContext): Attempts {
  const attempts = memory.backups?.attempts ?? {};
  if (result?.write.kind !== 'create-strategy') return attempts;
  const outcome = (result.outcome === 'accepted' && result.strategy) || { obstacle: 'not-ready' };
  const key = getAttemptKey(result.write.cluster, result.write.strategy.scope);
  return { ...attempts, [key]: { ...outcome, at: snapshot.startedAt } };
}

function planStrategies(
  { snapshot, request }: PlannerContext,
  { key, strategies, listed: { ocp, id } }: ArrivedCluster,
  { attempts, isOverdue }: { readonly attempts: Attempts; readonly isOverdue: boolean },
): BackupStep {
  const { strategies: existing, unreadable } = read(snapshot, { kind: 'backups', ocp, id });
  const saved = read(snapshot, { kind: 'saved-strategies', id: request.id })?.[key] ?? [];
  // Only settings that match the signed events are used: the encrypted copy may be old and name another storage.
  // Both summaries were stored together and are never regenerated, so they serve as an opaque version token.
  const missing = saved.filter(
    ({ scope, summary }) =>
      strategies.some((strategy) => strategy.scope === scope && strategy.summary === summary) &&
      !existing.some((strategy) => strategy.scope === scope),
  );
  let isWaiting = false;
  // Tenant strategies come first, because the tenants would otherwise inherit the cluster's.
  for (const strategy of sortBy(missing, ({ scope }) => Number(isClusterScope(scope)))) {
    if (isClusterScope(strategy.scope) && isWaiting && !isOverdue) break;
    const last = attempts[getAttemptKey(key, strategy.scope)];
    const isNotReady = last !== undefined && 'obstacle' in last && last.obstacle === 'not-ready';
    if (last === undefined || (isNotReady && last.at < snapshot.startedAt))
      return [
        {
          kind: 'send',
          write: { kind: 'create-strategy', ocp, clusterId: id, cluster: key, strategy },
        },
      ];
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

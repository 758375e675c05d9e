/** Recreates the backup strategies in the OCP that has taken the clusters over, which makes no backups without them. */

import { sortBy } from '../../lib/sorting.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import { isSameCluster } from '../cluster/identity.ts';
import { isClusterScope } from '../follow-up/backup-scope.ts';
import type { TrackedCluster } from '../follow-up/cluster-record.ts';
import { isManaging } from '../observation/presence.ts';
import { attempt, read, readEach } from '../observation/snapshot.ts';
import { type ArrivedCluster, type BackupStep, planFirstBackups } from './first-backups.ts';
import type { MigrationMemory } from './memory.ts';
import type { DetailedObservation } from './observation.ts';
import type { Command, Plan, PlannerContext } from './plan.ts';

type Attempts = NonNullable<MigrationMemory['backups']>['attempts'];

/**
 * Sends one missing strategy after another, and then starts their first backups. After five minutes the migration
 * continues, and the rest become follow-ups.
 */
export function planBackups(context: PlannerContext, { reports }: DetailedObservation): Plan {
  const { migration, memory, trackedClusters, timeouts, now } = context;
  const backups = { since: memory.backups?.since ?? now, attempts: listAttempts(context) };
  const isOverdue = context.snapshot.startedAt - backups.since >= timeouts.stallAfterMs;
  const clusters = migration.clusterSpecs.flatMap((clusterSpec) => {
    const tracked = trackedClusters.find((candidate) => isSameCluster(clusterSpec, candidate));
    const report = reports.findLast(
      ({ key, role, presence }) =>
        key === getClusterKey(clusterSpec) && role !== undefined && isManaging(presence),
    );
    const listed = report?.presence.record;
    return tracked === undefined || listed === undefined ? [] : [{ clusterSpec, tracked, listed }];
  });
  const steps = readEach(clusters, (cluster): BackupStep[] => {
    const result = attempt(() => {
      const step = planStrategies(context, cluster, { ...backups, isOverdue });
      if (Array.isArray(step)) return [step];
      const getOutcome = (scope: string) => backups.attempts[getAttemptKey(cluster.tracked.id, scope)];
      return [step, ...planFirstBackups(context, cluster, getOutcome)];
    });
    return 'value' in result ? result.value : ['waiting'];
  }).flat();
  const commands = steps.find((step) => Array.isArray(step));
  if (commands !== undefined) return { commands, memory: { backups } };
  if (!isOverdue && steps.includes('waiting')) return { waitMs: timeouts.retryDelayMs, memory: { backups } };
  const explanations = clusters.map(({ tracked }) => explainStrategies(tracked, backups.attempts));
  return { commands: [...explanations, { kind: 'record', events: [{ type: 'backups-recreated' }] }] };
}

const getAttemptKey = (trackedId: string, scope: string) => `${trackedId} ${scope}`;

/** Adds the result of the last write. Without a response, the strategy is sent again like one that OCP is not ready for. */
function listAttempts({ memory, result, snapshot }: PlannerContext): Attempts {
  const attempts = memory.backups?.attempts ?? {};
  if (result?.write.kind !== 'create-strategy') return attempts;
  const outcome = (result.outcome === 'accepted' && result.strategy) || { obstacle: 'not-ready' };
  const key = getAttemptKey(result.write.trackedId, result.write.strategy.scope);
  return { ...attempts, [key]: { ...outcome, at: snapshot.startedAt } };
}

function planStrategies(
  { snapshot }: PlannerContext,
  { tracked, listed: { ocp, id } }: ArrivedCluster,
  { attempts, isOverdue }: { readonly attempts: Attempts; readonly isOverdue: boolean },
): BackupStep {
  const { strategies: existing, unreadable } = read(snapshot, { kind: 'backups', ocp, id });
  // Only settings that match the signed record are used: the encrypted copy may be old and name another storage.
  // Both summaries were stored together and are never regenerated, so they serve as an opaque version token.
  const missing = read(snapshot, { kind: 'saved-strategies', id: tracked.id }).filter(
    ({ scope, summary }) =>
      tracked.strategies.some((strategy) => strategy.scope === scope && strategy.summary === summary) &&
      !existing.some((strategy) => strategy.scope === scope),
  );
  let isWaiting = false;
  // Tenant strategies come first, because the tenants would otherwise inherit the cluster's.
  for (const strategy of sortBy(missing, ({ scope }) => Number(isClusterScope(scope)))) {
    if (isClusterScope(strategy.scope) && isWaiting && !isOverdue) break;
    const last = attempts[getAttemptKey(tracked.id, strategy.scope)];
    const isNotReady = last !== undefined && 'obstacle' in last && last.obstacle === 'not-ready';
    if (last === undefined || (isNotReady && last.at < snapshot.startedAt))
      return [
        {
          kind: 'send',
          write: { kind: 'create-strategy', ocp, clusterId: id, trackedId: tracked.id, strategy },
        },
      ];
    // If the OCP does not report its strategies, the end of the task cannot be observed, so it is not awaited.
    isWaiting ||= isNotReady || ('set' in last && last.set.taskId !== undefined && unreadable.length === 0);
  }
  return isWaiting ? 'waiting' : 'done';
}

function explainStrategies({ id, strategies }: TrackedCluster, attempts: Attempts): Command {
  const reasons = strategies.map(({ scope }) => {
    const last = attempts[getAttemptKey(id, scope)];
    const rejection = last && 'rejected' in last ? last.rejected : undefined;
    return [scope, { rejection, obstacle: last && 'obstacle' in last ? last.obstacle : undefined }] as const;
  });
  return { kind: 'update-strategies', trackedId: id, changes: Object.fromEntries(reasons) };
}

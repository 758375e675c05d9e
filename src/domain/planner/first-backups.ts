/** Starts the first backups that a target needs before it runs the recreated strategies of tenants. */

import { CLUSTER_SCOPE } from '../backup/backup-scope.ts';
import { addConvertedStrategies, type PreviousStrategy } from '../backup/previous-strategy.ts';
import type { ClusterSummary } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import { getFailureDescription } from '../failure/failure.ts';
import { checkStrategy } from '../observation/backup-check.ts';
import { read } from '../observation/snapshot.ts';
import { wasAccepted } from './memory.ts';
import type { Command, Plan, PlannerContext } from './plan.ts';
import type { Write, WriteResult } from './write.ts';

/** A cluster that has been taken over. `listed` is its entry in the OCP that manages it now. */
export interface ArrivedCluster {
  readonly clusterSpec: ClusterSpec;
  readonly key: string;
  readonly strategies: readonly PreviousStrategy[];
  readonly listed: ClusterSummary;
}

/** The next commands for a cluster's backups, or else whether there is anything to wait for. */
export type BackupStep = Command[] | 'waiting' | 'done';

type BackupWrite = Extract<Write, { kind: 'start-backup' }>;

/**
 * Plans each approved first backup that Moveout has not asked for yet. The approval covers only the target, so a
 * rollback starts none.
 */
export function planFirstBackups(context: PlannerContext, cluster: ArrivedCluster): BackupStep[] {
  const { startsFirstBackups, target } = context.request.spec;
  const { clusterSpec, strategies, listed } = cluster;
  if (!startsFirstBackups || listed.ocp !== target || clusterSpec.backups.firstBackups.length === 0)
    return [];
  // The snapshot's `backups` were read before the strategies were sent, so they would not show a conversion.
  const report = read(context.snapshot, { kind: 'first-backups', ocp: listed.ocp, id: listed.id });
  return addConvertedStrategies(
    strategies,
    report.strategies.map(({ scope }) => scope),
  )
    .filter(({ scope, firstBackup }) => !firstBackup && clusterSpec.backups.firstBackups.includes(scope))
    .map((strategy) => planFirstBackup(context, cluster, strategy));
}

/** Applies {@link checkStrategy} in the OCP that has taken the cluster over. */
export function checkBackup(
  context: PlannerContext,
  { clusterSpec, listed }: ArrivedCluster,
  strategy: PreviousStrategy,
) {
  return checkStrategy({ ...context, clusterSpec, entry: listed, now: context.wallClock }, strategy);
}

function planFirstBackup(
  context: PlannerContext,
  cluster: ArrivedCluster,
  previous: PreviousStrategy,
): BackupStep {
  const { request, snapshot, memory, now, wallClock } = context;
  const { key, listed } = cluster;
  const { ocp, id } = listed;
  if (memory.backoff !== undefined && now <= memory.backoff.until) return 'waiting';
  const { state } = checkBackup(context, cluster, previous);
  if (state === 'backups-unknown') return 'waiting';

  const report = read(snapshot, { kind: 'first-backups', ocp, id });
  const hasScope = (item: { readonly scope: string }) => item.scope === previous.scope;
  const tenant = report.firstBackups?.find(hasScope);
  const current = report.strategies.find(hasScope);
  const savedScope = previous.isConverted ? CLUSTER_SCOPE : previous.scope;
  // If the target masks the storage key, the saved settings are sent instead. That is safe only for the strategy that
  // was made from them: any other may use another storage.
  const withKeys = current?.isKeyMissing
    ? read(snapshot, { kind: 'saved-strategies', id: request.id })?.[key]?.find(
        ({ scope, summary }) =>
          scope === savedScope && (wasAccepted(memory, key, scope) || summary === current.summary),
      )
    : current;
  if (state !== 'first-backup' || tenant === undefined || withKeys === undefined) return 'done';

  const write: BackupWrite = {
    kind: 'start-backup',
    ocp,
    clusterId: id,
    tenantId: tenant.tenantId,
    cluster: key,
    previous,
    strategy: { ...withKeys, storageId: current?.storageId },
  };
  return [createIntentUpdate(write, { requestedAt: wallClock.toISOString() }), { kind: 'send', write }];
}

/** Withdraws the intent of a call that was not sent, or notes its task or rejection. Any other result shows in OCP's list of backups. */
export function planAfterFirstBackup(
  context: PlannerContext,
  write: BackupWrite,
  result: WriteResult,
): Plan | undefined {
  if (result.outcome === 'not-sent') {
    // The interval does not grow, because the migration would stall after five minutes with too few attempts made.
    const {
      now,
      timeouts: { stalledPollMs: intervalMs },
    } = context;
    const backoff = { failure: result.failure, since: now, intervalMs, until: now + intervalMs };
    return { commands: [createIntentUpdate(write, undefined)], memory: { backoff } };
  }
  const requestedAt = context.wallClock.toISOString();
  if (result.outcome === 'accepted' && result.task !== undefined)
    return { commands: [createIntentUpdate(write, { requestedAt, taskId: result.task.id })] };
  if (result.outcome !== 'rejected') return undefined;
  const rejection = getFailureDescription(result.failure);
  return { commands: [createIntentUpdate(write, { requestedAt, rejection })] };
}

function createIntentUpdate(
  { cluster, previous }: BackupWrite,
  firstBackup: PreviousStrategy['firstBackup'],
): Command {
  return {
    kind: 'store',
    events: [{ type: 'strategy-updated', cluster, strategy: { ...previous, firstBackup } }],
  };
}

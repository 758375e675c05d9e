/** Recreates a cluster's backup strategies in the OCP that has taken it over, which makes no backups without them. */

import { isClusterScope } from '../../../domain/follow-up/backup-scope.ts';
import type { BackupOutcome, BackupStrategy } from '../../../domain/follow-up/backup-strategy.ts';
import type {
  BackupObstacle,
  TrackedCluster,
  TrackedStrategy,
} from '../../../domain/follow-up/cluster-record.ts';
import type { OcpRole } from '../../../domain/request/events.ts';
import { ignoreOperationalError } from '../../../ports/errors.ts';
import type { OcpClient } from '../../../ports/ocp-client.ts';
import type { EngineContext, StepContext, StepResult } from '../../context.ts';
import { findTrackedCluster, loadBackupStrategies } from '../../follow-up/cluster-recorder.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { getTimeAfter, hasElapsed } from '../../time.ts';

/**
 * Recreates the backup strategies of a migration's clusters in the given OCP.
 *
 * It retries for five minutes. Then the migration continues, and each missing strategy becomes a follow-up.
 */
export async function restoreBackupStrategies(context: StepContext, role: OcpRole): Promise<StepResult> {
  const { engine, request, migration, runtime } = context;
  const ocp = getOcpByRole(engine, request, role);
  runtime.backupRestore ??= { since: engine.monotonicClock.now(), outcomes: new Map() };
  const { outcomes, since } = runtime.backupRestore;
  const isOverdue = hasElapsed(engine, since, engine.timeouts.stallAfterMs);
  const trackedClusters = migration.clusterSpecs.flatMap(
    (clusterSpec) => findTrackedCluster(engine, clusterSpec) ?? [],
  );
  const areSettled = await Promise.all(
    // After an operational error the step is retried. A strategy that is still missing becomes a follow-up.
    trackedClusters.map((tracked) =>
      restoreClusterStrategies(engine, ocp, tracked, { outcomes, isOverdue }).catch(
        (error: unknown) => ignoreOperationalError(error) ?? false,
      ),
    ),
  );
  if (areSettled.includes(false) && !isOverdue)
    return { requeueAt: getTimeAfter(engine, engine.timeouts.retryDelayMs) };
  runtime.backupRestore = undefined;
  return { events: [{ type: 'backups-recreated' }] };
}

/** Creates one cluster's missing strategies. Returns `false` while OCP is not ready or is still setting one up. */
async function restoreClusterStrategies(
  engine: EngineContext,
  ocp: OcpClient,
  tracked: TrackedCluster,
  { outcomes, isOverdue }: { readonly outcomes: Map<string, BackupOutcome>; readonly isOverdue: boolean },
): Promise<boolean> {
  const { id } = await requireListedCluster(ocp, tracked);
  const { strategies: existing, unreadable } = await ocp.fetchBackups(id);
  // Only settings that match the signed record are used: the encrypted copy may be old and name another storage.
  // Both summaries were stored together and are never regenerated, so they serve as an opaque version token.
  const isWanted = ({ scope, summary }: BackupStrategy) =>
    tracked.strategies.some((strategy) => strategy.scope === scope && strategy.summary === summary) &&
    !existing.some((strategy) => strategy.scope === scope);
  const missing = (await loadBackupStrategies(engine.secretStore, tracked.id)).filter(isWanted);
  const reasons = new Map<string, Pick<TrackedStrategy, 'rejection' | 'obstacle'>>();
  let isWaiting = false;
  // Tenant strategies come first, because the tenants would otherwise inherit the cluster's.
  for (const strategy of missing.toSorted(
    (a, b) => Number(isClusterScope(a.scope)) - Number(isClusterScope(b.scope)),
  )) {
    if (isClusterScope(strategy.scope) && isWaiting && !isOverdue) continue;
    const key = `${tracked.id} ${strategy.scope}`;
    const previous = outcomes.get(key);
    const isFinal = previous !== undefined && !('obstacle' in previous && previous.obstacle === 'not-ready');
    const outcome = isFinal ? previous : await ocp.createBackupStrategy(id, strategy).catch(toNotReady);
    outcomes.set(key, outcome);
    const { set, rejected, obstacle }: FlatBackupOutcome = outcome;
    reasons.set(strategy.scope, { rejection: rejected, obstacle });
    // If the OCP does not report its strategies, the end of the task cannot be observed, so it is not awaited.
    isWaiting ||= obstacle === 'not-ready' || (set?.taskId !== undefined && unreadable.length === 0);
  }
  const withReason = (strategy: TrackedStrategy) => ({
    ...strategy,
    rejection: reasons.get(strategy.scope)?.rejection,
    obstacle: reasons.get(strategy.scope)?.obstacle,
  });
  await engine.trackedClusters.update(
    tracked.id,
    (record) => record && { ...record, strategies: record.strategies.map(withReason) },
  );
  return !isWaiting;
}

type FlatBackupOutcome = {
  set?: { taskId?: number | undefined };
  rejected?: string;
  obstacle?: BackupObstacle;
};

const toNotReady = (error: unknown): BackupOutcome =>
  ignoreOperationalError(error) ?? { obstacle: 'not-ready' };

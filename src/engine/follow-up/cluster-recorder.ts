/** Maintains tracked clusters: their location, and the backup strategies that an OCP discards at a move-out. */

import { createHash } from 'node:crypto';
import * as z from 'zod';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { isUnreadBackupApproved } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { isSameCluster, listServerAddresses } from '../../domain/cluster/identity.ts';
import { CLUSTER_SCOPE } from '../../domain/follow-up/backup-scope.ts';
import type { BackupStrategy } from '../../domain/follow-up/backup-strategy.ts';
import { backupStrategySchema } from '../../domain/follow-up/backup-strategy.ts';
import {
  applyMigrationProgress,
  listUnreadScopes,
  mergeTrackedCluster,
  type TrackedCluster,
  type TrackedStrategy,
} from '../../domain/follow-up/cluster-record.ts';
import { openImportAtEnd } from '../../domain/follow-up/credential-import.ts';
import type { Migration } from '../../domain/migration/migration.ts';
import { isPending } from '../../domain/migration/migration.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { PreconditionError, StorageError } from '../../ports/errors.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { SecretStore } from '../../ports/storage.ts';
import type { EngineContext } from '../context.ts';
import { requireListedCluster } from '../observation/cluster-lookup.ts';
import { getOcpByName } from '../ocp-lookup.ts';

/**
 * Loads a tracked cluster's backup strategies with their settings, which may contain storage keys. The list
 * is empty if none are stored, or if they cannot be decrypted.
 */
export async function loadBackupStrategies(
  secretStore: SecretStore,
  trackedClusterId: string,
): Promise<readonly BackupStrategy[]> {
  const json = await secretStore.get(trackedClusterId);
  return json === undefined ? [] : z.array(backupStrategySchema).parse(JSON.parse(json));
}

/** Saves the strategies' settings in the secret store, and returns their summaries, which contain no secrets. */
async function snapshotBackupStrategies(
  secretStore: SecretStore,
  ocp: OcpClient,
  clusterId: number,
  trackedClusterId: string,
) {
  const { strategies, unreadable } = await ocp.fetchBackups(clusterId);
  const isRead = ({ scope }: BackupStrategy) => strategies.some((strategy) => strategy.scope === scope);
  const earlierStrategies = (await loadBackupStrategies(secretStore, trackedClusterId)).filter(
    (strategy) => !isRead(strategy),
  );
  if (strategies.length > 0)
    await secretStore.put(trackedClusterId, JSON.stringify([...earlierStrategies, ...strategies]));
  return [
    ...strategies.map(({ scope, summary }): TrackedStrategy => ({ scope, summary })),
    ...unreadable.map((scope): TrackedStrategy => ({ scope })),
  ];
}

/** Returns the tracked record of a cluster, or `undefined` if it has none. */
export function findTrackedCluster(
  { trackedClusters }: Pick<EngineContext, 'trackedClusters'>,
  clusterSpec: ClusterSpec,
): TrackedCluster | undefined {
  return trackedClusters.list().find((tracked) => isSameCluster(clusterSpec, tracked));
}

/**
 * Creates or refreshes the tracked record of a cluster, with a snapshot of its backup strategies.
 *
 * @returns The scope keys of the strategies that the OCP did not report.
 * @throws {PreconditionError} If the OCP no longer lists the cluster.
 */
export async function trackCluster(
  engine: EngineContext,
  request: MigrationRequest,
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
): Promise<readonly string[]> {
  const listed = await requireListedCluster(ocp, clusterSpec);
  const id = getTrackedClusterId(engine, clusterSpec);
  const strategies = await snapshotBackupStrategies(engine.secretStore, ocp, listed.id, id);
  await claimCluster(engine, request, clusterSpec, strategies);
  return listUnreadScopes(strategies);
}

/**
 * Makes a request the one that is migrating a cluster.
 *
 * @param strategies What the source has just reported. By default, the cluster's strategies are unknown.
 */
async function claimCluster(
  engine: EngineContext,
  request: MigrationRequest,
  clusterSpec: ClusterSpec,
  strategies: readonly TrackedStrategy[] = [{ scope: CLUSTER_SCOPE }],
): Promise<void> {
  const { source } = request.spec;
  const { name, obClusterId } = clusterSpec;
  const existing = findTrackedCluster(engine, clusterSpec);
  const id = getTrackedClusterId(engine, clusterSpec);
  const identity = {
    id,
    name,
    obClusterId,
    addresses: listServerAddresses(clusterSpec),
    request: request.id,
    source,
  };
  const latest = { ...identity, strategies, isMigrating: true, locations: { [source]: true } } as const;
  await engine.trackedClusters.update(id, (record) => {
    const {
      isResolved: _isResolved,
      handoff: _handoff,
      awaitedImport: _awaitedImport,
      ...merged
    } = mergeTrackedCluster(record, latest);
    return merged;
  });
  // The earlier request's card must stop showing this cluster's follow-ups.
  if (existing !== undefined && existing.request !== request.id)
    engine.scheduler.enqueuePublish(existing.request);
}

/** Tracks the clusters that someone moved before their request could, because they too need follow-ups. */
export async function trackMovedClusters(
  engine: EngineContext,
  request: MigrationRequest,
  migration: Migration,
): Promise<void> {
  for (const clusterSpec of migration.clusterSpecs) {
    const tracked = findTrackedCluster(engine, clusterSpec);
    if (tracked === undefined) await claimCluster(engine, request, clusterSpec);
    // The strategies that an earlier request has read remain the best that is known.
    else if (tracked.request !== request.id && !hasMovedOn(tracked, request))
      await claimCluster(engine, request, clusterSpec, []);
  }
}

/** Whether another request is moving a cluster out of another OCP, or has done so since this one was submitted. */
function hasMovedOn(
  { source, isMigrating, leftAt = '' }: TrackedCluster,
  { spec, requestedAt }: MigrationRequest,
): boolean {
  return source !== spec.source && (isMigrating || leftAt > requestedAt);
}

/**
 * Tracks the pending clusters of an approved request ahead of their move-out. Otherwise a cluster's backup
 * strategies would be lost if someone moved it manually before its turn.
 *
 * @returns `false` if a read has failed and must be repeated.
 */
export async function trackApprovedClusters(
  engine: EngineContext,
  request: MigrationRequest,
): Promise<boolean> {
  let isComplete = true;
  const pendingMigrations = request.isApproved ? request.migrations.filter(isPending) : [];
  for (const clusterSpec of pendingMigrations.flatMap(({ clusterSpecs }) => clusterSpecs)) {
    if (!needsTracking(request, clusterSpec, findTrackedCluster(engine, clusterSpec))) continue;
    try {
      const unread = await trackCluster(
        engine,
        request,
        getOcpByName(engine, request.spec.source),
        clusterSpec,
      );
      isComplete &&= isUnreadBackupApproved(clusterSpec, unread);
    } catch (error) {
      if (error instanceof StorageError) throw error;
      engine.internalErrors.report('cluster tracking', error, { request: request.id });
      // A skipped cluster is tracked at its move-out. An unreachable OCP would fail for the other clusters too.
      if (!(error instanceof PreconditionError)) return false;
    }
  }
  return isComplete;
}

function needsTracking(
  { id }: MigrationRequest,
  clusterSpec: ClusterSpec,
  tracked?: TrackedCluster,
): boolean {
  if (tracked === undefined || tracked.isResolved) return true;
  // An earlier request keeps the record only while its follow-ups may be open.
  if (tracked.request !== id) return tracked.leftAt === undefined;
  return !isUnreadBackupApproved(
    clusterSpec,
    listUnreadScopes(tracked.strategies.filter(({ isStillInSource }) => isStillInSource)),
  );
}

/**
 * Tracks the clusters whose migration ended before they were tracked, because someone may move them in the consoles
 * instead. Their backup strategies were never read, so they are recorded as unknown.
 */
export async function trackMissingClusters(engine: EngineContext, request: MigrationRequest): Promise<void> {
  const notMigrated = request.migrations.filter(({ outcome }) => outcome === 'not-migrated');
  for (const clusterSpec of notMigrated.flatMap(({ clusterSpecs }) => clusterSpecs))
    if (findTrackedCluster(engine, clusterSpec) === undefined)
      await claimCluster(engine, request, clusterSpec);
}

function getTrackedClusterId(engine: EngineContext, clusterSpec: ClusterSpec): string {
  const identity = JSON.stringify([getClusterKey(clusterSpec), ...listServerAddresses(clusterSpec)]);
  return (
    findTrackedCluster(engine, clusterSpec)?.id ??
    `CL-${createHash('sha256').update(identity).digest('hex').slice(0, 12)}`
  );
}

/** Applies a migration's progress to its tracked clusters, and returns whether any record changed. Idempotent. */
export async function syncTrackedClusters(
  engine: EngineContext,
  request: MigrationRequest,
  migration: Migration,
): Promise<boolean> {
  const now = engine.clock.now().toISOString();
  let hasChanged = false;
  for (const clusterSpec of migration.clusterSpecs) {
    const tracked = findTrackedCluster(engine, clusterSpec);
    if (tracked === undefined || tracked.request !== request.id || !tracked.isMigrating) continue;
    await engine.trackedClusters.update(
      tracked.id,
      (record) =>
        record &&
        openImportAtEnd(
          applyMigrationProgress(record, migration, request.spec, now),
          request,
          migration,
          now,
        ),
    );
    if (findTrackedCluster(engine, clusterSpec) === tracked) continue;
    // Observations from before the move-out, or from before the end, are stale.
    engine.followUpCache.delete(tracked.id);
    hasChanged = true;
  }
  return hasChanged;
}

/** Maintains tracked clusters: their location, and the backup strategies that an OCP discards at a move-out. */

import { createHash } from 'node:crypto';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { isUnreadBackupApproved } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { isSameCluster, listServerAddresses } from '../../domain/cluster/identity.ts';
import { CLUSTER_SCOPE } from '../../domain/follow-up/backup-scope.ts';
import type { BackupReport, BackupStrategy } from '../../domain/follow-up/backup-strategy.ts';
import {
  applyMigrationProgress,
  isGoneFrom,
  listUnreadScopes,
  mergeTrackedCluster,
  type TrackedCluster,
} from '../../domain/follow-up/cluster-record.ts';
import { openImportAtEnd } from '../../domain/follow-up/credential-import.ts';
import type { Migration } from '../../domain/migration/migration.ts';
import { isPending } from '../../domain/migration/migration.ts';
import { findRecord } from '../../domain/observation/presence.ts';
import { readEach } from '../../domain/observation/snapshot.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { isStorageError } from '../../ports/errors.ts';
import type { EngineContext } from '../context.ts';
import { evaluate } from '../observation/snapshot-reader.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import { loadBackupStrategies } from '../secrets/saved-strategies.ts';

/** Returns the tracked record of a cluster, or `undefined` if it has none. */
export function findTrackedCluster(
  { trackedClusters }: Pick<EngineContext, 'trackedClusters'>,
  clusterSpec: ClusterSpec,
): TrackedCluster | undefined {
  return trackedClusters.list().find((tracked) => isSameCluster(clusterSpec, tracked));
}

/**
 * Creates or refreshes the tracked record of a cluster, with the backup strategies that its source has just reported.
 * Their settings go to the secret store, and the record gets only their summaries.
 */
export async function trackCluster(
  engine: EngineContext,
  request: MigrationRequest,
  clusterSpec: ClusterSpec,
  { strategies, unreadable }: BackupReport,
): Promise<void> {
  const id = getTrackedClusterId(engine, clusterSpec);
  const isRead = ({ scope }: BackupStrategy) => strategies.some((strategy) => strategy.scope === scope);
  const earlier = (await loadBackupStrategies(engine.secretStore, id)).filter(
    (strategy) => !isRead(strategy),
  );
  if (strategies.length > 0) await engine.secretStore.put(id, JSON.stringify([...earlier, ...strategies]));
  await claimCluster(engine, request, clusterSpec, {
    strategies: [
      ...strategies.map(({ scope, summary }) => ({ scope, summary })),
      ...unreadable.map((scope) => ({ scope })),
    ],
  });
}

/**
 * Makes a request the one that is migrating a cluster.
 *
 * @param known What is known about it. By default, its strategies are unknown and its move-out is yet to be recorded.
 */
async function claimCluster(
  engine: EngineContext,
  request: MigrationRequest,
  clusterSpec: ClusterSpec,
  known: Partial<Pick<TrackedCluster, 'strategies' | 'stayedAt'>> = {},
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
    sourceId: clusterSpec.id,
  };
  const latest = {
    ...identity,
    strategies: [{ scope: CLUSTER_SCOPE }],
    isMigrating: true,
    stayedAt: request.requestedAt,
    locations: { [source]: true },
    ...known,
  } as const;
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
  publishNeighbors(engine, request, identity.addresses);
}

/** Publishes the other requests that have a cluster on these hosts, because sharing a host is one of their follow-ups. */
export function publishNeighbors(
  engine: EngineContext,
  { id }: MigrationRequest,
  addresses: readonly string[],
): void {
  for (const tracked of engine.trackedClusters.list())
    if (tracked.request !== id && tracked.addresses.some((address) => addresses.includes(address)))
      engine.scheduler.enqueuePublish(tracked.request);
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
      await claimCluster(engine, request, clusterSpec, {
        strategies: [],
        // A move-out that is already on record must not count twice.
        stayedAt: isGoneFrom(tracked, request.spec.source) ? tracked.stayedAt : request.requestedAt,
      });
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
  const pendingMigrations = request.isApproved ? request.migrations.filter(isPending) : [];
  const isUntracked = (clusterSpec: ClusterSpec) =>
    needsTracking(request, clusterSpec, findTrackedCluster(engine, clusterSpec));
  const untracked = pendingMigrations.flatMap(({ clusterSpecs }) => clusterSpecs).filter(isUntracked);
  const ocp = getOcpByName(engine, request.spec.source);
  let isComplete = true;
  try {
    const records = await evaluate(engine, (snapshot) =>
      readEach(untracked, (clusterSpec) => findRecord(snapshot, { ocp: ocp.name }, clusterSpec)),
    );
    for (const [index, clusterSpec] of untracked.entries()) {
      const record = records[index];
      // The reads take time, in which a cluster may have been tracked for its move-out.
      if (record === undefined || !isUntracked(clusterSpec)) continue;
      const backups = await ocp.fetchBackups(record.id);
      await trackCluster(engine, request, clusterSpec, backups);
      isComplete &&= isUnreadBackupApproved(clusterSpec, backups.unreadable);
    }
    return isComplete;
  } catch (error) {
    if (isStorageError(error)) throw error;
    engine.internalErrors.report('cluster tracking', error, { request: request.id });
    return false;
  }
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
    publishNeighbors(engine, request, tracked.addresses);
    hasChanged = true;
  }
  return hasChanged;
}

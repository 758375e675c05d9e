/** Records what a cluster has before it leaves an OCP, which then forgets it, and where its move has taken it. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { isSameCluster, listServerAddresses } from '../../domain/cluster/identity.ts';
import { encodeBackupScope, normalizeBackupScope } from '../../domain/follow-up/backup-scope.ts';
import {
  applyMigrationProgress,
  mergeTrackedCluster,
  type TrackedCluster,
  type TrackedStrategy,
} from '../../domain/follow-up/cluster-record.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { isPending } from '../../domain/migration/migration.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { PreconditionError, StorageError } from '../../ports/errors.ts';
import { type BackupStrategy, backupStrategySchema, type OcpClient } from '../../ports/ocp-client.ts';
import type { SecretStore } from '../../ports/storage.ts';
import type { EngineContext } from '../context.ts';
import { fetchListing } from '../observation/cluster-facts.ts';
import { probeCluster, requireListedCluster } from '../observation/cluster-lookup.ts';
import { getOcpByName } from '../ocp-lookup.ts';

/** The strategies of a cluster with their settings, which may hold storage keys; none when they cannot be opened. */
export async function loadBackupStrategies(
  secretStore: SecretStore,
  id: string,
): Promise<readonly BackupStrategy[]> {
  const sealed = await secretStore.get(id);
  return sealed === undefined ? [] : z.array(backupStrategySchema).parse(JSON.parse(sealed));
}

async function snapshotBackupStrategies(
  secretStore: SecretStore,
  ocp: OcpClient,
  clusterId: number,
  id: string,
) {
  const { strategies, unread } = await ocp.fetchBackups(clusterId);
  const isRead = ({ tenant }: BackupStrategy) => strategies.some((one) => one.tenant === tenant);
  const others = (await loadBackupStrategies(secretStore, id)).filter((one) => !isRead(one));
  if (strategies.length > 0) await secretStore.put(id, JSON.stringify([...others, ...strategies]));
  return [
    ...strategies.map(({ tenant, summary }): TrackedStrategy => ({ tenant, summary })),
    ...unread.map((owner): TrackedStrategy => ({ tenant: normalizeBackupScope(owner) })),
  ];
}

export function findTrackedCluster(
  { trackedClusters: clusters }: Pick<EngineContext, 'trackedClusters'>,
  move: ClusterSpec,
): TrackedCluster | undefined {
  return clusters.list().find((one) => isSameCluster(move, one));
}

export async function trackCluster(
  world: EngineContext,
  request: MigrationRequest,
  ocp: OcpClient,
  move: ClusterSpec,
): Promise<void> {
  const listed = await requireListedCluster(ocp, move);
  const { name, obClusterId } = move;
  const addresses = listServerAddresses(move);
  const before = findTrackedCluster(world, move);
  const id = before?.id ?? deriveTrackedClusterId([getClusterKey(move), ...addresses]);
  const strategies = await snapshotBackupStrategies(world.secretStore, ocp, listed.id, id);
  const now = { id, name, obClusterId, addresses, strategies, request: request.id, source: ocp.name };
  const locations = { [ocp.name]: true };
  await world.trackedClusters.update(id, (known) => {
    const {
      isResolved: _,
      handoff: _by,
      ...kept
    } = mergeTrackedCluster(known, { ...now, isMigrating: true, locations });
    return kept;
  });
  // The card of the earlier request no longer shows this cluster's needs.
  if (before !== undefined && before.request !== request.id) world.scheduler.enqueuePublish(before.request);
}

/** Records clusters at the approval already: if somebody moves one by hand before its turn, its backup strategies are lost. */
export async function trackApprovedClusters(world: EngineContext, request: MigrationRequest): Promise<void> {
  const waiting = request.isApproved ? request.migrations.filter(isPending) : [];
  for (const move of waiting.flatMap(({ clusterSpecs }) => clusterSpecs)) {
    const known = findTrackedCluster(world, move);
    // An earlier request keeps the record only while its follow-ups may be open.
    const isReleased = known?.isResolved || (known?.request !== request.id && known?.leftAt === undefined);
    if (!isReleased) continue;
    try {
      await trackCluster(world, request, getOcpByName(world, request.spec.source), move);
    } catch (error) {
      if (error instanceof StorageError) throw error;
      world.internalErrors.report('cluster tracking', error, { request: request.id });
      // An unread cluster is recorded at its move-out. If the OCP is silent, it would not answer for the others.
      if (!(error instanceof PreconditionError)) return;
    }
  }
}

/**
 * Starts tracking the untracked clusters of a closed request that their source no longer lists.
 * Their backup strategies were never read, so they are recorded as unknown.
 */
export async function trackMissingClusters(world: EngineContext, request: MigrationRequest): Promise<void> {
  const untracked = request.migrations
    .filter(({ outcome }) => outcome === 'not-migrated')
    .flatMap(({ clusterSpecs }) => clusterSpecs)
    .filter((move) => findTrackedCluster(world, move) === undefined);
  const source = world.ocps.find(({ name }) => name === request.spec.source);
  if (!request.isClosed || untracked.length === 0 || source === undefined) return;
  const listing = await fetchListing(source, world.timeouts.ocpResponseMs);
  if (!('clusters' in listing)) return;
  for (const move of untracked) {
    if ((await probeCluster(source, listing.clusters, move))?.isManaged !== false) continue;
    const { name, obClusterId } = move;
    const addresses = listServerAddresses(move);
    const id = deriveTrackedClusterId([getClusterKey(move), ...addresses]);
    const identity = { id, name, obClusterId, addresses, request: request.id, source: source.name };
    const strategies = [{ tenant: encodeBackupScope({ kind: 'cluster' }) }];
    const locations = { [source.name]: true };
    await world.trackedClusters.update(
      id,
      (known) => known ?? { ...identity, strategies, locations, isMigrating: true },
    );
  }
}

function deriveTrackedClusterId(identity: readonly string[]): string {
  return `CL-${createHash('sha256').update(JSON.stringify(identity)).digest('hex').slice(0, 12)}`;
}

/** Updates the records of the clusters of a part. Safe to repeat; gives whether something has changed. */
export async function syncTrackedClusters(
  world: EngineContext,
  { id, spec }: MigrationRequest,
  part: Migration,
): Promise<boolean> {
  const now = world.clock.now().toISOString();
  let isNew = false;
  for (const move of part.clusterSpecs) {
    const kept = findTrackedCluster(world, move);
    if (kept === undefined || kept.request !== id || !kept.isMigrating) continue;
    await world.trackedClusters.update(
      kept.id,
      (known) => known && applyMigrationProgress(known, part, spec, now),
    );
    const next = findTrackedCluster(world, move);
    // What was seen of it before it left is old.
    if (next?.leftAt !== kept.leftAt) world.followUpCache.delete(kept.id);
    if (next !== kept) isNew = true;
  }
  return isNew;
}

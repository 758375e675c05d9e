/** Records what a cluster has before it leaves an OCP, which then forgets it, and where its move has taken it. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { encodeBackupScope, normalizeBackupScope } from '../request/backup-scope.ts';
import { clusterKey } from '../request/cluster.ts';
import {
  type KeptCluster,
  type KeptStrategy,
  recordAfterPart,
  recordBeforeLeaving,
} from '../request/cluster-record.ts';
import type { Move } from '../request/events.ts';
import { isWaiting } from '../request/part.ts';
import type { RequestPart } from '../request/part-history.ts';
import type { MoveRequest } from '../request/request.ts';
import { addressesOf, isSameCluster } from '../request/same-cluster.ts';
import { Blocked, StoreFault } from './errors.ts';
import { findCluster, seenIn } from './ocp-has-cluster.ts';
import { ocpNamed } from './ocp-lookup.ts';
import { type BackupStrategy, backupStrategy, type Ocp } from './ocp-port.ts';
import type { Vault } from './ports/storage.ts';
import { readListing } from './read-facts.ts';
import type { World } from './world.ts';

/** The strategies of a cluster with their settings, which may hold storage keys; none when they cannot be opened. */
export async function settingsOf(vault: Vault, id: string): Promise<readonly BackupStrategy[]> {
  const sealed = await vault.unseal(id);
  return sealed === undefined ? [] : z.array(backupStrategy).parse(JSON.parse(sealed));
}

async function readStrategies(vault: Vault, ocp: Ocp, clusterId: number, id: string) {
  const { strategies, unread } = await ocp.readBackups(clusterId);
  const isRead = ({ tenant }: BackupStrategy) => strategies.some((one) => one.tenant === tenant);
  const others = (await settingsOf(vault, id)).filter((one) => !isRead(one));
  if (strategies.length > 0) await vault.seal(id, JSON.stringify([...others, ...strategies]));
  return [
    ...strategies.map(({ tenant, summary }): KeptStrategy => ({ tenant, summary })),
    ...unread.map((owner): KeptStrategy => ({ tenant: normalizeBackupScope(owner) })),
  ];
}

export function recordOf({ clusters }: Pick<World, 'clusters'>, move: Move): KeptCluster | undefined {
  return clusters.all().find((one) => isSameCluster(move, one));
}

export async function recordCluster(world: World, request: MoveRequest, ocp: Ocp, move: Move): Promise<void> {
  const listed = await findCluster(ocp, move);
  const { name, obClusterId } = move;
  const addresses = addressesOf(move);
  const before = recordOf(world, move);
  const id = before?.id ?? recordIdOf([clusterKey(move), ...addresses]);
  const strategies = await readStrategies(world.vault, ocp, listed.id, id);
  const now = { id, name, obClusterId, addresses, strategies, request: request.id, source: ocp.name };
  const locations = { [ocp.name]: true };
  await world.clusters.change(id, (known) => {
    const {
      isResolved: _,
      handoff: _by,
      ...kept
    } = recordBeforeLeaving(known, { ...now, isMigrating: true, locations });
    return kept;
  });
  // The card of the earlier request no longer shows this cluster's needs.
  if (before !== undefined && before.request !== request.id) world.jobs.publish(before.request);
}

/** Records clusters at the approval already: if somebody moves one by hand before its turn, its backup strategies are lost. */
export async function recordApproved(world: World, request: MoveRequest): Promise<void> {
  const waiting = request.isApproved ? request.migrations.filter(isWaiting) : [];
  for (const move of waiting.flatMap(({ clusterSpecs }) => clusterSpecs)) {
    const known = recordOf(world, move);
    // An earlier request keeps the record only while its follow-ups may be open.
    const isReleased = known?.isResolved || (known?.request !== request.id && known?.leftAt === undefined);
    if (!isReleased) continue;
    try {
      await recordCluster(world, request, ocpNamed(world, request.spec.source), move);
    } catch (error) {
      if (error instanceof StoreFault) throw error;
      world.internalErrors.report('cluster tracking', error, { request: request.id });
      // An unread cluster is recorded at its move-out. If the OCP is silent, it would not answer for the others.
      if (!(error instanceof Blocked)) return;
    }
  }
}

/**
 * Starts tracking the untracked clusters of a closed request that their source no longer lists.
 * Their backup strategies were never read, so they are recorded as unknown.
 */
export async function trackMissingClusters(world: World, request: MoveRequest): Promise<void> {
  const untracked = request.migrations
    .filter(({ outcome }) => outcome === 'not-migrated')
    .flatMap(({ clusterSpecs }) => clusterSpecs)
    .filter((move) => recordOf(world, move) === undefined);
  const source = world.ocps.find(({ name }) => name === request.spec.source);
  if (!request.isClosed || untracked.length === 0 || source === undefined) return;
  const listing = await readListing(source, world.pace.answer);
  if (!('clusters' in listing)) return;
  for (const move of untracked) {
    if ((await seenIn(source, listing.clusters, move))?.isThere !== false) continue;
    const { name, obClusterId } = move;
    const addresses = addressesOf(move);
    const id = recordIdOf([clusterKey(move), ...addresses]);
    const identity = { id, name, obClusterId, addresses, request: request.id, source: source.name };
    const strategies = [{ tenant: encodeBackupScope({ kind: 'cluster' }) }];
    const locations = { [source.name]: true };
    await world.clusters.change(
      id,
      (known) => known ?? { ...identity, strategies, locations, isMigrating: true },
    );
  }
}

function recordIdOf(identity: readonly string[]): string {
  return `CL-${createHash('sha256').update(JSON.stringify(identity)).digest('hex').slice(0, 12)}`;
}

/** Updates the records of the clusters of a part. Safe to repeat; gives whether something has changed. */
export async function followPart(
  world: World,
  { id, spec }: MoveRequest,
  part: RequestPart,
): Promise<boolean> {
  const now = world.clock.now().toISOString();
  let isNew = false;
  for (const move of part.clusterSpecs) {
    const kept = recordOf(world, move);
    if (kept === undefined || kept.request !== id || !kept.isMigrating) continue;
    await world.clusters.change(kept.id, (known) => known && recordAfterPart(known, part, spec, now));
    const next = recordOf(world, move);
    // What was seen of it before it left is old.
    if (next?.leftAt !== kept.leftAt) world.checked.delete(kept.id);
    if (next !== kept) isNew = true;
  }
  return isNew;
}

/** Wherever a cluster arrives, it gets the backup strategies that it had: an OCP makes no backups without one. */

import { isClusterScope } from '../../../domain/follow-up/backup-scope.ts';
import type { TrackedCluster, TrackedStrategy } from '../../../domain/follow-up/cluster-record.ts';
import type { OcpRole } from '../../../domain/request/events.ts';
import { ignoreOperationalError } from '../../../ports/errors.ts';
import type { BackupOutcome, BackupStrategy, OcpClient } from '../../../ports/ocp-client.ts';
import type { EngineContext, StepContext, StepResult } from '../../context.ts';
import { toFailure } from '../../failure-mapping.ts';
import { findTrackedCluster, loadBackupStrategies } from '../../follow-up/cluster-recorder.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { getTimeAfter, hasElapsed } from '../../time.ts';

/** Tries for five minutes. Then the part goes on, and people read which strategies could not be set. */
export async function restoreBackupStrategies(context: StepContext, side: OcpRole): Promise<StepResult> {
  const { engine: world, request, migration: part, runtime: last } = context;
  const ocp = getOcpByRole(world, request, side);
  last.backupRestore ??= { since: world.monotonicClock.now(), outcomes: new Map() };
  const { outcomes: answers, since } = last.backupRestore;
  const isLate = hasElapsed(world, since, world.timeouts.stallAfterMs);
  const all = part.clusterSpecs.flatMap((move) => findTrackedCluster(world, move) ?? []);
  const isSet = await Promise.all(
    // After an operational error the step is retried. A strategy that is still missing becomes a follow-up.
    all.map((kept) =>
      restoreClusterStrategies(world, ocp, kept, { answers, isLate }).catch(
        (error: unknown) => ignoreOperationalError(error) ?? false,
      ),
    ),
  );
  if (isSet.includes(false) && !isLate)
    return { requeueAt: getTimeAfter(world, world.timeouts.retryDelayMs) };
  last.backupRestore = undefined;
  return { events: [{ type: 'backups-recreated' }] };
}

async function restoreClusterStrategies(
  world: EngineContext,
  ocp: OcpClient,
  kept: TrackedCluster,
  { answers, isLate }: { readonly answers: Map<string, BackupOutcome>; readonly isLate: boolean },
): Promise<boolean> {
  const { id } = await requireListedCluster(ocp, kept);
  const { strategies: there, unread } = await ocp.fetchBackups(id);
  // Set only what matches the signed record: the sealed settings may be an old copy with another storage.
  // Both summaries were stored together and are never regenerated, so they serve as an opaque version token.
  const isWanted = ({ tenant, summary }: BackupStrategy) =>
    kept.strategies.some((one) => one.tenant === tenant && one.summary === summary) &&
    !there.some((one) => one.tenant === tenant);
  const missing = (await loadBackupStrategies(world.secretStore, kept.id)).filter(isWanted);
  const refusals = new Map<string, string | undefined>();
  let isWaiting = false;
  // Tenants first: else they get the cluster's.
  for (const one of missing.toSorted(
    (a, b) => Number(isClusterScope(a.tenant)) - Number(isClusterScope(b.tenant)),
  )) {
    if (isClusterScope(one.tenant) && isWaiting && !isLate) continue;
    const key = `${kept.id} ${one.tenant}`;
    const before = answers.get(key);
    const isAsked = before !== undefined && !('notReady' in before);
    const answer = isAsked ? before : await ocp.createBackupStrategy(id, one).catch(toNotReady);
    answers.set(key, answer);
    const { set, refused, notReady }: FlatBackupOutcome = answer;
    refusals.set(one.tenant, refused ?? notReady);
    // If the OCP does not report its strategies, nobody could see the end of the task, so do not wait.
    isWaiting ||= notReady !== undefined || (set?.taskId !== undefined && unread.length === 0);
  }
  const withRefusal = (one: TrackedStrategy) => ({ ...one, rejection: refusals.get(one.tenant) });
  await world.trackedClusters.update(
    kept.id,
    (known) => known && { ...known, strategies: known.strategies.map(withRefusal) },
  );
  return !isWaiting;
}

type FlatBackupOutcome = { set?: { taskId?: number | undefined }; refused?: string; notReady?: string };

const toNotReady = (error: unknown) => ({ notReady: toFailure(error).message });

/** Wherever a cluster arrives, it gets the backup strategies that it had: an OCP makes no backups without one. */

import { isClusterScope } from '../../request/backup-scope.ts';
import type { KeptCluster, KeptStrategy } from '../../request/cluster-record.ts';
import type { Side } from '../../request/events.ts';
import { ignoreOperationalError } from '../errors.ts';
import { failureOf } from '../failure-mapping.ts';
import { findCluster } from '../ocp-has-cluster.ts';
import { ocpAt } from '../ocp-lookup.ts';
import type { BackupOutcome, BackupStrategy, Ocp } from '../ocp-port.ts';
import { recordOf, settingsOf } from '../record-clusters.ts';
import { isOver, later } from '../time.ts';
import type { Job, StepResult, World } from '../world.ts';

/** Tries for five minutes. Then the part goes on, and people read which strategies could not be set. */
export async function setBackups(job: Job, side: Side): Promise<StepResult> {
  const { world, request, part, last } = job;
  const ocp = ocpAt(world, request, side);
  last.backups ??= { since: world.steady.now(), answers: new Map() };
  const { answers, since } = last.backups;
  const isLate = isOver(world, since, world.pace.patience);
  const all = part.clusterSpecs.flatMap((move) => recordOf(world, move) ?? []);
  const isSet = await Promise.all(
    // After an operational error the step is retried. A strategy that is still missing becomes a follow-up.
    all.map((kept) =>
      setFor(world, ocp, kept, { answers, isLate }).catch(
        (error: unknown) => ignoreOperationalError(error) ?? false,
      ),
    ),
  );
  if (isSet.includes(false) && !isLate) return { again: later(world, world.pace.secondLook) };
  last.backups = undefined;
  return { events: [{ type: 'backups-recreated' }] };
}

async function setFor(
  world: World,
  ocp: Ocp,
  kept: KeptCluster,
  { answers, isLate }: { readonly answers: Map<string, BackupOutcome>; readonly isLate: boolean },
): Promise<boolean> {
  const { id } = await findCluster(ocp, kept);
  const { strategies: there, unread } = await ocp.readBackups(id);
  // Set only what matches the signed record: the sealed settings may be an old copy with another storage.
  // Both summaries were stored together and are never regenerated, so they serve as an opaque version token.
  const isWanted = ({ tenant, summary }: BackupStrategy) =>
    kept.strategies.some((one) => one.tenant === tenant && one.summary === summary) &&
    !there.some((one) => one.tenant === tenant);
  const missing = (await settingsOf(world.vault, kept.id)).filter(isWanted);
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
    const answer = isAsked ? before : await ocp.createBackup(id, one).catch(notNow);
    answers.set(key, answer);
    const { set, refused, notReady }: AnyOutcome = answer;
    refusals.set(one.tenant, refused ?? notReady);
    // If the OCP does not report its strategies, nobody could see the end of the task, so do not wait.
    isWaiting ||= notReady !== undefined || (set?.taskId !== undefined && unread.length === 0);
  }
  const withRefusal = (one: KeptStrategy) => ({ ...one, rejection: refusals.get(one.tenant) });
  await world.clusters.change(
    kept.id,
    (known) => known && { ...known, strategies: known.strategies.map(withRefusal) },
  );
  return !isWaiting;
}

type AnyOutcome = { set?: { taskId?: number | undefined }; refused?: string; notReady?: string };

const notNow = (error: unknown) => ({ notReady: failureOf(error).message });

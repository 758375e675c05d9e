/** The record that Moveout keeps of each cluster: what it had before it moved, and where it is. It outlives the request. */
import { z } from 'zod';
import { type ClusterIdentity, getClusterKey } from '../cluster/cluster.ts';
import type { Migration } from '../migration/history.ts';
import type { ClusterLocation, OcpRole, RequestSpec } from '../request/events.ts';
import { encodeBackupScope } from './backup-scope.ts';

const trackedStrategySchema = z.object({
  /** The key of its scope; see `backup-scope.ts`. */
  tenant: z.string(),
  /** In words, as it last ran; absent if no OCP has reported it. */
  summary: z.string().optional(),
  /** Why the OCP that has the cluster now did not take it; a sentence. */
  rejection: z.string().optional(),
  /** The last OCP did not report it, so this is how it ran before an earlier move. */
  isFromEarlierMigration: z.literal(true).optional(),
});

export type TrackedStrategy = Readonly<z.infer<typeof trackedStrategySchema>>;

export const trackedClusterSchema = z.object({
  id: z.string().regex(/^CL-[0-9a-f]{12}$/),
  name: z.string(),
  obClusterId: z.number(),
  /** Of its servers, and their names: some OCPs list those. */
  addresses: z.array(z.string()).readonly(),
  request: z.string(),
  /** That request still moves it, so Moveout lists no needs yet. */
  isMigrating: z.literal(true).optional(),
  strategies: z.array(trackedStrategySchema).readonly(),
  /** The OCP that it left last, or is about to leave. */
  source: z.string(),
  /** When it left, or when somebody pressed Finish by Hand. */
  leftAt: z.iso.datetime().optional(),
  /** Set if somebody pressed Finish by Hand while `from` still had it. `task`: the one that has failed there. */
  handoff: z.object({ by: z.string(), task: z.number().optional() }).optional(),
  /** Whether each OCP has it, by name, as it was last seen for sure. One without it may be switched off. */
  locations: z.record(z.string(), z.boolean()).readonly(),
  /** `from` has refused to let it go, since it holds the data of that OCP. Never ends. */
  isMetadataCluster: z.literal(true).optional(),
  /** It had all that it needs, so Moveout reports only a second OCP that has it. */
  isResolved: z.literal(true).optional(),
  /** An OCP that Moveout does not know has it, as a person says. */
  externalOcp: z.object({ ocp: z.string(), by: z.string() }).optional(),
});

/** One for each cluster that Moveout moves. The settings of its strategies are sealed beside it. */
export type TrackedCluster = Readonly<z.infer<typeof trackedClusterSchema>>;

/** Updates the record before the cluster leaves. It keeps strategies from earlier moves that this OCP does not show. */
export function mergeTrackedCluster(before: TrackedCluster | undefined, now: TrackedCluster): TrackedCluster {
  const current = new Map(now.strategies.map((one) => [one.tenant, one]));
  const isUnread = (tenant: string) =>
    [tenant, encodeBackupScope({ kind: 'all-tenants' })].some(
      (owner) => current.has(owner) && current.get(owner)?.summary === undefined,
    );
  const known = (before?.strategies ?? []).map((one): TrackedStrategy => {
    const newer = current.get(one.tenant);
    if (newer?.summary !== undefined) return newer;
    return one.summary !== undefined && isUnread(one.tenant) ? { ...one, isFromEarlierMigration: true } : one;
  });
  const isNew = ({ tenant }: TrackedStrategy) => !known.some((one) => one.tenant === tenant);
  return { ...before, ...now, strategies: [...known, ...now.strategies.filter(isNew)] };
}

export function markMovedOut(before: TrackedCluster, leftAt: string): TrackedCluster {
  const { handoff: _, externalOcp: _said, ...kept } = before;
  return { ...kept, leftAt, locations: { [kept.source]: false } };
}

/**
 * Applies a confirmed observation to a tracked cluster, and notes when someone moved it out in a console.
 *
 * @param managedBy The OCPs that were seen to manage it.
 */
export function applyObservation(
  cluster: TrackedCluster,
  {
    locations,
    managedBy,
  }: { readonly locations: TrackedCluster['locations']; readonly managedBy: readonly string[] },
  now: Date,
): TrackedCluster {
  const { source, isMigrating, handoff, leftAt } = cluster;
  const wasInSource = cluster.locations[source] === true && !isMigrating && handoff === undefined;
  // An unreachable source still counts as having it, which must not renew the time on every check.
  const hasLeft = !managedBy.includes(source) && (locations[source] === false || leftAt === undefined);
  return wasInSource && hasLeft
    ? { ...cluster, locations, leftAt: now.toISOString() }
    : { ...cluster, locations };
}

/** Whether the cluster left its source while this was its latest request, through Moveout or in a console. */
export function hasLeftDuring(
  { id, requestedAt }: { readonly id: string; readonly requestedAt: string },
  { request, leftAt }: TrackedCluster,
): boolean {
  return request === id && leftAt !== undefined && leftAt >= requestedAt;
}

/** Updates the record of a cluster to what its part has done. */
export function applyMigrationProgress(
  kept: TrackedCluster,
  part: Migration,
  { source, target }: Pick<RequestSpec, 'source' | 'target'>,
  now: string,
) {
  const { history, outcome, operation } = part;
  const place = getFinalLocation(part, getClusterKey(kept));
  const isNew = place !== 'source' && (kept.leftAt === undefined || kept.leftAt < (history.startedAt ?? ''));
  const next = isNew ? markMovedOut(kept, now) : kept;
  if (outcome === undefined) return next;
  const { isMigrating: _, ...settled } = next;
  // The first check expects the cluster there.
  const locations = {
    ...next.locations,
    ...toPresenceByOcp(place, source, 'source'),
    ...toPresenceByOcp(place, target, 'target'),
  };
  if (outcome !== 'handed-off' || place !== 'source') return { ...settled, locations };
  const task =
    operation.kind === 'task' && history.stall?.reason === 'task-failed' ? operation.id : undefined;
  return { ...settled, locations, leftAt: now, handoff: { by: history.by ?? '', task } };
}

function toPresenceByOcp(
  place: ClusterLocation | undefined,
  ocp: string | undefined,
  side: OcpRole,
): TrackedCluster['locations'] {
  if (ocp === undefined || place === undefined || place === 'unknown') return {};
  return { [ocp]: place === side || place === 'both' };
}

function getFinalLocation({ knownLocations, outcome }: Migration, key: string): ClusterLocation | undefined {
  if (outcome === undefined || outcome === 'handed-off') return knownLocations[key];
  return (
    { migrated: 'target', 'moved-out': 'none', 'rolled-back': 'source', 'not-migrated': 'source' } as const
  )[outcome];
}

/** Whether the cluster holds the data of its OCP, and must stay there. */
export function isMetadataCluster(
  all: readonly TrackedCluster[],
  cluster: Pick<ClusterIdentity, 'ocp' | 'name' | 'obClusterId'>,
) {
  return all.some(
    (kept) =>
      kept.isMetadataCluster && kept.source === cluster.ocp && getClusterKey(kept) === getClusterKey(cluster),
  );
}

/** A person says that a tenant is backed up already, or needs no backups. */
export function dismissBackupStrategy(kept: TrackedCluster, tenant: string): TrackedCluster {
  return { ...kept, strategies: kept.strategies.filter((one) => one.tenant !== tenant) };
}

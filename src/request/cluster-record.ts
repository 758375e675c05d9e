/** The record that Moveout keeps of each cluster: what it had before it moved, and where it is. It outlives the request. */
import { z } from 'zod';
import { encodeBackupScope } from './backup-scope.ts';
import { type ClusterIdentity, clusterKey } from './cluster.ts';
import type { Place, Side, Terms } from './events.ts';
import type { RequestPart } from './part-history.ts';

const keptStrategy = z.object({
  /** The key of its scope; see `backup-scope.ts`. */
  tenant: z.string(),
  /** In words, as it last ran; absent if no OCP has reported it. */
  summary: z.string().optional(),
  /** Why the OCP that has the cluster now did not take it; a sentence. */
  refusal: z.string().optional(),
  /** The last OCP did not report it, so this is how it ran before an earlier move. */
  isFromMemory: z.literal(true).optional(),
});

export type KeptStrategy = Readonly<z.infer<typeof keptStrategy>>;

export const clusterRecordSchema = z.object({
  id: z.string().regex(/^CL-[0-9a-f]{12}$/),
  name: z.string(),
  obClusterId: z.number(),
  /** Of its servers, and their names: some OCPs list those. */
  addresses: z.array(z.string()).readonly(),
  request: z.string(),
  /** That request still moves it, so Moveout lists no needs yet. */
  isMoving: z.literal(true).optional(),
  strategies: z.array(keptStrategy).readonly(),
  /** The OCP that it left last, or is about to leave. */
  from: z.string(),
  /** When it left, or when somebody pressed Finish by Hand. */
  leftAt: z.iso.datetime().optional(),
  /** Set if somebody pressed Finish by Hand while `from` still had it. `task`: the one that has failed there. */
  byHand: z.object({ by: z.string(), task: z.number().optional() }).optional(),
  /** Whether each OCP has it, by name, as it was last seen for sure. One without it may be switched off. */
  places: z.record(z.string(), z.boolean()).readonly(),
  /** `from` has refused to let it go, since it holds the data of that OCP. Never ends. */
  isOcpsOwn: z.literal(true).optional(),
  /** It had all that it needs, so Moveout reports only a second OCP that has it. */
  hasAll: z.literal(true).optional(),
  /** An OCP that Moveout does not know has it, as a person says. */
  elsewhere: z.object({ ocp: z.string(), by: z.string() }).optional(),
});

/** One for each cluster that Moveout moves. The settings of its strategies are sealed beside it. */
export type KeptCluster = Readonly<z.infer<typeof clusterRecordSchema>>;

/** Updates the record before the cluster leaves. It keeps strategies from earlier moves that this OCP does not show. */
export function recordBeforeLeaving(before: KeptCluster | undefined, now: KeptCluster): KeptCluster {
  const current = new Map(now.strategies.map((one) => [one.tenant, one]));
  const isUnread = (tenant: string) =>
    [tenant, encodeBackupScope({ kind: 'all-tenants' })].some(
      (owner) => current.has(owner) && current.get(owner)?.summary === undefined,
    );
  const known = (before?.strategies ?? []).map((one): KeptStrategy => {
    const newer = current.get(one.tenant);
    if (newer?.summary !== undefined) return newer;
    return one.summary !== undefined && isUnread(one.tenant) ? { ...one, isFromMemory: true } : one;
  });
  const isNew = ({ tenant }: KeptStrategy) => !known.some((one) => one.tenant === tenant);
  return { ...before, ...now, strategies: [...known, ...now.strategies.filter(isNew)] };
}

export function recordAfterLeaving(before: KeptCluster, leftAt: string): KeptCluster {
  const { byHand: _, elsewhere: _said, ...kept } = before;
  return { ...kept, leftAt, places: { [kept.from]: false } };
}

/**
 * Applies a confirmed observation to a tracked cluster, and notes when someone moved it out in a console.
 *
 * @param managedBy The OCPs that were seen to manage it.
 */
export function applyObservation(
  cluster: KeptCluster,
  { places, managedBy }: { readonly places: KeptCluster['places']; readonly managedBy: readonly string[] },
  now: Date,
): KeptCluster {
  const { from, isMoving, byHand, leftAt } = cluster;
  const wasInSource = cluster.places[from] === true && !isMoving && byHand === undefined;
  // An unreachable source still counts as having it, which must not renew the time on every check.
  const hasLeft = !managedBy.includes(from) && (places[from] === false || leftAt === undefined);
  return wasInSource && hasLeft ? { ...cluster, places, leftAt: now.toISOString() } : { ...cluster, places };
}

/** Whether the cluster left its source while this was its latest request, through Moveout or in a console. */
export function hasLeftDuring(
  { id, requestedAt }: { readonly id: string; readonly requestedAt: string },
  { request, leftAt }: KeptCluster,
): boolean {
  return request === id && leftAt !== undefined && leftAt >= requestedAt;
}

/** Updates the record of a cluster to what its part has done. */
export function recordAfterPart(
  kept: KeptCluster,
  part: RequestPart,
  { ocp, to }: Pick<Terms, 'ocp' | 'to'>,
  now: string,
) {
  const { notes, end, call } = part;
  const place = placeAtEnd(part, clusterKey(kept));
  const isNew = place !== 'old' && (kept.leftAt === undefined || kept.leftAt < (notes.begunAt ?? ''));
  const next = isNew ? recordAfterLeaving(kept, now) : kept;
  if (end === undefined) return next;
  const { isMoving: _, ...settled } = next;
  // The first check expects the cluster there.
  const places = { ...next.places, ...placesAt(place, ocp, 'old'), ...placesAt(place, to, 'new') };
  if (end !== 'by hand' || place !== 'old') return { ...settled, places };
  const task = call.is === 'task' && notes.stop?.why === 'failed' ? call.id : undefined;
  return { ...settled, places, leftAt: now, byHand: { by: notes.by ?? '', task } };
}

function placesAt(place: Place | undefined, ocp: string | undefined, side: Side): KeptCluster['places'] {
  if (ocp === undefined || place === undefined || place === 'unknown') return {};
  return { [ocp]: place === side || place === 'both' };
}

function placeAtEnd({ knownPlaces, end }: RequestPart, key: string): Place | undefined {
  if (end === undefined || end === 'by hand') return knownPlaces[key];
  return ({ arrived: 'new', out: 'neither', back: 'old', stays: 'old' } as const)[end];
}

/** Whether the cluster holds the data of its OCP, and must stay there. */
export function isOcpsOwn(
  all: readonly KeptCluster[],
  cluster: Pick<ClusterIdentity, 'ocp' | 'name' | 'obClusterId'>,
) {
  return all.some(
    (kept) => kept.isOcpsOwn && kept.from === cluster.ocp && clusterKey(kept) === clusterKey(cluster),
  );
}

/** A person says that a tenant is backed up already, or needs no backups. */
export function withoutBackups(kept: KeptCluster, tenant: string): KeptCluster {
  return { ...kept, strategies: kept.strategies.filter((one) => one.tenant !== tenant) };
}

/**
 * The tracked cluster: a record of a cluster's location and former backup strategies that outlives its
 * request.
 */
import * as z from 'zod';
import { type ClusterIdentity, type ClusterSummary, getClusterKey } from '../cluster/cluster.ts';
import { failureSchema } from '../migration/failure.ts';
import { LOCATION_BY_OUTCOME } from '../migration/location.ts';
import type { Migration } from '../migration/migration.ts';
import type { ClusterLocation, OcpRole, RequestSpec } from '../request/events.ts';
import { permanentObstacleSchema } from './backup-obstacle.ts';
import { coversBackupScope } from './backup-scope.ts';

const backupObstacleSchema = z.enum([...permanentObstacleSchema.options, 'not-ready']);
/** What kept Moveout from recreating a backup strategy. Only `not-ready` is worth retrying. */
export type BackupObstacle = z.infer<typeof backupObstacleSchema>;

const trackedStrategySchema = z.object({
  /** The key of its scope; see `backup-scope.ts`. */
  scope: z.string(),
  /** A user-facing description of the strategy as it last ran; absent if no OCP has reported it. */
  summary: z.string().optional(),
  /** What the cluster's current OCP reported when it rejected the strategy. */
  rejection: z.string().optional(),
  obstacle: backupObstacleSchema.optional(),
  /** Stored before Moveout asks for the tenant's first backup, so that it never asks twice. */
  firstBackup: z.object({ requestedAt: z.iso.datetime(), rejection: failureSchema.optional() }).optional(),
  /** Set if the last source did not report the strategy, so it dates from an earlier migration. */
  isFromEarlierMigration: z.literal(true).optional(),
  /** Set until the cluster leaves the source. Until then, a strategy that someone deletes there is not recreated. */
  isStillInSource: z.literal(true).optional(),
});

/** A backup strategy that a cluster had before it moved out. */
export type TrackedStrategy = Readonly<z.infer<typeof trackedStrategySchema>>;

const credentialExportSchema = z.object({
  requestId: z.string(),
  requester: z.string(),
  /** The OCP that the cluster left. */
  source: z.string(),
  /** The file that Moveout sent to the requester, if it sent one. */
  file: z.string().optional(),
  isExportedInConsole: z.boolean(),
});

/** Who has the credentials that a cluster had in its source. */
export type CredentialExport = Readonly<z.infer<typeof credentialExportSchema>>;

/** One cluster's part of a credential import; see `credential-import.ts`. */
const clusterImportSchema = credentialExportSchema.extend({
  /** The OCP that needs the credentials. After a rollback, it is the source. */
  ocp: z.string(),
  openedAt: z.iso.datetime(),
  /** The user who marked it as done or dismissed it. */
  resolvedBy: z.string().optional(),
});

export const trackedClusterSchema = z.object({
  id: z.string().regex(/^CL-[0-9a-f]{12}$/),
  name: z.string(),
  obClusterId: z.number(),
  /** The addresses and host names of its servers. Some OCPs list servers by name. */
  addresses: z.array(z.string()).readonly(),
  /** The ID of the cluster's latest request. */
  request: z.string(),
  /** Set while that request is migrating the cluster, which suppresses follow-ups. */
  isMigrating: z.literal(true).optional(),
  strategies: z.array(trackedStrategySchema).readonly(),
  /** The OCP that the cluster last left, or is about to leave. */
  source: z.string(),
  /** The cluster's ID in that OCP. A takeover assigns a new one. */
  sourceId: z.number().optional(),
  /** When the cluster moved out, or when its migration was handed off. */
  leftAt: z.iso.datetime().optional(),
  /**
   * Set while the cluster is still in the source of its latest request. Any `leftAt` is then from an earlier move.
   * During the migration, only its presence matters. Afterward, it is the time at which the migration ended.
   */
  stayedAt: z.iso.datetime().optional(),
  /**
   * Set if the migration was handed off while the source still managed the cluster. `task` is its failed
   * task.
   */
  handoff: z.object({ by: z.string(), task: z.number().optional() }).optional(),
  /**
   * Whether each OCP manages the cluster, by OCP name, as last confirmed. An OCP that does not may be
   * decommissioned.
   */
  locations: z.record(z.string(), z.boolean()).readonly(),
  /** Set permanently once the source has rejected the move-out because the cluster stores its data. */
  isMetadataCluster: z.literal(true).optional(),
  /** Set once no follow-up is left. From then on, Moveout only reports if two OCPs manage the cluster. */
  isResolved: z.literal(true).optional(),
  /** A user's statement that an OCP unknown to Moveout manages the cluster. */
  externalOcp: z.object({ ocp: z.string(), by: z.string() }).optional(),
  /** Its credential imports, including those of earlier requests. */
  imports: z.array(clusterImportSchema).readonly().optional(),
  /** Set if the takeover was left to a user. Each OCP that the cluster then arrives in needs an import. */
  awaitedImport: credentialExportSchema.optional(),
});

/**
 * The record of a cluster that Moveout migrates. The settings of its backup strategies are stored separately,
 * encrypted.
 */
export type TrackedCluster = Readonly<z.infer<typeof trackedClusterSchema>>;

/**
 * Updates a record before a move-out. The new read replaces earlier ones, but a strategy is kept if it is unreadable
 * now, or if an earlier migration lost it.
 */
export function mergeTrackedCluster(
  before: TrackedCluster | undefined,
  latest: TrackedCluster,
): TrackedCluster {
  const current = latest.strategies.map(
    (strategy): TrackedStrategy => ({ ...strategy, isStillInSource: true }),
  );
  const unread = current.filter(({ summary }) => summary === undefined);
  const known = (before?.strategies ?? []).flatMap((strategy): TrackedStrategy[] => {
    const newer = current.find(({ scope }) => scope === strategy.scope);
    if (newer?.summary !== undefined) return [newer];
    const isUnread = unread.some(({ scope }) => coversBackupScope(scope, strategy.scope));
    if (strategy.isStillInSource) return isUnread ? [strategy] : [];
    return [
      isUnread && strategy.summary !== undefined ? { ...strategy, isFromEarlierMigration: true } : strategy,
    ];
  });
  const isNew = ({ scope }: TrackedStrategy) => !known.some((strategy) => strategy.scope === scope);
  return { ...before, ...latest, strategies: [...known, ...current.filter(isNew)] };
}

/** Whether the cluster has left the source of its latest request. This holds even if the clock was set back. */
function hasLeft({ leftAt, stayedAt }: TrackedCluster): boolean {
  return leftAt !== undefined && stayedAt === undefined;
}

/**
 * Records when a cluster left. An earlier external OCP no longer applies, and a later read no longer drops the
 * strategies that it had.
 */
function markLeft(
  { stayedAt: _stayedAt, externalOcp: _externalOcp, ...tracked }: TrackedCluster,
  leftAt: string,
): TrackedCluster {
  const strategies = tracked.strategies.map(({ isStillInSource: _, ...strategy }) => strategy);
  return { ...tracked, leftAt, strategies };
}

/** Records that the cluster left its source. An earlier hand-off no longer applies. */
export function markMovedOut(before: TrackedCluster, leftAt: string): TrackedCluster {
  const { handoff: _, ...tracked } = before;
  return { ...markLeft(tracked, leftAt), locations: { [tracked.source]: false } };
}

/** Records that the cluster has left its source and is back, so it may leave again. */
export function markReturned(tracked: TrackedCluster, now: string): TrackedCluster {
  return { ...markLeft(tracked, now), ...(tracked.isMigrating && { stayedAt: now }) };
}

/** Whether the cluster's latest move was out of `source`, and it has not been seen there since. */
export function isGoneFrom(tracked: TrackedCluster, source: string): boolean {
  return tracked.source === source && tracked.locations[source] === false;
}

/** Whether a cluster that its migration left in the source is listed there under a new ID, so it has left and returned. */
export function hasReturnedUnseen(
  { source, sourceId, isMigrating, stayedAt, handoff }: TrackedCluster,
  record: Pick<ClusterSummary, 'ocp' | 'id'> | undefined,
): boolean {
  const hasStayed = !isMigrating && (stayedAt !== undefined || handoff !== undefined);
  return hasStayed && sourceId !== undefined && record?.ocp === source && record.id !== sourceId;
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
  const { source, isMigrating, handoff } = cluster;
  const wasInSource = cluster.locations[source] === true && !isMigrating && handoff === undefined;
  // An unreachable source still counts as having it, which must not renew the time on every check.
  const isGone = !managedBy.includes(source) && (locations[source] === false || !hasLeft(cluster));
  return { ...(wasInSource && isGone ? markLeft(cluster, now.toISOString()) : cluster), locations };
}

/**
 * Whether the cluster left its source while this was its latest request, through Moveout or in a console.
 * It is `false` until the migration has ended.
 */
export function hasLeftDuring({ id }: { readonly id: string }, tracked: TrackedCluster): boolean {
  return tracked.request === id && !tracked.isMigrating && hasLeft(tracked);
}

/** Updates a tracked cluster with the progress of its migration. `now` is an ISO 8601 time. */
export function applyMigrationProgress(
  tracked: TrackedCluster,
  migration: Migration,
  { source, target }: Pick<RequestSpec, 'source' | 'target'>,
  now: string,
) {
  const { history, outcome, operation } = migration;
  const location = getFinalLocation(migration, getClusterKey(tracked));
  const hasJustLeft = location !== 'source' && !hasLeft(tracked);
  const next = hasJustLeft ? markMovedOut(tracked, now) : tracked;
  if (outcome === undefined) return next;
  const { isMigrating: _, stayedAt: _stayedAt, ...settled } = next;
  // The first follow-up check compares its observation with these locations.
  const locations = {
    ...next.locations,
    ...toPresenceByOcp(location, source, 'source'),
    ...toPresenceByOcp(location, target, 'target'),
  };
  // A cluster that has left and returned has lost its backup strategies like any other.
  const hasStayed = location === 'source' && !history.departed.includes(getClusterKey(tracked));
  if (!hasStayed) return { ...settled, locations };
  if (outcome !== 'handed-off') return { ...settled, locations, stayedAt: now };
  const task =
    operation.kind === 'task' && history.stall?.reason === 'task-failed' ? operation.id : undefined;
  return { ...markLeft(settled, now), locations, handoff: { by: history.by ?? '', task } };
}

function toPresenceByOcp(
  location: ClusterLocation | undefined,
  ocp: string | undefined,
  role: OcpRole,
): TrackedCluster['locations'] {
  if (ocp === undefined || location === undefined || location === 'unknown') return {};
  return { [ocp]: location === role || location === 'both' };
}

function getFinalLocation({ knownLocations, outcome }: Migration, key: string): ClusterLocation | undefined {
  if (outcome === undefined || outcome === 'handed-off') return knownLocations[key];
  return LOCATION_BY_OUTCOME[outcome];
}

/** Whether a cluster is known to store its OCP's own data, which means that it cannot move out. */
export function isMetadataCluster(
  trackedClusters: readonly TrackedCluster[],
  cluster: Pick<ClusterIdentity, 'ocp' | 'name' | 'obClusterId'>,
) {
  return trackedClusters.some(
    (tracked) =>
      tracked.isMetadataCluster &&
      tracked.source === cluster.ocp &&
      getClusterKey(tracked) === getClusterKey(cluster),
  );
}

/** Lists the scope keys of the strategies that no OCP has reported. */
export function listUnreadScopes(strategies: readonly TrackedStrategy[]): string[] {
  return strategies.filter(({ summary }) => summary === undefined).map(({ scope }) => scope);
}

/** What happened to a request, as plain JSON. The list of events is the truth; everything else is folded from it. */
import { z } from 'zod';
import { failure, taskFailure } from './failure.ts';

export const REQUEST_ID = /^MO-[0-9A-Z]{6}$/;

const personId = z.string().regex(/^[UW][A-Z0-9]+$/);
const time = z.iso.datetime();

const hostRef = z.object({
  /** The host id, which the move-out takes; never a server id. */
  id: z.number(),
  name: z.string(),
  address: z.string(),
  zone: z.string(),
  sqlPort: z.number(),
  sshPort: z.number(),
  isOffline: z.literal(true).optional(),
  /** Set on an unchecked offline host: the approval covers its deletion if it is back online before the takeover. */
  deleteIfOnline: z.literal(true).optional(),
  /** Set on a host that is retained only because Moveout could not check what else runs on it. */
  isUseUnknown: z.literal(true).optional(),
});
export type HostRef = Readonly<z.infer<typeof hostRef>>;

const cluster = { id: z.number(), name: z.string(), obClusterId: z.number() };

const moveSchema = z.object({
  ...cluster,
  type: z.string(),
  status: z.string(),
  obVersion: z.string().optional(),
  hostsToDelete: z.array(hostRef),
  retainedHosts: z.array(hostRef),
  warnings: z.array(z.string()),
  /** Some of its hosts are new to the OCP that takes it over, which then compares their clocks. */
  addsHosts: z.literal(true).optional(),
  /** The OBProxy clusters that link to it; absent when OCP did not say. */
  proxyClusters: z.array(z.string()).readonly().optional(),
});
export type Move = Readonly<z.infer<typeof moveSchema>>;

const startSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('on-approval') }),
  z.object({ kind: z.literal('off-peak') }),
  z.object({ kind: z.literal('at'), at: time }),
]);
export type Start = Readonly<z.infer<typeof startSchema>>;

const leftOutSchema = z.object({ ...cluster, reason: z.string() });
export type LeftOut = Readonly<z.infer<typeof leftOutSchema>>;

/** In minutes after midnight of a weekday; 0 is Sunday. `to` may lie in the next day. */
const dayWindow = z.object({ weekday: z.number(), from: z.number(), to: z.number() });
export type DayWindow = Readonly<z.infer<typeof dayWindow>>;

const termsSchema = z.object({
  requester: personId,
  reason: z.string(),
  approvers: z.array(z.string().regex(/^[UWS][A-Z0-9]+$/)),
  requiredApprovals: z.number().int().min(1),
  start: startSchema,
  /** The off-peak hours that people have approved, even if the settings change. */
  hours: z.object({ timezone: z.string(), offPeak: z.array(dayWindow).readonly() }).optional(),
  source: z.string(),
  /** The OCP that takes them over; absent when the requester does that. */
  target: z.string().optional(),
  /** The clusters whose applications use an OBProxy, by `name:obClusterId`. */
  proxied: z.array(z.string()).optional(),
  /** In the order in which they go. A part is a cluster, or a primary behind its standbys. */
  migrations: z.array(z.array(moveSchema).min(1)).min(1),
  excluded: z.array(leftOutSchema),
  exportedInConsole: z.literal(true).optional(),
  keepClusterInfo: z.literal(true).optional(),
  /** After the first cluster the others wait until somebody presses Continue. */
  pauseAfterFirst: z.literal(true).optional(),
});
/** What the requester asks for and people approve. Moveout never does more than this. */
export type Terms = Readonly<z.infer<typeof termsSchema>>;

/** The OCP that the clusters leave, or the one that takes them over. */
const side = z.enum(['source', 'target']);
export type Side = z.infer<typeof side>;
/** `elsewhere`: in an OCP of ours that is no part of the request. */
const place = z.enum(['source', 'target', 'both', 'other', 'none', 'unknown']);
export type Place = z.infer<typeof place>;
const clusterKey = z.string();
const places = z.record(clusterKey, place);
/** Where each cluster is, by `name:obClusterId`. */
export type Places = Readonly<Record<string, Place>>;

const step = z.object({ kind: z.enum(['move-out', 'takeover']), cluster: clusterKey, ocp: side });
export type Step = Readonly<z.infer<typeof step>>;

const deletionRequest = z.object({
  cluster: clusterKey,
  name: z.string(),
  isOffline: z.literal(true).optional(),
});
/** A host whose deletion the source was asked for, and whether it was offline at that time. */
export type DeletionRequest = Readonly<z.infer<typeof deletionRequest>>;

const retentionReason = z.discriminatedUnion('code', [
  z.object({ code: z.literal('in-use') }),
  /** Only without a target. */
  z.object({ code: z.literal('unknown'), unreadableOcps: z.array(z.string()) }),
]);

const why = z.enum([
  /** A rule forbids the move, or something that it needs is missing. Nothing has left. */
  'blocked',
  'rejected',
  'task-failed',
  'task-rolled-back',
  /** The answer to a call is missing, and neither OCP's tasks nor its list show the call. */
  'outcome-unknown',
  /** An OCP cannot be read. It goes on by itself when that ends. */
  'unreachable',
  'listing-mismatch',
  /** The cluster has moved out, but the source still has, or may have, an online host that should be deleted. */
  'hosts-not-deleted',
  'managed-twice',
  'moved-externally',
]);
export type Why = z.infer<typeof why>;

const way = z.enum(['retry', 'roll-back', 'roll-forward']);
/** Retry, Back to the old OCP, On to where it was approved to go. */
export type Way = z.infer<typeof way>;

const end = z.enum(['migrated', 'moved-out', 'rolled-back', 'not-migrated', 'handed-off']);
/** `by hand`: people finish it in the consoles, and nobody watches it. */
export type End = z.infer<typeof end>;

const event = <Type extends string, Shape extends z.ZodRawShape>(type: Type, shape: Shape) =>
  z.object({ type: z.literal(type), ...shape });

const partEvents = [
  /** The part has a new start time, which the thread names. */
  event('scheduled', { until: time }),
  /** The rules hold, and its time has come. `clusters`: in today's order. Only version 1.0.0 wrote `keptHosts`. */
  event('started', { clusters: z.array(clusterKey), remainingHosts: z.array(z.string()).optional() }),
  /** These hosts were approved for deletion, but stay in the source. */
  event('hosts-retained', { hosts: z.array(z.string()), reason: retentionReason }),
  /** `file`: its name in the direct messages of the requester. */
  event('credentials-delivered', { cluster: clusterKey, file: z.string() }),
  /** Stored before a call that moves a cluster. If the outcome is missing, Moveout looks for it and does not repeat the call. */
  event('operation-intended', {
    intent: step,
    /** The cluster's newest task before the call, or 0: only a newer one can belong to the call. */
    lastTaskId: z.number(),
    /** Id of the leaving cluster in its OCP. */
    clusterId: z.number().optional(),
    status: z.string().optional(),
    /** The SSH credential for hosts that are new to the OCP that takes the cluster over. */
    credentialId: z.number().optional(),
    /** The hosts that the move-out itself deletes. */
    hostsToDelete: z.array(deletionRequest).optional(),
    /** The source has no hosts other than those that are to be deleted with this cluster. */
    hasOnlyTheseHosts: z.literal(true).optional(),
  }),
  /** OCP has accepted the call. `clusterId`: of the cluster in that OCP. */
  event('operation-accepted', { taskId: z.number(), clusterId: z.number().optional() }),
  /** OCP did nothing, and can be asked again later. `wish`, `skip`: what people want done with a task that has failed. */
  event('operation-deferred', {
    pendingAction: z.enum(['retry', 'roll-back']).optional(),
    skip: z.array(z.number()).optional(),
  }),
  event('operation-rejected', { failure }),
  event('operation-succeeded', {}),
  /** The source was asked to delete these hosts with a separate call. */
  event('host-deletion-requested', { hosts: z.array(deletionRequest), rejection: failure.optional() }),
  /** The hosts of these clusters no longer delay the migration. */
  event('hosts-deleted', {
    /** Absent in version 1.0.0, where the event is about the cluster of the open move-out. */
    clusters: z.array(clusterKey).optional(),
    /** The hosts that the source still lists, such as offline ones. */
    remainingHosts: z.array(z.string()),
    /** They are deleted if they come back online before the takeover. */
    isProvisional: z.literal(true).optional(),
  }),
  /** The source lists a host of these clusters again, for example after a rollback that failed. */
  event('hosts-reappeared', { clusters: z.array(clusterKey) }),
  /** The list of clusters shows what the task has done. */
  event('operation-confirmed', {}),
  /** The backup strategies of its clusters were set where they arrived, as far as that OCP accepts them. */
  event('backups-recreated', {}),
  /** Rolled back or given up. `place`: where the lists have its cluster now. */
  event('operation-rolled-back', { location: place }),
  /** `task` when it was OCP's task that failed; `places`: where somebody has moved its clusters. */
  event('stalled', {
    reason: why,
    failure: failure.optional(),
    task: taskFailure.optional(),
    locations: places.optional(),
    /** Names of hosts that should have been deleted. */
    hosts: z.array(z.string()).optional(),
    /** The source's inventory could not be read, so these hosts may already be gone. */
    isInventoryUnreadable: z.literal(true).optional(),
  }),
  /** The part continues without a decision: the reason is gone, or somebody has mended it in a console. */
  event('stall-cleared', {}),
  /** What a person wants, with the places and the order of the clusters at that time. `skip`: the subtasks that OCP leaves out. */
  event('recovery-chosen', {
    action: way,
    locations: places,
    clusters: z.array(clusterKey),
    skip: z.array(z.number()).optional(),
    /** The OCP of the last call does not answer, and the person goes on without it. */
    isOcpAbandoned: z.literal(true).optional(),
  }),
  /** Stored before Moveout has OCP retry, skip or roll back a failed task, so that the call is sent only once. */
  event('task-recovery-sent', {}),
  event('ended', { outcome: end, reason: z.string().optional() }),
] as const;
export type PartEvent = Readonly<z.infer<(typeof partEvents)[number]>>;

const voteEvents = [
  event('requested', { spec: termsSchema }),
  event('approved', {}),
  event('reminded', {}),
  /** No other part begins. A part that is on its way continues. */
  event('closed', { outcome: z.enum(['rejected', 'canceled', 'expired']), reason: z.string().optional() }),
  /** `awaySince`: the last sign of life before a gap, if that is why Moveout pauses it, and if it is known. */
  event('paused', { downSince: time.optional() }),
  event('resumed', {}),
] as const;
export type VoteEvent = Readonly<z.infer<(typeof voteEvents)[number]>>;

/** `at` is ISO 8601 UTC; `actor` is a Slack user id, or `moveout` itself. */
const stamp = z.object({ at: time, actor: z.union([z.literal('moveout'), personId]) });
const ofPart = z.object({ migration: z.number().int().min(0) });

export const eventSchema = z.intersection(
  stamp,
  z.union([
    z.discriminatedUnion('type', voteEvents),
    z.intersection(ofPart, z.discriminatedUnion('type', partEvents)),
  ]),
);
type Stamp = Readonly<z.infer<typeof stamp>>;
export type EventBody = VoteEvent | (PartEvent & Readonly<z.infer<typeof ofPart>>);
export type StampedVote = VoteEvent & Stamp;
export type StampedPart = PartEvent & Readonly<z.infer<typeof ofPart>> & Stamp;
export type RequestEvent = StampedVote | StampedPart;

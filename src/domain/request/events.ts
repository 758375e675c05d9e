/** What happened to a request, as plain JSON. The list of events is the truth; everything else is folded from it. */
import { z } from 'zod';
import { failureSchema, taskFailureSchema } from '../migration/failure.ts';

export const REQUEST_ID_PATTERN = /^MO-[0-9A-Z]{6}$/;

const userIdSchema = z.string().regex(/^[UW][A-Z0-9]+$/);
const timestampSchema = z.iso.datetime();

const hostRefSchema = z.object({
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
export type HostRef = Readonly<z.infer<typeof hostRefSchema>>;

const clusterIdentityShape = { id: z.number(), name: z.string(), obClusterId: z.number() };

const clusterSpecSchema = z.object({
  ...clusterIdentityShape,
  type: z.string(),
  status: z.string(),
  obVersion: z.string().optional(),
  hostsToDelete: z.array(hostRefSchema),
  retainedHosts: z.array(hostRefSchema),
  warnings: z.array(z.string()),
  /** Some of its hosts are new to the OCP that takes it over, which then compares their clocks. */
  addsHosts: z.literal(true).optional(),
  /** The OBProxy clusters that link to it; absent when OCP did not say. */
  proxyClusters: z.array(z.string()).readonly().optional(),
});
export type ClusterSpec = Readonly<z.infer<typeof clusterSpecSchema>>;

const startPolicySchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('on-approval') }),
  z.object({ kind: z.literal('off-peak') }),
  z.object({ kind: z.literal('at'), at: timestampSchema }),
]);
export type StartPolicy = Readonly<z.infer<typeof startPolicySchema>>;

const excludedClusterSchema = z.object({ ...clusterIdentityShape, reason: z.string() });
export type ExcludedCluster = Readonly<z.infer<typeof excludedClusterSchema>>;

/** In minutes after midnight of a weekday; 0 is Sunday. `to` may lie in the next day. */
const dayWindowSchema = z.object({ weekday: z.number(), from: z.number(), to: z.number() });
export type DayWindow = Readonly<z.infer<typeof dayWindowSchema>>;

const requestSpecSchema = z.object({
  requester: userIdSchema,
  reason: z.string(),
  approvers: z.array(z.string().regex(/^[UWS][A-Z0-9]+$/)),
  requiredApprovals: z.number().int().min(1),
  start: startPolicySchema,
  /** The off-peak hours that people have approved, even if the settings change. */
  hours: z.object({ timezone: z.string(), offPeak: z.array(dayWindowSchema).readonly() }).optional(),
  source: z.string(),
  /** The OCP that takes them over; absent when the requester does that. */
  target: z.string().optional(),
  /** The clusters whose applications use an OBProxy, by `name:obClusterId`. */
  proxied: z.array(z.string()).optional(),
  /** In the order in which they go. A part is a cluster, or a primary behind its standbys. */
  migrations: z.array(z.array(clusterSpecSchema).min(1)).min(1),
  excluded: z.array(excludedClusterSchema),
  exportedInConsole: z.literal(true).optional(),
  keepClusterInfo: z.literal(true).optional(),
  /** After the first cluster the others wait until somebody presses Continue. */
  pauseAfterFirst: z.literal(true).optional(),
});
/** What the requester asks for and people approve. Moveout never does more than this. */
export type RequestSpec = Readonly<z.infer<typeof requestSpecSchema>>;

/** The OCP that the clusters leave, or the one that takes them over. */
const ocpRoleSchema = z.enum(['source', 'target']);
export type OcpRole = z.infer<typeof ocpRoleSchema>;
/** `elsewhere`: in an OCP of ours that is no part of the request. */
const locationSchema = z.enum(['source', 'target', 'both', 'other', 'none', 'unknown']);
export type ClusterLocation = z.infer<typeof locationSchema>;
const clusterKeySchema = z.string();
const locationsSchema = z.record(clusterKeySchema, locationSchema);
/** Where each cluster is, by `name:obClusterId`. */
export type ClusterLocations = Readonly<Record<string, ClusterLocation>>;

const operationSchema = z.object({
  kind: z.enum(['move-out', 'takeover']),
  cluster: clusterKeySchema,
  ocp: ocpRoleSchema,
});
export type Operation = Readonly<z.infer<typeof operationSchema>>;

const deletionRequestSchema = z.object({
  cluster: clusterKeySchema,
  name: z.string(),
  isOffline: z.literal(true).optional(),
});
/** A host whose deletion the source was asked for, and whether it was offline at that time. */
export type DeletionRequest = Readonly<z.infer<typeof deletionRequestSchema>>;

const retentionReasonSchema = z.discriminatedUnion('code', [
  z.object({ code: z.literal('in-use') }),
  /** Only without a target. */
  z.object({ code: z.literal('unknown'), unreadableOcps: z.array(z.string()) }),
]);

const stallReasonSchema = z.enum([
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
export type StallReason = z.infer<typeof stallReasonSchema>;

const recoveryActionSchema = z.enum(['retry', 'roll-back', 'roll-forward']);
/** Retry, Back to the old OCP, On to where it was approved to go. */
export type RecoveryAction = z.infer<typeof recoveryActionSchema>;

const outcomeSchema = z.enum(['migrated', 'moved-out', 'rolled-back', 'not-migrated', 'handed-off']);
/** `by hand`: people finish it in the consoles, and nobody watches it. */
export type MigrationOutcome = z.infer<typeof outcomeSchema>;

const defineEvent = <Type extends string, Shape extends z.ZodRawShape>(type: Type, shape: Shape) =>
  z.object({ type: z.literal(type), ...shape });

const migrationEventSchemas = [
  /** The part has a new start time, which the thread names. */
  defineEvent('scheduled', { until: timestampSchema }),
  /** The rules hold, and its time has come. `clusters`: in today's order. Only version 1.0.0 wrote `keptHosts`. */
  defineEvent('started', {
    clusters: z.array(clusterKeySchema),
    remainingHosts: z.array(z.string()).optional(),
  }),
  /** These hosts were approved for deletion, but stay in the source. */
  defineEvent('hosts-retained', { hosts: z.array(z.string()), reason: retentionReasonSchema }),
  /** `file`: its name in the direct messages of the requester. */
  defineEvent('credentials-delivered', { cluster: clusterKeySchema, file: z.string() }),
  /** Stored before a call that moves a cluster. If the outcome is missing, Moveout looks for it and does not repeat the call. */
  defineEvent('operation-intended', {
    intent: operationSchema,
    /** The cluster's newest task before the call, or 0: only a newer one can belong to the call. */
    lastTaskId: z.number(),
    /** Id of the leaving cluster in its OCP. */
    clusterId: z.number().optional(),
    status: z.string().optional(),
    /** The SSH credential for hosts that are new to the OCP that takes the cluster over. */
    credentialId: z.number().optional(),
    /** The hosts that the move-out itself deletes. */
    hostsToDelete: z.array(deletionRequestSchema).optional(),
    /** The source has no hosts other than those to be deleted with this cluster, or by other open requests. */
    hasOnlyTheseHosts: z.literal(true).optional(),
  }),
  /** OCP has accepted the call. `clusterId`: of the cluster in that OCP. */
  defineEvent('operation-accepted', { taskId: z.number(), clusterId: z.number().optional() }),
  /** OCP did nothing, and can be asked again later. `wish`, `skip`: what people want done with a task that has failed. */
  defineEvent('operation-deferred', {
    pendingAction: z.enum(['retry', 'roll-back']).optional(),
    skip: z.array(z.number()).optional(),
  }),
  defineEvent('operation-rejected', { failure: failureSchema }),
  defineEvent('operation-succeeded', {}),
  /** The source was asked to delete these hosts with a separate call. */
  defineEvent('host-deletion-requested', {
    hosts: z.array(deletionRequestSchema),
    rejection: failureSchema.optional(),
  }),
  /** The hosts of these clusters no longer delay the migration. */
  defineEvent('hosts-deleted', {
    /** Absent in version 1.0.0, where the event is about the cluster of the open move-out. */
    clusters: z.array(clusterKeySchema).optional(),
    /** The hosts that the source still lists, such as offline ones. */
    remainingHosts: z.array(z.string()),
    /** They are deleted if they come back online before the takeover. */
    isProvisional: z.literal(true).optional(),
  }),
  /** The source lists a host of these clusters again, for example after a rollback that failed. */
  defineEvent('hosts-reappeared', { clusters: z.array(clusterKeySchema) }),
  /** The list of clusters shows what the task has done. */
  defineEvent('operation-confirmed', {}),
  /** The backup strategies of its clusters were set where they arrived, as far as that OCP accepts them. */
  defineEvent('backups-recreated', {}),
  /** Rolled back or given up. `place`: where the lists have its cluster now. */
  defineEvent('operation-rolled-back', { location: locationSchema }),
  /** `task` when it was OCP's task that failed; `places`: where somebody has moved its clusters. */
  defineEvent('stalled', {
    reason: stallReasonSchema,
    failure: failureSchema.optional(),
    task: taskFailureSchema.optional(),
    locations: locationsSchema.optional(),
    /** Names of hosts that should have been deleted. */
    hosts: z.array(z.string()).optional(),
    /** The source's inventory could not be read, so these hosts may already be gone. */
    isInventoryUnreadable: z.literal(true).optional(),
  }),
  /** The part continues without a decision: the reason is gone, or somebody has mended it in a console. */
  defineEvent('stall-cleared', {}),
  /** What a person wants, with the places and the order of the clusters at that time. `skip`: the subtasks that OCP leaves out. */
  defineEvent('recovery-chosen', {
    action: recoveryActionSchema,
    locations: locationsSchema,
    clusters: z.array(clusterKeySchema),
    skip: z.array(z.number()).optional(),
    /** The OCP of the last call does not answer, and the person goes on without it. */
    isOcpAbandoned: z.literal(true).optional(),
  }),
  /** Stored before Moveout has OCP retry, skip or roll back a failed task, so that the call is sent only once. */
  defineEvent('task-recovery-sent', {}),
  defineEvent('ended', { outcome: outcomeSchema, reason: z.string().optional() }),
] as const;
export type MigrationEvent = Readonly<z.infer<(typeof migrationEventSchemas)[number]>>;

const lifecycleEventSchemas = [
  defineEvent('requested', { spec: requestSpecSchema }),
  defineEvent('approved', {}),
  defineEvent('reminded', {}),
  /** No other part begins. A part that is on its way continues. */
  defineEvent('closed', {
    outcome: z.enum(['rejected', 'canceled', 'expired']),
    reason: z.string().optional(),
  }),
  /** `awaySince`: the last sign of life before a gap, if that is why Moveout pauses it, and if it is known. */
  defineEvent('paused', { downSince: timestampSchema.optional() }),
  defineEvent('resumed', {}),
] as const;
export type LifecycleEvent = Readonly<z.infer<(typeof lifecycleEventSchemas)[number]>>;

/** `at` is ISO 8601 UTC; `actor` is a Slack user id, or `moveout` itself. */
const eventMetadataSchema = z.object({
  at: timestampSchema,
  actor: z.union([z.literal('moveout'), userIdSchema]),
});
const migrationIndexSchema = z.object({ migration: z.number().int().min(0) });

export const eventSchema = z.intersection(
  eventMetadataSchema,
  z.union([
    z.discriminatedUnion('type', lifecycleEventSchemas),
    z.intersection(migrationIndexSchema, z.discriminatedUnion('type', migrationEventSchemas)),
  ]),
);
type EventMetadata = Readonly<z.infer<typeof eventMetadataSchema>>;
export type EventBody = LifecycleEvent | (MigrationEvent & Readonly<z.infer<typeof migrationIndexSchema>>);
export type StoredLifecycleEvent = LifecycleEvent & EventMetadata;
export type StoredMigrationEvent = MigrationEvent &
  Readonly<z.infer<typeof migrationIndexSchema>> &
  EventMetadata;
export type RequestEvent = StoredLifecycleEvent | StoredMigrationEvent;

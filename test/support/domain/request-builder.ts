/**
 * Gets a request into a state without running the engine, by telling its history step by step.
 *
 * ```ts
 * const { status } = buildRequest().approve().atMinute(5).moveOut().stall({ reason: 'unreachable' });
 * ```
 *
 * By default, Ada has asked at minute 0 (10:00 UTC) to migrate `payments` from OCP hz to OCP sh, and Grace makes every
 * decision. The clock stands still until the test moves it.
 */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ClusterCheck } from '../../../src/domain/cluster/cluster-check.ts';
import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type {
  ClusterLocation,
  ClusterLocations,
  EventBody,
  LifecycleEvent,
  MigrationEvent,
  MigrationOutcome,
  Operation,
  RecoveryAction,
  RequestEvent,
  RequestSpec,
} from '../../../src/domain/events/events.ts';
import type { FollowUpKind } from '../../../src/domain/events/follow-up-ref.ts';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import { listFollowUps } from '../../../src/domain/follow-up/open-follow-ups.ts';
import type { Migration } from '../../../src/domain/migration/migration.ts';
import { getMigration, type MigrationRequest } from '../../../src/domain/request/request.ts';
import { applyEvent, foldRequest } from '../../../src/domain/request/request-fold.ts';
import { HOUR_MS } from '../../../src/domain/schedule/calendar.ts';
import type { LastSeen, RequestLastSeen, StatusContext } from '../../../src/domain/status/last-seen.ts';
import { deriveRequestStatus } from '../../../src/domain/status/request-status.ts';
import type { RequestStatus } from '../../../src/domain/status/status.ts';
import { atMinute, buildEvent, EXAMPLE_SPEC, GRACE, REQUEST_ID, UNRESTRICTED_SCHEDULE } from './requests.ts';

/** There are no off-peak hours and no freeze, and an approval is due within a day. */
export const DEFAULT_STATUS_SETTINGS = { ...UNRESTRICTED_SCHEDULE, approvalTtlMs: 24 * HOUR_MS };

/** The fields of one type of migration event. */
export type EventFields<Type extends MigrationEvent['type']> = Omit<
  Extract<MigrationEvent, { type: Type }>,
  'type'
>;

interface BuilderOptions {
  readonly id?: string;
  /** When the request is made. Defaults to minute 0. */
  readonly requestedAt?: Date;
  /** How far the clock advances after each event. Defaults to not at all. */
  readonly eventIntervalMs?: number;
}

/** Starts the history of a request that awaits approval. `spec` says how it differs from {@link EXAMPLE_SPEC}. */
export function buildRequest(spec: Partial<RequestSpec> = {}, options?: BuilderOptions): RequestBuilder {
  return new RequestBuilder({ ...EXAMPLE_SPEC, ...spec }, options);
}

/**
 * Each step appends the events that Moveout would store, and returns the same builder. The steps of a migration apply
 * to the current one, which is the first until {@link nextMigration} is called.
 */
export class RequestBuilder {
  readonly id: string;
  readonly spec: RequestSpec;
  readonly events: RequestEvent[] = [];
  /** What the engine has seen in the OCPs, but keeps only in memory. */
  observations: RequestLastSeen = {};
  readonly #eventIntervalMs: number;
  #timeMs: number;
  #index = 0;
  #folded: MigrationRequest | undefined;

  constructor(spec: RequestSpec, options: BuilderOptions = {}) {
    const { id = REQUEST_ID, requestedAt = atMinute(0), eventIntervalMs = 0 } = options;
    this.id = id;
    this.spec = spec;
    this.#timeMs = requestedAt.getTime();
    this.#eventIntervalMs = eventIntervalMs;
    this.recordLifecycle({ type: 'requested', spec }, spec.requester);
  }

  // The results.

  get request(): MigrationRequest {
    this.#folded ??= foldRequest(this.id, this.events);
    this.#folded = this.events.slice(this.#folded.seq).reduce(applyEvent, this.#folded);
    return this.#folded;
  }

  get migration(): Migration {
    return getMigration(this.request, this.#index);
  }

  /** The status at the builder's current time, without off-peak hours or a freeze. An approval is due within a day. */
  get status(): RequestStatus {
    return this.deriveStatus({});
  }

  /** Like {@link status}, with other settings or at another time. */
  deriveStatus(context: Partial<StatusContext>): RequestStatus {
    const defaults = { ...DEFAULT_STATUS_SETTINGS, now: new Date(this.now) };
    return deriveRequestStatus(this.request, this.observations, { ...defaults, ...context });
  }

  // The clock.

  /** The time that the next event gets, in ISO 8601. */
  get now(): string {
    return new Date(this.#timeMs).toISOString();
  }

  /** Sets the clock, so that the following steps happen at this minute. */
  atMinute(minute: number): this {
    this.#timeMs = atMinute(minute).getTime();
    return this;
  }

  waitMinutes(minutes: number): this {
    this.#timeMs += minutes * 60_000;
    return this;
  }

  // The current migration.

  nextMigration(): this {
    this.#index += 1;
    return this;
  }

  previousMigration(): this {
    this.#index -= 1;
    return this;
  }

  /** Its clusters, a standby before its primary. */
  get clusters(): readonly ClusterSpec[] {
    return this.spec.migrations[this.#index] ?? [];
  }

  get clusterKeys(): string[] {
    return this.clusters.map(getClusterKey);
  }

  /** The names of the hosts that are deleted with its clusters. */
  get hostNames(): string[] {
    return this.clusters.flatMap(({ hostsToDelete }) => hostsToDelete.map(({ name }) => name));
  }

  /** Returns locations in which all of its clusters are in one place. */
  locateAll(location: ClusterLocation): ClusterLocations {
    return Object.fromEntries(this.clusterKeys.map((key) => [key, location]));
  }

  // What users decide.

  approve(user = GRACE): this {
    return this.recordLifecycle({ type: 'approved' }, user);
  }

  pause(): this {
    return this.recordLifecycle({ type: 'paused' }, GRACE);
  }

  /** Moveout pauses the request by itself, because it was down for a long time or its data was restored. */
  pauseAfterDowntime(downSince?: string): this {
    return this.recordLifecycle({ type: 'paused', ...(downSince && { downSince }) });
  }

  resume(): this {
    return this.recordLifecycle({ type: 'resumed' }, GRACE);
  }

  /** Cancels the migrations that have not started. */
  cancel(user = GRACE): this {
    return this.recordLifecycle({ type: 'terminated', outcome: 'canceled' }, user);
  }

  /** Clicks a recovery button of the stalled migration, whose clusters are where Moveout last recorded them. */
  chooseRecovery(action: RecoveryAction, details: Partial<EventFields<'recovery-chosen'>> = {}): this {
    const locations = this.migration.knownLocations;
    return this.record({
      type: 'recovery-chosen',
      action,
      locations,
      clusters: this.clusterKeys,
      ...details,
    });
  }

  /** Closes the open follow-ups: all of them, or those of one kind. */
  closeFollowUps({ kind, reason = '' }: { kind?: FollowUpKind; reason?: string } = {}): this {
    const followUps = listFollowUps(this.request).filter(
      (followUp) => kind === undefined || followUp.kind === kind,
    );
    return this.recordLifecycle({ type: 'follow-ups-closed', followUps, reason }, GRACE);
  }

  // What Moveout does, in single steps.

  /** Passes the preflight checks, and delivers a credential file for each cluster, such as `payments-1001.zip`. */
  start(): this {
    this.record({ type: 'started', clusters: this.clusterKeys });
    for (const cluster of this.clusterKeys) {
      this.record({ type: 'credentials-delivered', cluster, file: `${cluster.replace(':', '-')}.zip` });
    }
    return this;
  }

  /**
   * Sends an operation, which has no response yet. By default, that is the move-out of the first cluster from the
   * source, or the takeover of the last one by the target. Its database is RUNNING.
   */
  send(kind: Operation['kind'], { status = 'RUNNING', ...operation }: OperationDetails = {}): this {
    const cluster = (kind === 'move-out' ? this.clusterKeys[0] : this.clusterKeys.at(-1)) ?? '';
    const role = kind === 'move-out' ? 'source' : 'target';
    const intent: Operation = { kind, cluster, role, ...operation };
    return this.record({ type: 'operation-intended', operation: intent, lastTaskId: 0, status });
  }

  /** Sends an operation, for which OCP starts a task. Without `taskId`, each task has another ID. */
  startTask(
    kind: Operation['kind'],
    { taskId, ...details }: OperationDetails & { taskId?: number } = {},
  ): this {
    this.send(kind, details);
    return this.record({ type: 'operation-accepted', taskId: taskId ?? 4_000 + this.events.length });
  }

  /** The running task succeeds, and OCP's cluster list confirms that. */
  completeTask(): this {
    return this.record({ type: 'operation-succeeded' }, { type: 'operation-confirmed' });
  }

  /** OCP rejects the operation that was sent, or its precheck. The migration stalls. */
  rejectOperation(failure: Failure = {}): this {
    return this.record({ type: 'operation-rejected', failure });
  }

  stall(details: EventFields<'stalled'>): this {
    return this.record({ type: 'stalled', ...details });
  }

  end(outcome: MigrationOutcome, reason?: Failure): this {
    return this.record({ type: 'ended', outcome, ...(reason && { reason }) });
  }

  /** Stores a follow-up check, which takes no time. By default, it finds the current clusters in OCP sh. */
  check(finding: Partial<ClusterCheck> = {}, keys: readonly string[] = this.clusterKeys): this {
    const check = { ocps: ['sh'], hasLeft: true, backups: {}, ...finding };
    for (const cluster of keys) {
      this.events.push(buildEvent({ type: 'cluster-checked', cluster, check }, 'moveout', this.now));
    }
    return this;
  }

  /** Checks every cluster that was checked before. */
  recheck(finding?: Partial<ClusterCheck>): this {
    return this.check(finding, Object.keys(this.request.checks));
  }

  // What Moveout does, in whole stages.

  /** Starts the migration, and moves its clusters out. They are then unmanaged. */
  moveOut({ deletesHosts = true } = {}): this {
    this.start();
    for (const cluster of this.clusterKeys) {
      this.startTask('move-out', { cluster }).completeTask();
      if (deletesHosts) this.record({ type: 'hosts-deleted', clusters: [cluster], remainingHosts: [] });
    }
    return this;
  }

  /** Has an OCP take the clusters over, and recreates their backup strategies. The migration has not ended yet. */
  takeOver(role: Operation['role'] = 'target'): this {
    for (const cluster of this.clusterKeys.toReversed()) {
      this.startTask('takeover', { cluster, role }).completeTask();
    }
    return this.record({ type: 'backups-recreated' });
  }

  /**
   * Runs the current migration from start to end. The final check finds the clusters in OCP sh, or without a target in
   * no OCP. Their follow-ups, such as the credential import, are open.
   */
  migrate(): this {
    this.moveOut();
    if (this.spec.target === undefined) return this.check({ ocps: [] }).end('moved-out');
    return this.takeOver().check().end('migrated');
  }

  /** Runs the current migration and all that follow it. */
  migrateRest(): this {
    while (this.clusters.length > 0) this.migrate().nextMigration();
    return this;
  }

  // What Moveout sees.

  /** Sets the latest observation of the current migration. */
  observe(observation: LastSeen): this {
    const migrations = this.spec.migrations.map((_, index) =>
      index === this.#index ? observation : (this.observations.migrations?.[index] ?? {}),
    );
    return this.observeRequest({ migrations });
  }

  observeRequest(observations: RequestLastSeen): this {
    this.observations = { ...this.observations, ...observations };
    return this;
  }

  // Any other event.

  /** Appends events of the current migration. A recovery choice or a hand-off is Grace's, and any other Moveout's. */
  record(...events: readonly MigrationEvent[]): this {
    for (const event of events) {
      const isHandOff = event.type === 'ended' && event.outcome === 'handed-off';
      const actor = isHandOff || event.type === 'recovery-chosen' ? GRACE : 'moveout';
      this.#append({ ...event, migrationIndex: this.#index }, actor);
    }
    return this;
  }

  /** Appends an event of the request as a whole. */
  recordLifecycle(event: LifecycleEvent, actor = 'moveout'): this {
    this.#append(event, actor);
    return this;
  }

  #append(body: EventBody, actor: string): void {
    this.events.push(buildEvent(body, actor, this.now));
    this.#timeMs += this.#eventIntervalMs;
  }
}

interface OperationDetails extends Partial<Omit<Operation, 'kind'>> {
  /** The state of the database at that time. */
  readonly status?: string;
}

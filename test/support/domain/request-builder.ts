/** Writes the event log and the observations of a gallery request, step by step. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ClusterCheck } from '../../../src/domain/cluster/cluster-check.ts';
import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type {
  ClusterLocation,
  EventBody,
  LifecycleEvent,
  MigrationEvent,
  Operation,
  RecoveryAction,
  RequestEvent,
  RequestSpec,
} from '../../../src/domain/events/events.ts';
import type { FollowUpKind } from '../../../src/domain/events/follow-up-ref.ts';
import { listFollowUps } from '../../../src/domain/follow-up/open-follow-ups.ts';
import { applyEvent, foldRequest, type MigrationRequest } from '../../../src/domain/request/request.ts';
import type { MigrationObservation, RequestObservations } from '../../../src/domain/status/observations.ts';
import { ADA, buildEvent, GRACE } from './requests.ts';

const REQUEST_ID = 'MO-3QF0T1';
const START_TIME_MS = Date.parse('2026-11-02T21:00:00Z');
const STEP_MS = 40_000;

/** Builds one request. The methods that concern a migration apply to the current one. */
export class Story {
  readonly spec: RequestSpec;
  readonly events: RequestEvent[] = [];
  observations: RequestObservations = {};
  #folded: MigrationRequest | undefined;
  #finding: Partial<ClusterCheck> = {};
  #index = 0;
  #timeMs = START_TIME_MS;
  readonly #leadCount: number;

  /** @param leadCount How many migrations succeed before the one that the story is about. */
  constructor(spec: RequestSpec, leadCount: number) {
    this.spec = spec;
    this.#leadCount = leadCount;
    this.add({ type: 'requested', spec }, ADA);
  }

  get now(): string {
    return new Date(this.#timeMs).toISOString();
  }

  get request(): MigrationRequest {
    this.#folded ??= foldRequest(REQUEST_ID, this.events);
    this.#folded = this.events.slice(this.#folded.seq).reduce(applyEvent, this.#folded);
    return this.#folded;
  }

  /** The clusters of the current migration, the standby first. */
  get clusters(): readonly ClusterSpec[] {
    return this.spec.migrations[this.#index] ?? [];
  }

  get keys(): string[] {
    return this.clusters.map(getClusterKey);
  }

  get hosts(): string[] {
    return this.clusters.flatMap(({ hostsToDelete }) => hostsToDelete.map(({ name }) => name));
  }

  wait(minutes: number): this {
    this.#timeMs += minutes * 60_000;
    return this;
  }

  add(event: LifecycleEvent, actor = GRACE): this {
    return this.#append(event, actor);
  }

  record(event: MigrationEvent, actor = 'moveout'): this {
    return this.#append({ ...event, migration: this.#index }, actor);
  }

  #append(body: EventBody, actor: string): this {
    this.events.push(buildEvent(body, actor, this.now));
    this.#timeMs += STEP_MS;
    return this;
  }

  /** Makes the next migration the current one, or the one at this offset. */
  next(offset = 1): this {
    this.#index += offset;
    return this;
  }

  approve(): this {
    return this.add({ type: 'approved' });
  }

  /** Approves the request, and completes the migrations before the one that the story is about. */
  begin(): this {
    this.approve();
    while (this.#index < this.#leadCount) this.migrate().next();
    return this;
  }

  start(): this {
    this.record({ type: 'started', clusters: this.keys });
    for (const cluster of this.keys)
      this.record({ type: 'credentials-delivered', cluster, file: `${cluster.replace(':', '-')}.zip` });
    return this;
  }

  /** Sends an operation, by default for the cluster whose turn is first. */
  send(kind: Operation['kind'], options: Partial<Operation> = {}): this {
    const cluster = (kind === 'move-out' ? this.keys[0] : this.keys.at(-1)) ?? '';
    const intent = { kind, cluster, ocp: kind === 'move-out' ? 'source' : 'target', ...options } as const;
    return this.record({ type: 'operation-intended', intent, lastTaskId: 0, status: 'RUNNING' });
  }

  /** Sends an operation, which OCP accepts. */
  run(kind: Operation['kind'], options: Partial<Operation> = {}): this {
    return this.send(kind, options).record({
      type: 'operation-accepted',
      taskId: 4_000 + this.events.length,
    });
  }

  /** Completes the open operation. */
  confirm(): this {
    return this.record({ type: 'operation-succeeded' }).record({ type: 'operation-confirmed' });
  }

  /** Starts the migration and moves its clusters out. */
  moveOut({ deletesHosts = true } = {}): this {
    this.start();
    for (const cluster of this.keys) {
      this.run('move-out', { cluster }).confirm();
      if (deletesHosts) this.record({ type: 'hosts-deleted', clusters: [cluster], remainingHosts: [] });
    }
    return this;
  }

  takeOver(ocp: Operation['ocp'] = 'target'): this {
    for (const cluster of this.keys.toReversed()) this.run('takeover', { cluster, ocp }).confirm();
    return this.record({ type: 'backups-recreated' });
  }

  /** Runs the current migration from start to end. */
  migrate(): this {
    this.moveOut();
    if (this.spec.target === undefined)
      return this.check({ ocps: [] }).record({ type: 'ended', outcome: 'moved-out' });
    return this.takeOver().check().record({ type: 'ended', outcome: 'migrated' });
  }

  /** Runs the current migration and all that follow it. */
  migrateRest(): this {
    while (this.clusters.length > 0) this.migrate().next();
    return this;
  }

  stall(stall: Omit<Extract<MigrationEvent, { type: 'stalled' }>, 'type'>): this {
    return this.record({ type: 'stalled', ...stall });
  }

  /** Records Grace's decision about the stalled migration. */
  choose(action: RecoveryAction): this {
    const locations = this.request.migrations[this.#index]?.knownLocations ?? {};
    return this.record({ type: 'recovery-chosen', action, locations, clusters: this.keys }, GRACE);
  }

  /** Returns one location for all clusters of the current migration. */
  locate(location: ClusterLocation): Record<string, ClusterLocation> {
    return Object.fromEntries(this.keys.map((key) => [key, location]));
  }

  observe(observation: MigrationObservation): this {
    const migrations = this.spec.migrations.map((_, index) => (index === this.#index ? observation : {}));
    return this.observeRequest({ migrations });
  }

  observeRequest(observations: RequestObservations): this {
    this.observations = { ...this.observations, ...observations };
    return this;
  }

  /** Makes all later checks find this. */
  willFind(finding: Partial<ClusterCheck>): this {
    this.#finding = finding;
    return this;
  }

  /** Stores a check, which takes no time. By default, it finds the current clusters in the target. */
  check(finding: Partial<ClusterCheck> = {}, keys: readonly string[] = this.keys): this {
    const check = { ocps: ['sh'], hasLeft: true, backups: {}, ...finding, ...this.#finding };
    for (const cluster of keys)
      this.events.push(buildEvent({ type: 'cluster-checked', cluster, check }, 'moveout', this.now));
    return this;
  }

  /** Checks every cluster that was checked before. */
  recheck(finding?: Partial<ClusterCheck>): this {
    return this.check(finding, Object.keys(this.request.checks));
  }

  /** Has Grace close the open follow-ups: all of them, or those of one kind. */
  closeFollowUps(reason = '', kind?: FollowUpKind): this {
    const event = {
      type: 'follow-ups-closed',
      action: 'close-follow-ups',
      followUps: listFollowUps(this.request).filter(
        (followUp) => kind === undefined || followUp.kind === kind,
      ),
      reason,
    } as const;
    return this.add(event);
  }
}

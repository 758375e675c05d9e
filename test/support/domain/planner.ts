/** Runs the planner on a described situation, in which `payments` moves from `hz` to `sh`, and `bj` is a third OCP. */

import { expect, it } from 'vitest';
import type { BackupReport, BackupStrategy } from '../../../src/domain/backup/backup-strategy.ts';
import type { Cluster, Host } from '../../../src/domain/cluster/cluster.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import type { MigrationEvent, RequestSpec, StallReason } from '../../../src/domain/events/events.ts';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import type { PrecheckStage } from '../../../src/domain/observation/precheck.ts';
import type { Query, QueryKind, QueryResult, ReadResult } from '../../../src/domain/observation/snapshot.ts';
import { getQueryKey } from '../../../src/domain/observation/snapshot.ts';
import type { Plan, PlannerContext } from '../../../src/domain/planner/plan.ts';
import { planMigration } from '../../../src/domain/planner/planner.ts';
import { DEFAULT_TIMEOUTS } from '../../../src/domain/planner/timeouts.ts';
import { findLane, type Lane } from '../../../src/domain/planner/turns.ts';
import type { Receipt } from '../../../src/domain/planner/write.ts';
import { getMigration, type MigrationRequest } from '../../../src/domain/request/request.ts';
import { buildExampleHost, ORDERS_CLUSTER } from './clusters.ts';
import {
  atMinute,
  buildClusterSpec,
  foldEventBodies,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  MOVE_OUT_OPERATION,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TAKEOVER_OPERATION,
  UNRESTRICTED_SCHEDULE,
} from './requests.ts';

/** What an OCP reports. Unless it `isEmpty`, it also has an unrelated cluster. */
export interface OcpState {
  readonly clusters?: readonly Cluster[];
  /** The hosts besides those of its clusters. */
  readonly hosts?: readonly Host[];
  readonly isEmpty?: true;
  readonly tasks?: readonly Task[];
  readonly backups?: Partial<BackupReport>;
  readonly overrides?: { readonly [Kind in QueryKind]?: QueryResult<Kind> };
  /** Why the precheck of `payments` fails. */
  readonly objections?: Partial<Record<PrecheckStage['kind'], Failure>>;
  readonly failing?: readonly QueryKind[];
}

export interface PlannerCase extends Partial<Pick<PlannerContext, 'isRefreshed' | 'ocps'>> {
  readonly spec?: Partial<RequestSpec>;
  /** The events since the approval, or since the previous situation. */
  readonly events?: readonly MigrationEvent[];
  readonly isPaused?: true;
  readonly hz?: OcpState;
  readonly sh?: OcpState;
  readonly bj?: OcpState;
  readonly savedStrategies?: Record<string, readonly BackupStrategy[]>;
  readonly otherRequests?: readonly MigrationRequest[];
  readonly lane?: Lane;
  /** Whether Moveout has just started, long after the last event. */
  readonly isRestarted?: true;
  /** When the reads begin, and how long they take. */
  readonly atSecond?: number;
  readonly readSeconds?: number;
  /** What became of the write that was planned in the previous situation. */
  readonly response?:
    | ({ outcome: 'accepted' } & Receipt)
    | { outcome: 'rejected' | 'not-sent' | 'unknown'; failure: Failure; retryAfterMs?: number };
}

/** A situation, or one followed by its changes. The planner runs after each, and its events and memory carry over. */
export type Given = PlannerCase | PlannerCase[];

/** Returns the last plan, and what it was made from. */
export function runPlanner(given: Given) {
  const [first = {}, ...changes] = [given].flat();
  return changes.reduce(
    ({ situation: { response: _, ...before }, plan, context }, change) => {
      const stored = listStoredEvents(plan, context);
      const events = [before.events, stored, change.events].flatMap((list) => list ?? []);
      return planSituation({ ...before, ...change, events }, plan);
    },
    planSituation(first, {}),
  );
}

/** Events are otherwise a minute apart, but the pause between a strategy's attempts needs their real times. */
function listStoredEvents({ commands = [] }: Plan, { wallClock }: PlannerContext): MigrationEvent[] {
  const at = wallClock.toISOString();
  return commands
    .flatMap((command) => (command.kind === 'store' ? command.events : []))
    .map((event) => (event.type === 'strategy-states-changed' ? { ...event, at } : event));
}

function planSituation(situation: PlannerCase, previous: Plan) {
  const reads = new Map<string, ReadResult<unknown>>();
  const queries: Query[] = [];
  let context = buildContext(situation, previous, reads);
  for (;;) {
    const plan = planMigration(context, situation.lane ?? findLane(context) ?? 'active');
    const [command] = plan.commands ?? [];
    context = { ...context, memory: plan.memory ?? {} };
    if (command?.kind !== 'observe') return { situation, plan, context, queries };
    queries.push(...command.queries);
    for (const query of command.queries) reads.set(getQueryKey(query), answer(situation, query));
  }
}

export function buildContext(
  situation: PlannerCase,
  previous: Plan,
  reads: Map<string, ReadResult<unknown>>,
): PlannerContext {
  const { events = [], spec, isPaused, response, atSecond = 0, readSeconds = 0 } = situation;
  const { isRefreshed, ocps = ['hz', 'sh', 'bj'] } = situation;
  const pause = isPaused ? [{ type: 'paused' } as const] : [];
  const request = foldEventBodies([{ type: 'approved' }, ...pause, ...inFirstMigration(...events)], spec);
  const sent = previous.commands?.find((command) => command.kind === 'send');
  if (response && !sent) throw new Error('There is no write to respond to.');
  const wallClock = atMinute(30 + atSecond / 60);
  return {
    ...UNRESTRICTED_SCHEDULE,
    request,
    index: 0,
    migration: getMigration(request, 0),
    memory: previous.memory ?? (situation.isRestarted ? {} : { migration: getMigration(request, 0) }),
    snapshot: { scope: {}, startedAt: wallClock.getTime(), reads },
    result: sent && response && { ...sent, ...response },
    isRefreshed,
    ocps,
    timeouts: DEFAULT_TIMEOUTS,
    now: wallClock.getTime() + readSeconds * 1_000,
    wallClock,
  };
}

export function answer(
  { hz, sh, bj, savedStrategies, otherRequests = [] }: PlannerCase,
  query: Query,
): ReadResult<unknown> {
  if (query.kind === 'saved-strategies') return { value: savedStrategies };
  if (query.kind === 'active-requests') return { value: [foldEventBodies([]), ...otherRequests] };
  const state = { hz, sh, bj }[query.ocp] ?? {};
  if (state.failing?.includes(query.kind)) return { failure: FAILURE };
  const objection =
    query.kind === 'precheck' &&
    query.clusterSpec.name === 'payments' &&
    state.objections?.[query.stage.kind];
  if (objection) return { value: { failure: objection } };
  const unrelated = state.isEmpty ? [] : [{ ...ORDERS_CLUSTER, id: 90 }];
  const clusters = [...unrelated, ...(state.clusters ?? [])].map((cluster) => ({
    ...cluster,
    ocp: query.ocp,
  }));
  const hasId = ({ id }: { id: number }) => 'id' in query && query.id === id;
  const strategies = query.ocp === 'hz' ? buildClusterSpec().backups.strategies : [];
  const backups = clusters.some(hasId) ? { strategies, unreadable: [], ...state.backups } : undefined;
  const values = {
    clusters,
    hosts: [...clusters.flatMap(({ hosts }) => hosts), ...(state.hosts ?? [])],
    cluster: clusters.find(hasId),
    tasks: state.tasks ?? [],
    task: state.tasks?.find(hasId),
    backups,
    proxies: [],
    'backup-support': { hasTenantStrategyApi: true, needsFirstBackups: false },
    'move-out-options': true,
    precheck: TAKEOVER_PARAMS,
    ...state.overrides,
  };
  return { value: values[query.kind] };
}

/** A title, a situation, and every event, write, other command or wait of the plan: its name, or some of its fields. */
type PlanRow = readonly [title: string, given: Given, ...expected: (string | object)[]];

/** Defines one test for each row. */
export function testPlans(rows: readonly PlanRow[]): void {
  it.for(rows)('%s', ([, given, ...expected]) => {
    const steps = listSteps(runPlanner(given).plan);
    const names = steps.map((step) => ('type' in step ? step.type : step.kind));
    expect(
      steps.map((step, index) => (typeof expected[index] === 'string' ? names[index] : step)),
    ).toMatchObject(expected);
  });
}

function listSteps({ commands, waitMs }: Plan) {
  if (commands === undefined) return waitMs === undefined ? [] : [{ kind: 'wait', waitMs }];
  return commands.flatMap<{ kind: string } | MigrationEvent>((command) => {
    if (command.kind === 'store') return command.events;
    return command.kind === 'send' ? command.write : command;
  });
}

export const POLLS = { waitMs: 0 };
export const RETRIES = { waitMs: 2_000 };
export const STAYS_STALLED = { waitMs: 15_000 };
export const REFRESHES = { kind: 'refresh', keepsPrechecks: true };
export const MOVES_OUT = ['save-backups', 'operation-intended', 'move-out'];
export const TAKES_OVER = ['operation-intended', 'takeover'];
export const stalls = (reason: StallReason, code: string) => ({
  type: 'stalled',
  reason,
  failure: { cause: { code } },
});

export const FAILURE = { detail: 'An example error' };
export const NOT_SENT = { response: { outcome: 'not-sent', failure: FAILURE } } as const;
export const UNANSWERED = { response: { outcome: 'unknown', failure: FAILURE } } as const;
export const rejected = (failure: Failure = FAILURE): PlannerCase => ({
  response: { outcome: 'rejected', failure },
});
export const accepted = (receipt?: Receipt): PlannerCase => ({
  response: { outcome: 'accepted', ...receipt },
});
export const stalled = (reason: StallReason, failure?: Failure): MigrationEvent => ({
  type: 'stalled',
  reason,
  ...(failure && { failure }),
});
export const TAKEOVER_PARAMS = {
  address: '10.0.1.1',
  port: 2881,
  rootSysPassword: 'root',
  proxyroPassword: 'proxyro',
  newHosts: { credentialId: 3, typeId: 1, sshPort: 22 },
};
export const IDLE_HOST: Host = {
  ...buildExampleHost(11),
  name: 'payments-a1',
  address: '10.0.1.1',
  services: [],
};
export const HOST: Host = { ...IDLE_HOST, services: [{ type: 'OB_CLUSTER', name: PAYMENTS }] };
export const OFFLINE_HOST: Host = { ...HOST, status: 'OFFLINE' };
export const SHARED_HOST: Host = { ...HOST, services: [{ type: 'OB_CLUSTER', name: 'other:7' }] };
export const CLUSTER: Cluster = {
  ...ORDERS_CLUSTER,
  name: 'payments',
  obClusterId: 1001,
  addresses: [HOST.address],
  hosts: [HOST],
};
const REPLICA_HOST = { ...buildExampleHost(12), services: [] };
export const REPLICA: Cluster = {
  ...CLUSTER,
  id: 2,
  name: 'replica',
  type: 'STANDBY',
  addresses: [],
  hosts: [REPLICA_HOST],
};
export const REPLICA_SPEC = buildClusterSpec({
  id: 2,
  name: 'replica',
  type: 'STANDBY',
  hostsToDelete: [REPLICA_HOST],
});

export const DOWN: OcpState = { failing: ['clusters', 'hosts', 'cluster', 'tasks', 'task', 'precheck'] };
export const EMPTY: OcpState = { isEmpty: true };
export const managing = (cluster?: Partial<Cluster>): OcpState => ({
  clusters: [{ ...CLUSTER, ...cluster }],
});
export const objecting = (stage: PrecheckStage['kind'], failure: Failure = FAILURE): OcpState => ({
  objections: { [stage]: failure },
});
export const buildTask = (id: number, state: Task['state'], task?: Partial<Task>): Task => ({
  id,
  state,
  name: '',
  status: '',
  isRollback: false,
  prohibitRollback: false,
  subtasks: [],
  ...task,
});
export const movingOut = (state: Task['state'], task?: Partial<Task>): OcpState => ({
  ...managing({ status: 'MOVINGOUT' }),
  tasks: [buildTask(8, state, task)],
});
export const takingOver = (state: Task['state'], task?: Partial<Task>): OcpState => ({
  ...managing({ id: 5, status: 'TAKINGOVER' }),
  tasks: [buildTask(9, state, task)],
});
export const approving = (cluster: Parameters<typeof buildClusterSpec>[0]) => ({
  migrations: [[buildClusterSpec(cluster)]],
});

/** Adds events to a situation. */
export function withEvents(
  situation: PlannerCase,
  ...events: readonly (MigrationEvent & { at?: string })[]
): PlannerCase {
  return { ...situation, events: [...(situation.events ?? []), ...events] };
}

export const APPROVED: PlannerCase = { hz: managing() };
export const STARTED = withEvents(APPROVED, { type: 'started', clusters: [PAYMENTS] });
export const PREPARED = withEvents(
  { ...STARTED, isRefreshed: true },
  { type: 'credentials-delivered', cluster: PAYMENTS, file: 'a.zip' },
);
export const MOVE_OUT_SENT = withEvents(PREPARED, {
  type: 'operation-intended',
  intent: MOVE_OUT_OPERATION,
  lastTaskId: 7,
  clusterId: 1,
});
export const MOVING_OUT = withEvents(
  { ...MOVE_OUT_SENT, hz: movingOut('running') },
  { type: 'operation-accepted', taskId: 8 },
);
export const MOVED_OUT = withEvents(
  { ...MOVING_OUT, hz: {}, isRefreshed: false },
  ...MOVE_OUT_EVENTS.slice(2),
);
export const HOSTS_DELETED = withEvents(MOVED_OUT, {
  type: 'hosts-deleted',
  clusters: [PAYMENTS],
  remainingHosts: [],
});
export const TAKEOVER_SENT = withEvents(HOSTS_DELETED, {
  type: 'operation-intended',
  intent: TAKEOVER_OPERATION,
  lastTaskId: 0,
});
export const TAKING_OVER = withEvents(
  { ...TAKEOVER_SENT, sh: takingOver('running') },
  { type: 'operation-accepted', taskId: 9, clusterId: 5 },
);
export const TAKEN_OVER = withEvents(
  { ...TAKING_OVER, sh: managing({ id: 5 }) },
  ...TAKEOVER_EVENTS.slice(2),
);

/** A primary and its standby. */
export const PAIR: PlannerCase = {
  spec: { migrations: [[REPLICA_SPEC, buildClusterSpec()]], exportedInConsole: true },
  hz: { clusters: [REPLICA, CLUSTER] },
};
export const STANDBY_MOVED_OUT = withEvents(
  { ...PAIR, hz: managing() },
  { type: 'started', clusters: ['replica:1001', PAYMENTS] },
  { type: 'operation-intended', intent: { ...MOVE_OUT_OPERATION, cluster: 'replica:1001' }, lastTaskId: 0 },
  ...MOVE_OUT_EVENTS.slice(1),
  { type: 'hosts-deleted', clusters: ['replica:1001'], remainingHosts: [] },
);

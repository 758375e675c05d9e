/** Runs the planner on a described situation, in which `payments` moves from `hz` to `sh`, and `bj` is a third OCP. */

import { expect, it } from 'vitest';
import type { MigrationEvent, RequestSpec, StallReason } from '../../../src/domain/events/events.ts';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import type { Query, ReadResult } from '../../../src/domain/observation/snapshot.ts';
import { getQueryKey } from '../../../src/domain/observation/snapshot.ts';
import type { Plan, PlannerContext } from '../../../src/domain/planner/plan.ts';
import { planMigration } from '../../../src/domain/planner/planner.ts';
import { DEFAULT_TIMEOUTS } from '../../../src/domain/planner/timeouts.ts';
import { findLane, type Lane } from '../../../src/domain/planner/turns.ts';
import type { Receipt } from '../../../src/domain/planner/write.ts';
import { getMigration } from '../../../src/domain/request/request.ts';
import { PAYMENTS_CLUSTER, REPLICA_CLUSTER, REPLICA_SPEC } from './clusters.ts';
import {
  answerQuery,
  EXAMPLE_FAILURE,
  managing,
  movingOut,
  type ReadableState,
  takingOver,
} from './ocp-states.ts';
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

export interface PlannerCase extends ReadableState, Partial<Pick<PlannerContext, 'isRefreshed' | 'ocps'>> {
  readonly spec?: Partial<RequestSpec>;
  /** The events since the approval, or since the previous situation. */
  readonly events?: readonly MigrationEvent[];
  readonly isPaused?: true;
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
    for (const query of command.queries) reads.set(getQueryKey(query), answerQuery(situation, query));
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

export const NOT_SENT = { response: { outcome: 'not-sent', failure: EXAMPLE_FAILURE } } as const;
export const UNANSWERED = { response: { outcome: 'unknown', failure: EXAMPLE_FAILURE } } as const;
export const writeRejected = (failure: Failure = EXAMPLE_FAILURE): PlannerCase => ({
  response: { outcome: 'rejected', failure },
});
export const writeAccepted = (receipt?: Receipt): PlannerCase => ({
  response: { outcome: 'accepted', ...receipt },
});
export const buildEarlierStall = (reason: StallReason, failure?: Failure): MigrationEvent => ({
  type: 'stalled',
  reason,
  ...(failure && { failure }),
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
export const AFTER_SENDING_MOVE_OUT = withEvents(PREPARED, {
  type: 'operation-intended',
  intent: MOVE_OUT_OPERATION,
  lastTaskId: 7,
  clusterId: 1,
});
export const DURING_MOVE_OUT = withEvents(
  { ...AFTER_SENDING_MOVE_OUT, hz: movingOut('running') },
  { type: 'operation-accepted', taskId: 8 },
);
export const MOVED_OUT = withEvents(
  { ...DURING_MOVE_OUT, hz: {}, isRefreshed: false },
  ...MOVE_OUT_EVENTS.slice(2),
);
export const HOSTS_DELETED = withEvents(MOVED_OUT, {
  type: 'hosts-deleted',
  clusters: [PAYMENTS],
  remainingHosts: [],
});
export const AFTER_SENDING_TAKEOVER = withEvents(HOSTS_DELETED, {
  type: 'operation-intended',
  intent: TAKEOVER_OPERATION,
  lastTaskId: 0,
});
export const DURING_TAKEOVER = withEvents(
  { ...AFTER_SENDING_TAKEOVER, sh: takingOver('running') },
  { type: 'operation-accepted', taskId: 9, clusterId: 5 },
);
export const TAKEN_OVER = withEvents(
  { ...DURING_TAKEOVER, sh: managing({ id: 5 }) },
  ...TAKEOVER_EVENTS.slice(2),
);

/** A primary and its standby. */
export const APPROVED_PAIR: PlannerCase = {
  spec: { migrations: [[REPLICA_SPEC, buildClusterSpec()]], exportedInConsole: true },
  hz: { clusters: [REPLICA_CLUSTER, PAYMENTS_CLUSTER] },
};
export const STANDBY_MOVED_OUT = withEvents(
  { ...APPROVED_PAIR, hz: managing() },
  { type: 'started', clusters: ['replica:1001', PAYMENTS] },
  { type: 'operation-intended', intent: { ...MOVE_OUT_OPERATION, cluster: 'replica:1001' }, lastTaskId: 0 },
  ...MOVE_OUT_EVENTS.slice(1),
  { type: 'hosts-deleted', clusters: ['replica:1001'], remainingHosts: [] },
);

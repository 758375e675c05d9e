/**
 * Runs the planner on a described situation, in which `payments` moves from `hz` to `sh`, and `bj` is a third OCP.
 * The harness answers the planner's reads, so a plan has only what follows from them.
 */

import { expect, it } from 'vitest';
import type { MigrationEvent, RequestSpec } from '../../../../src/domain/events/events.ts';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import { getQueryKey, type Query, type ReadResult } from '../../../../src/domain/observation/snapshot.ts';
import type { Plan, PlannerContext } from '../../../../src/domain/planner/plan.ts';
import { planMigration } from '../../../../src/domain/planner/planner.ts';
import { DEFAULT_TIMEOUTS } from '../../../../src/domain/planner/timeouts.ts';
import { findLane, type Lane } from '../../../../src/domain/planner/turns.ts';
import type { Receipt } from '../../../../src/domain/planner/write.ts';
import { answerQuery, type ReadableState } from '../../../support/domain/ocp-states.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { isoAtMinute, UNRESTRICTED_SCHEDULE } from '../../../support/domain/requests.ts';
import { type ExpectedStep, getStepName, listPlannedSteps } from './steps.ts';

/** An event of the migration. Without `at`, it happened a minute after the previous one, long before second 0. */
export type PastEvent = MigrationEvent & { readonly at?: string };

/** What the planner is given in one pass. The request has been approved. */
export interface PlannerSituation extends ReadableState {
  /** How the request differs from the example request. */
  readonly spec?: Partial<RequestSpec>;
  /** The events since the approval, or since the previous pass. */
  readonly events?: readonly PastEvent[];
  readonly isPaused?: true;
  /** Whether the first migration has been completed, so that the events and the plan are those of the second. */
  readonly isSecondMigration?: true;
  /** The configured OCPs. Defaults to all three. */
  readonly ocps?: readonly string[];
  /** The queue that asks for the plan. Defaults to the one that the migration belongs to. */
  readonly lane?: Lane;
  /** Whether the reads have already been repeated after the prechecks and the delivery of the credentials. */
  readonly isRefreshed?: boolean;
  /** Whether Moveout has just started, without any memory. Second 0 is some 20 minutes after the `given` events. */
  readonly isRestarted?: true;
  /** When the reads begin. Defaults to second 0. */
  readonly atSecond?: number;
  /** How long the reads take. Defaults to no time. */
  readonly readSeconds?: number;
  /** What became of the write that was planned in the previous pass. */
  readonly response?:
    | ({ outcome: 'accepted' } & Receipt)
    | { outcome: 'rejected' | 'not-sent' | 'unknown'; failure: Failure; retryAfterMs?: number };
}

/** One or more passes of the planner. */
export interface PlannerPasses {
  /** The situation of the first pass. */
  readonly given: PlannerSituation;
  /**
   * What changes before each further pass. Everything else stays as it was, except for `response` and
   * `isRestarted`. The events that a pass plans are stored, and the planner keeps its memory unless it is restarted.
   */
  readonly later?: readonly PlannerSituation[];
}

interface PlanRow extends PlannerPasses {
  readonly title: string;
  /** Every step of the last pass, in order. */
  readonly plans: readonly ExpectedStep[];
}

/** Defines one test for each row. */
export function testPlans(rows: readonly PlanRow[]): void {
  for (const { title, plans, ...passes } of rows) {
    it(title, () => {
      const steps = listPlannedSteps(runPlanner(passes).plan);

      // The plan must have exactly these steps, in this order. A string is compared with the step's name only. An
      // object matches partially, at any depth, but an array in it must have the same length. A field that is expected
      // to be `undefined` must exist with that value, so a step that omits the field does not match.
      const actual = steps.map((step, index) =>
        typeof plans[index] === 'string' ? getStepName(step) : step,
      );
      expect(actual).toMatchObject(plans);
    });
  }
}

interface PassResult {
  readonly situation: PlannerSituation;
  readonly plan: Plan;
  /** What the plan was made from, with the memory that it leaves. */
  readonly context: PlannerContext;
  /** The reads that the planner asked for. */
  readonly queries: readonly Query[];
}

/** Runs the passes, and returns the result of the last one. */
export function runPlanner({ given, later = [] }: PlannerPasses): PassResult {
  let result = runPass(given, {});
  for (const change of later) {
    const { response: _response, isRestarted: _isRestarted, ...before } = result.situation;
    const events = [...(before.events ?? []), ...listStoredEvents(result), ...(change.events ?? [])];
    result = runPass({ ...before, ...change, events }, result.plan);
  }
  return result;
}

/** Returns the time of a second on the clock of the tests, which starts half an hour after the request was made. */
export function isoAtSecond(second: number): string {
  return isoAtMinute(30 + second / 60);
}

/** Lists the events that a pass stores. The pause between a strategy's attempts needs their real times. */
function listStoredEvents({ plan, context }: PassResult): PastEvent[] {
  const at = context.wallClock.toISOString();
  return (plan.commands ?? [])
    .flatMap((command) => (command.kind === 'store' ? command.events : []))
    .map((event) => (event.type === 'strategy-states-changed' ? { ...event, at } : event));
}

/** Asks the planner, and answers its reads, until it plans something else. */
function runPass(situation: PlannerSituation, previous: Plan): PassResult {
  const reads = new Map<string, ReadResult<unknown>>();
  const queries: Query[] = [];
  let context = buildPlannerContext(situation, reads, previous);
  for (;;) {
    const plan = planMigration(context, situation.lane ?? findLane(context) ?? 'active');
    context = { ...context, memory: plan.memory ?? {} };

    const [command] = plan.commands ?? [];
    if (command?.kind !== 'observe') return { situation, plan, context, queries };
    for (const query of command.queries) {
      queries.push(query);
      reads.set(getQueryKey(query), answerQuery(situation, query));
    }
  }
}

/** Builds the planner's input. `previous` is the plan of the previous pass. */
export function buildPlannerContext(
  situation: PlannerSituation,
  reads: Map<string, ReadResult<unknown>>,
  previous: Plan = {},
): PlannerContext {
  const { events = [], response, atSecond = 0, readSeconds = 0, ocps = ['hz', 'sh', 'bj'] } = situation;

  const builder = buildRequest(situation.spec, { eventIntervalMs: 60_000 }).approve();
  if (situation.isSecondMigration) builder.migrate().nextMigration();
  if (situation.isPaused) builder.pause();
  const { request, migration } = builder.record(...events);

  const sent = previous.commands?.find((command) => command.kind === 'send');
  if (response && !sent) throw new Error('There is no write to respond to.');

  const wallClock = new Date(isoAtSecond(atSecond));
  return {
    ...UNRESTRICTED_SCHEDULE,
    request,
    index: situation.isSecondMigration ? 1 : 0,
    migration,
    memory: situation.isRestarted ? {} : (previous.memory ?? { migration }),
    snapshot: { scope: {}, startedAt: wallClock.getTime(), reads },
    result: sent && response && { ...sent, ...response },
    isRefreshed: situation.isRefreshed,
    ocpNames: ocps,
    timeouts: DEFAULT_TIMEOUTS,
    monotonicMs: wallClock.getTime() + readSeconds * 1_000,
    wallClock,
  };
}

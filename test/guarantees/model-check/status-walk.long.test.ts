/**
 * Properties that every status must have. They are checked after each step of random walks through the model checker's
 * world, in which Moveout migrates `payments` from OCP hz to OCP sh while OCPs fail and users interfere. A second
 * migration stays queued, and the request may be paused or canceled.
 */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decideAction } from '../../../src/domain/actions/decision.ts';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { LifecycleEvent } from '../../../src/domain/events/events.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import type { LastSeen } from '../../../src/domain/status/last-seen.ts';
import type { RequestStatus } from '../../../src/domain/status/status.ts';
import { buildRequest } from '../../support/domain/request-builder.ts';
import { atMinute, buildClusterSpec, GRACE } from '../../support/domain/requests.ts';
import {
  createInitialState,
  generateEnvironmentTransitions,
  generateOperatorActions,
  generateReconcilerTransitions,
  type ModelState,
  normalizeState,
  observeDebounced,
} from './model.ts';

const WALK_PRIMARY = buildClusterSpec();
const WALK_STANDBY = buildClusterSpec({ id: 2, obClusterId: 1002, type: 'STANDBY' });
const WALK_QUEUED = buildClusterSpec({ id: 3, name: 'loyalty' });
const OPERATOR = { id: 'U0LINUS', isAdmin: false };
/** Later than the events of any walk, which are a minute apart. */
const AFTER_ALL_EVENTS = atMinute(500);

/** How often each kind of fault may happen in one walk. */
const budget = fc.nat(2);
const walks = fc.record({
  clusterSpecs: fc.constantFrom([WALK_PRIMARY], [WALK_STANDBY, WALK_PRIMARY]),
  target: fc.constantFrom('sh', 'sh', undefined),
  faults: fc.record({
    consoleActions: budget,
    outages: budget,
    staleLists: budget,
    hostOutages: budget,
    hasThirdOcp: fc.boolean(),
  }),
  /** Each number picks one of the possible transitions. */
  choices: fc.array(fc.nat(999), { minLength: 20, maxLength: 60 }),
  interruptions: fc.constantFrom<LifecycleEvent[]>(
    [],
    [{ type: 'paused' }],
    [{ type: 'terminated', outcome: 'canceled' }],
  ),
});
type Walk = typeof walks extends fc.Arbitrary<infer Value> ? Value : never;

interface StatusSample {
  readonly request: MigrationRequest;
  readonly observation: LastSeen;
  readonly status: RequestStatus;
}

/** Takes one transition. Moveout gets two turns in three, so that walks reach the takeover. */
function takeStep(state: ModelState, choice: number): ModelState {
  const own = [...generateReconcilerTransitions(state)];
  const candidates =
    own.length > 0 && choice % 3 !== 0
      ? own
      : [...generateEnvironmentTransitions(state), ...generateOperatorActions(state)];
  const next = candidates[Math.floor(choice / 3) % candidates.length]?.[1];
  // As in the engine, a confirmed observation is forgotten once the OCPs report something else.
  return next ? { ...next, confirmedObservation: normalizeState(next).confirmedObservation } : state;
}

/** Yields the status after each step, as long as the first migration is open and therefore observed. */
function* takeWalk({ clusterSpecs, target, faults, choices, interruptions }: Walk): Generator<StatusSample> {
  const spec = { target, migrations: [[...clusterSpecs], [WALK_QUEUED]] };
  const initial = createInitialState(clusterSpecs.map(getClusterKey), target ? 'target' : 'none', faults);
  let state: ModelState = { ...initial, events: [] };
  for (const choice of choices) {
    const previous = state;
    state = takeStep(state, choice);
    if (state === previous) continue;

    const builder = buildRequest(spec, { eventIntervalMs: 60_000 })
      .approve()
      .record(...(state.events ?? []));
    for (const interruption of interruptions) builder.recordLifecycle(interruption, GRACE);
    const { locations, isUnconfirmed } = observeDebounced(state);
    const observation = state.migration.outcome === undefined ? { locations, isUnconfirmed } : {};
    const status = builder.observe(observation).deriveStatus({ now: AFTER_ALL_EVENTS });
    yield { request: builder.request, observation, status };

    if (state.migration.outcome !== undefined) return;
  }
}

/** The tests share one random seed, so that each walk is taken only once. */
const seed = Date.now();
const samplesByWalk = new Map<string, readonly StatusSample[]>();

function listSamples(walk: Walk): readonly StatusSample[] {
  const key = JSON.stringify(walk);
  const samples = samplesByWalk.get(key) ?? [...takeWalk(walk)];
  samplesByWalk.set(key, samples);
  return samples;
}

/**
 * Checks every sample of many walks. `check` returns how many cases it covered, so that the test cannot pass vacuously.
 */
function assertAlways(check: (sample: StatusSample) => number): void {
  let caseCount = 0;
  const property = fc.property(walks, (walk) => {
    for (const sample of listSamples(walk)) caseCount += check(sample);
  });
  fc.assert(property, { numRuns: 60, seed });
  expect(caseCount).toBeGreaterThan(0);
}

function isPlainJson(value: unknown): boolean {
  if (Array.isArray(value)) return value.every((item) => item !== undefined && isPlainJson(item));
  if (typeof value === 'object' && value !== null) {
    return Object.getPrototypeOf(value) === Object.prototype && Object.values(value).every(isPlainJson);
  }
  return Number.isFinite(value) || ['string', 'boolean', 'undefined'].includes(typeof value);
}

describe('the status after any step of a migration', () => {
  it('never says that an OCP manages a cluster when the last observation says otherwise', () => {
    const ocpsByLocation = { source: ['hz'], target: ['sh'], both: ['hz', 'sh'], other: [], none: [] };

    assertAlways(({ observation, status }) => {
      // Nothing observes a migration that was canceled before it started.
      const observed = status.clusters.flatMap(({ key, phase, management }) => {
        const location = observation.locations?.[key] ?? 'unknown';
        return location === 'unknown' || phase === 'not-migrated' ? [] : [{ location, management }];
      });

      for (const { location, management } of observed) {
        const claimedOcps = management.kind === 'managed' ? management.ocps : [];
        expect(ocpsByLocation[location]).toEqual(expect.arrayContaining([...claimedOcps]));
      }

      // The case that matters most is a cluster that was seen in no OCP.
      return observed.filter(({ location }) => location === 'none').length;
    });
  });

  it('never recommends an action that an operator would be denied', () => {
    assertAlways(({ request, observation, status }) => {
      const { recommendedAction: kind, actions } = status;
      if (kind === undefined) return 0;

      // The operator clicks the recommended button, and the OCPs still report what the status was derived from.
      const { versionToken = 'not offered' } = actions.find((action) => action.kind === kind) ?? {};
      const { locations = {}, isUnconfirmed = false } = observation;
      const current = { locations, isUnconfirmed, clusters: request.migrations[0]?.clusters ?? [] };
      const decision = decideAction(request, { kind, versionToken }, OPERATOR, new Map([[0, current]]));

      expect(decision).not.toHaveProperty('denial');
      return 1;
    });
  });

  it('is plain JSON, without a Date, a Map or a NaN that serializing it would change', () => {
    assertAlways(({ status }) => {
      expect(isPlainJson(status)).toBe(true);
      return 1;
    });
  });
});

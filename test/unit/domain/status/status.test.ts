/** Properties of the status, over random walks through the model checker's environment. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { decideAction } from '../../../../src/domain/actions/decision.ts';
import { getClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import type { EventBody } from '../../../../src/domain/events/events.ts';
import type { MigrationRequest } from '../../../../src/domain/request/request.ts';
import type { MigrationObservation } from '../../../../src/domain/status/observations.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import type { RequestStatus } from '../../../../src/domain/status/status.ts';
import {
  createInitialState,
  generateEnvironmentTransitions,
  generateOperatorActions,
  generateReconcilerTransitions,
  type ModelState,
  normalizeState,
  observeDebounced,
} from '../../../guarantees/model-check/model.ts';
import {
  atMinute,
  buildClusterSpec,
  foldEventBodies,
  inFirstMigration,
  UNRESTRICTED_SCHEDULE,
} from '../../../support/domain/requests.ts';

const PRIMARY = buildClusterSpec();
const STANDBY = buildClusterSpec({ id: 2, obClusterId: 1002, type: 'STANDBY' });
const QUEUED = buildClusterSpec({ id: 3, name: 'loyalty' });
const OPERATOR = { id: 'U0LINUS', isAdmin: false };
const CONTEXT = { ...UNRESTRICTED_SCHEDULE, now: atMinute(500), approvalTtlMs: 86_400_000 };

const budget = fc.nat(2);
const walks = fc.record({
  clusterSpecs: fc.constantFrom([PRIMARY], [STANDBY, PRIMARY]),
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
  interruption: fc.constantFrom<EventBody[]>(
    [],
    [{ type: 'paused' }],
    [{ type: 'closed', outcome: 'canceled' }],
  ),
});
type Walk = typeof walks extends fc.Arbitrary<infer Value> ? Value : never;

interface StatusSample {
  readonly request: MigrationRequest;
  readonly observation: MigrationObservation;
  readonly status: RequestStatus;
}

/** Takes one transition. Moveout gets two turns in three, so that walks reach the takeover. */
function step(state: ModelState, choice: number): ModelState {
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
function* takeWalk({ clusterSpecs, target, faults, choices, interruption }: Walk): Generator<StatusSample> {
  const spec = { target, migrations: [[...clusterSpecs], [QUEUED]] };
  const initial = createInitialState(clusterSpecs.map(getClusterKey), target ? 'target' : 'none', faults);
  let state: ModelState = { ...initial, events: [] };
  for (const choice of choices) {
    const previous = state;
    state = step(state, choice);
    if (state === previous) continue;
    const events = inFirstMigration(...(state.events ?? []));
    const request = foldEventBodies([{ type: 'approved' }, ...events, ...interruption], spec);
    const { locations, isUnconfirmed } = observeDebounced(state);
    const observation = state.migration.outcome === undefined ? { locations, isUnconfirmed } : {};
    yield {
      request,
      observation,
      status: deriveRequestStatus(request, { migrations: [observation] }, CONTEXT),
    };
    if (state.migration.outcome !== undefined) return;
  }
}

/** The tests share one random seed, so that each walk is taken only once. */
const seed = Date.now();
const snapshotsByWalk = new Map<string, readonly StatusSample[]>();

function listSnapshots(walk: Walk): readonly StatusSample[] {
  const key = JSON.stringify(walk);
  const snapshots = snapshotsByWalk.get(key) ?? [...takeWalk(walk)];
  snapshotsByWalk.set(key, snapshots);
  return snapshots;
}

/** Checks every snapshot of many walks. `check` returns how many cases it covered, so that the test cannot pass vacuously. */
function assertAlways(check: (snapshot: StatusSample) => number): void {
  let caseCount = 0;
  const property = fc.property(walks, (walk) => {
    for (const snapshot of listSnapshots(walk)) caseCount += check(snapshot);
  });
  fc.assert(property, { numRuns: 60, seed });
  expect(caseCount).toBeGreaterThan(0);
}

it('never says that an OCP manages a cluster when the last observation says otherwise', () => {
  const ocpsByLocation = { source: ['hz'], target: ['sh'], both: ['hz', 'sh'], other: [], none: [] };
  assertAlways(({ observation, status }) => {
    // Nothing observes a migration that was canceled before it started.
    const observed = status.clusters.flatMap(({ key, phase, management }) => {
      const location = observation.locations?.[key] ?? 'unknown';
      return location === 'unknown' || phase === 'not-migrated' ? [] : [{ location, management }];
    });
    for (const { location, management } of observed)
      if (management.kind === 'managed')
        expect(ocpsByLocation[location]).toEqual(expect.arrayContaining([...management.ocps]));
    return observed.filter(({ location }) => location === 'none').length;
  });
});

it('never recommends an action that an operator would be denied', () => {
  assertAlways(({ request, observation, status }) => {
    const { recommendedAction: kind, actions } = status;
    if (kind === undefined) return 0;
    const { versionToken = 'not offered' } = actions.find((action) => action.kind === kind) ?? {};
    const { locations = {}, isUnconfirmed = false } = observation;
    const current = { locations, isUnconfirmed, clusters: request.migrations[0]?.clusters ?? [] };
    expect(
      decideAction(request, { kind, versionToken }, OPERATOR, new Map([[0, current]])),
    ).not.toHaveProperty('denial');
    return 1;
  });
});

function isPlainJson(value: unknown): boolean {
  if (Array.isArray(value)) return value.every((item) => item !== undefined && isPlainJson(item));
  if (typeof value === 'object' && value !== null)
    return Object.getPrototypeOf(value) === Object.prototype && Object.values(value).every(isPlainJson);
  return Number.isFinite(value) || ['string', 'boolean', 'undefined'].includes(typeof value);
}

it('is plain JSON', () => {
  assertAlways(({ status }) => {
    expect(isPlainJson(status)).toBe(true);
    return 1;
  });
});

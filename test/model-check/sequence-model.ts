/** A model of a request with several migrations, which an operator may pause, resume or cancel at any time. */

import { mayHaveLeftSource } from '../../src/domain/migration/migration.ts';
import { foldMigration } from '../../src/domain/migration/migration-fold.ts';
import {
  endWaitingIfClosed,
  type MigrationSequence,
  selectNextMigration,
  shouldPauseRequest,
  shouldReconcile,
} from '../../src/domain/request/sequencing.ts';
import { createSeed, createSeededRandom } from '../support/random.ts';
import {
  createInitialState,
  exploreStates,
  generateEnvironmentTransitions,
  generateOperatorActions,
  generateReconcilerTransitions,
  isTaskRunning,
  type ModelFaults,
  type ModelState,
  normalizeState,
} from './model.ts';

interface RequestModelState {
  readonly flags: Omit<MigrationSequence, 'migrations'>;
  readonly migrationStates: readonly ModelState[];
}
const toSequence = ({ flags, migrationStates }: RequestModelState): MigrationSequence => ({
  ...flags,
  migrations: migrationStates.map(({ migration }) => migration),
});
function withMigrationState(
  { flags, migrationStates }: RequestModelState,
  index: number,
  state: ModelState,
): RequestModelState {
  const previous = migrationStates[index];
  const isPaused =
    flags.isPaused || (previous !== undefined && shouldPauseRequest(previous.migration, state.migration));
  return {
    flags: { ...flags, isPaused },
    migrationStates: migrationStates.with(index, normalizeState(state)),
  };
}

function* generateRequestActions({
  flags,
  migrationStates,
}: RequestModelState): Generator<readonly [string, RequestModelState]> {
  const { isClosed, isApproved, isPaused } = flags;
  if (isClosed || migrationStates.every(({ migration }) => migration.outcome !== undefined)) return;
  if (!isApproved) yield ['operator: approve', { migrationStates, flags: { ...flags, isApproved: true } }];
  yield [
    isPaused ? 'operator: resume' : 'operator: pause',
    { migrationStates, flags: { ...flags, isPaused: !isPaused } },
  ];
  yield ['operator: cancel', { migrationStates, flags: { ...flags, isClosed: true } }];
}

/** Yields the hand-off of a stalled migration, which ends it wherever its clusters are. */
function* generateHandOff(
  requestState: RequestModelState,
  index: number,
  state: ModelState,
): Generator<readonly [string, RequestModelState]> {
  if (
    state.migration.stallReason === undefined ||
    state.migration.outcome !== undefined ||
    !mayHaveLeftSource(state.migration)
  )
    return;
  const migration = foldMigration(state.migration, { type: 'ended', outcome: 'handed-off' });
  yield ['operator: hand-off', withMigrationState(requestState, index, { ...state, migration })];
}

function settleIfClosed(requestState: RequestModelState): RequestModelState {
  const migrations = endWaitingIfClosed(toSequence(requestState).migrations, requestState.flags.isClosed);
  if (!requestState.flags.isClosed) return requestState;
  return {
    ...requestState,
    migrationStates: requestState.migrationStates.map((state, index) =>
      normalizeState({ ...state, migration: migrations[index] ?? state.migration }),
    ),
  };
}

function* generateSuccessors(
  requestState: RequestModelState,
): Generator<readonly [string, RequestModelState]> {
  for (const [label, successor] of generateRequestTransitions(requestState))
    yield [label, settleIfClosed(successor)];
}

function* generateRequestTransitions(
  requestState: RequestModelState,
): Generator<readonly [string, RequestModelState]> {
  yield* generateRequestActions(requestState);
  for (const [index, state] of requestState.migrationStates.entries()) {
    const transitions = [
      ...(shouldReconcile(toSequence(requestState), index) ? generateReconcilerTransitions(state) : []),
      ...generateOperatorActions(state),
      ...generateEnvironmentTransitions(state),
    ];
    yield* generateHandOff(requestState, index, state);
    for (const [label, successor] of transitions)
      yield [`${index + 1}: ${label}`, withMigrationState(requestState, index, successor)];
  }
}

/** Whether Moveout has moved a cluster out of the source and its migration has not ended. */
const isInFlight = ({ migration, managedBy, wasMovedManually }: ModelState) =>
  wasMovedManually !== true &&
  migration.outcome === undefined &&
  migration.clusters.some((cluster) => managedBy[cluster]?.includes('source') !== true);

function findRequestViolation(
  requestState: RequestModelState,
  label: string,
  before: RequestModelState,
): string | undefined {
  const { isClosed, isApproved, isPaused } = before.flags;
  const startedIndex = requestState.migrationStates.findIndex(({ migration }, index) => {
    const previous = before.migrationStates[index]?.migration;
    return (
      previous !== undefined &&
      !mayHaveLeftSource(previous) &&
      migration.operation.kind !== 'none' &&
      previous.operation.kind === 'none'
    );
  });
  if (startedIndex >= 0) {
    if (isClosed || !isApproved || isPaused)
      return 'a migration starts while the request is closed, unapproved or paused';
    if (requestState.migrationStates.some((state, index) => index !== startedIndex && isInFlight(state)))
      return 'two migrations are in progress at once';
  }
  const next = selectNextMigration(toSequence(requestState));
  const isFinished = next === 'none';
  const canProgress = (state: ModelState) => generateReconcilerTransitions(state).next().done !== true;
  const current = typeof next === 'number' ? requestState.migrationStates[next] : undefined;
  if (
    current !== undefined &&
    !canProgress(current) &&
    current.migration.stallReason === undefined &&
    !current.tasks.some(isTaskRunning)
  )
    return 'the migration is stuck without an alert';
  const isStarved = requestState.migrationStates.some(
    ({ migration }, index) =>
      migration.outcome === undefined &&
      mayHaveLeftSource(migration) &&
      !shouldReconcile(toSequence(requestState), index),
  );
  if (isStarved) return 'a migration in progress is not being reconciled';
  if (isFinished && requestState.migrationStates.some(isInFlight))
    return 'the request has ended while a cluster is unmanaged';
  if (
    isFinished &&
    label.includes('operator: retry') &&
    requestState.migrationStates.every((state) => state.wasMovedManually !== true)
  )
    return 'a retry has no effect';
  return undefined;
}

function createInitialRequestState(migrationCount: number, modelFaults: ModelFaults): RequestModelState {
  const names = ['a', 'b', 'c', 'd', 'e'].slice(0, migrationCount);
  return {
    flags: { isApproved: false, isPaused: false, isClosed: false },
    migrationStates: names.map((name) => createInitialState([name], 'target', modelFaults)),
  };
}

/** Checks a request exhaustively. Returns the number of states and any violation. */
export function checkRequestModel(migrationCount: number, modelFaults: ModelFaults = {}) {
  const { states, violations } = exploreStates<RequestModelState>({
    initial: createInitialRequestState(migrationCount, modelFaults),
    getSuccessors: generateSuccessors,
    findViolation: findRequestViolation,
    isTerminal: (requestState) => selectNextMigration(toSequence(requestState)) === 'none',
  });
  return { states: states.length, violations };
}

/**
 * Checks random traces of a request that is too large to explore exhaustively. Operators intervene only
 * occasionally. Pass the `seed` from a reported violation to reproduce it.
 */
export function sampleRequestModel(
  migrationCount: number,
  sampleCount: number,
  modelFaults: ModelFaults = {},
  seed = createSeed(),
) {
  const random = createSeededRandom(seed);
  const randomBelow = (limit: number) => Math.floor(random() * limit);
  const isUninterrupted = ([label]: readonly [string, RequestModelState]) =>
    !label.startsWith('operator: ') || label.endsWith('approve');
  for (let sample = 0; sample < sampleCount; sample++) {
    const trace: string[] = [];
    let requestState = createInitialRequestState(migrationCount, modelFaults);
    while (trace.length < 400 && selectNextMigration(toSequence(requestState)) !== 'none') {
      const successors = [...generateSuccessors(requestState)];
      const uninterrupted = successors.filter(isUninterrupted);
      const candidates = uninterrupted.length > 0 && randomBelow(30) > 0 ? uninterrupted : successors;
      const [label, successor] = candidates[randomBelow(candidates.length)] ?? [
        'no transition is possible',
        requestState,
      ];
      trace.push(label);
      const violation = findRequestViolation(successor, label, requestState);
      if (violation !== undefined)
        return { violations: [[`seed ${seed}: ${violation}`, ...trace].join('\n  ')] };
      requestState = successor;
    }
  }
  return { violations: [] };
}

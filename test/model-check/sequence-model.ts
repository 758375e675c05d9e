/** Walks every way that a row of parts can go, with Pause, Resume and Cancel at any moment. */

import { foldMigration, mayHaveLeftSource } from '../../src/domain/migration/migration.ts';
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
const toRequestState = ({ flags: vote, migrationStates: row }: RequestModelState): MigrationSequence => ({
  ...vote,
  migrations: row.map(({ migration: part }) => part),
});
function withMigrationState(
  { flags: vote, migrationStates: row }: RequestModelState,
  place: number,
  state: ModelState,
): RequestModelState {
  const was = row[place];
  const isPaused = vote.isPaused || (was !== undefined && shouldPauseRequest(was.migration, state.migration));
  return { flags: { ...vote, isPaused }, migrationStates: row.with(place, normalizeState(state)) };
}

function* generateRequestActions({
  flags: vote,
  migrationStates: row,
}: RequestModelState): Generator<readonly [string, RequestModelState]> {
  const { isClosed, isApproved, isPaused } = vote;
  if (isClosed || row.every(({ migration: part }) => part.outcome !== undefined)) return;
  if (!isApproved) yield ['people: approve', { migrationStates: row, flags: { ...vote, isApproved: true } }];
  yield [
    isPaused ? 'people: continue' : 'people: pause',
    { migrationStates: row, flags: { ...vote, isPaused: !isPaused } },
  ];
  yield ['people: cancel', { migrationStates: row, flags: { ...vote, isClosed: true } }];
}

/** It ends without its cluster's being anywhere. */
function* generateHandOff(
  all: RequestModelState,
  place: number,
  state: ModelState,
): Generator<readonly [string, RequestModelState]> {
  if (
    state.migration.stallReason === undefined ||
    state.migration.outcome !== undefined ||
    !mayHaveLeftSource(state.migration)
  )
    return;
  const part = foldMigration(state.migration, { type: 'ended', outcome: 'handed-off' });
  yield ['people: finish by hand', withMigrationState(all, place, { ...state, migration: part })];
}

function settleIfClosed(all: RequestModelState): RequestModelState {
  const parts = endWaitingIfClosed(toRequestState(all).migrations, all.flags.isClosed);
  if (!all.flags.isClosed) return all;
  return {
    ...all,
    migrationStates: all.migrationStates.map((state, at) =>
      normalizeState({ ...state, migration: parts[at] ?? state.migration }),
    ),
  };
}

function* generateSuccessors(all: RequestModelState): Generator<readonly [string, RequestModelState]> {
  for (const [what, after] of generateRequestTransitions(all)) yield [what, settleIfClosed(after)];
}

function* generateRequestTransitions(
  all: RequestModelState,
): Generator<readonly [string, RequestModelState]> {
  yield* generateRequestActions(all);
  for (const [place, state] of all.migrationStates.entries()) {
    const mine = [
      ...(shouldReconcile(toRequestState(all), place) ? generateReconcilerTransitions(state) : []),
      ...generateOperatorActions(state),
      ...generateEnvironmentTransitions(state),
    ];
    yield* generateHandOff(all, place, state);
    for (const [what, after] of mine) yield [`${place + 1}: ${what}`, withMigrationState(all, place, after)];
  }
}

/** In no OCP, and not at its end. */
const hasUnmanagedCluster = ({ migration: part, managedBy: has, wasMovedManually }: ModelState) =>
  wasMovedManually !== true &&
  part.outcome === undefined &&
  part.clusters.some((cluster) => has[cluster]?.includes('source') !== true);

function findRequestViolation(
  all: RequestModelState,
  what: string,
  before: RequestModelState,
): string | undefined {
  const { isClosed, isApproved, isPaused } = before.flags;
  const begun = all.migrationStates.findIndex(({ migration: part }, place) => {
    const was = before.migrationStates[place]?.migration;
    return (
      was !== undefined &&
      !mayHaveLeftSource(was) &&
      part.operation.kind !== 'none' &&
      was.operation.kind === 'none'
    );
  });
  if (begun >= 0) {
    if (isClosed || !isApproved || isPaused) return 'it begins, and should not';
    if (all.migrationStates.some((state, place) => place !== begun && hasUnmanagedCluster(state)))
      return 'two are on their way';
  }
  const at = selectNextMigration(toRequestState(all));
  const isOver = at === 'nothing';
  const canGoOn = (state: ModelState) => generateReconcilerTransitions(state).next().done !== true;
  const now = typeof at === 'number' ? all.migrationStates[at] : undefined;
  if (
    now !== undefined &&
    !canGoOn(now) &&
    now.migration.stallReason === undefined &&
    !now.tasks.some(isTaskRunning)
  )
    return 'it waits, and nobody is told';
  const isHeld = all.migrationStates.some(
    ({ migration: part }, place) =>
      part.outcome === undefined && mayHaveLeftSource(part) && !shouldReconcile(toRequestState(all), place),
  );
  if (isHeld) return 'one is on its way, and another one holds it up';
  if (isOver && all.migrationStates.some(hasUnmanagedCluster))
    return 'it is over, and a cluster is in no OCP';
  if (
    isOver &&
    what.includes('people: retry') &&
    all.migrationStates.every((state) => state.wasMovedManually !== true)
  )
    return 'a button that does nothing';
  return undefined;
}

function createInitialRequestState(length: number, meanwhile: ModelFaults): RequestModelState {
  const names = ['a', 'b', 'c', 'd', 'e'].slice(0, length);
  return {
    flags: { isApproved: false, isPaused: false, isClosed: false },
    migrationStates: names.map((name) => createInitialState([name], 'target', meanwhile)),
  };
}

export function checkRequestModel(length: number, meanwhile: ModelFaults = {}) {
  const { states, faults } = exploreStates<RequestModelState>({
    initial: createInitialRequestState(length, meanwhile),
    getSuccessors: generateSuccessors,
    findViolation: findRequestViolation,
    isTerminal: (all) => selectNextMigration(toRequestState(all)) === 'nothing',
  });
  return { states: states.length, faults };
}

/** A row that is too long to be walked through: `stories` random ways to its end. People press a button now and then. `seed` repeats those of an earlier run. */
export function sampleRequestModel(
  length: number,
  stories: number,
  meanwhile: ModelFaults = {},
  seed = createSeed(),
) {
  const random = createSeededRandom(seed);
  const below = (limit: number) => Math.floor(random() * limit);
  const isCalm = ([what]: readonly [string, RequestModelState]) =>
    !what.startsWith('people: ') || what.endsWith('approve');
  for (let story = 0; story < stories; story++) {
    const told: string[] = [];
    let all = createInitialRequestState(length, meanwhile);
    while (told.length < 400 && selectNextMigration(toRequestState(all)) !== 'nothing') {
      const ways = [...generateSuccessors(all)];
      const calm = ways.filter(isCalm);
      const among = calm.length > 0 && below(30) > 0 ? calm : ways;
      const [what, after] = among[below(among.length)] ?? ['nothing can happen', all];
      told.push(what);
      const wrong = findRequestViolation(after, what, all);
      if (wrong !== undefined) return { faults: [[`seed ${seed}: ${wrong}`, ...told].join('\n  ')] };
      all = after;
    }
  }
  return { faults: [] };
}

/**
 * Shows that the model check can fail, and that the state machine has no needless transition. Each test breaks one
 * transition. Some case must then violate an invariant, or end in other ways than it should.
 */
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { TRANSITIONS, type Transition } from '../../../src/domain/migration/state-machine.ts';
import { checkMigrationModel, transitionTable } from './model.ts';
import {
  type ModelCase,
  ONLY_PRIMARY,
  OUTCOMES_WITH_TARGET,
  OUTCOMES_WITHOUT_TARGET,
  STANDBY_AND_PRIMARY,
} from './model-cases.ts';

const TIMEOUT = { timeout: 600_000 };
const WITH_TARGET = {
  clusters: ONLY_PRIMARY,
  destination: 'target',
  outcomes: OUTCOMES_WITH_TARGET,
} as const;
const WITHOUT_TARGET = {
  clusters: ONLY_PRIMARY,
  destination: 'none',
  outcomes: OUTCOMES_WITHOUT_TARGET,
} as const;

/** The small cases come first, because the search stops at the first one that fails. */
const CASES: readonly Omit<ModelCase, 'situation'>[] = [
  { ...WITH_TARGET, faults: {} },
  { ...WITHOUT_TARGET, faults: {} },
  { ...WITH_TARGET, faults: { hostOutages: 1, hasSlowDeletion: true } },
  { ...WITHOUT_TARGET, faults: { hasSlowDeletion: true } },
  { ...WITH_TARGET, faults: { hostSharings: 1, thirdOutages: 1 } },
  { ...WITH_TARGET, faults: { outages: 1 } },
  { ...WITH_TARGET, faults: { staleLists: 1 } },
  { ...WITH_TARGET, faults: { busyPeriods: 1, consoleActions: 1 } },
  { ...WITH_TARGET, faults: { consoleActions: 1, hasSlowConsoleTasks: true } },
  { ...WITH_TARGET, faults: { consoleActions: 1 } },
  { ...WITH_TARGET, faults: { consoleActions: 2, hasThirdOcp: true } },
  { ...WITH_TARGET, faults: { consoleActions: 1, outages: 1 } },
  { ...WITH_TARGET, clusters: STANDBY_AND_PRIMARY, faults: { consoleActions: 1 } },
  {
    clusters: STANDBY_AND_PRIMARY,
    destination: 'none',
    faults: { consoleActions: 2 },
    outcomes: ['migrated', ...OUTCOMES_WITHOUT_TARGET],
  },
];

function failsModelCheck(transitions: readonly Transition[]): boolean {
  transitionTable.transitions = transitions;
  try {
    return CASES.some(({ clusters, destination, faults, outcomes }) => {
      const result = checkMigrationModel(clusters, destination, faults);
      return result.violations.length > 0 || !isDeepStrictEqual(result.outcomes, outcomes);
    });
  } finally {
    transitionTable.transitions = TRANSITIONS;
  }
}

it('finds no violation in the unmodified state machine', TIMEOUT, () => {
  expect(failsModelCheck(TRANSITIONS)).toBe(false);
});

for (const [index, transition] of TRANSITIONS.entries()) {
  const [state, condition, , effect] = transition;

  describe(`the transition "${condition}" in the state "${state}"`, () => {
    it('is missed if it is removed', TIMEOUT, () => {
      expect(failsModelCheck(TRANSITIONS.toSpliced(index, 1))).toBe(true);
    });

    // The last transition of a state is its fallback, which applies without a condition anyway.
    if (TRANSITIONS.findLast(([other]) => other === state) === transition) return;

    it('does harm if it applies without its condition', TIMEOUT, () => {
      const unconditional: Transition = [state, condition, () => true, effect];

      expect(failsModelCheck(TRANSITIONS.with(index, unconditional))).toBe(true);
    });
  });
}

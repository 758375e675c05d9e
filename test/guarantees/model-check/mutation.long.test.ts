/** Mutates each transition of the state machine in turn. The model checker must detect every mutant. */
import { expect, it } from 'vitest';
import { TRANSITIONS, type Transition } from '../../../src/domain/migration/state-machine.ts';
import { checkMigrationModel, type ModelFaults, transitionTable } from './model.ts';

const MIGRATION_OUTCOMES = 'migrated,not-migrated,rolled-back';

/** The small scenarios come first, because the search stops at the first one that detects a mutant. */
const SCENARIOS: readonly (readonly [string[], 'target' | 'none', ModelFaults, outcomes: string])[] = [
  [['a'], 'target', {}, MIGRATION_OUTCOMES],
  [['a'], 'none', {}, 'moved-out,not-migrated,rolled-back'],
  [['a'], 'target', { hostOutages: 1, hasSlowDeletion: true }, MIGRATION_OUTCOMES],
  [['a'], 'none', { hasSlowDeletion: true }, 'moved-out,not-migrated,rolled-back'],
  [['a'], 'target', { hostSharings: 1, thirdOutages: 1 }, MIGRATION_OUTCOMES],
  [['a'], 'target', { outages: 1 }, MIGRATION_OUTCOMES],
  [['a'], 'target', { staleLists: 1 }, MIGRATION_OUTCOMES],
  [['a'], 'target', { busyPeriods: 1, consoleActions: 1 }, MIGRATION_OUTCOMES],
  [['a'], 'target', { consoleActions: 1, hasSlowConsoleTasks: true }, MIGRATION_OUTCOMES],
  [['a'], 'target', { consoleActions: 1 }, MIGRATION_OUTCOMES],
  [['a'], 'target', { consoleActions: 2, hasThirdOcp: true }, MIGRATION_OUTCOMES],
  [['a'], 'target', { consoleActions: 1, outages: 1 }, MIGRATION_OUTCOMES],
  [['standby', 'primary'], 'target', { consoleActions: 1 }, MIGRATION_OUTCOMES],
  [['standby', 'primary'], 'none', { consoleActions: 2 }, 'migrated,moved-out,not-migrated,rolled-back'],
];

function isDetected(transitions: readonly Transition[]): boolean {
  return SCENARIOS.some(([clusters, destination, modelFaults, expectedOutcomes]) => {
    transitionTable.transitions = transitions;
    const { outcomes, violations } = checkMigrationModel(clusters, destination, modelFaults);
    transitionTable.transitions = TRANSITIONS;
    return violations.length > 0 || String(outcomes) !== expectedOutcomes;
  });
}

const mutants = TRANSITIONS.flatMap((transition, index) => {
  const [operationKind, condition, , effect] = transition;
  const unguarded: Transition = [operationKind, condition, () => true, effect];
  const isLast = TRANSITIONS.findLast(([kind]) => kind === operationKind) === transition;
  return [
    [`${operationKind}: ${condition}: removed`, TRANSITIONS.toSpliced(index, 1)] as const,
    // The last transition for an operation state is its fallback, so removing its guard changes nothing.
    ...(isLast
      ? []
      : [[`${operationKind}: ${condition}: guard always true`, TRANSITIONS.with(index, unguarded)] as const]),
  ];
});

it('finds no violation in the unmodified state machine', { timeout: 600_000 }, () => {
  expect(isDetected(TRANSITIONS)).toBe(false);
});

it.each(mutants)('detects the mutant %s', { timeout: 600_000 }, (_, transitions) => {
  expect(isDetected(transitions)).toBe(true);
});

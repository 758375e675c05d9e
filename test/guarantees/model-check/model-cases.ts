import { expect, it } from 'vitest';
import type { MigrationOutcome } from '../../../src/domain/events/events.ts';
import { checkMigrationModel, type ModelFaults } from './model.ts';

/** The clusters of a migration, in the order of their move-out. */
export const ONLY_PRIMARY = ['primary'];
export const STANDBY_AND_PRIMARY = ['standby', 'primary'];

/** A migration with a target succeeds, never starts, or is rolled back by an operator. */
export const OUTCOMES_WITH_TARGET: readonly MigrationOutcome[] = ['migrated', 'not-migrated', 'rolled-back'];
/** Without a target, success means that the clusters have moved out. */
export const OUTCOMES_WITHOUT_TARGET: readonly MigrationOutcome[] = [
  'moved-out',
  'not-migrated',
  'rolled-back',
];

/** One migration, and the faults that may happen to it at any moment. */
export interface ModelCase {
  readonly situation: string;
  readonly clusters: readonly string[];
  readonly destination: 'target' | 'none';
  /** A number says how often that fault may occur. A role, such as `source`, says which OCP has it. */
  readonly faults: ModelFaults;
  /**
   * Every way in which the migration can end, in alphabetical order. The model has no Hand Off, and so no `handed-off`.
   * That action bypasses the state machine, and the simulation covers it.
   */
  readonly outcomes: readonly MigrationOutcome[];
}

/** Every real case has more states than this, so fewer mean that the search has stopped early. */
const MIN_STATE_COUNT = 30;

/** Defines one test for each case, which visits every state that the migration can reach. */
export function testModelCases(cases: readonly ModelCase[]): void {
  it.each(cases)(
    'breaks no invariant in any order of events, given $situation',
    { timeout: 900_000 },
    (given) => {
      const { states, violations, outcomes } = checkMigrationModel(
        given.clusters,
        given.destination,
        given.faults,
      );

      expect(violations).toEqual([]);
      expect(outcomes).toEqual(given.outcomes);
      expect(states).toBeGreaterThan(MIN_STATE_COUNT);
    },
  );
}

/** A row of the tests of the transition table. */

import { expect } from 'vitest';
import type { MigrationEvent } from '../../../../src/domain/events/events.ts';
import type { NextStep } from '../../../../src/domain/migration/effects.ts';
import type { ClusterObservation } from '../../../../src/domain/migration/location.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import { decideNextStep } from '../../../../src/domain/migration/state-machine.ts';

export interface TransitionCase {
  readonly title: string;
  /** The state that the events have recorded. */
  readonly migration: Migration;
  /** What the OCPs report. By default, the clusters are in their recorded locations, and there is no task. */
  readonly observed?: Partial<ClusterObservation>;
  readonly next: NextStep;
}

/** Checks the step that the table chooses, apart from the name that it has in the log. */
export function expectNextStep({ migration, observed, next }: TransitionCase): void {
  const observation = { locations: migration.knownLocations, ...observed };

  const { transition: _, ...step } = decideNextStep(migration, observation);

  expect(step).toEqual(next);
}

/** Returns the step that stores these events. */
export function storeEvents(...events: MigrationEvent[]): NextStep {
  return { kind: 'store', events };
}

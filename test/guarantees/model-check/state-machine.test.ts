/**
 * Runs the real state machine through every possible order of events. Even without `faults`, an OCP may accept, reject,
 * lose, delay or fail each operation, and an operator may choose any recovery action that a stall offers, such as Retry
 * or Roll Back. A "pair" is a primary with its standby.
 *
 * The invariants are in `model.ts`. For example, no operation is sent twice, no migration is stuck without an alert,
 * and each can still end. The slow cases are in `state-machine.long.test.ts`.
 */
import { expect, it } from 'vitest';
import { checkMigrationModel } from './model.ts';
import {
  ONLY_PRIMARY,
  OUTCOMES_WITH_TARGET,
  OUTCOMES_WITHOUT_TARGET,
  STANDBY_AND_PRIMARY,
  testModelCases,
} from './model-cases.ts';

testModelCases([
  {
    situation: 'one cluster without a target',
    clusters: ONLY_PRIMARY,
    destination: 'none',
    faults: {},
    outcomes: OUTCOMES_WITHOUT_TARGET,
  },
  {
    situation: 'a pair without a target',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'none',
    faults: {},
    outcomes: OUTCOMES_WITHOUT_TARGET,
  },
  {
    situation: 'a pair without a target whose source is shut down',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'none',
    faults: { decommissionedOcp: 'source' },
    outcomes: OUTCOMES_WITHOUT_TARGET,
  },
  {
    situation: 'one cluster with a target',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: {},
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair with a target',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: {},
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a target whose list hides its clusters',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hidingOcp: 'target' },
    // Moveout never sees the cluster in the target, so it never reports success.
    outcomes: ['not-migrated', 'rolled-back'],
  },
  {
    situation: 'a pair, and a target whose list hides its clusters',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { hidingOcp: 'target' },
    // Moveout never sees the cluster in the target, so it never reports success.
    outcomes: ['not-migrated', 'rolled-back'],
  },
  {
    situation: 'a pair whose source is shut down',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { decommissionedOcp: 'source' },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair whose target is shut down',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { decommissionedOcp: 'target' },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'cluster lists that are twice out of date',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { staleLists: 2 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'an OCP that is reinstalled and forgets its tasks',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { ocpResets: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
]);

it('never ends the migration of a cluster that its source hides, because Moveout cannot tell where it is', () => {
  const result = checkMigrationModel(ONLY_PRIMARY, 'target', { hidingOcp: 'source' });

  expect(result).toMatchObject({ outcomes: [], violations: [] });
});

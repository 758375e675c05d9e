/** Checks the state machine exhaustively in small scenarios. The larger ones are in state-machine.long.test.ts. */
import { expect, it } from 'vitest';
import { checkMigrationModel, type ModelFaults } from './model.ts';

const MIGRATION_OUTCOMES = ['migrated', 'not-migrated', 'rolled-back'];
const SINGLE = ['a'];
const PAIR = ['standby', 'primary'];

it.each<[string, string[], 'target' | 'none', ModelFaults, string[]]>([
  ['a move-out without a target', SINGLE, 'none', {}, ['moved-out', 'not-migrated', 'rolled-back']],
  ['a move-out of a pair without a target', PAIR, 'none', {}, ['moved-out', 'not-migrated', 'rolled-back']],
  [
    'a move-out of a pair whose source is decommissioned',
    PAIR,
    'none',
    { decommissionedOcp: 'source' },
    ['moved-out', 'not-migrated', 'rolled-back'],
  ],
  ['a migration of one cluster', SINGLE, 'target', {}, MIGRATION_OUTCOMES],
  ['a migration of a pair', PAIR, 'target', {}, MIGRATION_OUTCOMES],
  ['a manual change in a console', SINGLE, 'target', { consoleActions: 1 }, MIGRATION_OUTCOMES],
  [
    'a target that hides its clusters',
    SINGLE,
    'target',
    { hidingOcp: 'target' },
    ['not-migrated', 'rolled-back'],
  ],
  [
    'a pair and a target that hides its clusters',
    PAIR,
    'target',
    { hidingOcp: 'target' },
    ['not-migrated', 'rolled-back'],
  ],
  ['an OCP outage', SINGLE, 'target', { outages: 1 }, MIGRATION_OUTCOMES],
  ['a decommissioned source', PAIR, 'target', { decommissionedOcp: 'source' }, MIGRATION_OUTCOMES],
  ['a decommissioned target', PAIR, 'target', { decommissionedOcp: 'target' }, MIGRATION_OUTCOMES],
  ['stale cluster lists', SINGLE, 'target', { staleLists: 2 }, MIGRATION_OUTCOMES],
  ['a reinstalled OCP', SINGLE, 'target', { ocpResets: 1 }, MIGRATION_OUTCOMES],
  [
    'a host list that is unreadable',
    SINGLE,
    'target',
    { hostOutages: 1, hasSlowDeletion: true },
    MIGRATION_OUTCOMES,
  ],
  ['a host that goes offline and comes back', SINGLE, 'target', { hostChanges: 2 }, MIGRATION_OUTCOMES],
  [
    'a third OCP that shares a host and becomes unreachable',
    SINGLE,
    'target',
    { hostSharings: 1, thirdOutages: 1 },
    MIGRATION_OUTCOMES,
  ],
  [
    'hosts that are not deleted, without a target',
    SINGLE,
    'none',
    { hostOutages: 1, hasSlowDeletion: true },
    ['moved-out', 'not-migrated', 'rolled-back'],
  ],
])('holds all invariants for %s', { timeout: 600_000 }, (_, clusters, destination, modelFaults, outcomes) => {
  const { states, ...result } = checkMigrationModel(clusters, destination, modelFaults);
  expect(result).toEqual({ outcomes, violations: [] });
  expect(states).toBeGreaterThan(30);
});

it('reaches no outcome for a cluster that its source hides', () => {
  expect(checkMigrationModel(SINGLE, 'target', { hidingOcp: 'source' })).toMatchObject({
    outcomes: [],
    violations: [],
  });
});

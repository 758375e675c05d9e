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
  ['a decommissioned source', PAIR, 'target', { decommissionedOcp: 'source' }, MIGRATION_OUTCOMES],
  ['a decommissioned target', PAIR, 'target', { decommissionedOcp: 'target' }, MIGRATION_OUTCOMES],
  ['stale cluster lists', SINGLE, 'target', { staleLists: 2 }, MIGRATION_OUTCOMES],
  ['a reinstalled OCP', SINGLE, 'target', { ocpResets: 1 }, MIGRATION_OUTCOMES],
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

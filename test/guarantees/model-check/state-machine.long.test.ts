/** The model-check scenarios that are too slow for the regular test run. */
import { expect, it } from 'vitest';
import { checkMigrationModel, type ModelFaults } from './model.ts';

const MIGRATION_OUTCOMES = ['migrated', 'not-migrated', 'rolled-back'];
const SINGLE = ['a'];
const PAIR = ['standby', 'primary'];
const CONSOLE_ACTION = { consoleActions: 1 } as const;
const OUTAGE = { outages: 1 } as const;

it.each<[string, string[], 'target' | 'none', ModelFaults, string[]]>([
  ['a manual change in a console', SINGLE, 'target', { consoleActions: 1 }, MIGRATION_OUTCOMES],
  ['an OCP outage', SINGLE, 'target', { outages: 1 }, MIGRATION_OUTCOMES],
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
  [
    'a move-out of a pair with console actions',
    PAIR,
    'none',
    { consoleActions: 2 },
    ['migrated', 'moved-out', 'not-migrated', 'rolled-back'],
  ],
  [
    'a move-out of a pair with outages',
    PAIR,
    'none',
    { outages: 2 },
    ['moved-out', 'not-migrated', 'rolled-back'],
  ],
  [
    'a move-out of a pair that switches roles',
    PAIR,
    'none',
    { roleSwitches: 2 },
    ['moved-out', 'not-migrated', 'rolled-back'],
  ],
  ['console actions', SINGLE, 'target', { consoleActions: 2 }, MIGRATION_OUTCOMES],
  ['a pair with a console action', PAIR, 'target', CONSOLE_ACTION, MIGRATION_OUTCOMES],
  ['repeated outages', SINGLE, 'target', { outages: 2 }, MIGRATION_OUTCOMES],
  ['a pair with an outage', PAIR, 'target', OUTAGE, MIGRATION_OUTCOMES],
  ['a pair with a stale list', PAIR, 'target', { staleLists: 1 }, MIGRATION_OUTCOMES],
  [
    'a stale list and a console action',
    SINGLE,
    'target',
    { ...CONSOLE_ACTION, staleLists: 1 },
    MIGRATION_OUTCOMES,
  ],
  ['an outage and a console action', SINGLE, 'target', { ...CONSOLE_ACTION, ...OUTAGE }, MIGRATION_OUTCOMES],
  [
    'a console action and a decommissioned source',
    SINGLE,
    'target',
    { ...CONSOLE_ACTION, decommissionedOcp: 'source' },
    MIGRATION_OUTCOMES,
  ],
  [
    'a console action and a decommissioned target',
    SINGLE,
    'target',
    { ...CONSOLE_ACTION, decommissionedOcp: 'target' },
    MIGRATION_OUTCOMES,
  ],
  ['an outage and a stale list', SINGLE, 'target', { ...OUTAGE, staleLists: 1 }, MIGRATION_OUTCOMES],
  [
    'a slow console task',
    SINGLE,
    'target',
    { ...CONSOLE_ACTION, hasSlowConsoleTasks: true },
    MIGRATION_OUTCOMES,
  ],
  [
    'a cluster that is busy in the target',
    SINGLE,
    'target',
    { ...CONSOLE_ACTION, busyPeriods: 1 },
    MIGRATION_OUTCOMES,
  ],
  ['a third OCP', SINGLE, 'target', { consoleActions: 2, hasThirdOcp: true }, MIGRATION_OUTCOMES],
  ['a pair that switches roles', PAIR, 'target', { roleSwitches: 2 }, MIGRATION_OUTCOMES],
  ['a pair whose hosts are not deleted', PAIR, 'target', { hasSlowDeletion: true }, MIGRATION_OUTCOMES],
  ['a pair whose hosts go offline and come back', PAIR, 'target', { hostChanges: 2 }, MIGRATION_OUTCOMES],
  [
    'a host that changes state while the host list is unreadable',
    SINGLE,
    'target',
    { hostChanges: 2, hostOutages: 1, hasSlowDeletion: true },
    MIGRATION_OUTCOMES,
  ],
  [
    'a host that changes state while an OCP is unreachable',
    SINGLE,
    'target',
    { hostChanges: 2, ...OUTAGE },
    MIGRATION_OUTCOMES,
  ],
  [
    'hosts that are not deleted while an OCP is unreachable',
    SINGLE,
    'target',
    { hasSlowDeletion: true, ...OUTAGE },
    MIGRATION_OUTCOMES,
  ],
  [
    'hosts that are not deleted, and a console action',
    SINGLE,
    'target',
    { hasSlowDeletion: true, ...CONSOLE_ACTION },
    MIGRATION_OUTCOMES,
  ],
  [
    'a shared host that changes state, and a third OCP that fails',
    SINGLE,
    'target',
    { hostSharings: 1, thirdOutages: 1, hostChanges: 2 },
    MIGRATION_OUTCOMES,
  ],
])('holds all invariants for %s', { timeout: 900_000 }, (_, clusters, destination, modelFaults, outcomes) => {
  const { states, ...result } = checkMigrationModel(clusters, destination, modelFaults);
  expect(result).toEqual({ outcomes, violations: [] });
  expect(states).toBeGreaterThan(30);
});

it('holds all invariants for a pair with repeated console actions', { timeout: 900_000 }, () => {
  expect(checkMigrationModel(['standby', 'primary'], 'target', { consoleActions: 2 }).violations).toEqual([]);
});

/** Every way that a part can go, in small worlds. */
import { expect, it } from 'vitest';
import { checkMigrationModel, type ModelFaults } from './model.ts';

const arrives = ['migrated', 'not-migrated', 'rolled-back'];
const a = ['a'];
const pair = ['standby', 'primary'];

/** The worlds that are walked through in a moment. Larger ones are in test/model-check/state-machine.long.test.ts. */
it.each<[string, string[], 'target' | 'none', ModelFaults, string[]]>([
  ['a cluster that moves out alone', a, 'none', {}, ['moved-out', 'not-migrated', 'rolled-back']],
  ['a pair that moves out alone', pair, 'none', {}, ['moved-out', 'not-migrated', 'rolled-back']],
  [
    'and it is switched off',
    pair,
    'none',
    { decommissionedOcp: 'source' },
    ['moved-out', 'not-migrated', 'rolled-back'],
  ],
  ['a cluster into another OCP', a, 'target', {}, arrives],
  ['a pair into another OCP', pair, 'target', {}, arrives],
  ['while others work in the consoles', a, 'target', { consoleActions: 1 }, arrives],
  [
    'into an OCP that does not show what it has',
    a,
    'target',
    { hidingOcp: 'target' },
    ['not-migrated', 'rolled-back'],
  ],
  ['a pair into such an OCP', pair, 'target', { hidingOcp: 'target' }, ['not-migrated', 'rolled-back']],
  ['an OCP that cannot be read for a while', a, 'target', { outages: 1 }, arrives],
  ['the old OCP is switched off', pair, 'target', { decommissionedOcp: 'source' }, arrives],
  ['the new OCP is switched off', pair, 'target', { decommissionedOcp: 'target' }, arrives],
  ['old lists', a, 'target', { staleLists: 2 }, arrives],
  ['an OCP is set up anew', a, 'target', { ocpResets: 1 }, arrives],
  ['a host list that is unreadable', a, 'target', { hostOutages: 1, hasSlowDeletion: true }, arrives],
  ['a host that goes offline and comes back', a, 'target', { hostChanges: 2 }, arrives],
  [
    'a third OCP that shares a host and becomes unreachable',
    a,
    'target',
    { hostSharings: 1, thirdOutages: 1 },
    arrives,
  ],
  [
    'hosts that are not deleted, without a target',
    a,
    'none',
    { hostOutages: 1, hasSlowDeletion: true },
    ['moved-out', 'not-migrated', 'rolled-back'],
  ],
])('%s: every way keeps the promises', { timeout: 60_000 }, (_, clusters, destination, meanwhile, ends) => {
  const { states, ...seen } = checkMigrationModel(clusters, destination, meanwhile);
  expect(seen).toEqual({ ends, faults: [] });
  expect(states).toBeGreaterThan(30);
});

it('what its OCP hides from us by now is not moved, and nobody says that it stays', () => {
  expect(checkMigrationModel(a, 'target', { hidingOcp: 'source' })).toMatchObject({ ends: [], faults: [] });
});

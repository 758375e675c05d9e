/** Rows of parts, in more ways than every day has time for. */
import { expect, it } from 'vitest';
import { checkMigrationModel, type ModelFaults } from './model.ts';
import { checkRequestModel, sampleRequestModel } from './sequence-model.ts';

const arrives = ['migrated', 'not-migrated', 'rolled-back'];
const a = ['a'];
const pair = ['standby', 'primary'];
const [CONSOLES, SILENT] = [{ consoleActions: 1 }, { outages: 1 }] as const;

it.each<[string, string[], 'target' | 'none', ModelFaults, string[]]>([
  [
    'a pair alone, and consoles',
    pair,
    'none',
    { consoleActions: 2 },
    ['migrated', 'moved-out', 'not-migrated', 'rolled-back'],
  ],
  ['a pair alone, and silences', pair, 'none', { outages: 2 }, ['moved-out', 'not-migrated', 'rolled-back']],
  [
    'a pair alone that changes roles',
    pair,
    'none',
    { roleSwitches: 2 },
    ['moved-out', 'not-migrated', 'rolled-back'],
  ],
  ['consoles', a, 'target', { consoleActions: 2 }, arrives],
  ['a pair, and consoles', pair, 'target', CONSOLES, arrives],
  ['silences', a, 'target', { outages: 2 }, arrives],
  ['a pair, and a silence', pair, 'target', SILENT, arrives],
  ['a pair, and old lists', pair, 'target', { staleLists: 1 }, arrives],
  ['old lists and consoles', a, 'target', { ...CONSOLES, staleLists: 1 }, arrives],
  ['a silence after somebody worked in the console', a, 'target', { ...CONSOLES, ...SILENT }, arrives],
  [
    'consoles, and the old OCP is switched off',
    a,
    'target',
    { ...CONSOLES, decommissionedOcp: 'source' },
    arrives,
  ],
  [
    'consoles, and the new OCP is switched off',
    a,
    'target',
    { ...CONSOLES, decommissionedOcp: 'target' },
    arrives,
  ],
  ['a silence, and then an old list', a, 'target', { ...SILENT, staleLists: 1 }, arrives],
  ['consoles that take their time', a, 'target', { ...CONSOLES, hasSlowConsoleTasks: true }, arrives],
  ['a cluster that is busy where it has arrived', a, 'target', { ...CONSOLES, busyPeriods: 1 }, arrives],
  ['a third OCP', a, 'target', { consoleActions: 2, hasThirdOcp: true }, arrives],
  ['a pair that changes roles', pair, 'target', { roleSwitches: 2 }, arrives],
  ['a pair whose hosts are not deleted', pair, 'target', { hasSlowDeletion: true }, arrives],
  ['a pair whose hosts go offline and come back', pair, 'target', { hostChanges: 2 }, arrives],
  [
    'a host that changes state while the host list is unreadable',
    a,
    'target',
    { hostChanges: 2, hostOutages: 1, hasSlowDeletion: true },
    arrives,
  ],
  [
    'a host that changes state while an OCP is unreachable',
    a,
    'target',
    { hostChanges: 2, ...SILENT },
    arrives,
  ],
  [
    'hosts that are not deleted while an OCP is unreachable',
    a,
    'target',
    { hasSlowDeletion: true, ...SILENT },
    arrives,
  ],
  ['hosts that are not deleted, and consoles', a, 'target', { hasSlowDeletion: true, ...CONSOLES }, arrives],
  [
    'a shared host that changes state, and a third OCP that fails',
    a,
    'target',
    { hostSharings: 1, thirdOutages: 1, hostChanges: 2 },
    arrives,
  ],
])('%s: every way keeps the promises', { timeout: 120_000 }, (_, clusters, destination, meanwhile, ends) => {
  const { states, ...seen } = checkMigrationModel(clusters, destination, meanwhile);
  expect(seen).toEqual({ ends, faults: [] });
  expect(states).toBeGreaterThan(30);
});

it.each<[string, ModelFaults]>([
  ['consoles', CONSOLES],
  ['a silence', SILENT],
])('one part with buttons at any moment, and %s', { timeout: 120_000 }, (_, also) => {
  expect(checkRequestModel(1, also).faults).toEqual([]);
});

it('two parts, with Pause, Resume, Cancel and Finish by Hand at any moment', { timeout: 120_000 }, () => {
  expect(checkRequestModel(2, {}).faults).toEqual([]);
});

it('a pair, while others work in the consoles again and again', { timeout: 300_000 }, () => {
  expect(checkMigrationModel(['standby', 'primary'], 'target', { consoleActions: 2 }).faults).toEqual([]);
});

it.each<[string, number, ModelFaults]>([
  ['three parts', 3, {}],
  ['three parts, while others work in the consoles', 3, { consoleActions: 3 }],
  ['three parts, and OCPs that cannot be read for a while', 3, { consoleActions: 1, outages: 2 }],
  ['five parts', 5, { consoleActions: 2, outages: 2, staleLists: 1 }],
])('%s, on 1,000 random ways', { timeout: 120_000 }, (_, length, also) => {
  expect(sampleRequestModel(length, 1_000, also).faults).toEqual([]);
});

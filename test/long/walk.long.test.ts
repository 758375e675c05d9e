/** Rows of parts, in more ways than every day has time for. */
import { expect, it } from 'vitest';
import { strollRow, walkRow } from '../walk/row.ts';
import { type Meanwhile, walk } from '../walk/walk.ts';

const arrives = ['arrived', 'back', 'stays'];
const a = ['a'];
const pair = ['standby', 'primary'];
const [CONSOLES, SILENT] = [{ consoles: 1 }, { silences: 1 }] as const;

it.each<[string, string[], 'new' | 'neither', Meanwhile, string[]]>([
  ['a pair alone, and consoles', pair, 'neither', { consoles: 2 }, ['arrived', 'back', 'out', 'stays']],
  ['a pair alone, and silences', pair, 'neither', { silences: 2 }, ['back', 'out', 'stays']],
  ['a pair alone that changes roles', pair, 'neither', { swaps: 2 }, ['back', 'out', 'stays']],
  ['consoles', a, 'new', { consoles: 2 }, arrives],
  ['a pair, and consoles', pair, 'new', CONSOLES, arrives],
  ['silences', a, 'new', { silences: 2 }, arrives],
  ['a pair, and a silence', pair, 'new', SILENT, arrives],
  ['a pair, and old lists', pair, 'new', { oldLists: 1 }, arrives],
  ['old lists and consoles', a, 'new', { ...CONSOLES, oldLists: 1 }, arrives],
  ['a silence after somebody worked in the console', a, 'new', { ...CONSOLES, ...SILENT }, arrives],
  ['consoles, and the old OCP is switched off', a, 'new', { ...CONSOLES, dies: 'old' }, arrives],
  ['consoles, and the new OCP is switched off', a, 'new', { ...CONSOLES, dies: 'new' }, arrives],
  ['a silence, and then an old list', a, 'new', { ...SILENT, oldLists: 1 }, arrives],
  ['consoles that take their time', a, 'new', { ...CONSOLES, areSlow: true }, arrives],
  ['a cluster that is busy where it has arrived', a, 'new', { ...CONSOLES, busy: 1 }, arrives],
  ['a third OCP', a, 'new', { consoles: 2, hasThird: true }, arrives],
  ['a pair that changes roles', pair, 'new', { swaps: 2 }, arrives],
  ['a pair whose hosts are not deleted', pair, 'new', { hasSlowDeletion: true }, arrives],
  ['a pair whose hosts go offline and come back', pair, 'new', { hostChanges: 2 }, arrives],
  [
    'a host that changes state while the host list is unreadable',
    a,
    'new',
    { hostChanges: 2, hostOutages: 1, hasSlowDeletion: true },
    arrives,
  ],
  ['a host that changes state while an OCP is unreachable', a, 'new', { hostChanges: 2, ...SILENT }, arrives],
  [
    'hosts that are not deleted while an OCP is unreachable',
    a,
    'new',
    { hasSlowDeletion: true, ...SILENT },
    arrives,
  ],
  ['hosts that are not deleted, and consoles', a, 'new', { hasSlowDeletion: true, ...CONSOLES }, arrives],
  [
    'a shared host that changes state, and a third OCP that fails',
    a,
    'new',
    { hostSharings: 1, thirdOutages: 1, hostChanges: 2 },
    arrives,
  ],
])('%s: every way keeps the promises', { timeout: 120_000 }, (_, clusters, goal, meanwhile, ends) => {
  const { states, ...seen } = walk(clusters, goal, meanwhile);
  expect(seen).toEqual({ ends, faults: [] });
  expect(states).toBeGreaterThan(30);
});

it.each<[string, Meanwhile]>([
  ['consoles', CONSOLES],
  ['a silence', SILENT],
])('one part with buttons at any moment, and %s', { timeout: 120_000 }, (_, also) => {
  expect(walkRow(1, also).faults).toEqual([]);
});

it('two parts, with Pause, Resume, Cancel and Finish by Hand at any moment', { timeout: 120_000 }, () => {
  expect(walkRow(2, {}).faults).toEqual([]);
});

it('a pair, while others work in the consoles again and again', { timeout: 300_000 }, () => {
  expect(walk(['standby', 'primary'], 'new', { consoles: 2 }).faults).toEqual([]);
});

it.each<[string, number, Meanwhile]>([
  ['three parts', 3, {}],
  ['three parts, while others work in the consoles', 3, { consoles: 3 }],
  ['three parts, and OCPs that cannot be read for a while', 3, { consoles: 1, silences: 2 }],
  ['five parts', 5, { consoles: 2, silences: 2, oldLists: 1 }],
])('%s, on 1,000 random ways', { timeout: 120_000 }, (_, length, also) => {
  expect(strollRow(length, 1_000, also).faults).toEqual([]);
});

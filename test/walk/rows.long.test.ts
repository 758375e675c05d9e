/** Breaks the table of moves, one row after the other. A story of the walk must notice. */
import { expect, it } from 'vitest';
import { ROWS, type Row } from '../../src/request/next-step.ts';
import { type Meanwhile, table, walk } from './walk.ts';

const ARRIVES = 'migrated,not-migrated,rolled-back';

/** Short ones first: the first story that notices is enough. */
const STORIES: readonly (readonly [string[], 'target' | 'none', Meanwhile, ends: string])[] = [
  [['a'], 'target', {}, ARRIVES],
  [['a'], 'none', {}, 'moved-out,not-migrated,rolled-back'],
  [['a'], 'target', { hostOutages: 1, hasSlowDeletion: true }, ARRIVES],
  [['a'], 'none', { hasSlowDeletion: true }, 'moved-out,not-migrated,rolled-back'],
  [['a'], 'target', { hostSharings: 1, thirdOutages: 1 }, ARRIVES],
  [['a'], 'target', { silences: 1 }, ARRIVES],
  [['a'], 'target', { oldLists: 1 }, ARRIVES],
  [['a'], 'target', { busy: 1, consoles: 1 }, ARRIVES],
  [['a'], 'target', { consoles: 1, areSlow: true }, ARRIVES],
  [['a'], 'target', { consoles: 1 }, ARRIVES],
  [['a'], 'target', { consoles: 2, hasThird: true }, ARRIVES],
  [['standby', 'primary'], 'target', { consoles: 1 }, ARRIVES],
  [['standby', 'primary'], 'none', { consoles: 2 }, 'migrated,moved-out,not-migrated,rolled-back'],
];

function isNoticed(rows: readonly Row[]): boolean {
  return STORIES.some(([clusters, destination, meanwhile, right]) => {
    table.rows = rows;
    const { ends, faults } = walk(clusters, destination, meanwhile);
    table.rows = ROWS;
    return faults.length > 0 || String(ends) !== right;
  });
}

const cases = ROWS.flatMap((row, at) => {
  const [call, sees, , then] = row;
  const always: Row = [call, sees, () => true, then];
  const isLast = ROWS.findLast(([other]) => other === call) === row;
  return [
    [`${call}: ${sees}: taken out`, ROWS.toSpliced(at, 1)] as const,
    // The last row of a call takes what is left anyway.
    ...(isLast ? [] : [[`${call}: ${sees}: whatever is seen`, ROWS.with(at, always)] as const]),
  ];
});

it('the table as it is keeps all promises', () => {
  expect(isNoticed(ROWS)).toBe(false);
});

it.each(cases)('%s', { timeout: 120_000 }, (_, rows) => {
  expect(isNoticed(rows)).toBe(true);
});

/** Breaks the table of moves, one row after the other. A story of the walk must notice. */
import { expect, it } from 'vitest';
import { ROWS, type Row } from '../../src/request/next-step.ts';
import { type Meanwhile, table, walk } from './walk.ts';

const ARRIVES = 'arrived,back,stays';

/** Short ones first: the first story that notices is enough. */
const STORIES: readonly (readonly [string[], 'new' | 'neither', Meanwhile, ends: string])[] = [
  [['a'], 'new', {}, ARRIVES],
  [['a'], 'neither', {}, 'back,out,stays'],
  [['a'], 'new', { hostOutages: 1, hasSlowDeletion: true }, ARRIVES],
  [['a'], 'neither', { hasSlowDeletion: true }, 'back,out,stays'],
  [['a'], 'new', { hostSharings: 1, thirdOutages: 1 }, ARRIVES],
  [['a'], 'new', { silences: 1 }, ARRIVES],
  [['a'], 'new', { oldLists: 1 }, ARRIVES],
  [['a'], 'new', { busy: 1, consoles: 1 }, ARRIVES],
  [['a'], 'new', { consoles: 1, areSlow: true }, ARRIVES],
  [['a'], 'new', { consoles: 1 }, ARRIVES],
  [['a'], 'new', { consoles: 2, hasThird: true }, ARRIVES],
  [['standby', 'primary'], 'new', { consoles: 1 }, ARRIVES],
  [['standby', 'primary'], 'neither', { consoles: 2 }, 'arrived,back,out,stays'],
];

function isNoticed(rows: readonly Row[]): boolean {
  return STORIES.some(([clusters, goal, meanwhile, right]) => {
    table.rows = rows;
    const { ends, faults } = walk(clusters, goal, meanwhile);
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

/** Breaks the table of moves, one row after the other. A story of the walk must notice. */
import { expect, it } from 'vitest';
import { TRANSITIONS, type Transition } from '../../src/domain/migration/state-machine.ts';
import { checkMigrationModel, type ModelFaults, transitionTable } from './model.ts';

const ARRIVES = 'migrated,not-migrated,rolled-back';

/** Short ones first: the first story that notices is enough. */
const STORIES: readonly (readonly [string[], 'target' | 'none', ModelFaults, ends: string])[] = [
  [['a'], 'target', {}, ARRIVES],
  [['a'], 'none', {}, 'moved-out,not-migrated,rolled-back'],
  [['a'], 'target', { hostOutages: 1, hasSlowDeletion: true }, ARRIVES],
  [['a'], 'none', { hasSlowDeletion: true }, 'moved-out,not-migrated,rolled-back'],
  [['a'], 'target', { hostSharings: 1, thirdOutages: 1 }, ARRIVES],
  [['a'], 'target', { outages: 1 }, ARRIVES],
  [['a'], 'target', { staleLists: 1 }, ARRIVES],
  [['a'], 'target', { busyPeriods: 1, consoleActions: 1 }, ARRIVES],
  [['a'], 'target', { consoleActions: 1, hasSlowConsoleTasks: true }, ARRIVES],
  [['a'], 'target', { consoleActions: 1 }, ARRIVES],
  [['a'], 'target', { consoleActions: 2, hasThirdOcp: true }, ARRIVES],
  [['a'], 'target', { consoleActions: 1, outages: 1 }, ARRIVES],
  [['standby', 'primary'], 'target', { consoleActions: 1 }, ARRIVES],
  [['standby', 'primary'], 'none', { consoleActions: 2 }, 'migrated,moved-out,not-migrated,rolled-back'],
];

function isNoticed(rows: readonly Transition[]): boolean {
  return STORIES.some(([clusters, destination, meanwhile, right]) => {
    transitionTable.transitions = rows;
    const { ends, faults } = checkMigrationModel(clusters, destination, meanwhile);
    transitionTable.transitions = TRANSITIONS;
    return faults.length > 0 || String(ends) !== right;
  });
}

const cases = TRANSITIONS.flatMap((row, at) => {
  const [call, sees, , then] = row;
  const always: Transition = [call, sees, () => true, then];
  const isLast = TRANSITIONS.findLast(([other]) => other === call) === row;
  return [
    [`${call}: ${sees}: taken out`, TRANSITIONS.toSpliced(at, 1)] as const,
    // The last row of a call takes what is left anyway.
    ...(isLast ? [] : [[`${call}: ${sees}: whatever is seen`, TRANSITIONS.with(at, always)] as const]),
  ];
});

it('the table as it is keeps all promises', { timeout: 600_000 }, () => {
  expect(isNoticed(TRANSITIONS)).toBe(false);
});

it.each(cases)('%s', { timeout: 600_000 }, (_, rows) => {
  expect(isNoticed(rows)).toBe(true);
});

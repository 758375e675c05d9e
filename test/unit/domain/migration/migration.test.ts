/** What must be checked before a migration continues. */
import { expect, it } from 'vitest';
import type { ActionKind, OcpRole } from '../../../../src/domain/events/events.ts';
import { EMPTY_HISTORY } from '../../../../src/domain/migration/history.ts';
import {
  findCompetingOcp,
  listClustersForHostCheck,
  listSpecsInSource,
  type Migration,
  needsPreparation,
} from '../../../../src/domain/migration/migration.ts';
import {
  buildPairMigration,
  MOVE_OUT_SENT,
  MOVING_OUT,
  rollingBack,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withoutTarget,
  withStall,
} from '../../../support/domain/migration-states.ts';

it.each<[string, Migration, boolean]>([
  ['precede the first move-out', WAITING, true],
  ['follow the manual move-out of a standby', buildPairMigration('source', 'none'), true],
  [
    'are not repeated for the primary',
    { ...buildPairMigration('source', 'none'), history: { ...EMPTY_HISTORY, hasMovedOut: true } },
    false,
  ],
  ['do not interrupt an operation', MOVING_OUT, false],
  ['do not delay a takeover', UNMANAGED, false],
  ['do not delay a rollback', rollingBack(WAITING), false],
])('the preflight checks and the credential export %s', (_, migration, expected) => {
  expect(needsPreparation(migration)).toBe(expected);
});

it('deletes no hosts during a takeover', () => {
  expect(listClustersForHostCheck(TAKING_OVER)).toEqual([]);
});

it('prepares only the clusters that are still in the source', () => {
  expect([WAITING, UNMANAGED].map(listSpecsInSource)).toEqual([WAITING.clusterSpecs, []]);
});

it.each<[ActionKind, string, OcpRole | undefined, Migration]>([
  ['retry', 'before the start', undefined, WAITING],
  ['retry', 'after a lost move-out', undefined, MOVE_OUT_SENT],
  ['retry', 'during a move-out', undefined, MOVING_OUT],
  ['retry', 'during a takeover', 'source', TAKING_OVER],
  ['retry', 'during a rollback', 'target', rollingBack(UNMANAGED)],
  ['roll-back', 'during a move-out', 'target', MOVING_OUT],
  ['roll-forward', 'during a move-out', 'source', MOVING_OUT],
  ['roll-forward', 'without a target', undefined, rollingBack(withoutTarget(UNMANAGED))],
])('the OCP that competes with %s %s is %s', (action, _, expected, migration) => {
  expect(findCompetingOcp(withStall(migration, 'unreachable'), action)).toBe(expected);
});

/** Which recovery actions are safe, given where the clusters are now, and which need input or a confirmation. */
import { expect, it } from 'vitest';
import { ACTIONS } from '../../../../src/domain/actions/actions.ts';
import { findTakeoverNeedingInput, listRecoveryActions } from '../../../../src/domain/actions/recovery.ts';
import type {
  ActionKind,
  ClusterLocations,
  OcpRole,
  RecoveryAction,
} from '../../../../src/domain/events/events.ts';
import type { FailureKind } from '../../../../src/domain/failure/failure.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import { getMigration } from '../../../../src/domain/request/request.ts';
import {
  buildLocations,
  buildPairMigration,
  buildStalledEvent,
  MOVE_OUT_SENT,
  MOVE_OUT_SUCCEEDED,
  MOVING_OUT,
  rollingBack,
  TAKEOVER_SENT,
  TAKEOVER_SUCCEEDED,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withoutTarget,
  withStall,
} from '../../../support/domain/migration-states.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { foldEventBodies, inFirstMigration } from '../../../support/domain/requests.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

it.each<[string, Migration, ClusterLocations, RecoveryAction[]]>([
  ['nothing has left the source', WAITING, {}, ['retry']],
  ['only the standby has left', buildPairMigration('source', 'none'), {}, ['retry', 'roll-back']],
  [
    'all clusters have returned',
    buildPairMigration('source', 'none'),
    buildLocations('source', 'source'),
    [],
  ],
  ['both OCPs manage the cluster', UNMANAGED, buildLocations('both'), []],
  ['a third OCP manages the cluster', UNMANAGED, buildLocations('other'), []],
  [
    'the primary was last seen in the target',
    buildPairMigration('target', 'none'),
    buildLocations('unknown'),
    ['retry'],
  ],
  ['a move-out without a target is open', withoutTarget(MOVING_OUT), {}, ['retry', 'roll-back']],
  ['the source has the cluster during its takeover', TAKING_OVER, buildLocations('source'), ['roll-back']],
  ['a successful takeover is listed', TAKEOVER_SUCCEEDED, buildLocations('target'), []],
  ['a successful takeover is not listed', TAKEOVER_SUCCEEDED, {}, ['retry']],
  [
    'a move-out has succeeded despite a rollback',
    rollingBack(MOVE_OUT_SUCCEEDED),
    buildLocations('none'),
    [],
  ],
])('offers only safe actions in an outage when %s', (_, migration, locations, expected) => {
  expect(listRecoveryActions(withStall(migration, 'unreachable'), locations)).toEqual(expected);
});

/** The second migration must not affect any result. */
const toRequest = (migration: Migration) => ({
  ...foldEventBodies([]),
  migrations: [migration, withStall(WAITING, 'blocked')],
});
const blockedBy = (kind: FailureKind) =>
  getMigration(foldEventBodies(inFirstMigration(buildStalledEvent('blocked', { failure: { kind } }))), 0);

it.each<[ActionKind, string, OcpRole | undefined, Migration]>([
  ['retry', 'after a rejected takeover', 'target', UNMANAGED],
  ['retry', 'after a failed task', undefined, TAKING_OVER],
  ['retry', 'without a target', undefined, withoutTarget(UNMANAGED)],
  ['resend', 'after a lost takeover', 'target', TAKEOVER_SENT],
  ['resend', 'after a lost move-out', undefined, MOVE_OUT_SENT],
  ['roll-back', 'after a failed takeover', 'source', TAKING_OVER],
  ['take-over-anyway', 'after the move-out', undefined, UNMANAGED],
  ['retry-blocked', 'after a wrong password', 'target', blockedBy('wrong-password')],
  ['retry-blocked', 'after another failure', undefined, blockedBy('clock-skew')],
])('the OCP whose inputs %s needs %s is %s', (action, _, role, migration) => {
  expect(findTakeoverNeedingInput(action, toRequest(migration))).toEqual(
    role && { role, clusterSpecs: migration.clusterSpecs },
  );
});

it.each<[ActionKind, string, Migration, boolean]>([
  ['retry', 'needs no confirmation for a move-out', withStall(MOVING_OUT, 'task-failed'), true],
  ['retry', 'must be confirmed for a takeover', withStall(TAKING_OVER, 'task-failed'), false],
  ['retry-blocked', 'needs no confirmation without inputs', blockedBy('clock-skew'), true],
  ['retry-blocked', 'must be confirmed with a new password', blockedBy('wrong-password'), false],
  ['resume', 'needs no confirmation if nothing can start', withStall(WAITING, 'blocked'), true],
  ['resume', 'must be confirmed if a migration can start', WAITING, false],
  [
    'retry',
    'must be confirmed while a standby is unmanaged',
    { ...withStall(MOVE_OUT_SENT, 'unreachable'), knownLocations: buildLocations('source', 'none') },
    false,
  ],
])('%s %s', (action, _, migration, expected) => {
  expect(ACTIONS[action].isHarmless?.(toRequest(migration))).toBe(expected);
});

testRule(
  'asks for the inputs of each cluster that still needs them',
  (script) => {
    const { request, status } = playScript(script);
    return findTakeoverNeedingInput(status.recovery ? 'retry' : 'retry-blocked', request)?.clusterSpecs.map(
      ({ name }) => name,
    );
  },
  [
    'pair: stall-at none | replica, payments',
    'pair: stall-at none target | replica',
    'batch: stall blocked wrong-password, next, stall blocked, next, stall blocked wrong-password | payments, cards',
  ],
);

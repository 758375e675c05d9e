/** Where a cluster is, given what the OCPs report. */
import { expect, it } from 'vitest';
import type { ClusterLocation, OcpRole } from '../../../../src/domain/events/events.ts';
import {
  canEndUnmigrated,
  findRelevantTask,
  inferTask,
  listSurprises,
  type Observation,
  type ObservedTask,
  resolveLocation,
  shouldListCluster,
} from '../../../../src/domain/migration/location.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import {
  buildLocations,
  buildObservedTask,
  buildPairMigration,
  MANAGED_BY_TARGET,
  MOVE_OUT_SENT,
  MOVING_OUT,
  RESENDING,
  rollingBack,
  STANDBY,
  TAKEOVER_SENT,
  TAKEOVER_SUCCEEDED,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withoutTarget,
  withStall,
} from '../../../support/domain/migration-states.ts';
import { MOVE_OUT_OPERATION, PAYMENTS, TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

const SILENT = undefined;

it.each<
  [
    ClusterLocation,
    string,
    Migration,
    source: boolean | undefined,
    target: boolean | undefined,
    other?: boolean,
  ]
>([
  ['source', 'only the source lists the cluster', WAITING, true, false],
  ['both', 'both OCPs list the cluster', WAITING, true, true],
  ['other', 'a third OCP lists the cluster', UNMANAGED, false, false, true],
  ['unknown', 'the OCP that had the cluster is silent', WAITING, SILENT, false],
  ['unknown', 'the target is silent before the move-out', WAITING, true, SILENT],
  ['unknown', 'the target is silent after the move-out', UNMANAGED, false, SILENT],
  ['unknown', 'the source is silent during a rollback', rollingBack(UNMANAGED), SILENT, false],
  ['unknown', 'the OCP of the open operation is silent', rollingBack(TAKING_OVER), false, SILENT],
  ['unknown', 'one of two managers is silent', withStall(UNMANAGED, 'managed-twice'), SILENT, true],
  [
    'target',
    'one of two managers has released the cluster',
    withStall(WAITING, 'managed-twice'),
    false,
    true,
  ],
  ['target', 'the source is silent after a manual migration', WAITING, SILENT, true],
  ['none', 'the source is silent after releasing the cluster', TAKING_OVER, SILENT, false],
  ['none', 'the target is silent during a rollback', rollingBack(UNMANAGED), false, SILENT],
  ['none', 'the cluster leaves the source while the target is silent', WAITING, false, SILENT],
  [
    'none',
    'the cluster leaves a third OCP while the target is silent',
    buildPairMigration('other', 'none'),
    false,
    SILENT,
  ],
])('the location is %s when %s', (expected, _, migration, source, target, other = false) => {
  expect(resolveLocation(migration, PAYMENTS, { source, target, other })).toBe(expected);
});

it.each<[number, string, Migration, ClusterLocation, Partial<Observation>?]>([
  [0, 'an unknown location', WAITING, 'unknown'],
  [1, 'a move in a console', WAITING, 'none'],
  [0, 'the result of a running move-out', MOVING_OUT, 'none', { task: buildObservedTask('running') }],
  [0, 'the result of a successful takeover', TAKEOVER_SUCCEEDED, 'target', { isListed: true }],
  [1, 'another location after a takeover', TAKEOVER_SUCCEEDED, 'source'],
  [1, 'the result of a rolled-back task', MOVING_OUT, 'none', { task: buildObservedTask('rolled-back') }],
  [0, 'a lost operation without a result', MOVE_OUT_SENT, 'source', { isListed: true }],
  [1, 'a result without a task', MOVE_OUT_SENT, 'unknown', { isListed: false }],
  [
    1,
    'an inferred task',
    MOVING_OUT,
    'none',
    { task: { ...buildObservedTask('succeeded'), isInferred: true } },
  ],
])('finds %i surprises in %s', (count, _, migration, location, observation = {}) => {
  expect(listSurprises(migration, { locations: buildLocations(location), ...observation })).toHaveLength(
    count,
  );
});

it.each<[string, Migration, OcpRole[]]>([
  ['in its recorded location', WAITING, ['source']],
  ['nowhere during its move-out', MOVING_OUT, []],
  ['nowhere until its takeover is accepted', TAKEOVER_SENT, []],
  ['in the target during its takeover', TAKING_OVER, ['target']],
  ['in the target during a stall', withStall(UNMANAGED, 'rejected'), ['target']],
  [
    'in its recorded location while its standby moves out',
    { ...WAITING, operation: { kind: 'sent', intent: { ...MOVE_OUT_OPERATION, cluster: STANDBY } } },
    ['source'],
  ],
])('looks for a hidden cluster %s', (_, migration, expected) => {
  const roles: OcpRole[] = ['source', 'target'];
  expect(roles.filter((role) => shouldListCluster(migration, PAYMENTS, role))).toEqual(expected);
});

it('tells moves to different locations apart', () => {
  const listFor = (location: ClusterLocation) =>
    listSurprises(WAITING, { locations: buildLocations(location) });
  expect(listFor('none')).not.toEqual(listFor('target'));
});

const FAILED_TAKEOVER = buildObservedTask('failed', TAKEOVER_OPERATION);

it.each<[string, Migration, ObservedTask[], ObservedTask['kind'] | undefined]>([
  [
    'a running task comes before a failed one',
    WAITING,
    [buildObservedTask('failed'), buildObservedTask('running')],
    'running',
  ],
  ['a failed move-out obstructs a migration', WAITING, [buildObservedTask('failed')], 'failed'],
  [
    'a failed move-out does not obstruct a rollback',
    rollingBack(WAITING),
    [buildObservedTask('failed')],
    undefined,
  ],
  ['a failed takeover obstructs a rollback', rollingBack(UNMANAGED), [FAILED_TAKEOVER], 'failed'],
  ['a failed takeover is ignored without a target', withoutTarget(UNMANAGED), [FAILED_TAKEOVER], undefined],
  [
    'a failed takeover is ignored if both OCPs have the cluster',
    buildPairMigration('both', 'none'),
    [FAILED_TAKEOVER],
    undefined,
  ],
  [
    'a failed return is ignored if the target has the cluster',
    MANAGED_BY_TARGET,
    [buildObservedTask('failed', { ...TAKEOVER_OPERATION, ocp: 'source' })],
    undefined,
  ],
])('%s', (_, migration, tasks, expected) => {
  expect(findRelevantTask(migration, migration.knownLocations, tasks)?.kind).toBe(expected);
});

it.each([
  ['has succeeded if the cluster is gone', false, { ...buildObservedTask('succeeded'), isInferred: true }],
  [
    'was rolled back if the cluster is listed',
    true,
    { ...buildObservedTask('rolled-back'), isInferred: true },
  ],
  ['stays unknown without the cluster list', SILENT, undefined],
])('an unreadable move-out task %s', (_, isListed, expected) => {
  expect(inferTask(8, MOVE_OUT_OPERATION, isListed)).toEqual(expected);
});

it.each([
  ['can end as not migrated if the source has its clusters', WAITING, true, true],
  ['cannot end as not migrated while the source is silent', WAITING, SILENT, false],
  ['cannot end as not migrated once a move-out was sent', MOVE_OUT_SENT, true, false],
  ['cannot end as not migrated before a resend', RESENDING, true, false],
  ['cannot end as not migrated during a rollback', rollingBack(WAITING), true, false],
  ['cannot end as not migrated with two managers', withStall(WAITING, 'managed-twice'), true, false],
])('a migration %s', (_, migration, areAllInSource, expected) => {
  expect(canEndUnmigrated(migration, { areAllInSource })).toBe(expected);
});

/** An OCP that has listed an unmanaged cluster must be seen without it before the takeover. */
import { expect, it } from 'vitest';
import type { Task } from '../../../../src/domain/cluster/task.ts';
import type { OcpRole } from '../../../../src/domain/events/events.ts';
import { EMPTY_HISTORY } from '../../../../src/domain/migration/history.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import type { Presence } from '../../../../src/domain/observation/presence.ts';
import { isSightingUnresolved, updateSightings } from '../../../../src/domain/observation/sightings.ts';
import { buildTask, ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import {
  buildPairMigration,
  MANAGED_BY_TARGET,
  MOVING_OUT,
  STANDBY,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withoutTarget,
} from '../../../support/domain/migration-states.ts';
import { PAYMENTS } from '../../../support/domain/requests.ts';

const entry = ORDERS_CLUSTER;
const MANAGED: Presence = { kind: 'managed', entry };
const ABSENT: Presence = { kind: 'absent', isListEmpty: false };
const SILENT: Presence = { kind: 'unknown', reason: 'no-response', failure: {} };
const HIDDEN: Presence = { ...SILENT, reason: 'hidden' };
const arriving = (state: Task['state']): Presence => ({
  kind: 'arriving',
  entry,
  task: buildTask(8, state),
});
const WAIVED = { ...UNMANAGED, waivedOcps: ['hz'] };
const REMOVED = { ...UNMANAGED, history: { ...EMPTY_HISTORY, removedIds: { [PAYMENTS]: entry.id } } };
const UNRELATED = [
  { ocp: 'bj', cluster: PAYMENTS },
  { ocp: 'hz', cluster: STANDBY },
];
const SIGHTED = [...UNRELATED, { ocp: 'hz', cluster: PAYMENTS }];

type SightingRow<Result> = [
  title: string,
  migration: Migration,
  role: OcpRole | 'third',
  presence: Presence,
  expected: Result,
];

const buildReport = (role: OcpRole | 'third', presence: Presence) => ({
  ocp: 'hz',
  key: PAYMENTS,
  presence,
  ...(role !== 'third' && { role }),
});

it.each<SightingRow<'begins' | 'ends' | 'is unchanged'>>([
  ['the source lists the cluster again', UNMANAGED, 'source', MANAGED, 'begins'],
  ['the source may be hiding the cluster', UNMANAGED, 'source', HIDDEN, 'begins'],
  [
    'the source lists a cluster that a third OCP had',
    buildPairMigration('other', 'none'),
    'source',
    MANAGED,
    'begins',
  ],
  ['a third OCP lists the cluster during an operation', MOVING_OUT, 'third', MANAGED, 'begins'],
  ['a third OCP uses the ID of the removed record', REMOVED, 'third', MANAGED, 'begins'],
  ['a waived OCP manages the cluster', WAIVED, 'source', MANAGED, 'begins'],
  ['a waived OCP is taking the cluster over', WAIVED, 'source', arriving('running'), 'begins'],
  ['a waived OCP has a failed takeover', WAIVED, 'source', arriving('failed'), 'is unchanged'],
  ['the source still lists the removed record', REMOVED, 'source', MANAGED, 'is unchanged'],
  ['the destination lists the cluster', UNMANAGED, 'target', MANAGED, 'is unchanged'],
  ['the takeover has begun', TAKING_OVER, 'source', MANAGED, 'is unchanged'],
  ['there is no target', withoutTarget(UNMANAGED), 'third', MANAGED, 'is unchanged'],
  ['the OCP does not respond', UNMANAGED, 'source', SILENT, 'is unchanged'],
  ['the OCP lists no clusters', UNMANAGED, 'source', { ...ABSENT, isListEmpty: true }, 'is unchanged'],
  ['the OCP is seen without the cluster', UNMANAGED, 'source', ABSENT, 'ends'],
  ['only a stale record is left', UNMANAGED, 'source', { kind: 'stale-record', entry }, 'ends'],
  ['the source lists a new record', REMOVED, 'source', { ...MANAGED, entry: { ...entry, id: 2 } }, 'begins'],
  ['the OCP has become the recorded location', WAITING, 'source', MANAGED, 'ends'],
])('when %s, a sighting $4', (_, migration, role, presence, expected) => {
  const report = buildReport(role, presence);
  expect(updateSightings(migration, UNRELATED, report)).toEqual(expected === 'begins' ? SIGHTED : UNRELATED);
  expect(updateSightings(migration, SIGHTED, report)).toEqual(expected === 'ends' ? UNRELATED : SIGHTED);
});

it.each<SightingRow<boolean>>([
  ['is unresolved while its OCP is silent', UNMANAGED, 'source', SILENT, true],
  ['is unresolved during a takeover by a third OCP', UNMANAGED, 'third', arriving('running'), true],
  ['is explained by a takeover by the source', UNMANAGED, 'source', arriving('running'), false],
  ['is explained if its OCP manages the cluster', UNMANAGED, 'third', MANAGED, false],
  ['does not matter after the takeover', MANAGED_BY_TARGET, 'source', SILENT, false],
])('a sighting %s', (_, migration, role, presence, expected) => {
  const report = buildReport(role, presence);
  expect(isSightingUnresolved(migration, SIGHTED, report)).toBe(expected);
  expect(isSightingUnresolved(migration, UNRELATED, report)).toBe(false);
});

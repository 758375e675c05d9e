/** Where a cluster is, given what the OCPs report. */
import { describe, expect, it } from 'vitest';
import type { ClusterLocation, OcpRole } from '../../../../src/domain/events/events.ts';
import {
  type ClusterObservation,
  canEndUnmigrated,
  findRelevantTask,
  inferTask,
  listSurprises,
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

/** The OCP does not respond, so it is unknown whether it lists the cluster. */
const SILENT = undefined;

// Moveout needs a response from the OCP that has the cluster, from its destination, and from the OCP of an open
// operation. Any other may be decommissioned, so its silence counts as not listing the cluster.
// There are two exceptions: the target's listing counts without the source, and a cluster that has left its recorded
// OCP counts as unmanaged without the target.
describe('the location of a cluster', () => {
  it.each<{
    title: string;
    migration: Migration;
    isListedBy: Parameters<typeof resolveLocation>[2];
    location: ClusterLocation;
  }>([
    {
      title: 'is the source if only the source lists it',
      migration: WAITING,
      isListedBy: { source: true, target: false },
      location: 'source',
    },
    {
      title: 'is both OCPs if both list it',
      migration: WAITING,
      isListedBy: { source: true, target: true },
      location: 'both',
    },
    {
      title: 'is a third OCP if only that one lists it',
      migration: UNMANAGED,
      isListedBy: { source: false, target: false, other: true },
      location: 'other',
    },
    {
      title: 'is unknown if the source, which had it, is silent',
      migration: WAITING,
      isListedBy: { source: SILENT, target: false },
      location: 'unknown',
    },
    {
      title: 'is unknown if the target is silent before the move-out, since both OCPs may have it',
      migration: WAITING,
      isListedBy: { source: true, target: SILENT },
      location: 'unknown',
    },
    {
      title: 'is unknown if the target is silent after the move-out',
      migration: UNMANAGED,
      isListedBy: { source: false, target: SILENT },
      location: 'unknown',
    },
    {
      title: 'is unknown if the source is silent during a rollback, whose destination it is',
      migration: rollingBack(UNMANAGED),
      isListedBy: { source: SILENT, target: false },
      location: 'unknown',
    },
    {
      title: 'is unknown if the target is silent during a rollback while its takeover is still open',
      migration: rollingBack(TAKING_OVER),
      isListedBy: { source: false, target: SILENT },
      location: 'unknown',
    },
    {
      title: 'is unknown if one of two OCPs that both managed it is silent',
      migration: withStall(UNMANAGED, 'managed-twice'),
      isListedBy: { source: SILENT, target: true },
      location: 'unknown',
    },
    {
      title: 'is the target once the source, which also managed it, has released it',
      migration: withStall(WAITING, 'managed-twice'),
      isListedBy: { source: false, target: true },
      location: 'target',
    },
    {
      title:
        'is the target despite a silent source, which someone may have decommissioned after a manual migration',
      migration: WAITING,
      isListedBy: { source: SILENT, target: true },
      location: 'target',
    },
    {
      title: 'is no OCP if the source is silent after releasing it, and the target does not list it yet',
      migration: TAKING_OVER,
      isListedBy: { source: SILENT, target: false },
      location: 'none',
    },
    {
      title: 'is no OCP if the target is silent during a rollback that does not need it',
      migration: rollingBack(UNMANAGED),
      isListedBy: { source: false, target: SILENT },
      location: 'none',
    },
    {
      title:
        'is no OCP if it leaves the source while the target is silent, so that users learn that it may be unmanaged',
      migration: WAITING,
      isListedBy: { source: false, target: SILENT },
      location: 'none',
    },
    {
      title:
        'is no OCP if it leaves a third OCP while the target is silent, so that users learn that it may be unmanaged',
      migration: { ...WAITING, knownLocations: buildLocations('other') },
      isListedBy: { source: false, target: SILENT, other: false },
      location: 'none',
    },
  ])('$title', ({ migration, isListedBy, location }) => {
    expect(resolveLocation(migration, PAYMENTS, isListedBy)).toBe(location);
  });
});

// A surprise is something that the recorded operations do not explain. It may come from a stale list, so it counts only
// once it has lasted.
describe('in an observation,', () => {
  it.each<{ title: string; migration: Migration; observed: ClusterObservation; surprises: number }>([
    {
      title: 'an unknown location is no surprise',
      migration: WAITING,
      observed: { locations: buildLocations('unknown') },
      surprises: 0,
    },
    {
      title: 'a cluster that has left the source without an operation is a surprise',
      migration: WAITING,
      observed: { locations: buildLocations('none') },
      surprises: 1,
    },
    {
      title: 'a cluster that has left the source during its running move-out is no surprise',
      migration: MOVING_OUT,
      observed: { locations: buildLocations('none'), task: buildObservedTask('running') },
      surprises: 0,
    },
    {
      title: "a standby that has left the source during its primary's move-out is a surprise",
      migration: { ...buildPairMigration('source', 'source'), operation: MOVING_OUT.operation },
      observed: { locations: buildLocations('source', 'none'), task: buildObservedTask('running') },
      surprises: 1,
    },
    {
      title: 'a cluster in the target after its successful takeover is no surprise',
      migration: TAKEOVER_SUCCEEDED,
      observed: { locations: buildLocations('target'), isListed: true },
      surprises: 0,
    },
    {
      title: 'a cluster in the source after its successful takeover by the target is a surprise',
      migration: TAKEOVER_SUCCEEDED,
      observed: { locations: buildLocations('source') },
      surprises: 1,
    },
    {
      title: 'a cluster that has left the source although its move-out was rolled back is a surprise',
      migration: MOVING_OUT,
      observed: { locations: buildLocations('none'), task: buildObservedTask('rolled-back') },
      surprises: 1,
    },
    {
      title: 'a cluster that is still in the source after an unanswered move-out is no surprise',
      migration: MOVE_OUT_SENT,
      observed: { locations: buildLocations('source'), isListed: true },
      surprises: 0,
    },
    {
      title: 'the result of an unanswered move-out is a surprise if no task explains it',
      migration: MOVE_OUT_SENT,
      observed: { locations: buildLocations('unknown'), isListed: false },
      surprises: 1,
    },
    {
      title: "a task's success is a surprise if it was only inferred from the list",
      migration: MOVING_OUT,
      observed: {
        locations: buildLocations('none'),
        task: { ...buildObservedTask('succeeded'), isInferred: true },
      },
      surprises: 1,
    },
  ])('$title', ({ migration, observed, surprises }) => {
    expect(listSurprises(migration, observed)).toHaveLength(surprises);
  });

  it('moves to different locations are different surprises, so that each must last by itself', () => {
    const toNoOcp = listSurprises(WAITING, { locations: buildLocations('none') });
    const toTarget = listSurprises(WAITING, { locations: buildLocations('target') });

    expect(toNoOcp).not.toEqual(toTarget);
  });
});

// If such an OCP does not list the cluster, Moveout checks its hosts, because its account may only lack a permission.
describe('a cluster is expected in the list of', () => {
  it.each<{ title: string; migration: Migration; expectedIn: OcpRole[] }>([
    { title: 'the source while it waits there', migration: WAITING, expectedIn: ['source'] },
    {
      title: 'no OCP during its move-out, after which the hosts may still name it',
      migration: MOVING_OUT,
      expectedIn: [],
    },
    { title: 'no OCP until the target has accepted its takeover', migration: TAKEOVER_SENT, expectedIn: [] },
    { title: 'the target once its takeover has a task', migration: TAKING_OVER, expectedIn: ['target'] },
    {
      title: 'the target during a stall, when someone may take it over in the console',
      migration: withStall(UNMANAGED, 'rejected'),
      expectedIn: ['target'],
    },
    {
      title: 'the source while only its standby is moving out',
      migration: {
        ...WAITING,
        operation: { kind: 'sent', intent: { ...MOVE_OUT_OPERATION, cluster: STANDBY } },
      },
      expectedIn: ['source'],
    },
  ])('$title', ({ migration, expectedIn }) => {
    const roles: OcpRole[] = ['source', 'target'];

    expect(roles.filter((role) => shouldListCluster(migration, PAYMENTS, role))).toEqual(expectedIn);
  });
});

// A failed task matters if it must be retried or rolled back before the migration can continue.
describe('among the tasks that someone has started in a console,', () => {
  const RUNNING_MOVE_OUT = buildObservedTask('running', MOVE_OUT_OPERATION);
  const FAILED_MOVE_OUT = buildObservedTask('failed', MOVE_OUT_OPERATION);
  const FAILED_TAKEOVER = buildObservedTask('failed', TAKEOVER_OPERATION);
  const FAILED_RETURN = buildObservedTask('failed', { ...TAKEOVER_OPERATION, role: 'source' });

  it.each<{ title: string; migration: Migration; tasks: ObservedTask[]; relevant: ObservedTask | undefined }>(
    [
      {
        title: 'a running task matters more than a failed one',
        migration: WAITING,
        tasks: [FAILED_MOVE_OUT, RUNNING_MOVE_OUT],
        relevant: RUNNING_MOVE_OUT,
      },
      {
        title: 'a failed move-out matters to a cluster that must leave the source',
        migration: WAITING,
        tasks: [FAILED_MOVE_OUT],
        relevant: FAILED_MOVE_OUT,
      },
      {
        title: 'a failed move-out does not matter to a rollback, which leaves the cluster in the source',
        migration: rollingBack(WAITING),
        tasks: [FAILED_MOVE_OUT],
        relevant: undefined,
      },
      {
        title: 'a failed takeover by the target matters to a rollback, which must undo it first',
        migration: rollingBack(UNMANAGED),
        tasks: [FAILED_TAKEOVER],
        relevant: FAILED_TAKEOVER,
      },
      {
        title: 'a failed takeover does not matter to a request without a target',
        migration: withoutTarget(UNMANAGED),
        tasks: [FAILED_TAKEOVER],
        relevant: undefined,
      },
      {
        title: 'a failed takeover does not matter once both OCPs manage the cluster',
        migration: { ...WAITING, knownLocations: buildLocations('both') },
        tasks: [FAILED_TAKEOVER],
        relevant: undefined,
      },
      {
        title: 'a failed takeover by the source does not matter once the target manages the cluster',
        migration: MANAGED_BY_TARGET,
        tasks: [FAILED_RETURN],
        relevant: undefined,
      },
    ],
  )('$title', ({ migration, tasks, relevant }) => {
    expect(findRelevantTask(migration, migration.knownLocations, tasks)).toEqual(relevant);
  });
});

describe('a move-out task that cannot be read', () => {
  it.each<{ title: string; isListed: boolean | undefined; task: ObservedTask | undefined }>([
    {
      title: 'is inferred to have succeeded if the source no longer lists the cluster',
      isListed: false,
      task: { id: 8, intent: MOVE_OUT_OPERATION, kind: 'succeeded', isInferred: true },
    },
    {
      title: 'is inferred to have been rolled back if the source still lists the cluster',
      isListed: true,
      task: { id: 8, intent: MOVE_OUT_OPERATION, kind: 'rolled-back', isInferred: true },
    },
    { title: 'stays unknown if the cluster list cannot be read either', isListed: SILENT, task: undefined },
  ])('$title', ({ isListed, task }) => {
    expect(inferTask(8, MOVE_OUT_OPERATION, isListed)).toEqual(task);
  });
});

describe('ending as not migrated', () => {
  it('is allowed before the start if the source confirms that it has all clusters', () => {
    expect(canEndUnmigrated(WAITING, { areAllInSource: true })).toBe(true);
  });

  it('is not allowed while the source is silent, because someone may have moved a cluster out', () => {
    expect(canEndUnmigrated(WAITING, { areAllInSource: SILENT })).toBe(false);
  });

  it.each<{ situation: string; migration: Migration }>([
    { situation: 'once a move-out was sent', migration: MOVE_OUT_SENT },
    { situation: 'once an operator has asked to resend a move-out', migration: RESENDING },
    { situation: 'during a rollback, which has its own outcome', migration: rollingBack(WAITING) },
    { situation: 'while the target manages the cluster too', migration: withStall(WAITING, 'managed-twice') },
  ])('is not allowed, although the source lists the cluster, $situation', ({ migration }) => {
    expect(canEndUnmigrated(migration, { areAllInSource: true })).toBe(false);
  });
});

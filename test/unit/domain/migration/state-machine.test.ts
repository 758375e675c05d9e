/** The transition table: a state and an observation go in, and the next step comes out. */
import { expect, it } from 'vitest';
import type {
  ClusterLocation,
  MigrationEvent,
  MigrationOutcome,
  Operation,
} from '../../../../src/domain/events/events.ts';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import type { RemainingHost } from '../../../../src/domain/hosts/deletion.ts';
import type { NextStep } from '../../../../src/domain/migration/effects.ts';
import type { Observation, ObservedTask } from '../../../../src/domain/migration/location.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import { decideNextStep } from '../../../../src/domain/migration/state-machine.ts';
import {
  buildLocations,
  buildObservedTask,
  buildPairMigration,
  buildRemainingHost,
  buildStalledEvent,
  MANAGED_BY_TARGET,
  MOVE_OUT_SENT,
  MOVE_OUT_SUCCEEDED,
  MOVING_OUT,
  PAYMENTS_HOST_REF,
  rollingBack,
  STANDBY,
  TAKEOVER_SENT,
  TAKEOVER_SUCCEEDED,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withClearance,
  withDeletion,
  withoutTarget,
  withPendingAction,
  withStall,
} from '../../../support/domain/migration-states.ts';
import { MOVE_OUT_OPERATION, PAYMENTS, TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

/** Unless the observation says otherwise, the clusters are in their recorded locations. */
type TransitionRow = [
  title: string,
  migration: Migration,
  observation: Partial<Observation>,
  expected: NextStep,
];

function checkStep(...[, migration, observation, expected]: TransitionRow) {
  const { transition: _, ...step } = decideNextStep(migration, {
    locations: migration.knownLocations,
    ...observation,
  });
  expect(step).toEqual(expected);
}

const seenIn = (primary: ClusterLocation, standby?: ClusterLocation) => ({
  locations: buildLocations(primary, standby),
});
const withTask = (kind: ObservedTask['kind']) => ({ task: buildObservedTask(kind) });
const store = (...events: MigrationEvent[]): NextStep => ({ kind: 'store', events });
const send = (intent: Operation): NextStep => ({ kind: 'send', intent });
const end = (outcome: MigrationOutcome) => store({ type: 'ended', outcome });
const abandon = (location: ClusterLocation) => store({ type: 'operation-rolled-back', location });
const failure = { message: 'No.' };
const FAILED = withTask('failed');
const RUNNING = withTask('running');
const WAIT: NextStep = { kind: 'wait' };
const RECHECK: NextStep = { kind: 'retry', failure: undefined };
const TAKE_OVER = send(TAKEOVER_OPERATION);
const CLEAR_STALL = store({ type: 'stall-cleared' });
const SUCCEED = store({ type: 'operation-succeeded' });
const ACCEPTED: MigrationEvent = { type: 'operation-accepted', taskId: 8 };
const MANAGED_TWICE = store(buildStalledEvent('managed-twice', seenIn('both')));

it.each<TransitionRow>([
  [
    'moves a standby out before its primary',
    buildPairMigration('source', 'source'),
    {},
    send({ ...MOVE_OUT_OPERATION, cluster: STANDBY }),
  ],
  [
    'moves every cluster out before a takeover',
    buildPairMigration('source', 'none'),
    {},
    send(MOVE_OUT_OPERATION),
  ],
  ['takes a primary over before its standby', buildPairMigration('none', 'none'), {}, TAKE_OVER],
  [
    'takes the standby over last',
    buildPairMigration('target', 'none'),
    {},
    send({ ...TAKEOVER_OPERATION, cluster: STANDBY }),
  ],
  [
    'rolls back with a takeover by the source',
    rollingBack(UNMANAGED),
    {},
    send({ ...TAKEOVER_OPERATION, ocp: 'source' }),
  ],
  [
    'moves nothing out during a rollback',
    rollingBack(buildPairMigration('source', 'target')),
    {},
    store(buildStalledEvent('moved-externally')),
  ],
  ['sends no move-out while it is blocked', withStall(WAITING, 'blocked'), {}, WAIT],
  ['does not repeat a rejected takeover', withStall(UNMANAGED, 'rejected'), {}, WAIT],
  ['sends nothing after its end', { ...WAITING, outcome: 'not-migrated' }, {}, WAIT],
  ['recreates the backups before it ends', MANAGED_BY_TARGET, {}, { kind: 'recreate-backups' }],
  [
    'recreates the backups after a manual return',
    buildPairMigration('source', 'none'),
    seenIn('source', 'source'),
    { kind: 'recreate-backups' },
  ],
  ['ends in the target', { ...MANAGED_BY_TARGET, areBackupsRecreated: true }, {}, end('migrated')],
  ['ends back in the source', { ...rollingBack(WAITING), areBackupsRecreated: true }, {}, end('rolled-back')],
  [
    'ends after the move-out if it has no target',
    withoutTarget(withClearance('confirmed')),
    {},
    end('moved-out'),
  ],
  [
    'ends after a manual move-out if it has no target',
    withStall(withoutTarget(UNMANAGED), 'moved-externally'),
    {},
    end('moved-out'),
  ],
  [
    'stalls on a cluster that stays busy in the target',
    MANAGED_BY_TARGET,
    { busyState: failure, hasDelayLasted: true },
    store(buildStalledEvent('listing-mismatch', { failure })),
  ],
  ['rechecks an unknown location', WAITING, seenIn('unknown'), RECHECK],
  [
    'keeps the reason of its stall during an outage',
    withStall(UNMANAGED, 'rejected'),
    seenIn('unknown'),
    WAIT,
  ],
  ['stays stalled while an outage lasts', withStall(WAITING, 'unreachable'), seenIn('unknown'), WAIT],
  ['resumes after an outage', withStall(WAITING, 'unreachable'), {}, { kind: 'resume' }],
  ['waits for a task from a console', WAITING, RUNNING, WAIT],
  [
    'adopts a failed task from a console',
    WAITING,
    FAILED,
    store({ type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 0 }, ACCEPTED),
  ],
  ['adopts no task while it is stalled', withStall(WAITING, 'blocked'), FAILED, WAIT],
  [
    'stalls if someone moves one of its clusters',
    buildPairMigration('source', 'source'),
    seenIn('source', 'none'),
    store(buildStalledEvent('moved-externally', seenIn('source', 'none'))),
  ],
  [
    'reports a move only once',
    withStall(buildPairMigration('other', 'target'), 'moved-externally'),
    {},
    WAIT,
  ],
  ['stalls if both OCPs manage a cluster', WAITING, seenIn('both'), MANAGED_TWICE],
  ['reports two managers only once', withStall(WAITING, 'managed-twice'), seenIn('both'), WAIT],
  ['continues once one manager is left', withStall(WAITING, 'managed-twice'), {}, CLEAR_STALL],
])('a migration without an open operation %s', checkStep);

it.each<TransitionRow>([
  ['finds the task after a lost response', MOVE_OUT_SENT, RUNNING, store(ACCEPTED)],
  ['finds the result after a lost response', MOVE_OUT_SENT, { isListed: false }, SUCCEED],
  [
    'asks an operator instead of resending',
    MOVE_OUT_SENT,
    { isListed: true, hasDelayLasted: true },
    store(buildStalledEvent('outcome-unknown')),
  ],
  [
    'reports an outage instead of an unknown outcome',
    withStall(MOVE_OUT_SENT, 'outcome-unknown'),
    { explanation: failure, hasDelayLasted: true },
    store(buildStalledEvent('unreachable', { failure })),
  ],
  ['stays stalled while its task is unreadable', withStall(MOVING_OUT, 'unreachable'), {}, WAIT],
  [
    'resumes once its task is readable',
    withStall(MOVING_OUT, 'unreachable'),
    { ...RUNNING, ...seenIn('unknown') },
    { kind: 'resume' },
  ],
  [
    'waits for a running task, whatever the lists say',
    TAKING_OVER,
    { ...RUNNING, ...seenIn('both'), isListed: true },
    WAIT,
  ],
  ['records a successful task', MOVING_OUT, withTask('succeeded'), SUCCEED],
  ['rechecks a move-out that is still listed', MOVE_OUT_SUCCEEDED, { isListed: true }, RECHECK],
  [
    'confirms a takeover that is listed',
    TAKEOVER_SUCCEEDED,
    { isListed: true },
    store({ type: 'operation-confirmed' }),
  ],
  ['reports a failed task', MOVING_OUT, FAILED, { kind: 'report-failed-task' }],
  ['never retries a failed task by itself', withStall(MOVING_OUT, 'task-failed'), FAILED, WAIT],
  [
    'sends the choice of an operator',
    withPendingAction(MOVING_OUT, 'retry'),
    FAILED,
    { kind: 'recover-task' },
  ],
  [
    'drops a retry if the task is running again',
    withPendingAction(MOVING_OUT, 'retry'),
    RUNNING,
    CLEAR_STALL,
  ],
  ['keeps a rollback until the task fails', withPendingAction(MOVING_OUT, 'roll-back'), RUNNING, WAIT],
  ['notices a retry in a console', withStall(MOVING_OUT, 'task-failed'), RUNNING, CLEAR_STALL],
  ['closes a rolled-back task', MOVING_OUT, withTask('rolled-back'), abandon('source')],
  [
    'needs the location after a rolled-back task',
    MOVING_OUT,
    { ...withTask('rolled-back'), ...seenIn('unknown') },
    RECHECK,
  ],
  [
    'does not retry a takeover once the source has the cluster',
    withPendingAction(TAKING_OVER, 'retry'),
    { ...FAILED, ...seenIn('source') },
    abandon('source'),
  ],
  [
    'abandons a stalled takeover once a third OCP has the cluster',
    withStall(TAKEOVER_SENT, 'outcome-unknown'),
    seenIn('other'),
    abandon('other'),
  ],
  ['reports two managers before a failed task', MOVING_OUT, { ...FAILED, ...seenIn('both') }, MANAGED_TWICE],
  [
    'reports two managers during another stall',
    withStall(MOVE_OUT_SENT, 'outcome-unknown'),
    seenIn('both'),
    MANAGED_TWICE,
  ],
  [
    'keeps reporting two managers during an outage',
    withStall(MOVING_OUT, 'managed-twice'),
    { ...FAILED, ...seenIn('unknown') },
    WAIT,
  ],
  [
    'keeps a retry while the task rolls back',
    withPendingAction(MOVING_OUT, 'retry'),
    withTask('rolling-back'),
    WAIT,
  ],
])('a migration with an open operation %s', checkStep);

const listing = (...remaining: RemainingHost[]) => ({ hosts: { remaining } });
const overdue = (...remaining: RemainingHost[]) => ({ hosts: { remaining, isOverdue: true } });
const hosts = [PAYMENTS_HOST_REF.name];
const clusters = [PAYMENTS];
const ONLINE = buildRemainingHost('online');
const OFFLINE = buildRemainingHost('offline', { kind: 'retain', reason: 'offline' });
const UNREADABLE = buildRemainingHost('unknown', { kind: 'unknown', unreadableOcps: ['hz'] });
const REQUESTED = withDeletion({ requests: [PAYMENTS_HOST_REF] });
const DELETE: NextStep = { kind: 'delete-hosts', hosts: [ONLINE] };
const DELETED: MigrationEvent = { type: 'hosts-deleted', clusters, remainingHosts: [] };
const NOT_DELETED = store(buildStalledEvent('hosts-not-deleted', { hosts }));
const DENIED: Failure = { kind: 'permission-denied', certainty: 'definite' };

it.each<TransitionRow>([
  ['waits until the hosts were read', UNMANAGED, {}, WAIT],
  ['deletes only the hosts that may be deleted', UNMANAGED, listing(ONLINE, OFFLINE), DELETE],
  ['waits for the deletion of an online host', REQUESTED, listing(ONLINE, OFFLINE), WAIT],
  [
    'repeats a deletion when that is due',
    REQUESTED,
    { hosts: { remaining: [ONLINE], isRepeatDue: true } },
    DELETE,
  ],
  [
    'retains a host that now runs another service',
    UNMANAGED,
    listing(buildRemainingHost('online', { kind: 'retain', reason: 'in-use', usedBy: [] })),
    store({ type: 'hosts-retained', hosts, reason: { code: 'in-use' } }),
  ],
  ['records that the hosts are gone', REQUESTED, listing(), store(DELETED)],
  [
    'does not wait for an offline host',
    REQUESTED,
    listing(buildRemainingHost('offline')),
    store({ ...DELETED, remainingHosts: hosts, isProvisional: true }),
  ],
  ['takes over while that host stays offline', withClearance('provisional'), overdue(OFFLINE), TAKE_OVER],
  ['waits if that host may be back online', withClearance('provisional'), listing(UNREADABLE), WAIT],
  [
    'needs no response once the hosts were seen gone',
    withClearance('confirmed'),
    listing(UNREADABLE),
    TAKE_OVER,
  ],
  [
    'waits again for a host that reappears',
    withClearance('confirmed'),
    listing(ONLINE),
    store({ type: 'hosts-reappeared', clusters }),
  ],
  ['stalls on the hosts whose deletion is overdue', REQUESTED, overdue(ONLINE, OFFLINE), NOT_DELETED],
  [
    'stalls if the hosts stay unreadable',
    REQUESTED,
    overdue(UNREADABLE),
    store(buildStalledEvent('hosts-not-deleted', { hosts, isInventoryUnreadable: true })),
  ],
  ['reports those hosts only once', withStall(REQUESTED, 'hosts-not-deleted'), overdue(ONLINE), WAIT],
  [
    'reports them again once they are readable',
    withStall(
      withDeletion({ requests: [PAYMENTS_HOST_REF], wasInventoryUnreadable: true }),
      'hosts-not-deleted',
    ),
    overdue(ONLINE),
    NOT_DELETED,
  ],
  [
    'resumes when they are gone',
    withStall(withClearance('confirmed'), 'hosts-not-deleted'),
    listing(),
    store(DELETED),
  ],
  [
    'lists them instead if there is no target',
    withoutTarget(REQUESTED),
    overdue(ONLINE),
    store({ ...DELETED, remainingHosts: hosts }),
  ],
  [
    'waits to repeat a rejected deletion',
    withDeletion({ requests: [PAYMENTS_HOST_REF], rejection: failure }),
    listing(ONLINE, OFFLINE),
    WAIT,
  ],
  [
    'stalls when the last repetition is rejected',
    withDeletion({ requests: Array(4).fill(PAYMENTS_HOST_REF), rejection: failure }),
    listing(ONLINE),
    store(buildStalledEvent('hosts-not-deleted', { hosts, failure })),
  ],
  [
    'stalls at once on a definite rejection',
    withDeletion({ requests: [PAYMENTS_HOST_REF], rejection: DENIED }),
    listing(ONLINE),
    store(buildStalledEvent('hosts-not-deleted', { hosts, failure: DENIED })),
  ],
  [
    'checks no hosts of a cluster that is still in the source',
    { ...buildPairMigration('source', 'none'), hostDeletion: UNMANAGED.hostDeletion },
    listing(),
    store({ ...DELETED, clusters: [STANDBY] }),
  ],
  [
    'records the hosts of the primary after those of its standby',
    {
      ...buildPairMigration('none', 'none'),
      hostDeletion: withDeletion({ cleared: { [STANDBY]: 'confirmed' } }).hostDeletion,
    },
    listing(),
    store({ ...DELETED, clusters: [STANDBY, PAYMENTS] }),
  ],
])('after the move-out, a migration %s', checkStep);

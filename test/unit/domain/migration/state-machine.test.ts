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
  buildHost,
  buildTask,
  cleared,
  HOST,
  IN_TARGET,
  located,
  MOVE_OUT_SENT,
  MOVE_OUT_SUCCEEDED,
  MOVING_OUT,
  pair,
  pending,
  rollingBack,
  STANDBY,
  stall,
  stalled,
  TAKEOVER_SENT,
  TAKEOVER_SUCCEEDED,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withDeletion,
  withoutTarget,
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
  locations: located(primary, standby),
});
const withTask = (kind: ObservedTask['kind']) => ({ task: buildTask(kind) });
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
const MANAGED_TWICE = store(stall('managed-twice', seenIn('both')));

it.each<TransitionRow>([
  [
    'moves a standby out before its primary',
    pair('source', 'source'),
    {},
    send({ ...MOVE_OUT_OPERATION, cluster: STANDBY }),
  ],
  ['moves every cluster out before a takeover', pair('source', 'none'), {}, send(MOVE_OUT_OPERATION)],
  ['takes a primary over before its standby', pair('none', 'none'), {}, TAKE_OVER],
  [
    'takes the standby over last',
    pair('target', 'none'),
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
    rollingBack(pair('source', 'target')),
    {},
    store(stall('moved-externally')),
  ],
  ['sends no move-out while it is blocked', stalled(WAITING, 'blocked'), {}, WAIT],
  ['does not repeat a rejected takeover', stalled(UNMANAGED, 'rejected'), {}, WAIT],
  ['sends nothing after its end', { ...WAITING, outcome: 'not-migrated' }, {}, WAIT],
  ['recreates the backups before it ends', IN_TARGET, {}, { kind: 'recreate-backups' }],
  [
    'recreates the backups after a manual return',
    pair('source', 'none'),
    seenIn('source', 'source'),
    { kind: 'recreate-backups' },
  ],
  ['ends in the target', { ...IN_TARGET, areBackupsRecreated: true }, {}, end('migrated')],
  ['ends back in the source', { ...rollingBack(WAITING), areBackupsRecreated: true }, {}, end('rolled-back')],
  ['ends after the move-out if it has no target', withoutTarget(cleared('confirmed')), {}, end('moved-out')],
  [
    'ends after a manual move-out if it has no target',
    stalled(withoutTarget(UNMANAGED), 'moved-externally'),
    {},
    end('moved-out'),
  ],
  [
    'stalls on a cluster that stays busy in the target',
    IN_TARGET,
    { busyState: failure, hasDelayLasted: true },
    store(stall('listing-mismatch', { failure })),
  ],
  ['rechecks an unknown location', WAITING, seenIn('unknown'), RECHECK],
  ['keeps the reason of its stall during an outage', stalled(UNMANAGED, 'rejected'), seenIn('unknown'), WAIT],
  ['stays stalled while an outage lasts', stalled(WAITING, 'unreachable'), seenIn('unknown'), WAIT],
  ['resumes after an outage', stalled(WAITING, 'unreachable'), {}, { kind: 'resume' }],
  ['waits for a task from a console', WAITING, RUNNING, WAIT],
  [
    'adopts a failed task from a console',
    WAITING,
    FAILED,
    store({ type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 0 }, ACCEPTED),
  ],
  ['adopts no task while it is stalled', stalled(WAITING, 'blocked'), FAILED, WAIT],
  [
    'stalls if someone moves one of its clusters',
    pair('source', 'source'),
    seenIn('source', 'none'),
    store(stall('moved-externally', seenIn('source', 'none'))),
  ],
  ['reports a move only once', stalled(pair('other', 'target'), 'moved-externally'), {}, WAIT],
  ['stalls if both OCPs manage a cluster', WAITING, seenIn('both'), MANAGED_TWICE],
  ['reports two managers only once', stalled(WAITING, 'managed-twice'), seenIn('both'), WAIT],
  ['continues once one manager is left', stalled(WAITING, 'managed-twice'), {}, CLEAR_STALL],
])('a migration without an open operation %s', checkStep);

it.each<TransitionRow>([
  ['finds the task after a lost response', MOVE_OUT_SENT, RUNNING, store(ACCEPTED)],
  ['finds the result after a lost response', MOVE_OUT_SENT, { isListed: false }, SUCCEED],
  [
    'asks an operator instead of resending',
    MOVE_OUT_SENT,
    { isListed: true, hasDelayLasted: true },
    store(stall('outcome-unknown')),
  ],
  [
    'reports an outage instead of an unknown outcome',
    stalled(MOVE_OUT_SENT, 'outcome-unknown'),
    { explanation: failure, hasDelayLasted: true },
    store(stall('unreachable', { failure })),
  ],
  ['stays stalled while its task is unreadable', stalled(MOVING_OUT, 'unreachable'), {}, WAIT],
  [
    'resumes once its task is readable',
    stalled(MOVING_OUT, 'unreachable'),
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
  ['never retries a failed task by itself', stalled(MOVING_OUT, 'task-failed'), FAILED, WAIT],
  ['sends the choice of an operator', pending(MOVING_OUT, 'retry'), FAILED, { kind: 'recover-task' }],
  ['drops a retry if the task is running again', pending(MOVING_OUT, 'retry'), RUNNING, CLEAR_STALL],
  ['keeps a rollback until the task fails', pending(MOVING_OUT, 'roll-back'), RUNNING, WAIT],
  ['notices a retry in a console', stalled(MOVING_OUT, 'task-failed'), RUNNING, CLEAR_STALL],
  ['closes a rolled-back task', MOVING_OUT, withTask('rolled-back'), abandon('source')],
  [
    'needs the location after a rolled-back task',
    MOVING_OUT,
    { ...withTask('rolled-back'), ...seenIn('unknown') },
    RECHECK,
  ],
  [
    'does not retry a takeover once the source has the cluster',
    pending(TAKING_OVER, 'retry'),
    { ...FAILED, ...seenIn('source') },
    abandon('source'),
  ],
  [
    'abandons a stalled takeover once a third OCP has the cluster',
    stalled(TAKEOVER_SENT, 'outcome-unknown'),
    seenIn('other'),
    abandon('other'),
  ],
  ['reports two managers before a failed task', MOVING_OUT, { ...FAILED, ...seenIn('both') }, MANAGED_TWICE],
  [
    'reports two managers during another stall',
    stalled(MOVE_OUT_SENT, 'outcome-unknown'),
    seenIn('both'),
    MANAGED_TWICE,
  ],
  [
    'keeps reporting two managers during an outage',
    stalled(MOVING_OUT, 'managed-twice'),
    { ...FAILED, ...seenIn('unknown') },
    WAIT,
  ],
  ['keeps a retry while the task rolls back', pending(MOVING_OUT, 'retry'), withTask('rolling-back'), WAIT],
])('a migration with an open operation %s', checkStep);

const listing = (...remaining: RemainingHost[]) => ({ hosts: { remaining } });
const overdue = (...remaining: RemainingHost[]) => ({ hosts: { remaining, isOverdue: true } });
const hosts = [HOST.name];
const clusters = [PAYMENTS];
const ONLINE = buildHost('online');
const OFFLINE = buildHost('offline', { kind: 'retain', reason: 'offline' });
const UNREADABLE = buildHost('unknown', { kind: 'unknown', unreadableOcps: ['hz'] });
const REQUESTED = withDeletion({ requests: [HOST] });
const DELETE: NextStep = { kind: 'delete-hosts', hosts: [ONLINE] };
const DELETED: MigrationEvent = { type: 'hosts-deleted', clusters, remainingHosts: [] };
const NOT_DELETED = store(stall('hosts-not-deleted', { hosts }));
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
    listing(buildHost('online', { kind: 'retain', reason: 'in-use', usedBy: [] })),
    store({ type: 'hosts-retained', hosts, reason: { code: 'in-use' } }),
  ],
  ['records that the hosts are gone', REQUESTED, listing(), store(DELETED)],
  [
    'does not wait for an offline host',
    REQUESTED,
    listing(buildHost('offline')),
    store({ ...DELETED, remainingHosts: hosts, isProvisional: true }),
  ],
  ['takes over while that host stays offline', cleared('provisional'), overdue(OFFLINE), TAKE_OVER],
  ['waits if that host may be back online', cleared('provisional'), listing(UNREADABLE), WAIT],
  ['needs no response once the hosts were seen gone', cleared('confirmed'), listing(UNREADABLE), TAKE_OVER],
  [
    'waits again for a host that reappears',
    cleared('confirmed'),
    listing(ONLINE),
    store({ type: 'hosts-reappeared', clusters }),
  ],
  ['stalls on the hosts whose deletion is overdue', REQUESTED, overdue(ONLINE, OFFLINE), NOT_DELETED],
  [
    'stalls if the hosts stay unreadable',
    REQUESTED,
    overdue(UNREADABLE),
    store(stall('hosts-not-deleted', { hosts, isInventoryUnreadable: true })),
  ],
  ['reports those hosts only once', stalled(REQUESTED, 'hosts-not-deleted'), overdue(ONLINE), WAIT],
  [
    'reports them again once they are readable',
    stalled(withDeletion({ requests: [HOST], wasInventoryUnreadable: true }), 'hosts-not-deleted'),
    overdue(ONLINE),
    NOT_DELETED,
  ],
  [
    'resumes when they are gone',
    stalled(cleared('confirmed'), 'hosts-not-deleted'),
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
    withDeletion({ requests: [HOST], rejection: failure }),
    listing(ONLINE, OFFLINE),
    WAIT,
  ],
  [
    'stalls when the last repetition is rejected',
    withDeletion({ requests: Array(4).fill(HOST), rejection: failure }),
    listing(ONLINE),
    store(stall('hosts-not-deleted', { hosts, failure })),
  ],
  [
    'stalls at once on a definite rejection',
    withDeletion({ requests: [HOST], rejection: DENIED }),
    listing(ONLINE),
    store(stall('hosts-not-deleted', { hosts, failure: DENIED })),
  ],
  [
    'checks no hosts of a cluster that is still in the source',
    { ...pair('source', 'none'), hostDeletion: UNMANAGED.hostDeletion },
    listing(),
    store({ ...DELETED, clusters: [STANDBY] }),
  ],
  [
    'records the hosts of the primary after those of its standby',
    {
      ...pair('none', 'none'),
      hostDeletion: withDeletion({ cleared: { [STANDBY]: 'confirmed' } }).hostDeletion,
    },
    listing(),
    store({ ...DELETED, clusters: [STANDBY, PAYMENTS] }),
  ],
])('after the move-out, a migration %s', checkStep);

import { describe, expect, it } from 'vitest';
import { choose } from '../../../support/domain/migration-states.ts';
import {
  APPROVED,
  accepted,
  approving,
  buildTask,
  DOWN,
  EMPTY,
  FAILURE,
  HOST,
  HOSTS_DELETED,
  MOVED_OUT,
  MOVES_OUT,
  MOVING_OUT,
  managing,
  movingOut,
  NOT_SENT,
  OFFLINE_HOST,
  objecting,
  PAIR,
  type PlannerCase,
  PREPARED,
  REFRESHES,
  REPLICA,
  RETRIES,
  rejected,
  runPlanner,
  SHARED_HOST,
  STANDBY_MOVED_OUT,
  STARTED,
  STAYS_STALLED,
  stalled,
  stalls,
  TAKEOVER_PARAMS,
  TAKES_OVER,
  takingOver,
  testPlans,
  UNANSWERED,
  withEvents,
} from '../../../support/domain/planner.ts';
import { MOVE_OUT_OPERATION, PAYMENTS, TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

describe('a move-out', () => {
  testPlans([
    [
      'is sent after the backups and the intent are stored',
      { ...PREPARED, hz: { ...managing(), tasks: [buildTask(7, 'succeeded')] } },
      { kind: 'save-backups', cluster: PAYMENTS, strategies: [{ scope: 'the cluster' }] },
      {
        intent: MOVE_OUT_OPERATION,
        lastTaskId: 7,
        hostsToDelete: [{ name: HOST.name }],
        hasOnlyTheseHosts: undefined,
      },
      { kind: 'move-out', ocp: 'hz', clusterId: 1, params: { deleteHostIds: [11], skipHostIds: [] } },
    ],
    [
      'uses the current ID, status and role of the cluster',
      [
        {
          ...PREPARED,
          spec: { keepClusterInfo: true },
          hz: managing({ id: 4, status: 'STOPPED', type: 'STANDBY' }),
        },
        {},
      ],
      { strategies: [{ scope: 'the cluster' }] },
      { clusterId: 4, status: 'STOPPED' },
      { clusterId: 4, params: { keepClusterInfo: false } },
    ],
    [
      'records that a strategy was deleted since the form',
      { ...PREPARED, hz: { ...managing(), backups: { strategies: [] } } },
      'save-backups',
      { type: 'strategies-read', cluster: PAYMENTS, strategies: [] },
      'operation-intended',
      'move-out',
    ],
    [
      'keeps a strategy that the cluster has lost by leaving and returning',
      withEvents(
        { ...PREPARED, hz: { ...managing(), backups: { strategies: [] } } },
        { type: 'cluster-returned', cluster: PAYMENTS },
      ),
      ...MOVES_OUT,
    ],
    [
      'of a standby also saves the backups of its primary',
      [PAIR, { isRefreshed: true }],
      'save-backups',
      ...MOVES_OUT,
    ],
    [
      'does not count as a host deletion in an old OCP',
      { ...PREPARED, hz: { ...managing(), overrides: { 'move-out-options': false } } },
      'save-backups',
      { hostsToDelete: undefined },
      'move-out',
    ],
    [
      'skips and keeps an unchecked offline host',
      {
        ...PREPARED,
        hz: managing({ hosts: [OFFLINE_HOST, ...REPLICA.hosts] }),
        spec: approving({
          hostsToDelete: [],
          retainedHosts: [{ ...HOST, deleteIfOnline: true }, ...REPLICA.hosts],
        }),
      },
      'save-backups',
      'operation-intended',
      { params: { deleteHostIds: [], skipHostIds: [11] } },
    ],
    [
      'of a primary follows its standby without another precheck or a third OCP',
      { ...STANDBY_MOVED_OUT, sh: objecting('before-move-out'), bj: DOWN },
      'save-backups',
      'operation-intended',
      { params: { deleteHostIds: [11] } },
    ],
    [
      'of a primary retains a host that is now in use',
      { ...STANDBY_MOVED_OUT, bj: { hosts: [SHARED_HOST] } },
      'hosts-retained',
    ],
    [
      'of a primary waits for its details',
      [{ ...STANDBY_MOVED_OUT, hz: { ...managing(), overrides: { cluster: undefined } } }, { atSecond: 120 }],
      stalls('unreachable', 'not-listed'),
    ],
    [
      'is tracked by its task',
      [PREPARED, accepted({ task: { id: 8 } })],
      { type: 'operation-accepted', taskId: 8 },
    ],
    ['is not repeated after a lost response', [PREPARED, UNANSWERED, { atSecond: 299 }], RETRIES],
    [
      'stalls after five minutes without a trace',
      [PREPARED, UNANSWERED, { atSecond: 300 }],
      stalled('outcome-unknown'),
    ],
    ['is withdrawn if it was not sent', [PREPARED, NOT_SENT], 'operation-deferred'],
    ['stalls if it is rejected', [PREPARED, rejected()], { type: 'operation-rejected', failure: FAILURE }],
    [
      'is tracked if only a duplicate was rejected',
      [PREPARED, { ...rejected(), hz: movingOut('running') }],
      'operation-accepted',
    ],
    ['does not count as rejected if the cluster is gone', [PREPARED, { ...rejected(), hz: {} }], RETRIES],
    [
      'does not count as rejected while the source is down',
      [PREPARED, { ...rejected({ kind: 'not-found' }), hz: DOWN }],
      RETRIES,
    ],
    [
      'counts as rejected once the source confirms it',
      [PREPARED, { ...rejected(), hz: DOWN }, { hz: managing(), sh: DOWN }],
      'operation-rejected',
    ],
    [
      'counts as rejected at once for a known reason',
      [PREPARED, { ...rejected({ kind: 'permission-denied' }), hz: DOWN }],
      'operation-rejected',
    ],
    [
      'of a metadata cluster ends the migration',
      [PREPARED, rejected({ kind: 'metadata-cluster' })],
      'operation-rejected',
      { type: 'ended', outcome: 'not-migrated' },
    ],
    [
      'of a metadata cluster does not abandon its standby',
      [STANDBY_MOVED_OUT, rejected({ kind: 'metadata-cluster' })],
      'operation-rejected',
    ],
    [
      'does not count as rejected on the read of another lane',
      [PREPARED, { ...rejected(), hz: DOWN }, { hz: managing(), lane: 'waiting' }],
    ],
    [
      'does not count as rejected after a stall',
      [PREPARED, { ...rejected(), hz: DOWN }, { atSecond: 300 }, { hz: managing() }],
      'stall-cleared',
      'refresh',
    ],
    [
      'forgets the rejection once it has a task',
      [
        PREPARED,
        { ...rejected(), hz: movingOut('running') },
        { hz: { ...managing(), failing: ['task'] }, atSecond: 60 },
      ],
      RETRIES,
    ],
  ]);
});

describe('a takeover', () => {
  const THROTTLED = [HOSTS_DELETED, { response: { ...NOT_SENT.response, retryAfterMs: 10_000 } }];
  const secrets = {
    'root@sys': { [PAYMENTS]: 'root' },
    'proxyro@sys': { [PAYMENTS]: 'proxyro' },
    hosts: { sh: { credentialId: 3 } },
  };
  testPlans([
    [
      'is sent after its intent is stored',
      { ...HOSTS_DELETED, sh: { tasks: [buildTask(6, 'failed')] } },
      { intent: TAKEOVER_OPERATION, lastTaskId: 0 },
      { kind: 'takeover', ocp: 'sh', params: TAKEOVER_PARAMS },
    ],
    [
      'excludes the task of an aborted one',
      { ...HOSTS_DELETED, sh: takingOver('aborted') },
      { lastTaskId: 9 },
      'takeover',
    ],
    [
      'goes to the source in a rollback',
      withEvents({ ...MOVED_OUT, hz: { ...EMPTY, hosts: [HOST] } }, choose('roll-back')),
      'operation-intended',
      { kind: 'takeover', ocp: 'hz' },
    ],
    [
      'stalls on a failed precheck',
      { ...HOSTS_DELETED, sh: objecting('before-takeover') },
      stalled('rejected', FAILURE),
    ],
    ['needs new reads after a slow precheck', { ...HOSTS_DELETED, readSeconds: 3 }, REFRESHES],
    ['needs new reads only once', { ...HOSTS_DELETED, readSeconds: 3, isRefreshed: true }, ...TAKES_OVER],
    [
      'reports the secrets that were rejected',
      [HOSTS_DELETED, { ...rejected(), sh: DOWN }],
      { kind: 'discard-secret', sent: { secrets } },
      'operation-rejected',
    ],
    [
      'names the stale record that it was rejected for',
      [HOSTS_DELETED, { ...rejected({ kind: 'record-exists' }), sh: managing({ status: 'MOVED_OUT' }) }],
      'discard-secret',
      { failure: { cause: { code: 'stale-record', ocp: 'sh' } } },
    ],
    ['waits as long as OCP asks', [...THROTTLED, { atSecond: 10 }], RETRIES],
    ['is sent again after that wait', [...THROTTLED, { atSecond: 11 }], ...TAKES_OVER],
    [
      'waits twice as long the next time',
      [...THROTTLED, { atSecond: 11 }, NOT_SENT, { atSecond: 31 }],
      RETRIES,
    ],
    ['does not wait after a decision', [...THROTTLED, { events: [choose('retry')] }], ...TAKES_OVER],
    ['does not resume during the wait', [...THROTTLED, { events: [stalled('unreachable')] }], STAYS_STALLED],
    [
      'stalls if it cannot be sent for two minutes',
      [...THROTTLED, { atSecond: 120 }, NOT_SENT, {}],
      stalled('unreachable', { ocp: 'sh' }),
    ],
    [
      'needs no SSH credential for known hosts',
      { ...HOSTS_DELETED, sh: { overrides: { precheck: { ...TAKEOVER_PARAMS, newHosts: undefined } } } },
      ...TAKES_OVER,
    ],
    [
      'has its own two minutes after an earlier delay',
      [
        { ...HOSTS_DELETED, sh: DOWN },
        { sh: {}, atSecond: 119 },
        { ...UNANSWERED, atSecond: 120 },
      ],
      RETRIES,
    ],
  ]);
});

describe('a stall on an outage', () => {
  const UNREACHABLE = withEvents(HOSTS_DELETED, stalled('unreachable'));
  testPlans([
    ['ends with a new attempt', UNREACHABLE, 'stall-cleared', 'refresh'],
    [
      'ends when the task is readable',
      withEvents(MOVING_OUT, stalled('unreachable')),
      'stall-cleared',
      'refresh',
    ],
    [
      'lasts while the next step still fails',
      [{ ...UNREACHABLE, sh: { failing: ['precheck'] } }, { atSecond: 300 }],
      STAYS_STALLED,
    ],
    [
      'lasts until the credentials are delivered',
      withEvents(STARTED, stalled('unreachable')),
      'deliver-credentials',
    ],
    [
      'ends before the start despite old hosts in the target',
      withEvents({ ...APPROVED, sh: { hosts: [HOST] } }, stalled('unreachable')),
      'stall-cleared',
      'refresh',
    ],
  ]);
});

it('backs off for at most five minutes, unless OCP asks for more', () => {
  const throttled = [HOSTS_DELETED, { response: { ...NOT_SENT.response, retryAfterMs: 400_000 } }];
  const getWaitMs = (...changes: PlannerCase[]) => {
    const { memory, now } = runPlanner([...throttled, ...changes]).context;
    return Number(memory.backoff?.until) - now;
  };
  expect([getWaitMs(), getWaitMs({ atSecond: 401 }, NOT_SENT)]).toEqual([400_000, 300_000]);
});

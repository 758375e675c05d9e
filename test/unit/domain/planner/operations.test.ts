import { describe, expect, it } from 'vitest';
import {
  buildTask,
  OFFLINE_HOST,
  PAYMENTS_HOST,
  REPLICA_CLUSTER,
  SHARED_HOST,
} from '../../../support/domain/clusters.ts';
import { buildRecoveryEvent } from '../../../support/domain/migration-states.ts';
import {
  EMPTY_OCP,
  EXAMPLE_FAILURE,
  managing,
  movingOut,
  objecting,
  TAKEOVER_PARAMS,
  takingOver,
  UNREACHABLE_OCP,
} from '../../../support/domain/ocp-states.ts';
import {
  APPROVED,
  APPROVED_PAIR,
  approving,
  buildEarlierStall,
  DURING_MOVE_OUT,
  HOSTS_DELETED,
  MOVED_OUT,
  MOVES_OUT,
  NOT_SENT,
  type PlannerCase,
  PREPARED,
  REFRESHES,
  RETRIES,
  runPlanner,
  STANDBY_MOVED_OUT,
  STARTED,
  STAYS_STALLED,
  stalls,
  TAKES_OVER,
  testPlans,
  UNANSWERED,
  withEvents,
  writeAccepted,
  writeRejected,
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
        hostsToDelete: [{ name: PAYMENTS_HOST.name }],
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
      [APPROVED_PAIR, { isRefreshed: true }],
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
        hz: managing({ hosts: [OFFLINE_HOST, ...REPLICA_CLUSTER.hosts] }),
        spec: approving({
          hostsToDelete: [],
          retainedHosts: [{ ...PAYMENTS_HOST, deleteIfOnline: true }, ...REPLICA_CLUSTER.hosts],
        }),
      },
      'save-backups',
      'operation-intended',
      { params: { deleteHostIds: [], skipHostIds: [11] } },
    ],
    [
      'of a primary follows its standby without another precheck or a third OCP',
      { ...STANDBY_MOVED_OUT, sh: objecting('before-move-out'), bj: UNREACHABLE_OCP },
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
      [PREPARED, writeAccepted({ task: { id: 8 } })],
      { type: 'operation-accepted', taskId: 8 },
    ],
    ['is not repeated after a lost response', [PREPARED, UNANSWERED, { atSecond: 299 }], RETRIES],
    [
      'stalls after five minutes without a trace',
      [PREPARED, UNANSWERED, { atSecond: 300 }],
      buildEarlierStall('outcome-unknown'),
    ],
    ['is withdrawn if it was not sent', [PREPARED, NOT_SENT], 'operation-deferred'],
    [
      'stalls if it is rejected',
      [PREPARED, writeRejected()],
      { type: 'operation-rejected', failure: EXAMPLE_FAILURE },
    ],
    [
      'is tracked if only a duplicate was rejected',
      [PREPARED, { ...writeRejected(), hz: movingOut('running') }],
      'operation-accepted',
    ],
    [
      'does not count as rejected if the cluster is gone',
      [PREPARED, { ...writeRejected(), hz: {} }],
      RETRIES,
    ],
    [
      'does not count as rejected while the source is down',
      [PREPARED, { ...writeRejected({ kind: 'not-found' }), hz: UNREACHABLE_OCP }],
      RETRIES,
    ],
    [
      'counts as rejected once the source confirms it',
      [PREPARED, { ...writeRejected(), hz: UNREACHABLE_OCP }, { hz: managing(), sh: UNREACHABLE_OCP }],
      'operation-rejected',
    ],
    [
      'counts as rejected at once for a known reason',
      [PREPARED, { ...writeRejected({ kind: 'permission-denied' }), hz: UNREACHABLE_OCP }],
      'operation-rejected',
    ],
    [
      'of a metadata cluster ends the migration',
      [PREPARED, writeRejected({ kind: 'metadata-cluster' })],
      'operation-rejected',
      { type: 'ended', outcome: 'not-migrated' },
    ],
    [
      'of a metadata cluster does not abandon its standby',
      [STANDBY_MOVED_OUT, writeRejected({ kind: 'metadata-cluster' })],
      'operation-rejected',
    ],
    [
      'does not count as rejected on the read of another lane',
      [PREPARED, { ...writeRejected(), hz: UNREACHABLE_OCP }, { hz: managing(), lane: 'waiting' }],
    ],
    [
      'does not count as rejected after a stall',
      [PREPARED, { ...writeRejected(), hz: UNREACHABLE_OCP }, { atSecond: 300 }, { hz: managing() }],
      'stall-cleared',
      'refresh',
    ],
    [
      'forgets the rejection once it has a task',
      [
        PREPARED,
        { ...writeRejected(), hz: movingOut('running') },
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
      withEvents(
        { ...MOVED_OUT, hz: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST] } },
        buildRecoveryEvent('roll-back'),
      ),
      'operation-intended',
      { kind: 'takeover', ocp: 'hz' },
    ],
    [
      'stalls on a failed precheck',
      { ...HOSTS_DELETED, sh: objecting('before-takeover') },
      buildEarlierStall('rejected', EXAMPLE_FAILURE),
    ],
    ['needs new reads after a slow precheck', { ...HOSTS_DELETED, readSeconds: 3 }, REFRESHES],
    ['needs new reads only once', { ...HOSTS_DELETED, readSeconds: 3, isRefreshed: true }, ...TAKES_OVER],
    [
      'reports the secrets that were rejected',
      [HOSTS_DELETED, { ...writeRejected(), sh: UNREACHABLE_OCP }],
      { kind: 'discard-secret', sent: { secrets } },
      'operation-rejected',
    ],
    [
      'names the stale record that it was rejected for',
      [HOSTS_DELETED, { ...writeRejected({ kind: 'record-exists' }), sh: managing({ status: 'MOVED_OUT' }) }],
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
    [
      'does not wait after a decision',
      [...THROTTLED, { events: [buildRecoveryEvent('retry')] }],
      ...TAKES_OVER,
    ],
    [
      'does not resume during the wait',
      [...THROTTLED, { events: [buildEarlierStall('unreachable')] }],
      STAYS_STALLED,
    ],
    [
      'stalls if it cannot be sent for two minutes',
      [...THROTTLED, { atSecond: 120 }, NOT_SENT, {}],
      buildEarlierStall('unreachable', { ocp: 'sh' }),
    ],
    [
      'needs no SSH credential for known hosts',
      { ...HOSTS_DELETED, sh: { overrides: { precheck: { ...TAKEOVER_PARAMS, newHosts: undefined } } } },
      ...TAKES_OVER,
    ],
    [
      'has its own two minutes after an earlier delay',
      [
        { ...HOSTS_DELETED, sh: UNREACHABLE_OCP },
        { sh: {}, atSecond: 119 },
        { ...UNANSWERED, atSecond: 120 },
      ],
      RETRIES,
    ],
  ]);
});

describe('a stall on an outage', () => {
  const UNREACHABLE = withEvents(HOSTS_DELETED, buildEarlierStall('unreachable'));
  testPlans([
    ['ends with a new attempt', UNREACHABLE, 'stall-cleared', 'refresh'],
    [
      'ends when the task is readable',
      withEvents(DURING_MOVE_OUT, buildEarlierStall('unreachable')),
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
      withEvents(STARTED, buildEarlierStall('unreachable')),
      'deliver-credentials',
    ],
    [
      'ends before the start despite old hosts in the target',
      withEvents({ ...APPROVED, sh: { hosts: [PAYMENTS_HOST] } }, buildEarlierStall('unreachable')),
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

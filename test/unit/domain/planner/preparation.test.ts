import { describe, expect, it } from 'vitest';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import { getTimeUntilWatch } from '../../../../src/domain/planner/turns.ts';
import {
  buildExampleHost,
  PAYMENTS_CLUSTER,
  PAYMENTS_HOST,
  REPLICA_CLUSTER,
} from '../../../support/domain/clusters.ts';
import {
  EMPTY_OCP,
  EXAMPLE_FAILURE,
  managing,
  movingOut,
  objecting,
  UNREACHABLE_OCP,
} from '../../../support/domain/ocp-states.ts';
import {
  APPROVED,
  APPROVED_PAIR,
  approving,
  buildEarlierStall,
  HOSTS_DELETED,
  type PlannerCase,
  PREPARED,
  REFRESHES,
  RETRIES,
  runPlanner,
  STARTED,
  STAYS_STALLED,
  stalls,
  testPlans,
  UNANSWERED,
  withEvents,
  writeAccepted,
  writeRejected,
} from '../../../support/domain/planner.ts';
import { atMinute, PAYMENTS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

describe('a migration that has not started', () => {
  const SCHEDULED: PlannerCase = {
    ...APPROVED,
    lane: 'active',
    spec: { start: { kind: 'at', at: atMinute(40).toISOString() } },
  };
  const PAUSED: PlannerCase = { ...APPROVED, isPaused: true };
  testPlans([
    ['starts once it is approved', { ...APPROVED, spec: approving({ proxyClusters: [] }) }, 'started'],
    [
      'does nothing while an approval is missing',
      { ...APPROVED, spec: { requiredApprovals: 2 }, lane: 'waiting' },
    ],
    ['is left alone by the other lanes', { ...APPROVED, lane: 'waiting' }],
    ['announces its start time', SCHEDULED, 'scheduled'],
    ['waits for its start time', [SCHEDULED, {}], { waitMs: 600_000 }],
    ['starts at its start time', { ...SCHEDULED, atSecond: 600 }, 'started'],
    [
      'ends if its start was missed',
      { ...SCHEDULED, atSecond: 9_000 },
      { type: 'ended', outcome: 'not-migrated', reason: { cause: { code: 'start-missed' } } },
    ],
    [
      'does not end unless the source confirms that it has the cluster',
      { ...SCHEDULED, atSecond: 9_000, hz: UNREACHABLE_OCP },
      RETRIES,
    ],
    ['does not start during a pause', { ...PAUSED, lane: 'active' }],
    ['is observed once a minute during a pause', PAUSED, { waitMs: 60_000 }],
    ['ignores an outage during a pause', { ...PAUSED, hz: UNREACHABLE_OCP }, { waitMs: 60_000 }],
    [
      'stalls during a pause if the source lists nothing',
      [{ ...PAUSED, hz: EMPTY_OCP }, { atSecond: 300 }],
      stalls('unreachable', 'empty-lists'),
    ],
    ['looks again soon if its cluster is missing', { ...PAUSED, hz: {} }, { waitMs: 15_000 }],
    [
      'notices a manual move during a pause',
      [{ ...APPROVED_PAIR, ...PAUSED }, { atSecond: 60 }],
      buildEarlierStall('moved-externally'),
    ],
    ['does nothing once it has ended', withEvents(APPROVED, { type: 'ended', outcome: 'not-migrated' })],
  ]);

  it('is due again a minute after it was observed', () => {
    const { context } = runPlanner({ ...PAUSED, spec: TWO_MIGRATIONS });
    expect(getTimeUntilWatch(context, 'waiting', [context.memory])).toBe(0);
    expect(getTimeUntilWatch(context, 'waiting', [context.memory, context.memory])).toBe(60_000);
    expect(getTimeUntilWatch(context, 'blocked', {})).toBe(Number.POSITIVE_INFINITY);
  });
});

describe('the preparation of a move-out', () => {
  const PROXIED = { ...APPROVED, hz: managing({ proxyClusters: ['odp'] }) };
  const PROXIES_UNREAD = { ...APPROVED, hz: managing({ proxyClusters: undefined }) };
  testPlans([
    [
      'puts the current standby first',
      {
        ...APPROVED_PAIR,
        hz: {
          clusters: [
            { ...REPLICA_CLUSTER, type: 'PRIMARY' },
            { ...PAYMENTS_CLUSTER, type: 'STANDBY' },
          ],
        },
      },
      { clusters: [PAYMENTS, 'replica:1001'] },
    ],
    ['is blocked by a preflight check', { hz: movingOut('failed') }, stalls('blocked', 'other-task-failed')],
    [
      'is blocked if the cluster has no details',
      { hz: { ...managing(), overrides: { cluster: undefined } } },
      stalls('blocked', 'not-listed'),
    ],
    [
      'is blocked by a failed precheck, even after the start',
      { ...PREPARED, sh: objecting('before-move-out') },
      buildEarlierStall('blocked', EXAMPLE_FAILURE),
    ],
    [
      'is blocked by a new host',
      { hz: managing({ hosts: [PAYMENTS_HOST, buildExampleHost(20)] }) },
      stalls('blocked', 'hosts-added'),
    ],
    [
      'is blocked by a new OBProxy',
      { ...PROXIED, spec: { proxied: [PAYMENTS] } },
      stalls('blocked', 'proxy-linked'),
    ],
    ['accepts an approved OBProxy', { ...PROXIED, spec: approving({ proxyClusters: ['odp'] }) }, 'started'],
    [
      'accepts the OBProxy of a request from version 4',
      { ...PROXIED, spec: { proxied: [PAYMENTS], hasUnwatchedProxy: true } },
      'started',
    ],
    ['ignores OBProxies without a target', { ...PROXIED, spec: { target: undefined } }, 'started'],
    ['accepts unreadable OBProxies that the approvers knew of', PROXIES_UNREAD, 'started'],
    [
      'accepts unreadable OBProxies if one was approved',
      { ...PROXIES_UNREAD, spec: approving({ proxyClusters: ['odp'] }) },
      'started',
    ],
    [
      'waits for OBProxies that have become unreadable',
      [
        { ...PROXIES_UNREAD, spec: { ...approving({ proxyClusters: [] }), proxied: [PAYMENTS] } },
        { atSecond: 300 },
      ],
      stalls('unreachable', 'proxies-unreported'),
    ],
    [
      'waits for unreadable backups',
      [{ hz: { ...managing(), backups: { unreadable: ['pay'] } } }, { atSecond: 300 }],
      stalls('unreachable', 'backups-unreported'),
    ],
    ['waits for a third OCP that may use a host', { ...APPROVED, bj: UNREACHABLE_OCP }, RETRIES],
    [
      'retains such a host without a target',
      { ...STARTED, bj: UNREACHABLE_OCP, spec: { target: undefined } },
      'hosts-retained',
    ],
    ['delivers the credentials first', STARTED, { kind: 'deliver-credentials', ocp: 'hz' }],
    [
      'records the delivery',
      [STARTED, writeAccepted({ file: 'a.zip' })],
      { type: 'credentials-delivered', file: 'a.zip' },
    ],
    [
      'delivers a file for each cluster',
      [
        { ...APPROVED_PAIR, spec: { ...APPROVED_PAIR.spec, exportedInConsole: undefined } },
        {},
        writeAccepted(),
        {},
      ],
      { kind: 'deliver-credentials', entry: { id: 1 } },
    ],
    [
      'is blocked by a rejected delivery',
      [STARTED, writeRejected()],
      buildEarlierStall('blocked', EXAMPLE_FAILURE),
    ],
    ['retries an unanswered delivery', [STARTED, UNANSWERED], RETRIES],
    [
      'delivers nothing after an export in the console',
      { ...STARTED, spec: { exportedInConsole: true } },
      REFRESHES,
    ],
    ['reads everything again before the move-out', { ...PREPARED, isRefreshed: false }, REFRESHES],
    [
      'prechecks each cluster',
      { ...APPROVED_PAIR, sh: objecting('before-move-out') },
      buildEarlierStall('blocked'),
    ],
    [
      'keeps a standby that was moved manually',
      [
        { ...APPROVED_PAIR, hz: managing(), sh: { clusters: [REPLICA_CLUSTER] } },
        { atSecond: 60 },
        { events: [{ type: 'stall-cleared' }] },
      ],
      { type: 'started', clusters: ['replica:1001', PAYMENTS] },
    ],
  ]);
});

describe('a blocked migration', () => {
  const blockedBy = (failure: Failure) => withEvents(APPROVED, buildEarlierStall('blocked', failure));
  const BLOCKED = blockedBy({ cause: { code: 'proxy-linked', cluster: PAYMENTS } });
  const FAILED_LOGIN: Failure = { kind: 'wrong-password', certainty: 'definite' };
  const DUE = { atSecond: 600 };
  testPlans([
    ['is not checked for ten minutes', [BLOCKED, { atSecond: 599 }], STAYS_STALLED],
    ['continues once its checks pass', [{ ...BLOCKED, lane: 'blocked' }, DUE], 'stall-cleared', 'refresh'],
    [
      'is also checked after a rejected move-out',
      [PREPARED, writeRejected(), {}, DUE],
      'stall-cleared',
      'refresh',
    ],
    ['is not checked after a rejected takeover', [HOSTS_DELETED, writeRejected(), {}, DUE], STAYS_STALLED],
    ['never repeats a failed login', [blockedBy(FAILED_LOGIN), DUE], STAYS_STALLED],
    ['stays blocked if a read fails', [BLOCKED, { ...DUE, bj: UNREACHABLE_OCP }], STAYS_STALLED],
    [
      'does not report the same blocker twice',
      [BLOCKED, { ...DUE, hz: managing({ proxyClusters: ['odp'] }) }],
      STAYS_STALLED,
    ],
    [
      'reports a failure of another kind',
      [
        blockedBy({ kind: 'idc-mismatch' }),
        { ...DUE, sh: objecting('before-move-out', { kind: 'record-exists' }) },
      ],
      'stalled',
    ],
    [
      'does not report a rejected SSH credential again as missing',
      [
        blockedBy({ kind: 'wrong-ssh-credential' }),
        {
          ...DUE,
          sh: objecting('before-move-out', {
            kind: 'wrong-ssh-credential',
            cause: { code: 'ssh-credential-missing', ocp: 'sh', hosts: [] },
          }),
        },
      ],
      STAYS_STALLED,
    ],
    [
      'reports another blocker',
      [BLOCKED, { ...DUE, sh: objecting('before-move-out') }],
      buildEarlierStall('blocked', EXAMPLE_FAILURE),
    ],
    [
      'reports a failed login after a missing password',
      [blockedBy({ kind: 'wrong-password' }), { ...DUE, sh: objecting('before-move-out', FAILED_LOGIN) }],
      'stalled',
    ],
    [
      'ends after two hours',
      { ...blockedBy(EXAMPLE_FAILURE), atSecond: 7_200 },
      { type: 'ended', reason: EXAMPLE_FAILURE },
    ],
  ]);
});

it('prechecks each cluster of a pair in its current role', () => {
  const { queries } = runPlanner({
    ...APPROVED_PAIR,
    hz: { clusters: [{ ...REPLICA_CLUSTER, type: 'PRIMARY' }, PAYMENTS_CLUSTER] },
  });
  expect(queries.find(({ kind }) => kind === 'precheck')).toMatchObject({
    clusterSpec: { id: 2, type: 'PRIMARY' },
    stage: { clusterCount: 2 },
  });
});

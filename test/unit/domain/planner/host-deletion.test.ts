import { describe, expect, it } from 'vitest';
import { buildExampleHost } from '../../../support/domain/clusters.ts';
import {
  approving,
  DOWN,
  EMPTY,
  FAILURE,
  HOST,
  HOSTS_DELETED,
  IDLE_HOST,
  MOVED_OUT,
  managing,
  NOT_SENT,
  REPLICA,
  REPLICA_SPEC,
  RETRIES,
  rejected,
  runPlanner,
  SHARED_HOST,
  STANDBY_MOVED_OUT,
  stalls,
  testPlans,
  withEvents,
} from '../../../support/domain/planner.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { foldEventBodies, MOVE_OUT_EVENTS } from '../../../support/domain/requests.ts';

describe('the deletion of hosts', () => {
  const HOST_LEFT = { ...MOVED_OUT, hz: { hosts: [IDLE_HOST] } };
  const LAST_HOST_LEFT = { ...MOVED_OUT, hz: { ...EMPTY, hosts: [IDLE_HOST] } };
  const ONE_OFFLINE = {
    ...MOVED_OUT,
    spec: approving({ retainedHosts: [{ ...buildExampleHost(20), deleteIfOnline: true }] }),
    hz: { hosts: [IDLE_HOST, { ...buildExampleHost(20, [], 'OFFLINE'), services: [] }] },
  };
  const DELETES = ['host-deletion-requested', { kind: 'delete-hosts', ocp: 'hz', hosts: [{ id: 11 }] }];
  const ACCEPTANCE = expect.toSatisfy(
    ({ type, rejection }) => type === 'host-deletion-answered' && !rejection,
  );
  const pendingIn = (source: string) => [
    { ...foldEventBodies([], { source, migrations: [[REPLICA_SPEC]] }), id: 'MO-OTHER1' },
  ];
  testPlans([
    ['is requested for an approved host that is left', HOST_LEFT, ...DELETES],
    ['survives a failed read after a restart', { ...MOVED_OUT, hz: DOWN, isRestarted: true }, RETRIES],
    [
      'keeps its deadline across a restart',
      [{ ...MOVED_OUT, hz: DOWN, isRestarted: true }, { atSecond: 60 }],
      { reason: 'hosts-not-deleted' },
    ],
    [
      'keeps the deadline of an outage across a restart',
      [{ ...MOVED_OUT, sh: DOWN, isRestarted: true }, { atSecond: 60 }],
      { reason: 'unreachable' },
    ],
    ['is complete once the host is gone', MOVED_OUT, { type: 'hosts-deleted', remainingHosts: [] }],
    [
      'needs no source if none was approved',
      { ...MOVED_OUT, hz: DOWN, spec: approving({ hostsToDelete: [] }) },
      'hosts-deleted',
    ],
    [
      'spares a host that another OCP uses',
      { ...ONE_OFFLINE, bj: { hosts: [SHARED_HOST] } },
      'hosts-retained',
    ],
    ['does not wait for a third OCP', { ...HOST_LEFT, bj: DOWN }, ...DELETES],
    ['waits for the hosts of the target', { ...HOST_LEFT, sh: { failing: ['hosts'] } }, RETRIES],
    [
      'waits until the source confirms the release',
      { ...MOVED_OUT, hz: { hosts: [IDLE_HOST], failing: ['clusters'] } },
      RETRIES,
    ],
    [
      'distrusts an empty cluster list while a host runs the cluster',
      [{ ...MOVED_OUT, hz: { ...EMPTY, hosts: [HOST, ...REPLICA.hosts] } }, { atSecond: 600 }],
      stalls('hosts-not-deleted', 'empty-cluster-list'),
    ],
    [
      'trusts an empty cluster list if only an offline host runs the cluster',
      {
        ...MOVED_OUT,
        hz: { ...EMPTY, hosts: [{ ...HOST, id: 20, name: 'other', address: '10.9.9.9', status: 'OFFLINE' }] },
      },
      'hosts-deleted',
    ],
    ['trusts a list of other clusters', { ...MOVED_OUT, hz: { hosts: [HOST] }, sh: EMPTY }, ...DELETES],
    [
      'distrusts an empty host list',
      [HOST_LEFT, { hz: EMPTY }, { atSecond: 600 }],
      stalls('hosts-not-deleted', 'empty-host-list'),
    ],
    [
      'expects an empty list after the last host',
      [LAST_HOST_LEFT, { hz: EMPTY, otherRequests: pendingIn('bj') }],
      'hosts-deleted',
    ],
    [
      'expects the hosts of a pending request to remain',
      [LAST_HOST_LEFT, { hz: EMPTY, otherRequests: pendingIn('hz') }],
      RETRIES,
    ],
    [
      'allows for the hosts that another request deletes',
      {
        ...MOVED_OUT,
        hz: { ...EMPTY, hosts: [IDLE_HOST, ...REPLICA.hosts] },
        otherRequests: pendingIn('hz'),
      },
      { hasOnlyTheseHosts: true },
      'delete-hosts',
    ],
    [
      'expects the hosts of an ended migration to remain',
      {
        ...MOVED_OUT,
        hz: { ...EMPTY, hosts: [IDLE_HOST, ...REPLICA.hosts] },
        otherRequests: [{ ...playScript('pair: ended not-migrated').request, id: 'MO-OTHER1' }],
      },
      { hasOnlyTheseHosts: undefined },
      'delete-hosts',
    ],
    [
      'is reopened only for the cluster whose host is back',
      { ...STANDBY_MOVED_OUT, hz: { ...managing(), hosts: REPLICA.hosts } },
      { type: 'hosts-reappeared', clusters: ['replica:1001'] },
    ],
    [
      'notices a host that is back',
      { ...HOSTS_DELETED, hz: { ...EMPTY, hosts: [HOST] } },
      'hosts-reappeared',
    ],
    [
      'is not repeated within a minute of the request',
      [HOST_LEFT, { atSecond: 10 }, { atSecond: 69, readSeconds: 5 }],
      RETRIES,
    ],
    [
      'is awaited while it runs',
      [HOST_LEFT, { hz: { hosts: [{ ...IDLE_HOST, status: 'DELETING' }] } }],
      RETRIES,
    ],
    ['is repeated after a minute', [ONE_OFFLINE, {}, { atSecond: 60 }], ...DELETES],
    [
      'stalls only on the online host',
      [ONE_OFFLINE, rejected({ certainty: 'definite' }), {}],
      { type: 'stalled', hosts: [HOST.name] },
    ],
    ['does not stall on a guess', [HOST_LEFT, rejected({ certainty: 'probable' }), {}], RETRIES],
    ['is withdrawn if it was not sent', [HOST_LEFT, NOT_SENT], 'host-deletion-deferred'],
    ['backs off if it was not sent', [HOST_LEFT, NOT_SENT, {}], RETRIES],
    ['records a rejection', [HOST_LEFT, rejected()], { type: 'host-deletion-answered', rejection: FAILURE }],
    [
      'records a rejection despite an empty list',
      [HOST_LEFT, { ...rejected(), hz: EMPTY }],
      { rejection: FAILURE },
    ],
    [
      'ignores the rejection of a duplicate',
      [HOST_LEFT, { ...rejected(), hz: { hosts: [{ ...IDLE_HOST, status: 'DELETING' }] } }],
      ACCEPTANCE,
    ],
    [
      'distrusts an empty list unless the hosts of each cluster were requested',
      withEvents({ ...STANDBY_MOVED_OUT, hz: EMPTY }, ...MOVE_OUT_EVENTS, {
        type: 'host-deletion-requested',
        hosts: [{ cluster: 'replica:1001', name: 'orders-12' }],
        hasOnlyTheseHosts: true,
      }),
      RETRIES,
    ],
    [
      'waits for an unreadable inventory even if the hosts of the standby are gone',
      withEvents({ ...STANDBY_MOVED_OUT, hz: DOWN }, ...MOVE_OUT_EVENTS),
      RETRIES,
    ],
    [
      'is not expected to empty a list that was already empty',
      { ...STANDBY_MOVED_OUT, hz: { ...managing(), overrides: { hosts: [] } } },
      'save-backups',
      { hasOnlyTheseHosts: undefined },
      'move-out',
    ],
  ]);
});

it.each([{ ...MOVED_OUT, hz: { hosts: [IDLE_HOST] } }, STANDBY_MOVED_OUT])(
  'waits only briefly for the hosts of a third OCP after a move-out (%#)',
  (given) => {
    expect(runPlanner(given).queries).toContainEqual({ kind: 'hosts', ocp: 'bj', timeoutMs: 20_000 });
  },
);

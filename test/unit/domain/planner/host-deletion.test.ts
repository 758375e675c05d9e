import { describe, expect, it } from 'vitest';
import {
  buildExampleHost,
  IDLE_HOST,
  PAYMENTS_HOST,
  REPLICA_CLUSTER,
  REPLICA_SPEC,
  SHARED_HOST,
} from '../../../support/domain/clusters.ts';
import { EMPTY_OCP, EXAMPLE_FAILURE, managing, UNREACHABLE_OCP } from '../../../support/domain/ocp-states.ts';
import {
  approving,
  HOSTS_DELETED,
  MOVED_OUT,
  NOT_SENT,
  RETRIES,
  runPlanner,
  STANDBY_MOVED_OUT,
  stalls,
  testPlans,
  withEvents,
  writeRejected,
} from '../../../support/domain/planner.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { foldEventBodies, MOVE_OUT_EVENTS } from '../../../support/domain/requests.ts';

describe('the deletion of hosts', () => {
  const HOST_LEFT = { ...MOVED_OUT, hz: { hosts: [IDLE_HOST] } };
  const LAST_HOST_LEFT = { ...MOVED_OUT, hz: { ...EMPTY_OCP, hosts: [IDLE_HOST] } };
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
    [
      'survives a failed read after a restart',
      { ...MOVED_OUT, hz: UNREACHABLE_OCP, isRestarted: true },
      RETRIES,
    ],
    [
      'keeps its deadline across a restart',
      [{ ...MOVED_OUT, hz: UNREACHABLE_OCP, isRestarted: true }, { atSecond: 60 }],
      { reason: 'hosts-not-deleted' },
    ],
    [
      'keeps the deadline of an outage across a restart',
      [{ ...MOVED_OUT, sh: UNREACHABLE_OCP, isRestarted: true }, { atSecond: 60 }],
      { reason: 'unreachable' },
    ],
    ['is complete once the host is gone', MOVED_OUT, { type: 'hosts-deleted', remainingHosts: [] }],
    [
      'needs no source if none was approved',
      { ...MOVED_OUT, hz: UNREACHABLE_OCP, spec: approving({ hostsToDelete: [] }) },
      'hosts-deleted',
    ],
    [
      'spares a host that another OCP uses',
      { ...ONE_OFFLINE, bj: { hosts: [SHARED_HOST] } },
      'hosts-retained',
    ],
    ['does not wait for a third OCP', { ...HOST_LEFT, bj: UNREACHABLE_OCP }, ...DELETES],
    ['waits for the hosts of the target', { ...HOST_LEFT, sh: { failing: ['hosts'] } }, RETRIES],
    [
      'waits until the source confirms the release',
      { ...MOVED_OUT, hz: { hosts: [IDLE_HOST], failing: ['clusters'] } },
      RETRIES,
    ],
    [
      'distrusts an empty cluster list while a host runs the cluster',
      [
        { ...MOVED_OUT, hz: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST, ...REPLICA_CLUSTER.hosts] } },
        { atSecond: 600 },
      ],
      stalls('hosts-not-deleted', 'empty-cluster-list'),
    ],
    [
      'trusts an empty cluster list if only an offline host runs the cluster',
      {
        ...MOVED_OUT,
        hz: {
          ...EMPTY_OCP,
          hosts: [{ ...PAYMENTS_HOST, id: 20, name: 'other', address: '10.9.9.9', status: 'OFFLINE' }],
        },
      },
      'hosts-deleted',
    ],
    [
      'trusts a list of other clusters',
      { ...MOVED_OUT, hz: { hosts: [PAYMENTS_HOST] }, sh: EMPTY_OCP },
      ...DELETES,
    ],
    [
      'distrusts an empty host list',
      [HOST_LEFT, { hz: EMPTY_OCP }, { atSecond: 600 }],
      stalls('hosts-not-deleted', 'empty-host-list'),
    ],
    [
      'expects an empty list after the last host',
      [LAST_HOST_LEFT, { hz: EMPTY_OCP, otherRequests: pendingIn('bj') }],
      'hosts-deleted',
    ],
    [
      'expects the hosts of a pending request to remain',
      [LAST_HOST_LEFT, { hz: EMPTY_OCP, otherRequests: pendingIn('hz') }],
      RETRIES,
    ],
    [
      'allows for the hosts that another request deletes',
      {
        ...MOVED_OUT,
        hz: { ...EMPTY_OCP, hosts: [IDLE_HOST, ...REPLICA_CLUSTER.hosts] },
        otherRequests: pendingIn('hz'),
      },
      { hasOnlyTheseHosts: true },
      'delete-hosts',
    ],
    [
      'expects the hosts of an ended migration to remain',
      {
        ...MOVED_OUT,
        hz: { ...EMPTY_OCP, hosts: [IDLE_HOST, ...REPLICA_CLUSTER.hosts] },
        otherRequests: [{ ...playScript('pair: ended not-migrated').request, id: 'MO-OTHER1' }],
      },
      { hasOnlyTheseHosts: undefined },
      'delete-hosts',
    ],
    [
      'is reopened only for the cluster whose host is back',
      { ...STANDBY_MOVED_OUT, hz: { ...managing(), hosts: REPLICA_CLUSTER.hosts } },
      { type: 'hosts-reappeared', clusters: ['replica:1001'] },
    ],
    [
      'notices a host that is back',
      { ...HOSTS_DELETED, hz: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST] } },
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
      [ONE_OFFLINE, writeRejected({ certainty: 'definite' }), {}],
      { type: 'stalled', hosts: [PAYMENTS_HOST.name] },
    ],
    ['does not stall on a guess', [HOST_LEFT, writeRejected({ certainty: 'probable' }), {}], RETRIES],
    ['is withdrawn if it was not sent', [HOST_LEFT, NOT_SENT], 'host-deletion-deferred'],
    ['backs off if it was not sent', [HOST_LEFT, NOT_SENT, {}], RETRIES],
    [
      'records a rejection',
      [HOST_LEFT, writeRejected()],
      { type: 'host-deletion-answered', rejection: EXAMPLE_FAILURE },
    ],
    [
      'records a rejection despite an empty list',
      [HOST_LEFT, { ...writeRejected(), hz: EMPTY_OCP }],
      { rejection: EXAMPLE_FAILURE },
    ],
    [
      'ignores the rejection of a duplicate',
      [HOST_LEFT, { ...writeRejected(), hz: { hosts: [{ ...IDLE_HOST, status: 'DELETING' }] } }],
      ACCEPTANCE,
    ],
    [
      'distrusts an empty list unless the hosts of each cluster were requested',
      withEvents({ ...STANDBY_MOVED_OUT, hz: EMPTY_OCP }, ...MOVE_OUT_EVENTS, {
        type: 'host-deletion-requested',
        hosts: [{ cluster: 'replica:1001', name: 'orders-12' }],
        hasOnlyTheseHosts: true,
      }),
      RETRIES,
    ],
    [
      'waits for an unreadable inventory even if the hosts of the standby are gone',
      withEvents({ ...STANDBY_MOVED_OUT, hz: UNREACHABLE_OCP }, ...MOVE_OUT_EVENTS),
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

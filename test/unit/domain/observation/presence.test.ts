import { expect, it } from 'vitest';
import { readClusterFacts, readListingsWithHosts } from '../../../../src/domain/observation/cluster-facts.ts';
import {
  classifyPresence,
  type Expectation,
  hasEmptyList,
  isManaging,
  isUnresponsive,
  mayHaveCluster,
} from '../../../../src/domain/observation/presence.ts';
import { getPrechecks, getQueryKey, read, readEach } from '../../../../src/domain/observation/snapshot.ts';
import {
  buildTask,
  IDLE_HOST,
  OFFLINE_HOST,
  PAYMENTS_CLUSTER,
  PAYMENTS_HOST,
} from '../../../support/domain/clusters.ts';
import {
  answerQuery,
  EMPTY_OCP,
  managing,
  movingOut,
  type OcpState,
  UNREACHABLE_OCP,
} from '../../../support/domain/ocp-states.ts';
import { buildClusterSpec } from '../../../support/domain/requests.ts';
import { combine, splitList, testRule } from '../../../support/domain/rule-table.ts';

const HZ = { ocp: 'hz', id: 1 };
const NAMESAKE = { ...PAYMENTS_CLUSTER, id: 2, addresses: ['10.99.0.1'] };
const REPORTS: Record<string, OcpState> = {
  running: managing({ hosts: [OFFLINE_HOST, PAYMENTS_HOST] }),
  offline: managing({ hosts: [OFFLINE_HOST] }),
  'no ID': managing({ obClusterId: 0 }),
  'no addresses': managing({ addresses: [] }),
  'no hosts': managing({ hosts: [] }),
  namesake: managing(NAMESAKE),
  'namesake without addresses': managing({
    addresses: [],
    hosts: [{ ...PAYMENTS_HOST, address: '10.99.0.1' }],
  }),
  'after a namesake': { clusters: [NAMESAKE, PAYMENTS_CLUSTER] },
  'no ID after a namesake': { clusters: [NAMESAKE, { ...PAYMENTS_CLUSTER, obClusterId: 0 }] },
  'host of a namesake': {
    hosts: [{ ...PAYMENTS_HOST, services: [{ type: 'OB_CLUSTER', name: 'payments:10011' }] }],
  },
  'other without ID': managing({ name: 'other', obClusterId: 0 }),
  takeover: managing({ status: 'TAKINGOVER', hosts: [OFFLINE_HOST] }),
  'move-out': managing({ status: 'MOVINGOUT' }),
  'task failed': { tasks: [buildTask(9, 'failed'), buildTask(8, 'aborted')] },
  'task aborted': { tasks: [buildTask(9, 'aborted'), buildTask(8, 'failed')] },
  'older task runs': { tasks: [buildTask(9, 'aborted'), buildTask(8, 'running')] },
  'no clusters': EMPTY_OCP,
  'its host': { hosts: [IDLE_HOST, PAYMENTS_HOST] },
  'its offline host': { hosts: [OFFLINE_HOST] },
  'idle host': { hosts: [IDLE_HOST] },
  'empty host list': { overrides: { hosts: [] } },
  'details fail': { failing: ['cluster'] },
  down: UNREACHABLE_OCP,
};
const EXPECTATIONS: Record<string, Expectation> = {
  here: { location: 'here', mayBeHidden: true },
  released: { location: 'released' },
  elsewhere: { location: 'elsewhere' },
  operating: { location: 'elsewhere', isOperating: true, id: 1 },
};

function buildSnapshot(hz: OcpState) {
  const queries = [
    ...(['clusters', 'hosts', 'proxies', 'move-out-options'] as const).map((kind) => ({ kind, ocp: 'hz' })),
    ...(['cluster', 'tasks', 'backups'] as const).map((kind) => ({ kind, ...HZ })),
  ];
  return {
    scope: {},
    startedAt: 0,
    reads: new Map(queries.map((query) => [getQueryKey(query), answerQuery({ hz }, query)])),
  };
}

const source = { ocp: 'hz' };
const classify = (hz: OcpState, expectation: string) =>
  classifyPresence(buildSnapshot(hz), source, buildClusterSpec(), combine(EXPECTATIONS, expectation));

testRule(
  'classifies what an OCP reports, given where the cluster should be',
  (reports, expectation) => {
    const presence = classify(combine(REPORTS, reports), expectation);
    const holding = [isManaging, mayHaveCluster, hasEmptyList, isUnresponsive].filter((holds) =>
      holds(presence),
    );
    return [presence.kind === 'unknown' ? presence.reason : presence.kind, holding.map(({ name }) => name)];
  },
  [
    'running | elsewhere | managed, isManaging, mayHaveCluster',
    'no addresses | here | managed, isManaging, mayHaveCluster',
    'no hosts | elsewhere | unconfirmed, mayHaveCluster',
    'namesake without addresses | elsewhere | absent',
    'after a namesake | here | managed, isManaging, mayHaveCluster',
    'no ID after a namesake | here | unconfirmed, mayHaveCluster',
    'host of a namesake | here | absent',
    'namesake | elsewhere | absent',
    'takeover, task failed | elsewhere | arriving, mayHaveCluster',
    'takeover, older task runs | elsewhere | arriving, mayHaveCluster',
    'takeover, task aborted | elsewhere | stale-record',
    'move-out, task failed | here | leaving, isManaging, mayHaveCluster',
    'move-out, task aborted | here | managed, isManaging, mayHaveCluster',
    'move-out | here | unconfirmed, mayHaveCluster',
    'no ID | released | unconfirmed, mayHaveCluster',
    'no ID | operating | managed, isManaging, mayHaveCluster',
    'other without ID | released | absent',
    'offline | elsewhere | hosts-offline',
    'offline | released | hosts-offline',
    'offline | here | managed, isManaging, mayHaveCluster',
    'offline | operating | managed, isManaging, mayHaveCluster',
    'no clusters | here | empty-list, hasEmptyList',
    'no clusters | elsewhere | absent, hasEmptyList',
    'no clusters, idle host | here | absent, hasEmptyList',
    'empty host list | here | absent',
    'its host | here | hidden, mayHaveCluster',
    'its host | elsewhere | absent',
    'no clusters, its host | elsewhere | hidden, mayHaveCluster',
    'no clusters, its host | released | absent, hasEmptyList',
    'no clusters, its offline host | here | hidden, mayHaveCluster',
    'no clusters, its offline host | elsewhere | absent, hasEmptyList',
    'down | here | no-response, isUnresponsive',
    'running, details fail | elsewhere | no-response, mayHaveCluster, isUnresponsive',
    'no addresses, details fail | elsewhere | no-response, mayHaveCluster, isUnresponsive',
  ],
);

testRule(
  'knows the documented statuses',
  (statuses) => [
    ...new Set(
      splitList(statuses).map(
        (status) => classify({ ...movingOut('running'), ...managing({ status }) }, 'released').kind,
      ),
    ),
  ],
  [
    'STOPPED, UNAVAILABLE, CREATING, DELETING, RESTARTING, STARTING, STARTING_IN_READ_ONLY | managed',
    'STOPPING, SWITCHOVER, FAILOVER, UPGRADING, OPERATING, ABANDONED, DISCONNECTING | managed',
    'MOVED_OUT | absent',
    'DREAMING | unknown',
  ],
);

testRule(
  'distrusts an empty host list next to a managed cluster',
  (reports) =>
    readListingsWithHosts(buildSnapshot(combine(REPORTS, reports)), [source]).filter(
      (listing) => 'unreadable' in listing,
    ),
  ['takeover, empty host list | hz empty-host-list hz', 'no clusters, takeover, empty host list |'],
);

it("collects a cluster's facts without the settings of its strategies, which may hold keys", () => {
  const traits = { scope: 'pay', summary: 'daily', isKeyMissing: true, hasSeparateLogStorage: true } as const;
  const tenants = { standbyTenants: ['crm'], tenantNames: ['pay'] };
  const backups = { ...tenants, strategies: [{ ...traits, settings: {} }] };
  const facts = readClusterFacts(buildSnapshot({ ...movingOut('failed'), backups }), [], HZ);
  expect(facts).toMatchObject({ ...tenants, task: { id: 8 } });
  expect(facts?.backupStrategies).toEqual([traits]);
});

it('asks for the missing reads of all OCPs at once', () => {
  const queries = ['hz', 'sh'].map((ocp) => ({ kind: 'clusters', ocp }) as const);
  const empty = { scope: {}, startedAt: 0, reads: new Map() };
  expect(() => readEach(queries, (query) => read(empty, query))).toThrow(
    expect.objectContaining({ queries }),
  );
});

it('keeps no other read together with the prechecks', () => {
  expect(getPrechecks(buildSnapshot({})).size).toBe(0);
});

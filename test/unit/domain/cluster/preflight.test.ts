/** The blockers and warnings that the preflight checks report before a move-out. */
import { describe, expect, it } from 'vitest';
import type { Cluster, ClusterSummary } from '../../../../src/domain/cluster/cluster.ts';
import {
  type ClusterFacts,
  type Finding,
  type MigrationPlan,
  runPreflight,
} from '../../../../src/domain/cluster/preflight.ts';
import type { Task } from '../../../../src/domain/cluster/task.ts';
import { buildClusterFacts, buildExampleHost, ORDERS_CLUSTER } from '../../../fixtures/clusters.ts';

const ALONE: MigrationPlan = { together: ['orders:1002'] };
const WITH_TARGET: MigrationPlan = { ...ALONE, target: 'sh' };
const PAIR: MigrationPlan = { together: ['orders:1003', 'orders:1002'] };
const standbys = [{ name: 'orders', obClusterId: 1003 }];
const standby: ClusterSummary = { ...ORDERS_CLUSTER, ocp: 'sh', id: 9, obClusterId: 1003, type: 'STANDBY' };
const listing = (...clusters: ClusterSummary[]) => ({ listings: [{ ocp: 'sh', clusters }] });
/** A cluster with the same key in the target. */
const namesake = (address: string, status = 'RUNNING') =>
  listing({ ...ORDERS_CLUSTER, ocp: 'sh', addresses: [address], status });
const unreachable: Partial<ClusterFacts> = {
  listings: [{ ocp: 'sh', unreadable: { message: 'Timed out.' } }],
};
const proxy = { hosts: [buildExampleHost(1), buildExampleHost(2, [{ type: 'OB_PROXY', name: 'odp-pay' }])] };
const sharedHost = {
  hosts: [buildExampleHost(1, [{ type: 'OB_CLUSTER', name: 'coupons:7' }]), buildExampleHost(2)],
};
const allOffline = { hosts: [buildExampleHost(1, [], 'OFFLINE')] };
const offline = { hosts: [buildExampleHost(1), buildExampleHost(2, [], 'OFFLINE')] };

function listFindings(
  level: Finding['level'],
  change: Partial<Cluster>,
  facts: Partial<ClusterFacts>,
  plan: MigrationPlan,
) {
  return runPreflight(buildClusterFacts(change, facts), plan).filter((finding) => finding.level === level);
}

describe('the cluster status', () => {
  it.each([
    ['RUNNING', 0],
    ['STOPPED', 0],
    ['UNAVAILABLE', 0],
    ['OPERATING', 1],
    ['MOVINGOUT', 1],
    ['MOVED_OUT', 1],
    ['A_NEW_ONE', 1],
  ])('%s produces %i blockers', (status, count) => {
    expect(listFindings('blocker', { status }, {}, ALONE)).toHaveLength(count);
  });

  it('is named if the cluster is OPERATING without a task', () => {
    expect(listFindings('blocker', { status: 'OPERATING' }, { task: undefined }, ALONE)).toMatchObject([
      { failure: { cause: { code: 'unsupported-status', status: 'OPERATING' } } },
    ]);
  });
});

describe('a cluster with an unfinished task', () => {
  const task = { id: 1003, name: 'x', status: 'x', isRollback: false, prohibitRollback: false, subtasks: [] };
  it.each<[string, Task['state'], object]>([
    ['OPERATING', 'running', { code: 'other-task-running' }],
    ['OPERATING', 'failed', { code: 'other-task-failed', taskId: 1003 }],
    ['MOVINGOUT', 'failed', { code: 'other-task-failed', taskId: 1003 }],
    ['MOVINGOUT', 'aborted', { code: 'move-out-aborted' }],
  ])('explains the blocker if the status is %s and the task is %s', (status, state, cause) => {
    const [first] = listFindings('blocker', { status }, { task: { ...task, state } }, ALONE);
    expect(first).toMatchObject({ failure: { cause } });
  });
});

it.each<[string, Partial<Cluster>, Partial<ClusterFacts>, MigrationPlan, object[]]>([
  ['a former standby after a failover', { standbys }, listing({ ...standby, type: 'PRIMARY' }), ALONE, []],
  ['a RUNNING cluster with all hosts offline', allOffline, {}, WITH_TARGET, [{ isUnread: true }]],
  [
    'an UNAVAILABLE cluster with all hosts offline',
    { ...allOffline, status: 'UNAVAILABLE' },
    {},
    WITH_TARGET,
    [],
  ],
  ['a standby in another OCP', { standbys }, listing(standby), ALONE, [{ standby }]],
  ['no reported hosts', { hosts: [], status: 'STOPPED' }, {}, ALONE, [{ isUnread: true }]],
  [
    'a standby without an ID',
    { standbys },
    listing({ ...standby, obClusterId: 0 }),
    ALONE,
    [{ level: 'blocker' }],
  ],
  ['a MOVED_OUT standby', { standbys }, listing({ ...standby, status: 'MOVED_OUT' }), ALONE, []],
  ['a standby that no OCP lists', { standbys }, listing(), ALONE, []],
  ['an unreachable OCP that may manage a standby', { standbys }, unreachable, ALONE, [{ isUnread: true }]],
  ['an unreachable OCP and no standby', {}, unreachable, ALONE, []],
  ['the primary of a standby', { type: 'STANDBY', standbys }, listing(standby), ALONE, []],
  ['a standby in the same migration', { standbys }, listing(standby), PAIR, []],
  [
    'an OBProxy on a host, with a target',
    proxy,
    {},
    WITH_TARGET,
    [{ failure: { cause: { code: 'proxy-on-hosts', proxy: 'odp-pay' } } }],
  ],
  ['an OBProxy on a host, without a target', proxy, {}, ALONE, []],
  ['a namesake in the target', {}, namesake('10.9.9.9'), WITH_TARGET, [{ level: 'blocker' }]],
  ['a MOVED_OUT namesake in the target', {}, namesake('10.9.9.9', 'MOVED_OUT'), WITH_TARGET, []],
  ['the same cluster in the target', {}, namesake('10.0.0.2'), WITH_TARGET, []],
  ['a namesake, without a target', {}, namesake('10.9.9.9'), ALONE, []],
  ['a second cluster on a host', sharedHost, {}, WITH_TARGET, []],
])('reports the expected blockers for %s', (_, change, facts, plan, expected) => {
  expect(listFindings('blocker', change, facts, plan)).toMatchObject(expected);
});

const withStrategy = (traits: object) => ({
  backupStrategies: [{ scope: 'pay', isKeyMissing: false, ...traits }],
});
const oldTarget = {
  ...WITH_TARGET,
  backupSupport: { hasTenantStrategyApi: false, needsFirstBackups: false },
};
const noSkip = { hasMoveOutOptions: false };
it.each<[string, Partial<Cluster>, Partial<ClusterFacts>, MigrationPlan, object | undefined]>([
  ['a healthy cluster', {}, {}, ALONE, undefined],
  ['a second cluster on a host', sharedHost, {}, ALONE, { neighbor: 'coupons:7' }],
  [
    'a second cluster in the same migration',
    sharedHost,
    {},
    { together: ['coupons:7', 'orders:1002'] },
    undefined,
  ],
  [
    'an offline host, where OCP cannot skip it',
    offline,
    noSkip,
    ALONE,
    { hosts: ['orders-2'], canSkip: false },
  ],
  ['an offline host that OCP skips', offline, {}, ALONE, { hosts: ['orders-2'], canSkip: true }],
  ['an arbitration service', { hasArbitration: true }, {}, ALONE, { code: 'arbitration-service' }],
  ['shared storage, without a target', { usesSharedStorage: true }, {}, ALONE, { code: 'shared-storage' }],
  [
    'a masked storage key',
    {},
    withStrategy({ isKeyMissing: true }),
    WITH_TARGET,
    { obstacle: 'storage-key-missing' },
  ],
  ['a masked storage key, without a target', {}, withStrategy({ isKeyMissing: true }), ALONE, undefined],
  [
    'separate log storage, without a target',
    {},
    withStrategy({ hasSeparateLogStorage: true }),
    ALONE,
    { obstacle: 'separate-log-storage' },
  ],
  ["a tenant's strategy and a current target", {}, withStrategy({}), WITH_TARGET, undefined],
  [
    "a tenant's strategy and an old target",
    {},
    withStrategy({}),
    oldTarget,
    { obstacle: 'ocp-too-old', scopes: ['pay'] },
  ],
  [
    "the cluster's strategy and an old target",
    {},
    withStrategy({ scope: 'the cluster' }),
    oldTarget,
    undefined,
  ],
  ['a standby tenant', {}, { standbyTenants: ['crm'] }, ALONE, { tenant: 'crm' }],
  ['the tenants of a standby cluster', { type: 'STANDBY' }, { standbyTenants: ['crm'] }, ALONE, undefined],
  [
    'a backup strategy that OCP does not report',
    {},
    { unreadBackups: ['ledger'] },
    ALONE,
    { scopes: ['ledger'] },
  ],
])('reports the expected warnings for %s', (_, change, facts, plan, warning) => {
  const expected = warning === undefined ? [] : [{ warning }];
  expect(listFindings('warning', change, facts, plan)).toMatchObject(expected);
});

it.each<[string, Partial<Cluster>, ClusterFacts['tenantNames'], object[]]>([
  ['its name', { name: 'ocp_meta' }, undefined, [{ code: 'suspected-metadata' }]],
  ['a tenant', {}, ['sys', 'OCP_MONITOR'], [{ code: 'suspected-metadata', tenant: 'OCP_MONITOR' }]],
  ['unread tenants', { listedTenants: ['sys'] }, undefined, [{ code: 'tenants-unread' }]],
  ['similar names', { name: 'ocp_metadata' }, ['ocp'], []],
])('judges whether a cluster is the metadata cluster by %s', (_, change, tenantNames, warnings) => {
  expect(runPreflight(buildClusterFacts(change, { tenantNames }), ALONE)).toMatchObject(
    warnings.map((warning) => ({ level: 'warning', warning })),
  );
});

/** The table "Before the move-out" of the product, row by row. */
import { describe, expect, it } from 'vitest';
import type { Cluster, ClusterSummary } from '../../../src/domain/cluster/cluster.ts';
import {
  type ClusterFacts,
  type Finding,
  type MigrationPlan,
  runPreflight,
} from '../../../src/domain/cluster/preflight.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import { buildExampleHost, buildOcpFacts, ORDERS_CLUSTER } from '../../fixtures/clusters.ts';

const ALONE: MigrationPlan = { together: ['orders:1002'] };
const INTO: MigrationPlan = { ...ALONE, target: 'sh' };
const PAIR: MigrationPlan = { together: ['orders:1003', 'orders:1002'] };
const standbys = [{ name: 'orders', obClusterId: 1003 }];
const standby: ClusterSummary = { ...ORDERS_CLUSTER, ocp: 'sh', id: 9, obClusterId: 1003, type: 'STANDBY' };
const listing = (...clusters: ClusterSummary[]) => ({ listings: [{ ocp: 'sh', clusters }] });
/** One of the same name and id, in the OCP that it goes to. */
const namesake = (address: string, status = 'RUNNING') =>
  listing({ ...ORDERS_CLUSTER, ocp: 'sh', addresses: [address], status });
const silent: Partial<ClusterFacts> = { listings: [{ ocp: 'sh', unreadable: 'Silent.' }] };
const proxy = { hosts: [buildExampleHost(1), buildExampleHost(2, [{ type: 'OB_PROXY', name: 'odp-pay' }])] };
const second = {
  hosts: [buildExampleHost(1, [{ type: 'OB_CLUSTER', name: 'coupons:7' }]), buildExampleHost(2)],
};
const down = { hosts: [buildExampleHost(1, [], 'OFFLINE')] };
const offline = { hosts: [buildExampleHost(1), buildExampleHost(2, [], 'OFFLINE')] };

function found(
  level: Finding['level'],
  change: Partial<Cluster>,
  more: Partial<ClusterFacts>,
  plan: MigrationPlan,
) {
  return runPreflight(buildOcpFacts(change, more), plan).filter((finding) => finding.level === level);
}

describe('a state', () => {
  it.each([
    ['RUNNING', 0],
    ['STOPPED', 0],
    ['UNAVAILABLE', 0],
    ['OPERATING', 1],
    ['MOVINGOUT', 1],
    ['MOVED_OUT', 1],
    ['A_NEW_ONE', 1],
  ])('%s blocks: %i', (status, count) => {
    expect(found('blocker', { status }, {}, ALONE)).toHaveLength(count);
  });
});

describe('a task that ended badly', () => {
  const task = { id: 1003, name: 'x', status: 'x', isRollback: false, prohibitRollback: false, subtasks: [] };
  it.each<[string, Task['state'], RegExp]>([
    ['OPERATING', 'running', /Another task/],
    ['OPERATING', 'failed', /1003/],
    ['MOVINGOUT', 'failed', /1003/],
    ['MOVINGOUT', 'aborted', /aborted/],
  ])('%s, and its task is %s', (status, state, says) => {
    const [first] = found('blocker', { status }, { task: { ...task, state } }, ALONE);
    expect(first?.text).toMatch(says);
  });
});

it.each<[string, Partial<Cluster>, Partial<ClusterFacts>, MigrationPlan, object[]]>([
  ['a standby until a failover', { standbys }, listing({ ...standby, type: 'PRIMARY' }), ALONE, []],
  ['no host of a RUNNING one answers', down, {}, INTO, [{ isUnread: true }]],
  ['nor of one that is down', { ...down, status: 'UNAVAILABLE' }, {}, INTO, []],
  ['a standby in another OCP', { standbys }, listing(standby), ALONE, [{ standby }]],
  ['one that is MOVED_OUT', { standbys }, listing({ ...standby, status: 'MOVED_OUT' }), ALONE, []],
  ['one that no OCP lists', { standbys }, listing(), ALONE, []],
  ['an OCP that may have it, and is silent', { standbys }, silent, ALONE, [{ isUnread: true }]],
  ['a silent OCP, and no standby', {}, silent, ALONE, []],
  ['the primary of a standby', { type: 'STANDBY', standbys }, listing(standby), ALONE, []],
  ['a standby that goes with it', { standbys }, listing(standby), PAIR, []],
  ['an OBProxy on a host, into another OCP', proxy, {}, INTO, [{ text: expect.stringMatching('odp-pay') }]],
  ['an OBProxy on a host, moved out alone', proxy, {}, ALONE, []],
  ['another one of its name in the new OCP', {}, namesake('10.9.9.9'), INTO, [{ level: 'blocker' }]],
  ['the record that another one left there', {}, namesake('10.9.9.9', 'MOVED_OUT'), INTO, []],
  ['itself in the new OCP', {}, namesake('10.0.0.2'), INTO, []],
  ['a namesake, moved out alone', {}, namesake('10.9.9.9'), ALONE, []],
  ['a second cluster on a host', second, {}, INTO, []],
])('blocks, or not: %s', (_, change, more, plan, expected) => {
  expect(found('blocker', change, more, plan)).toMatchObject(expected);
});

const noSkip = { hasMoveOutOptions: false };
it.each<[string, Partial<Cluster>, Partial<ClusterFacts>, MigrationPlan, string | undefined]>([
  ['nothing', {}, {}, ALONE, undefined],
  ['a second cluster on a host', second, {}, ALONE, 'coupons:7'],
  ['one that goes with it', second, {}, { together: ['coupons:7', 'orders:1002'] }, undefined],
  [
    'an offline host, where OCP cannot skip it',
    offline,
    noSkip,
    ALONE,
    'orders-2 is down: start it first, or',
  ],
  ['an offline host that OCP skips', offline, {}, ALONE, 'orders-2 is down: start it first.'],
  ['an arbitration service', { hasArbitration: true }, {}, ALONE, 'Arbitration Service'],
  ['a tenant that follows one of another cluster', {}, { followers: ['crm'] }, ALONE, 'crm'],
  ['a standby, whose tenants all do', { type: 'STANDBY' }, { followers: ['crm'] }, ALONE, undefined],
  ['a backup strategy that OCP does not tell', {}, { unreadBackups: ['ledger'] }, ALONE, 'ledger'],
])('warns of %s', (_, change, more, plan, name) => {
  const expected = name === undefined ? [] : [{ text: expect.stringContaining(name) }];
  expect(found('warning', change, more, plan)).toMatchObject(expected);
});

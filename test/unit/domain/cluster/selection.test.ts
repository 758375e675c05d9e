/** Selecting and ordering all eligible clusters of an OCP. */
import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../../../src/domain/cluster/cluster.ts';
import {
  groupWithStandbys,
  orderMigrations,
  partitionByEligibility,
  selectFirstBatch,
} from '../../../../src/domain/cluster/selection.ts';
import type { TrackedCluster } from '../../../../src/domain/follow-up/cluster-record.ts';
import { ORDERS_CLUSTER } from '../../../fixtures/clusters.ts';
import { buildClusterSpec, buildRequest, TRACKED_CLUSTER } from '../../../fixtures/requests.ts';

const buildCluster = (name: string, change: Partial<ClusterSummary> = {}): ClusterSummary => ({
  ...ORDERS_CLUSTER,
  name,
  obClusterId: 1,
  ...change,
});
const toKeys = (names: string) => names.split(' ').map((name) => `${name}:1`);
const formatNames = (migrations: readonly (readonly ClusterSummary[])[]) =>
  migrations.map((migration) => migration.map(({ name }) => name).join('+')).join(' ');

/** Builds an OCP's resources. Each string names the clusters on one host, or behind one OBProxy. */
function buildResources(hosts: readonly string[], proxies: readonly string[] = []) {
  const services = (names: string) => toKeys(names).map((name) => ({ type: 'OB_CLUSTER', name }));
  return {
    hosts: hosts.map((names) => ({ name: 'host', address: '', services: services(names) })),
    proxies: proxies.map((names) => ({ name: 'odp', serves: toKeys(names) })),
    arbitration: [],
  };
}

const unsharedHosts = ['a', 'b', 'b', 'c', 'c', 'c', 'd', 'd', 'd', 'd'];
it.each([
  ['puts the clusters with the fewest hosts first', unsharedHosts, [], 'a b c d'],
  ['sorts clusters with equally many hosts by name', ['d', 'c', 'b', 'a'], [], 'a b c d'],
  ['keeps clusters that share a host adjacent', [...unsharedHosts, 'a d'], [], 'a d b c'],
  ['keeps clusters that share an OBProxy adjacent', unsharedHosts, ['b d'], 'a b d c'],
  ['gives a shared host priority over a shared OBProxy', [...unsharedHosts, 'b d'], ['a b c d'], 'a b d c'],
  ['places a cluster between its two neighbors', [...unsharedHosts, 'a c'], ['c d'], 'a c d b'],
])('%s', (_, hosts, proxies, order) => {
  const eligible = ['d', 'c', 'b', 'a'].map((name) => [buildCluster(name)]);
  expect(formatNames(orderMigrations(eligible, buildResources(hosts, proxies)))).toBe(order);
});

it('puts the chosen cluster first, followed by its neighbors and then by the smallest', () => {
  const migrations = ['a', 'b', 'c', 'd'].map((name) => [buildCluster(name)]);
  expect(formatNames(orderMigrations(migrations, buildResources([...unsharedHosts, 'c d']), 'd:1'))).toBe(
    'd c a b',
  );
});

it('selects at most 50 clusters and keeps each standby with its primary', () => {
  const pairs = Array.from({ length: 30 }, (_, index) => {
    const standby = buildCluster(`s${index}`, { type: 'STANDBY' });
    return [buildCluster(`p${index}`, { standbys: [standby] }), standby];
  });
  const migrations = selectFirstBatch(
    orderMigrations(
      partitionByEligibility([...pairs.flat(), buildCluster('a')], [], []).eligible,
      buildResources([]),
    ),
  );
  expect(migrations.flat()).toHaveLength(49);
  expect(formatNames(migrations.slice(0, 2))).toBe('a s0+p0');
});

it('separates two primaries that list each other as standbys', () => {
  const [a, b] = [
    buildCluster('a', { standbys: [buildCluster('b')] }),
    buildCluster('b', { standbys: [buildCluster('a')] }),
  ];
  expect(formatNames(groupWithStandbys([a, b], [a, b]))).toBe('a b');
});

it('reports ineligible clusters and omits those in open requests', () => {
  const standby = buildCluster('f', { type: 'STANDBY' });
  const listed = [
    standby,
    buildCluster('a'),
    buildCluster('b', { status: 'OPERATING' }),
    buildCluster('c', { status: 'MOVED_OUT' }),
    buildCluster('d'),
    buildCluster('e', { status: 'STOPPED' }),
    buildCluster('own'),
    buildCluster('ocp_meta'),
    buildCluster('h', { listedTenants: ['sys', 'ocp_monitor'] }),
    buildCluster('g', { status: 'OPERATING', standbys: [standby] }),
  ];
  const request = buildRequest([], { migrations: [[buildClusterSpec({ name: 'd', obClusterId: 1 })]] });
  const record: TrackedCluster = { ...TRACKED_CLUSTER, name: 'own', obClusterId: 1, isMetadataCluster: true };
  const { eligible, ineligible } = partitionByEligibility(listed, [request], [record]);
  expect(formatNames(eligible)).toBe('a e');
  expect(ineligible.map(({ migration, reason }) => `${formatNames([migration])} ${reason}`)).toEqual([
    'b status',
    'own metadata',
    'ocp_meta suspected-metadata',
    'h suspected-metadata',
    'f+g status',
  ]);
});

/** "All 39 that can go": which clusters, and in which order. */
import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../../src/domain/cluster/cluster.ts';
import {
  groupWithStandbys,
  partitionByEligibility,
  selectFirstBatch,
} from '../../../src/domain/cluster/selection.ts';
import type { TrackedCluster } from '../../../src/domain/follow-up/cluster-record.ts';
import { ORDERS_CLUSTER } from '../../fixtures/clusters.ts';
import { buildClusterSpec, buildRequest, TRACKED_CLUSTER } from '../../fixtures/requests.ts';

const named = (name: string, change: Partial<ClusterSummary> = {}): ClusterSummary => ({
  ...ORDERS_CLUSTER,
  name,
  obClusterId: 1,
  ...change,
});
const keysOf = (names: string) => names.split(' ').map((name) => `${name}:1`);
const namesOf = (parts: readonly (readonly ClusterSummary[])[]) =>
  parts.map((part) => part.map(({ name }) => name).join('+')).join(' ');

/** Each host by the clusters on it, each OBProxy by those that it serves. */
function leftovers(hosts: readonly string[], proxies: readonly string[] = []) {
  const services = (names: string) => keysOf(names).map((name) => ({ type: 'OB_CLUSTER', name }));
  return {
    hosts: hosts.map((names) => ({ name: 'host', address: '', services: services(names) })),
    proxies: proxies.map((names) => ({ name: 'odp', serves: keysOf(names) })),
    arbitration: [],
  };
}

const small = ['a', 'b', 'b', 'c', 'c', 'c', 'd', 'd', 'd', 'd'];
it.each([
  ['those with the fewest hosts first', small, [], 'a b c d'],
  ['the same number of hosts: by name', ['d', 'c', 'b', 'a'], [], 'a b c d'],
  ['two on one host follow each other', [...small, 'a d'], [], 'a d b c'],
  ['so do those of one OBProxy', small, ['b d'], 'a b d c'],
  ['a host counts more than an OBProxy', [...small, 'b d'], ['a b c d'], 'a b d c'],
  ['one is between two others', [...small, 'a c'], ['c d'], 'a c d b'],
])('%s', (_, hosts, proxies, order) => {
  const free = ['d', 'c', 'b', 'a'].map((name) => [named(name)]);
  expect(namesOf(selectFirstBatch(free, leftovers(hosts, proxies)))).toBe(order);
});

it('a request takes 50 clusters, and a standby goes with its primary', () => {
  const pairs = Array.from({ length: 30 }, (_, at) => {
    const standby = named(`s${at}`, { type: 'STANDBY' });
    return [named(`p${at}`, { standbys: [standby] }), standby];
  });
  const parts = selectFirstBatch(
    partitionByEligibility([...pairs.flat(), named('a')], [], []).free,
    leftovers([]),
  );
  expect(parts.flat()).toHaveLength(49);
  expect(namesOf(parts.slice(0, 2))).toBe('a s0+p0');
});

it('two primaries that name each other as standby go alone', () => {
  const [a, b] = [named('a', { standbys: [named('b')] }), named('b', { standbys: [named('a')] })];
  expect(namesOf(groupWithStandbys([a, b], [a, b]))).toBe('a b');
});

it('what is busy is told, and clusters of open requests are left out', () => {
  const standby = named('f', { type: 'STANDBY' });
  const listed = [
    standby,
    named('a'),
    named('b', { status: 'OPERATING' }),
    named('c', { status: 'MOVED_OUT' }),
    named('d'),
    named('e', { status: 'STOPPED' }),
    named('own'),
    named('g', { status: 'OPERATING', standbys: [standby] }),
  ];
  const request = buildRequest([], { migrations: [[buildClusterSpec({ name: 'd', obClusterId: 1 })]] });
  const record: TrackedCluster = { ...TRACKED_CLUSTER, name: 'own', obClusterId: 1, isMetadataCluster: true };
  const { free, busy } = partitionByEligibility(listed, [request], [record]);
  expect([namesOf(free), namesOf(busy)]).toEqual(['a e', 'b own f+g']);
});

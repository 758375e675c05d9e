/** What people see of a cluster that moves, and which hosts leave with it. */
import { expect, it } from 'vitest';
import {
  createClusterSpec,
  listAddedHosts,
  listSpecHosts,
} from '../../../src/domain/cluster/cluster-plan.ts';
import { isSameCluster } from '../../../src/domain/cluster/identity.ts';
import { buildExampleHost, buildOcpFacts, ORDERS_CLUSTER } from '../../fixtures/clusters.ts';

const plan = { together: ['orders:1002'] };

it.each([
  ['as chosen', buildOcpFacts(), [1, 3], { deleted: [1, 3], kept: [2], offline: [] }],
  ['none of another cluster', buildOcpFacts(), [1, 99], { deleted: [1], kept: [2, 3], offline: [] }],
  [
    'none that carries something else',
    buildOcpFacts({
      hosts: [
        buildExampleHost(1),
        buildExampleHost(2, [{ type: 'OMS', name: 'oms' }]),
        buildExampleHost(3, [], 'OFFLINE'),
      ],
    }),
    [1, 2, 3],
    { deleted: [1, 3], kept: [2], offline: [3] },
  ],
])('the hosts that leave with it: %s', (_, facts, chosen, expected) => {
  const move = createClusterSpec(facts, chosen, plan);
  const ids = (hosts: readonly { readonly id: number }[]) => hosts.map(({ id }) => id);
  const offline = listSpecHosts(move).filter(({ isOffline }) => isOffline);
  expect({ deleted: ids(move.hostsToDelete), kept: ids(move.retainedHosts), offline: ids(offline) }).toEqual(
    expected,
  );
});

it('a host that came since the approval is named', () => {
  const move = createClusterSpec(buildOcpFacts(), [1], plan);
  expect(listAddedHosts(move, ORDERS_CLUSTER)).toEqual([]);
  expect(
    listAddedHosts(move, { ...ORDERS_CLUSTER, hosts: [...ORDERS_CLUSTER.hosts, buildExampleHost(4)] }),
  ).toEqual(['orders-4']);
});

it.each([
  ['one address in common', 'orders', ['10.0.0.9', '10.0.0.3'], true],
  ['none in common: two OCPs often both have such a one', 'orders', ['10.0.0.9'], false],
  ['none listed', 'orders', [], undefined],
  ['another name', 'orders2', ['10.0.0.3'], false],
])('the same cluster, by its servers: %s', (_, name, addresses, expected) => {
  const move = createClusterSpec(buildOcpFacts(), [1], plan);
  expect(isSameCluster(move, { name, obClusterId: 1002, addresses })).toBe(expected);
});

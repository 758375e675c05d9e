import { expect, it } from 'vitest';
import {
  type ClusterSummary,
  findSimilarClusters,
  listManagedClusters,
  matchesClusterName,
} from '../../../../src/domain/cluster/cluster.ts';

function buildSummary(
  ocp: string,
  id: number,
  name: string,
  obClusterId: number,
  status = 'RUNNING',
): ClusterSummary {
  return { ocp, id, name, obClusterId, type: 'PRIMARY', status, standbys: [], addresses: [] };
}

it.each(['shop', 'SHOP', 'shop:1001', 'Shop:1001'])(
  'matches the input "%s" to the cluster shop:1001',
  (input) => {
    expect(matchesClusterName(input, { name: 'shop', obClusterId: 1001 })).toBe(true);
  },
);

it.each(['', ':1001', 'shop:', 'shop:1', 'shop:10011', 'sho'])(
  'does not match the input "%s" to the cluster shop:1001',
  (input) => {
    expect(matchesClusterName(input, { name: 'shop', obClusterId: 1001 })).toBe(false);
  },
);

it('lists managed clusters without moved-out ones, even if another OCP is unreadable', () => {
  const managed = buildSummary('hz', 1, 'shop', 1001);
  const listings = [
    { ocp: 'dead', unreadable: { message: 'Timed out.' } },
    { ocp: 'hz', clusters: [managed, buildSummary('hz', 2, 'shop', 1001, 'MOVED_OUT')] },
  ];
  expect(listManagedClusters(listings)).toEqual([managed]);
});

it.each([
  ['payments', 'payment', true],
  ['payments', 'paymnets', true],
  ['payments', 'pyments', true],
  ['payments', 'Payments-old', true],
  ['payments', 'loyalty', false],
])('suggests the cluster %s for the input %s: %s', (name, input, isSimilar) => {
  const listings = [{ ocp: 'hz', clusters: [buildSummary('hz', 1, name, 1001)] }];
  expect(findSimilarClusters(listings, input)).toHaveLength(isSimilar ? 1 : 0);
});

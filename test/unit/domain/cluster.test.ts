import { expect, it } from 'vitest';
import {
  type ClusterSummary,
  findSimilarClusters,
  listManagedClusters,
  matchesClusterName,
} from '../../../src/domain/cluster/cluster.ts';

function summary(
  ocp: string,
  id: number,
  name: string,
  obClusterId: number,
  status = 'RUNNING',
): ClusterSummary {
  return { ocp, id, name, obClusterId, type: 'PRIMARY', status, standbys: [], addresses: [] };
}

it.each(['shop', 'SHOP', 'shop:1001', 'Shop:1001'])('%s means shop:1001', (typed) => {
  expect(matchesClusterName(typed, { name: 'shop', obClusterId: 1001 })).toBe(true);
});

it.each(['', ':1001', 'shop:', 'shop:1', 'shop:10011', 'sho'])('"%s" does not', (typed) => {
  expect(matchesClusterName(typed, { name: 'shop', obClusterId: 1001 })).toBe(false);
});

it('one that has left its OCP is not there, and an OCP that cannot be read hides no other one', () => {
  const here = summary('hz', 1, 'shop', 1001);
  const listings = [
    { ocp: 'dead', unreadable: 'connection refused' },
    { ocp: 'hz', clusters: [here, summary('hz', 2, 'shop', 1001, 'MOVED_OUT')] },
  ];
  expect(listManagedClusters(listings)).toEqual([here]);
});

it.each([
  ['payments', 'payment', true],
  ['payments', 'paymnets', true],
  ['payments', 'pyments', true],
  ['payments', 'Payments-old', true],
  ['payments', 'loyalty', false],
])('whoever types %2$s may have meant %1$s: %3$s', (name, typed, isClose) => {
  const known = [{ ocp: 'hz', clusters: [summary('hz', 1, name, 1001)] }];
  expect(findSimilarClusters(known, typed)).toHaveLength(isClose ? 1 : 0);
});

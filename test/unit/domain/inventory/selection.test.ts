import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../../../src/domain/cluster/cluster.ts';
import {
  groupWithStandbys,
  orderMigrations,
  partitionByEligibility,
  selectFirstBatch,
} from '../../../../src/domain/inventory/selection.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import { parseClusters, parseResources } from '../../../support/domain/inventory.ts';
import { buildClusterSpec, foldEventBodies } from '../../../support/domain/requests.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

const formatNames = (migration: ClusterSummary[]) => migration.map(({ name }) => name).join('+');
const group = (clusters: ClusterSummary[]) => groupWithStandbys(clusters, clusters);

testRule(
  'orders migrations',
  (_, hosts, proxies, first) =>
    orderMigrations(
      group(parseClusters('c10, c9, s+b, a')),
      parseResources(hosts, proxies),
      first || undefined,
    ).map(formatNames),
  [
    'by the name of the primary | | | | a, s+b, c9, c10',
    'the fewest hosts first | s, b, c9, a, a, a | | | c10, c9, s+b, a',
    'a shared host | a c10, b, c9 | | | a, c10, s+b, c9',
    'a shared OBProxy | | b c10 | | s+b, c10, a, c9',
    'a shared host within an OBProxy | a c10, b, c9 | a b c9 c10 | | a, c10, s+b, c9',
    'between two neighbors | a c9, b, c10 | c9 c10 | | c9, a, c10, s+b',
    'a chosen standby first | | | s:1 | s+b, a, c9, c10',
    'the chosen one first, with its neighbor | b c10 | | b:1 | s+b, c10, a, c9',
  ],
);

testRule(
  'selects at most 50 clusters, given 24 pairs and then',
  (rest) => {
    const pairs = Array(24).fill(parseClusters('s+p'));
    return selectFirstBatch([...pairs, ...group(parseClusters(rest))]).flat().length;
  },
  ['a, b, c | 50', 'a, t+b, c | 49'],
);

it('separates two primaries that list each other as standbys', () => {
  const clusters = parseClusters('a+b').map((cluster) => ({ ...cluster, type: 'PRIMARY' }));
  expect(group(clusters).map(formatNames)).toEqual(['a', 'b']);
});

testRule(
  'preselects eligible clusters, and says why others are not',
  (listed) => {
    const request = foldEventBodies([], {
      migrations: [[buildClusterSpec({ name: 'locked', obClusterId: 1 })]],
    });
    const clusters = parseClusters(listed).map((cluster) => ({
      ...cluster,
      listedTenants: [`ocp_${cluster.name}`],
    }));
    const { eligible, ineligible } = partitionByEligibility(clusters, [foldEventBodies([]), request]);
    return [
      eligible.map(formatNames),
      ineligible.map(({ migration, reason }) => `${formatNames(migration)} ${reason}`),
    ];
  },
  [
    'a, locked, b MOVED_OUT, s+c STOPPED | a, s+c, locked locked',
    'a OPERATING, s+b OPERATING | a status, s+b status',
    'a:2+a, a:3+b, locked:2 | a+a, a+b, locked',
    'locked+a | locked+a locked',
    'ocp_meta+a | ocp_meta+a suspected-metadata',
    's+ocp_meta, monitor | s+ocp_meta suspected-metadata, monitor suspected-metadata',
  ],
);

it('adds the standby of a chosen primary, but not the primary of a chosen standby', () => {
  const listed = parseClusters('s+a, t+b');
  expect(groupWithStandbys(listed.slice(1, 3), listed).map(formatNames)).toEqual(['s+a', 't']);
});

it('leaves out a busy primary together with all of its standbys', () => {
  const standbys = parseClusters('s, t').map((cluster) => ({ ...cluster, type: 'STANDBY' }));
  const migration = [...standbys, { ...ORDERS_CLUSTER, status: 'OPERATING', standbys }];
  expect(partitionByEligibility(migration, []).ineligible).toEqual([{ migration, reason: 'status' }]);
});

it.each<{ title: string; proxies: string; firstKey?: string; expected: string[] }>([
  { title: 'the smallest cluster that has an OBProxy', proxies: 'b, d', expected: ['d', 'a', 's+c', 'b'] },
  { title: 'no standby, whose address is not retained', proxies: 's, b', expected: ['b', 'a', 's+c', 'd'] },
  { title: "the requester's choice", proxies: 'b', firstKey: 'd:1', expected: ['d', 'a', 's+c', 'b'] },
])('takes as the canary $title', ({ proxies, firstKey, expected }) => {
  const migrations = group(parseClusters('a, b, s+c, d'));

  expect(orderMigrations(migrations, parseResources('b', proxies), firstKey).map(formatNames)).toEqual(
    expected,
  );
});

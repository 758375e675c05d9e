/** Building a cluster's spec, and comparing it with the cluster later. */
import { expect, it } from 'vitest';
import {
  createClusterSpec,
  isUnreadBackupApproved,
  listAddedHosts,
  listSpecHosts,
  shouldKeepClusterInfo,
} from '../../../../src/domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../../../src/domain/cluster/cluster-spec.ts';
import { isSameCluster } from '../../../../src/domain/cluster/identity.ts';
import { buildClusterFacts, buildExampleHost, ORDERS_CLUSTER } from '../../../fixtures/clusters.ts';
import { buildClusterSpec, EXAMPLE_SPEC } from '../../../fixtures/requests.ts';

const plan = { together: ['orders:1002'] };

it.each([
  ['the selected hosts', buildClusterFacts(), [1, 3], { deleted: [1, 3], retained: [2], offline: [] }],
  [
    'no host of another cluster',
    buildClusterFacts(),
    [1, 99],
    { deleted: [1], retained: [2, 3], offline: [] },
  ],
  [
    'no host that runs another service',
    buildClusterFacts({
      hosts: [
        buildExampleHost(1),
        buildExampleHost(2, [{ type: 'OMS', name: 'oms' }]),
        buildExampleHost(3, [], 'OFFLINE'),
      ],
    }),
    [1, 2, 3],
    { deleted: [1, 3], retained: [2], offline: [3] },
  ],
])('marks %s for deletion', (_, facts, chosen, expected) => {
  const clusterSpec = createClusterSpec(facts, chosen, plan);
  const listIds = (hosts: readonly { readonly id: number }[]) => hosts.map(({ id }) => id);
  const offline = listSpecHosts(clusterSpec).filter(({ isOffline }) => isOffline);
  expect({
    deleted: listIds(clusterSpec.hostsToDelete),
    retained: listIds(clusterSpec.retainedHosts),
    offline: listIds(offline),
  }).toEqual(expected);
});

it('lists the hosts that were added since the approval', () => {
  const clusterSpec = createClusterSpec(buildClusterFacts(), [1], plan);
  expect(listAddedHosts(clusterSpec, ORDERS_CLUSTER)).toEqual([]);
  expect(
    listAddedHosts(clusterSpec, { ...ORDERS_CLUSTER, hosts: [...ORDERS_CLUSTER.hosts, buildExampleHost(4)] }),
  ).toEqual(['orders-4']);
});

it.each([
  ['one shared address', 'orders', ['10.0.0.9', '10.0.0.3'], true],
  ['the same key but no shared address', 'orders', ['10.0.0.9'], false],
  ['a server listed by name', 'orders', ['orders-1'], true],
  ['no listed addresses', 'orders', [], undefined],
  ['another name', 'orders2', ['10.0.0.3'], false],
])('compares clusters that have %s', (_, name, addresses, expected) => {
  const clusterSpec = createClusterSpec(buildClusterFacts(), [1], plan);
  expect(isSameCluster(clusterSpec, { name, obClusterId: 1002, addresses })).toBe(expected);
});

it.each([
  ['no warning', [], false],
  ['a warning about all tenants', [{ code: 'backups-unread', ocp: 'hz', scopes: ['every tenant'] }], true],
  ['a warning about only one of two', [{ code: 'backups-unread', ocp: 'hz', scopes: ['sales'] }], false],
  ['an unrecognized warning', [{ code: 'unrecognized', storedCode: 'added-later' }], false],
] satisfies [string, ClusterSpec['warnings'], boolean][])(
  'decides whether an unreadable strategy was approved with %s',
  (_, warnings, expected) => {
    const clusterSpec = { ...createClusterSpec(buildClusterFacts(), [], plan), warnings };
    expect(isUnreadBackupApproved(clusterSpec, ['sales', 'the second copy of orders'])).toBe(expected);
  },
);

it.each([
  ['a host is deleted', 'ONLINE', [1], undefined, true],
  ['an offline host may be deleted later', 'OFFLINE', [], 'sh', true],
  ['the source keeps every host', 'ONLINE', [], undefined, false],
])('decides whether a rollback needs an SSH credential if %s', (_, status, hostIds, target, isNeeded) => {
  const facts = buildClusterFacts({ hosts: [buildExampleHost(1, [], status)] });
  const { warnings } = createClusterSpec(facts, hostIds, { ...plan, target, hasSourceSshCredential: false });
  expect(warnings.some(({ code }) => code === 'rollback-needs-credential')).toBe(isNeeded);
});

it.each([
  ['PRIMARY', undefined, true],
  ['PRIMARY', [], false],
  ['STANDBY', ['odp'], false],
])('keeps the address of a %s with the OBProxies %j: %s', (type, proxyClusters, expected) => {
  const spec = { ...EXAMPLE_SPEC, keepClusterInfo: true } as const;
  expect(shouldKeepClusterInfo(spec, buildClusterSpec({ proxyClusters }), { ...ORDERS_CLUSTER, type })).toBe(
    expected,
  );
});

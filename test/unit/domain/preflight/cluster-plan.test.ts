import { expect, it } from 'vitest';
import type { Cluster } from '../../../../src/domain/cluster/cluster.ts';
import {
  findClusterByName,
  isUnreadBackupApproved,
  listAddedHosts,
  listLinkedProxies,
  shouldKeepClusterInfo,
} from '../../../../src/domain/preflight/cluster-plan.ts';
import { buildSpecWithTraits } from '../../../support/domain/cluster-traits.ts';
import { buildExampleHost, ORDERS_CLUSTER, REPLICA_SPEC } from '../../../support/domain/clusters.ts';
import { buildClusterSpec, EXAMPLE_SPEC } from '../../../support/domain/requests.ts';
import { combine, splitList, testRule } from '../../../support/domain/rule-table.ts';

testRule(
  'deletes only checked hosts that nothing else uses',
  (traits, checked) => {
    const { hostsToDelete, retainedHosts, warnings } = buildSpecWithTraits(
      traits,
      splitList(checked).map(Number),
    );
    return [
      hostsToDelete.map(({ id }) => `delete ${id}`),
      retainedHosts.map(({ id, isOffline, deleteIfOnline, isUseUnknown }) => ({
        kind: `keep ${id}`,
        isOffline,
        deleteIfOnline,
        isUseUnknown,
      })),
      warnings.find(({ code }) => code === 'rollback-needs-credential'),
    ];
  },
  [
    'two zones, operating | 1, 3, 99 | delete 3, delete 1',
    'neighbor, no SSH credential | 1, 2 | delete 1, keep 2, rollback-needs-credential hz',
    'unreported services | 1, 2 | delete 1, keep 2 isUseUnknown',
    'two offline | 2, 10 | delete 2, keep 1, keep 10 isOffline',
    'two offline, no SSH credential | | keep 1, keep 2 isOffline, keep 10 isOffline',
    'two offline, no SSH credential, to sh | | keep 1, keep 2 deleteIfOnline isOffline, keep 10 isOffline, rollback-needs-credential hz',
  ],
);

it('recognizes an added host by its address, which also tells it from a namesake', () => {
  const hosts = [
    ...ORDERS_CLUSTER.hosts,
    buildExampleHost(4),
    { ...buildExampleHost(1), address: '10.9.9.9' },
  ];
  expect(listAddedHosts(buildSpecWithTraits('', [1]), { ...ORDERS_CLUSTER, hosts })).toEqual([
    'orders-4',
    'orders-1 10.9.9.9',
  ]);
});

testRule(
  'accepts only the unreadable strategies that approvers were warned about',
  (traits, unread) => isUnreadBackupApproved(buildSpecWithTraits(traits), splitList(unread)),
  [
    'log storage | pay | false',
    'unread strategies | crm, the second copy of the cluster | true',
    'unread strategies | crm, pay | false',
    'unread strategies | every tenant | false',
    'unread tenant strategies | crm, the second copy of pay | true',
    'unread tenant strategies | the cluster | false',
    'unread tenant strategies | the second copy of the cluster | false',
  ],
);

const LINKS: Record<string, Pick<Cluster, 'type' | 'proxyClusters'>> = {
  linked: { type: 'PRIMARY', proxyClusters: ['odp'] },
  unlinked: { type: 'PRIMARY', proxyClusters: [] },
  unreported: { type: 'PRIMARY' },
  'linked standby': { type: 'STANDBY', proxyClusters: ['other'] },
  standby: { type: 'STANDBY' },
};

testRule(
  'lists the OBProxies of primaries',
  (cell) => listLinkedProxies(splitList(cell).map((name) => combine(LINKS, name))) ?? 'unknown',
  ['standby, linked standby, unlinked, linked | odp', 'linked, unreported | unknown'],
);

testRule(
  'keeps the address according to the approved links and the current role',
  (box, approved, current) =>
    shouldKeepClusterInfo(
      { ...EXAMPLE_SPEC, keepClusterInfo: box === 'checked' || undefined },
      buildClusterSpec(combine(LINKS, approved)),
      { ...ORDERS_CLUSTER, ...combine(LINKS, current) },
    ),
  [
    'checked | unreported | unlinked | true',
    'checked | unlinked | linked | false',
    'checked | linked | standby | false',
    'unchecked | linked | linked | false',
  ],
);

it('finds a later standby of a request by its name', () => {
  expect(
    findClusterByName(
      { ...EXAMPLE_SPEC, migrations: [[buildClusterSpec()], [REPLICA_SPEC, buildClusterSpec()]] },
      'Replica',
    )?.id,
  ).toBe(2);
});

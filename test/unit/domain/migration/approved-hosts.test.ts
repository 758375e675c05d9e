/** Only approved hosts are deleted, and only the source's inventory shows that they are gone. */
import { expect, it } from 'vitest';
import type { InventoryHost } from '../../../../src/domain/cluster/cluster.ts';
import type { RemainingHost } from '../../../../src/domain/hosts/deletion.ts';
import {
  listRemainingHosts,
  retainHostsInUse,
  retainUnknownHosts,
} from '../../../../src/domain/migration/approved-hosts.ts';
import { buildClusterFacts, buildExampleHost } from '../../../support/domain/clusters.ts';
import { buildRemainingHost, withDeletion } from '../../../support/domain/migration-states.ts';
import { buildClusterSpec } from '../../../support/domain/requests.ts';

const CHECKED = buildExampleHost(1);
const UNCHECKED = buildExampleHost(2);
const RETAINED_SINCE = buildExampleHost(3);
const OFFLINE = buildExampleHost(4, [], 'OFFLINE');
const SPEC = buildClusterSpec({
  name: 'orders',
  obClusterId: 1002,
  hostsToDelete: [CHECKED, RETAINED_SINCE],
  retainedHosts: [UNCHECKED, { ...OFFLINE, deleteIfOnline: true }],
});
const MIGRATION = { ...withDeletion({ retained: [RETAINED_SINCE.name] }), clusterSpecs: [SPEC] };
const UNKNOWN = { status: 'unknown', disposition: { kind: 'unknown', unreadableOcps: ['hz'] } } as const;

it.each<[string, InventoryHost[] | undefined, Partial<RemainingHost>[]]>([
  [
    'include only those that may be deleted',
    [UNCHECKED, RETAINED_SINCE, CHECKED],
    [{ name: CHECKED.name, status: 'online', disposition: { kind: 'delete' } }],
  ],
  [
    'include an offline host, which stays',
    [OFFLINE],
    [{ status: 'offline', disposition: { kind: 'retain', reason: 'offline' } }],
  ],
  [
    'include that host for deletion once it is back online',
    [buildExampleHost(4)],
    [{ disposition: { kind: 'delete' } }],
  ],
  ['include a host that is being deleted', [{ ...CHECKED, status: 'DELETING' }], [{ status: 'deleting' }]],
  ['include a renamed host', [{ ...CHECKED, name: 'renamed' }], [{ id: 1 }]],
  ['include a host that was added again', [{ ...CHECKED, id: 9 }], [{ id: 9 }]],
  ['exclude another host with the same address', [{ ...UNCHECKED, address: CHECKED.address }], []],
  ['exclude a host with another address', [{ ...CHECKED, address: '10.9.9.9' }], []],
  ['are unknown without their address', [{ ...CHECKED, address: '' }], [UNKNOWN]],
  ['are unknown without the inventory', undefined, [UNKNOWN, UNKNOWN]],
])('the remaining hosts %s', (_, inventory, expected) => {
  expect(listRemainingHosts(MIGRATION, SPEC, inventory, buildClusterFacts())).toMatchObject(expected);
});

it('retains only the hosts whose use is unknown, and names the unreadable OCP', () => {
  expect(retainUnknownHosts([buildRemainingHost('online')])).toBeUndefined();
  expect(
    retainUnknownHosts([buildRemainingHost('online'), buildRemainingHost('online', UNKNOWN.disposition)]),
  ).toEqual({
    type: 'hosts-retained',
    hosts: ['payments-a1'],
    reason: { code: 'unknown', unreadableOcps: ['hz'] },
  });
});

it('retains only the host in use, even if it is offline, and tells it from a namesake', () => {
  const migration = {
    ...MIGRATION,
    clusterSpecs: [SPEC, buildClusterSpec({ retainedHosts: [{ ...OFFLINE, address: '10.9.9.9' }] })],
  };
  const inventory = [CHECKED, { ...OFFLINE, services: [{ type: 'OB_PROXY', name: 'odp' }] }];
  expect(retainHostsInUse(listRemainingHosts(migration, SPEC, inventory, buildClusterFacts()))).toMatchObject(
    { hosts: ['orders-4 10.0.0.4'] },
  );
});

/**
 * Only approved hosts are deleted, and only the inventory of the source `hz` shows that they are gone. The cluster
 * `orders` has four hosts.
 */
import { describe, expect, it } from 'vitest';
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

const TO_DELETE = buildExampleHost(1);
const TO_KEEP = buildExampleHost(2);
/** Its deletion was approved, but Moveout has since retained it. */
const RETAINED_SINCE = buildExampleHost(3);
/** It may be deleted only if it comes back online. */
const KEPT_WHILE_OFFLINE = buildExampleHost(4, [], 'OFFLINE');

const ORDERS_SPEC = buildClusterSpec({
  name: 'orders',
  obClusterId: 1002,
  hostsToDelete: [TO_DELETE, RETAINED_SINCE],
  retainedHosts: [TO_KEEP, { ...KEPT_WHILE_OFFLINE, deleteIfOnline: true }],
});
const ORDERS_MIGRATION = {
  ...withDeletion({ retained: [RETAINED_SINCE.name] }),
  clusterSpecs: [ORDERS_SPEC],
};
const UNKNOWN_USE = { kind: 'unknown', unreadableOcps: ['hz'] } as const;

describe('the remaining hosts', () => {
  it.each<{ title: string; inventory: InventoryHost[] | undefined; remaining: Partial<RemainingHost>[] }>([
    {
      title: 'include a host that is to be deleted, but neither one to keep nor one that was retained since',
      inventory: [TO_KEEP, RETAINED_SINCE, TO_DELETE],
      remaining: [{ name: TO_DELETE.name, status: 'online', disposition: { kind: 'delete' } }],
    },
    {
      title: 'include a host that may be deleted only when it is online, and retain it while it is offline',
      inventory: [KEPT_WHILE_OFFLINE],
      remaining: [{ status: 'offline', disposition: { kind: 'retain', reason: 'offline' } }],
    },
    {
      title: 'include a formerly offline host for deletion once it is back online',
      inventory: [{ ...KEPT_WHILE_OFFLINE, status: 'ONLINE' }],
      remaining: [{ disposition: { kind: 'delete' } }],
    },
    {
      title: 'include a host that OCP is still deleting',
      inventory: [{ ...TO_DELETE, status: 'DELETING' }],
      remaining: [{ status: 'deleting' }],
    },
    {
      title: 'include a renamed host, which has kept its ID and address',
      inventory: [{ ...TO_DELETE, name: 'renamed' }],
      remaining: [{ id: TO_DELETE.id }],
    },
    {
      title: 'include a host that was added again with the same name and address, under its new ID',
      inventory: [{ ...TO_DELETE, id: 9 }],
      remaining: [{ id: 9 }],
    },
    {
      title: 'exclude another host that only has the same address, as is possible in another VPC',
      inventory: [{ ...TO_KEEP, address: TO_DELETE.address }],
      remaining: [],
    },
    {
      title: 'exclude a host with the same ID and name but another address, which is another machine',
      inventory: [{ ...TO_DELETE, address: '10.9.9.9' }],
      remaining: [],
    },
    {
      title: 'include a host as unknown if OCP does not report its address',
      inventory: [{ ...TO_DELETE, address: '' }],
      remaining: [{ status: 'unknown', disposition: UNKNOWN_USE }],
    },
    {
      title: 'include both hosts that may be deleted as unknown if the inventory cannot be read',
      inventory: undefined,
      remaining: [
        { id: TO_DELETE.id, status: 'unknown', disposition: UNKNOWN_USE },
        { id: KEPT_WHILE_OFFLINE.id, status: 'unknown', disposition: UNKNOWN_USE },
      ],
    },
  ])('$title', ({ inventory, remaining }) => {
    expect(listRemainingHosts(ORDERS_MIGRATION, ORDERS_SPEC, inventory, buildClusterFacts())).toMatchObject(
      remaining,
    );
  });
});

describe('retaining hosts', () => {
  const deletable = { ...buildRemainingHost('online', { kind: 'delete' }), name: 'deletable' };

  it('needs no event if the use of every host is known', () => {
    expect(retainUnknownHosts([deletable])).toBeUndefined();
  });

  it('covers only the host whose use is unknown, and names the unreadable OCP', () => {
    const doubtful = { ...buildRemainingHost('online', UNKNOWN_USE), name: 'doubtful' };

    expect(retainUnknownHosts([deletable, doubtful])).toEqual({
      type: 'hosts-retained',
      hosts: ['doubtful'],
      reason: { code: 'unknown', unreadableOcps: ['hz'] },
    });
  });

  it('covers only the host that runs an OBProxy, even if it is offline, and adds its address if it has a namesake', () => {
    const specWithNamesake = buildClusterSpec({
      retainedHosts: [{ ...KEPT_WHILE_OFFLINE, address: '10.9.9.9' }],
    });
    const migration = { ...ORDERS_MIGRATION, clusterSpecs: [ORDERS_SPEC, specWithNamesake] };
    const inventory = [TO_DELETE, { ...KEPT_WHILE_OFFLINE, services: [{ type: 'OB_PROXY', name: 'odp' }] }];

    const event = retainHostsInUse(
      listRemainingHosts(migration, ORDERS_SPEC, inventory, buildClusterFacts()),
    );

    expect(event).toMatchObject({ hosts: ['orders-4 10.0.0.4'] });
  });
});

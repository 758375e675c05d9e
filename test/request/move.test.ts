/** What people see of a cluster that moves, and which hosts leave with it. */
import { describe, expect, it } from 'vitest';
import { whyHostStays } from '../../src/request/hosts-to-delete.ts';
import { hostsOf, moveWith, newHosts } from '../../src/request/move.ts';
import { isSameCluster } from '../../src/request/same-cluster.ts';
import type { OcpFacts } from '../../src/request/what-blocks-or-warns.ts';
import { factsOf, hostWith, ORDERS } from '../support/example-cluster.ts';

const plan = { together: ['orders:1002'] };
const onHost = (address: string, obClusterId: number): Partial<OcpFacts> => ({
  listings: [{ ocp: 'sh', clusters: [{ ...ORDERS, ocp: 'sh', obClusterId, addresses: [address] }] }],
});

describe('a host stays', () => {
  it.each([
    { type: 'OB_CLUSTER', name: 'orders:1002', why: '' },
    { type: 'OCP_AGENT', name: 'ocp-agent', why: '' },
    { type: 'OB_CLUSTER', name: 'orders:1003', why: 'orders:1003' },
    { type: 'OB_PROXY', name: 'odp-pay', why: 'OBProxy odp-pay' },
    { type: 'NEVER_HEARD_OF', name: 'it', why: 'NEVER_HEARD_OF it' },
  ])('with $type $name: "$why"', ({ why, ...service }) => {
    expect(whyHostStays(hostWith(1, [service]), factsOf())).toContain(why);
    expect(whyHostStays(hostWith(1, [service]), factsOf()) === '').toBe(why === '');
  });

  it.each([
    ['another cluster of the new OCP is on it', onHost('10.0.0.1', 7), true],
    ['that one is on another host', onHost('10.0.0.9', 7), false],
    ['the new OCP lists this cluster', onHost('10.0.0.1', 1002), false],
  ])('%s: %s', (_, more, stays) => {
    expect(whyHostStays(hostWith(1), factsOf({}, more)) !== '').toBe(stays);
  });
});

it.each([
  ['as chosen', factsOf(), [1, 3], { deleted: [1, 3], kept: [2], offline: [] }],
  ['none of another cluster', factsOf(), [1, 99], { deleted: [1], kept: [2, 3], offline: [] }],
  [
    'none that carries something else',
    factsOf({
      hosts: [hostWith(1), hostWith(2, [{ type: 'OMS', name: 'oms' }]), hostWith(3, [], 'OFFLINE')],
    }),
    [1, 2, 3],
    { deleted: [1, 3], kept: [2], offline: [3] },
  ],
])('the hosts that leave with it: %s', (_, facts, chosen, expected) => {
  const move = moveWith(facts, chosen, plan);
  const ids = (hosts: readonly { readonly id: number }[]) => hosts.map(({ id }) => id);
  const offline = hostsOf(move).filter(({ isOffline }) => isOffline);
  expect({ deleted: ids(move.deleteHosts), kept: ids(move.keepHosts), offline: ids(offline) }).toEqual(
    expected,
  );
});

it('a host that came since the approval is named', () => {
  const move = moveWith(factsOf(), [1], plan);
  expect(newHosts(move, ORDERS)).toEqual([]);
  expect(newHosts(move, { ...ORDERS, hosts: [...ORDERS.hosts, hostWith(4)] })).toEqual(['orders-4']);
});

it.each([
  ['one address in common', 'orders', ['10.0.0.9', '10.0.0.3'], true],
  ['none in common: two OCPs often both have such a one', 'orders', ['10.0.0.9'], false],
  ['none listed', 'orders', [], undefined],
  ['another name', 'orders2', ['10.0.0.3'], false],
])('the same cluster, by its servers: %s', (_, name, addresses, expected) => {
  const move = moveWith(factsOf(), [1], plan);
  expect(isSameCluster(move, { name, obClusterId: 1002, addresses })).toBe(expected);
});

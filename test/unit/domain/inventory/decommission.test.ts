import { expect, it } from 'vitest';
import {
  assessDecommission,
  type DecommissionAssessment,
  findStrayClusters,
  listRemainingResources,
} from '../../../../src/domain/inventory/decommission.ts';
import { parseClusters, parseResources } from '../../../support/domain/inventory.ts';
import { CLUSTER } from '../../../support/domain/planner.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { atMinute, foldEventBodies } from '../../../support/domain/requests.ts';
import { splitList, testRule } from '../../../support/domain/rule-table.ts';

const NO_RESOURCES = parseResources('', '');
const EMPTY = {
  ocp: 'hz',
  isArbitrationUnknown: false,
  unsettledRequests: [],
  strayClusters: [],
  hasSkippedRecords: false,
  eligibleKeys: [],
  remaining: listRemainingResources([], NO_RESOURCES),
};

// Columns: its clusters, hosts and OBProxies, and the clusters of other OCPs.
testRule(
  'decides whether an OCP can be shut down, and names stale and hidden records',
  (listed, hosts, proxies, elsewhere) => {
    const remaining = listRemainingResources(
      parseClusters(listed),
      parseResources(hosts, proxies),
      parseClusters(elsewhere),
    );
    return [assessDecommission({ ...EMPTY, remaining }), remaining.staleRecords, remaining.hidden];
  },
  [
    'a MOVED_OUT | a | | | yes',
    'a | a | | a | one-cluster-left',
    'a, b | | | | no',
    '| odp0 | a | | no',
    'a | b, b odp0 | | | no, b:1, odp0',
    'a TAKINGOVER | a | | b, a | yes, a:1',
    // The same key at another address is another cluster.
    'a TAKINGOVER | | | a:1 | one-cluster-left',
    'a TAKINGOVER | | | b, a MOVINGOUT | one-cluster-left',
  ],
);

it.each<Partial<DecommissionAssessment>>([
  { hasSkippedRecords: true },
  { unsettledRequests: [foldEventBodies([])] },
  { remaining: listRemainingResources([], { ...NO_RESOURCES, arbitration: ['10.0.9.1'] }) },
])('keeps an OCP without clusters that still has something open (%#)', (facts) => {
  expect(assessDecommission({ ...EMPTY, ...facts })).toBe('no');
});

it('names the cluster that has left an idle host behind', () => {
  const idle = {
    name: 'host',
    address: 'b',
    services: [
      { type: 'OCP_AGENT', name: 'agent' },
      { type: 'OMS', name: '' },
    ],
  };
  const hosts = [idle, ...parseResources('c', '').hosts];
  expect(listRemainingResources([], { ...NO_RESOURCES, hosts }, parseClusters('a, b'))).toMatchObject({
    hidden: ['c:1'],
    idleHosts: [{ of: { name: 'b' } }],
  });
});

testRule(
  'asks for a check of a stray cluster, unless the listed clusters already mean no',
  (listed) =>
    assessDecommission({
      ...EMPTY,
      remaining: listRemainingResources(parseClusters(listed), NO_RESOURCES),
      strayClusters: [{ key: 'c:1', ocps: [] }],
    }),
  ['| check-clusters', 'a | check-clusters', 'a, b | no'],
);

// Columns: the requests, oldest first, and each record's OCP, status and address.
testRule(
  'finds the former clusters of hz that are not in exactly one OCP',
  (scripts, records) => {
    const requests = scripts.split('; ').map((script, minute) => ({
      ...playScript(script).request,
      requestedAt: atMinute(minute).toISOString(),
    }));
    const listed = splitList(records).map((record) => {
      const [ocp = '', status = 'RUNNING', address] = record.split(' ');
      return { ...CLUSTER, ocp, status, ...(address && { addresses: [address] }) };
    });
    return findStrayClusters('hz', requests, listed);
  },
  [
    'settle | bj |',
    'settle | | payments:1001',
    'settle | sh, bj | payments:1001 sh, bj',
    'settle | sh TAKINGOVER | payments:1001',
    'settle | sh RUNNING 10.9.9.9 | payments:1001',
    'closed canceled | | payments:1001',
    'two approvals: closed rejected | |',
    'from bj: settle | |',
    'migrate | |',
    'settle; settle | | payments:1001',
    'settle, check none, close unmanaged | |',
    'settle, check none, close unmanaged | sh, bj | payments:1001 sh, bj',
    'settle, check none, close unmanaged; settle | | payments:1001',
    'settle; from bj: settle, check none, close unmanaged | |',
    'settle; from bj: move-out | |',
  ],
);

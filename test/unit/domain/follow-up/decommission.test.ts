import { expect, it } from 'vitest';
import {
  assessDecommission,
  type DecommissionAssessment,
  listRemainingResources,
} from '../../../../src/domain/follow-up/decommission.ts';
import { parseClusters, parseResources } from '../../../fixtures/inventory.ts';
import { buildRequest, TRACKED_CLUSTER } from '../../../fixtures/requests.ts';
import { testRule } from '../../../fixtures/rule-table.ts';

const NO_RESOURCES = parseResources('', '');
const EMPTY = {
  ocp: 'hz',
  proxyGroups: [],
  isArbitrationUnknown: false,
  openRequests: [],
  clustersWithFollowUps: [],
  credentialImports: [],
  hasSkippedRecords: false,
  eligibleCount: 0,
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
  { openRequests: [buildRequest([])] },
  { clustersWithFollowUps: [{ cluster: TRACKED_CLUSTER, followUps: [] }] },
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

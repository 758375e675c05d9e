/** `/moveout status hz` must never wrongly report an OCP as safe to decommission, because users act on it. */

import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../../../src/domain/cluster/cluster.ts';
import type { OcpResources } from '../../../../src/domain/cluster/ocp-resources.ts';
import type { TrackedCluster } from '../../../../src/domain/follow-up/cluster-record.ts';
import type { RequestSpec } from '../../../../src/domain/request/events.ts';
import type { EngineContext } from '../../../../src/engine/context.ts';
import { createDurationHistory } from '../../../../src/engine/duration-history.ts';
import { createFollowUpCache } from '../../../../src/engine/follow-up/follow-up-cache.ts';
import { assessOcp } from '../../../../src/engine/follow-up/ocp-assessment.ts';
import type { OcpClient } from '../../../../src/ports/ocp-client.ts';
import { PHASE_ICONS } from '../../../../src/slack/messages/icons.ts';
import { loadListedRequests } from '../../../../src/slack/request-list.ts';
import { createViewContext } from '../../../../src/slack/request-view.ts';
import {
  type DecommissionReport,
  renderDecommissionReport,
} from '../../../../src/slack/views/decommission.ts';
import { ORDERS_CLUSTER } from '../../../fixtures/clusters.ts';
import {
  buildRequest,
  buildTrackedClusters,
  inFirstMigration,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../../fixtures/requests.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

interface OcpScenario extends Partial<OcpResources> {
  readonly clusters?: readonly ClusterSummary[];
  /** The spec of an open request, if there is one. */
  readonly spec?: Partial<RequestSpec>;
  readonly trackedCluster?: Partial<TrackedCluster>;
  /** The OCP that the clusters of an open credential import have left, if there is one. */
  readonly importSource?: string;
  /** The store that has skipped a file, if any. */
  readonly damaged?: 'requests' | 'clusters';
  /** The clusters that OCP sh manages. */
  readonly targetClusters?: readonly ClusterSummary[];
}

async function loadReport({
  clusters = [],
  spec,
  trackedCluster,
  importSource,
  damaged,
  targetClusters = [],
  ...resources
}: OcpScenario): Promise<DecommissionReport> {
  const ocp: Partial<OcpClient> = {
    name: 'hz',
    listClusters: async () => clusters,
    fetchResources: async () => ({ proxies: [], arbitration: [], hosts: [], ...resources }),
  };
  const activeRequests = spec === undefined ? [] : [buildRequest([], spec)];
  const movedOutCluster = { ...TRACKED_CLUSTER, addresses: [], locations: { hz: false } };
  const trackedClusters = trackedCluster === undefined ? [] : [{ ...movedOutCluster, ...trackedCluster }];
  const migrated = inFirstMigration({ type: 'ended', outcome: 'migrated' });
  const withImports =
    importSource === undefined ? [] : buildTrackedClusters(buildRequest(migrated, { source: importSource }));
  const migratedClusters = withImports.map(({ name, obClusterId, addresses }) => ({
    ...ORDERS_CLUSTER,
    addresses,
    ocp: 'sh',
    name,
    obClusterId,
  }));
  const engine = {
    monotonicClock: { now: () => new Date() },
    ocps: [ocp, { name: 'sh', listClusters: async () => [...targetClusters, ...migratedClusters] }],
    requestStore: {
      listActive: async () => activeRequests,
      hasSkippedActive: () => damaged === 'requests',
    },
    clock: { now: () => new Date() },
    followUpCache: createFollowUpCache(),
    memories: new Map(),
    internalErrors: { isBlocking: () => false },
    durationHistory: createDurationHistory(),
    schedulePolicy: { ...UNRESTRICTED_SCHEDULE, approvalTtlMs: 86_400_000 },
    trackedClusters: {
      hasSkippedRecords: () => damaged === 'clusters',
      list: () => [...trackedClusters, ...withImports],
    },
    ocpRecords: { list: () => [] },
  } as unknown as EngineContext;
  const assessment = await assessOcp(engine, ocp as OcpClient);
  const slack = createSlackContext(engine, { fetchCardLink: async () => undefined });
  const openRequests = await loadListedRequests(slack, assessment.openRequests);
  return { ...createViewContext(slack), ...assessment, openRequests };
}

const withHostService = (type: string) => ({
  hosts: [{ name: 'a1', address: '10.0.0.1', services: [{ type, name: 'shop:7' }] }],
});

const METADATA_CLUSTER = {
  ...ORDERS_CLUSTER,
  addresses: ['10.0.0.1'],
  id: 'CL-1',
  isMetadataCluster: true,
  locations: { hz: true },
} as const;

it.each<[name: string, scenario: OcpScenario, verdict: DecommissionReport['verdict'], isSafe: boolean]>([
  ['no remaining resources', {}, 'yes', true],
  ['one cluster that may be its metadata cluster', { clusters: [ORDERS_CLUSTER] }, 'one-cluster-left', false],
  [
    'only its known metadata cluster',
    { clusters: [{ ...ORDERS_CLUSTER, addresses: ['10.0.0.1'] }], trackedCluster: METADATA_CLUSTER },
    'one-cluster-left',
    true,
  ],
  ['two clusters', { clusters: [ORDERS_CLUSTER, { ...ORDERS_CLUSTER, obClusterId: 9 }] }, 'no', false],
  [
    'only the record of a moved-out cluster',
    { clusters: [{ ...ORDERS_CLUSTER, status: 'MOVED_OUT' }] },
    'yes',
    true,
  ],
  ['an OBProxy', { proxies: [{ name: 'odp', serves: [] }] }, 'no', false],
  ["a cluster that Moveout's user cannot see", withHostService('OB_CLUSTER'), 'no', false],
  ["an OBProxy that Moveout's user cannot see", withHostService('OB_PROXY'), 'no', false],
  ['an arbitration service', { arbitration: ['10.0.0.9'] }, 'no', false],
  ['unknown arbitration services', { arbitration: undefined }, 'yes', false],
  ['an open request as the source', { spec: { source: 'hz' } }, 'no', false],
  ['an open request as the target', { spec: { source: 'sh', target: 'hz' } }, 'no', false],
  ['an open request between two other OCPs', { spec: { source: 'sh', target: 'bj' } }, 'yes', true],
  ['an open credential import', { importSource: 'hz' }, 'no', false],
  ['an open credential import from another OCP', { importSource: 'bj' }, 'yes', true],
  ['a moved-out cluster that is unmanaged', { trackedCluster: {} }, 'no', false],
  ['a request that cannot be read', { damaged: 'requests' }, 'no', false],
  ['a tracked cluster that cannot be read', { damaged: 'clusters' }, 'no', false],
  [
    'a cluster whose record lags behind its ended request',
    { trackedCluster: { isMigrating: true } },
    'no',
    false,
  ],
  ['an unmanaged cluster from another OCP', { trackedCluster: { source: 'sh' } }, 'yes', true],
  [
    'a moved-out cluster that an external OCP manages',
    { trackedCluster: { externalOcp: { ocp: 'bj', by: 'U0ADA' } } },
    'yes',
    true,
  ],
])('reports whether an OCP can be decommissioned with %s', async (_, scenario, verdict, isSafe) => {
  const report = await loadReport(scenario);
  expect(report.verdict).toBe(verdict);
  expect(renderDecommissionReport(report).text.startsWith(PHASE_ICONS.completed)).toBe(isSafe);
});

it.each<[string, OcpScenario]>([
  ['managed by another OCP', { targetClusters: [{ ...ORDERS_CLUSTER, ocp: 'sh', addresses: ['10.0.0.1'] }] }],
  ['unmanaged', { trackedCluster: { name: 'orders', obClusterId: 1002, addresses: ['10.0.0.1'] } }],
])('attributes a retained host to its cluster when the cluster is %s', async (_, scenario) => {
  const hosts = [{ name: 'orders-a1', address: '10.0.0.1', services: [] }];
  const report = await loadReport({ hosts, ...scenario });
  expect(report.remaining.idleHosts).toMatchObject([
    { name: 'orders-a1', of: { name: 'orders', obClusterId: 1002 } },
  ]);
  expect(JSON.stringify(renderDecommissionReport(report).blocks)).toMatch(/orders-a1\W+orders:1002/);
});

it.each([
  ['names a leftover takeover record, and does not ask to migrate it', [ORDERS_CLUSTER], 'yes', 1],
  ['counts a takeover of a cluster that no other OCP manages', [], 'one-cluster-left', 0],
])('%s', async (_, managedInTarget, verdict, staleCount) => {
  const addresses = ['10.0.0.1'];
  const report = await loadReport({
    clusters: [{ ...ORDERS_CLUSTER, addresses, status: 'TAKINGOVER' }],
    targetClusters: managedInTarget.map((cluster) => ({ ...cluster, addresses, ocp: 'sh' })),
  });
  expect(report.verdict).toBe(verdict);
  expect(report.remaining.staleRecords).toHaveLength(staleCount);
});

const buildCluster = (name: string): ClusterSummary => ({ ...ORDERS_CLUSTER, name, obClusterId: 1 });
/** Each string has the keys of the clusters that one OBProxy serves. */
const buildProxies = (...links: string[]) =>
  links.map((keys, index) => ({ name: `odp${index}`, serves: keys.split(' ') }));

/** Lists the arguments of the commands that request a migration. */
async function listCommands(scenario: OcpScenario): Promise<string[]> {
  const { blocks } = renderDecommissionReport(await loadReport(scenario));
  return JSON.stringify(blocks).match(/(?<=`\/moveout )[^`]+:\d+(?=`)/g) ?? [];
}

it.each<[string, OcpScenario, string[]]>([
  ['gives each OBProxy its own request', { proxies: buildProxies('c:1 a:1', 'b:1') }, ['a:1 c:1', 'b:1']],
  [
    'joins OBProxies that share a cluster',
    { proxies: buildProxies('a:1', 'b:1 c:1', 'a:1 b:1') },
    ['a:1 b:1 c:1'],
  ],
  ['names the standby of a served cluster', { proxies: buildProxies('main:1') }, ['dr:1 main:1']],
  [
    'joins the OBProxies of a primary and its standby',
    { proxies: buildProxies('main:1', 'dr:1') },
    ['dr:1 main:1'],
  ],
  ['has no request for an OBProxy whose clusters have left', { proxies: buildProxies('gone:1') }, []],
  [
    'omits a suspected metadata cluster',
    { proxies: buildProxies('a:1 ocp_meta:1', 'b:1 ocp_meta:1') },
    ['a:1', 'b:1'],
  ],
  [
    'omits a known metadata cluster',
    {
      proxies: buildProxies('orders:1002'),
      clusters: [{ ...ORDERS_CLUSTER, addresses: ['10.0.0.1'] }],
      trackedCluster: METADATA_CLUSTER,
    },
    [],
  ],
  [
    'includes a cluster on whose host the OBProxy runs',
    {
      proxies: buildProxies('a:1'),
      hosts: [
        {
          name: 'b1',
          address: '',
          services: [
            { type: 'OB_PROXY', name: 'odp0' },
            { type: 'OB_CLUSTER', name: 'b:1' },
          ],
        },
      ],
    },
    ['a:1 b:1'],
  ],
])('the checklist %s', async (_, scenario, commands) => {
  const standby = { ...buildCluster('dr'), type: 'STANDBY' };
  const primary = { ...buildCluster('main'), standbys: [standby] };
  const clusters = [...['a', 'b', 'c', 'ocp_meta'].map(buildCluster), primary, standby];
  expect(await listCommands({ clusters, ...scenario })).toEqual(commands);
});

it.each([
  [50, 3, 1],
  [51, 3, 2],
  [50, 60, 2],
])(
  'names all %i clusters of an OBProxy, with %i characters each, in %i commands',
  async (count, length, commandCount) => {
    const names = Array.from({ length: count }, (_, index) => `c${index}`.padEnd(length, 'x'));
    const keys = names.map((name) => `${name}:1`).join(' ');
    const commands = await listCommands({ clusters: names.map(buildCluster), proxies: buildProxies(keys) });
    expect(commands).toHaveLength(commandCount);
    expect(commands.join(' ')).toBe(keys);
  },
);

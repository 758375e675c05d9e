/** `/moveout status hz` must never wrongly report an OCP as safe to decommission, because users act on it. */

import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../../../../src/domain/cluster/cluster.ts';
import type { OcpResources } from '../../../../../src/domain/inventory/ocp-resources.ts';
import type { MigrationRequest } from '../../../../../src/domain/request/request.ts';
import type { EngineContext } from '../../../../../src/engine/context.ts';
import { assessOcp } from '../../../../../src/engine/follow-up/ocp-assessment.ts';
import type { OcpClient } from '../../../../../src/ports/ocp-client.ts';
import { renderSelectAllButton } from '../../../../../src/slack/form/view.ts';
import { PHASE_ICONS } from '../../../../../src/slack/text/icons.ts';
import { renderDecommissionReport } from '../../../../../src/slack/views/commands/decommission.ts';
import type { DecommissionReport } from '../../../../../src/slack/views/commands/remaining-entries.ts';
import { ORDERS_CLUSTER } from '../../../../support/domain/clusters.ts';
import { foldEventBodies } from '../../../../support/domain/requests.ts';
import { buildExample } from '../../../../support/views/example-requests.ts';

interface OcpScenario extends Partial<OcpResources> {
  readonly clusters?: readonly ClusterSummary[];
  readonly active?: MigrationRequest;
  readonly archived?: MigrationRequest;
  /** The kind of request whose file was skipped, if any. */
  readonly damaged?: 'active' | 'archived';
  /** The clusters that OCP sh manages. */
  readonly targetClusters?: readonly ClusterSummary[];
}

async function loadReport({
  clusters = [],
  active,
  archived,
  damaged,
  targetClusters = [],
  ...resources
}: OcpScenario): Promise<DecommissionReport> {
  const ocp: Partial<OcpClient> = {
    name: 'hz',
    listClusters: async () => clusters,
    fetchResources: async () => ({ proxies: [], arbitration: [], hosts: [], ...resources }),
  };
  const clock = { now: () => new Date() };
  const engine = {
    clock,
    monotonicClock: clock,
    ocps: [ocp, { name: 'sh', listClusters: async () => targetClusters }],
    requestStore: {
      listActive: async () => (active ? [active] : []),
      listEnded: async () => (archived ? [archived] : []),
      hasSkippedActive: () => damaged === 'active',
      hasSkippedArchived: () => damaged === 'archived',
    },
  } as unknown as EngineContext;
  return {
    ...(await assessOcp(engine, ocp as OcpClient)),
    now: clock.now(),
    timezone: 'UTC',
    unsettledRequests: [],
  };
}

const COMPLETED = buildExample('completed').request;
const IN_SOURCE = { ...ORDERS_CLUSTER, name: 'payments', obClusterId: 1001, addresses: ['10.0.1.1'] };
const IN_TARGET = { ...IN_SOURCE, ocp: 'sh' };
const withImport = (source: string) => ({
  active: buildExample('follow-up-credential-import', 'single', { source }).request,
});

it.each<[name: string, scenario: OcpScenario, verdict: DecommissionReport['verdict'], isSafe: boolean]>([
  ['no remaining resources', {}, 'yes', true],
  ['one cluster that may be its metadata cluster', { clusters: [ORDERS_CLUSTER] }, 'one-cluster-left', false],
  ['an arbitration service', { arbitration: ['10.0.0.9'] }, 'no', false],
  ['unknown arbitration services', { arbitration: undefined }, 'yes', false],
  ['an open request as the source', { active: foldEventBodies([], { source: 'hz' }) }, 'no', false],
  [
    'an open request as the target',
    { active: foldEventBodies([], { source: 'sh', target: 'hz' }) },
    'no',
    false,
  ],
  [
    'an open request between two other OCPs',
    { active: foldEventBodies([], { source: 'sh', target: 'bj' }) },
    'yes',
    true,
  ],
  ['an open credential import', withImport('hz'), 'no', false],
  ['an open credential import from another OCP', withImport('bj'), 'yes', true],
  ['an open request that cannot be read', { damaged: 'active' }, 'no', false],
  ['an archived request that cannot be read', { damaged: 'archived' }, 'no', false],
  [
    'a settled request that is not archived yet',
    { active: COMPLETED, targetClusters: [IN_TARGET] },
    'yes',
    true,
  ],
  ['a former cluster that no OCP lists', { archived: COMPLETED }, 'check-clusters', false],
  [
    'a former cluster that two OCPs list',
    { archived: COMPLETED, clusters: [IN_SOURCE], targetClusters: [IN_TARGET] },
    'check-clusters',
    false,
  ],
  [
    'a takeover that a user has confirmed',
    { archived: buildExample('closed-without-target').request },
    'yes',
    true,
  ],
])('reports whether an OCP can be decommissioned with %s', async (_, scenario, verdict, isSafe) => {
  const report = await loadReport(scenario);
  expect(report.verdict).toBe(verdict);
  expect(
    renderDecommissionReport(report, renderSelectAllButton('hz')).text.startsWith(PHASE_ICONS.completed),
  ).toBe(isSafe);
});

it.each<[string, OcpScenario]>([
  ['managed by another OCP', { targetClusters: [IN_TARGET] }],
  ['unmanaged', { archived: COMPLETED }],
])('attributes a retained host to its cluster when the cluster is %s', async (_, scenario) => {
  const hosts = [{ name: 'payments-a1', address: '10.0.1.1', services: [] }];
  const report = await loadReport({ hosts, ...scenario });
  expect(report.remaining.idleHosts).toMatchObject([
    { name: 'payments-a1', of: { name: 'payments', obClusterId: 1001 } },
  ]);
  expect(JSON.stringify(renderDecommissionReport(report, renderSelectAllButton('hz')).blocks)).toMatch(
    /payments-a1\W+payments:1001/,
  );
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

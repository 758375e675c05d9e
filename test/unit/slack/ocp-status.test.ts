/** `/moveout status hz` never says Yes wrongly: who believes it deletes an OCP. */
import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../../src/domain/cluster/cluster.ts';
import type { TrackedCluster } from '../../../src/domain/follow-up/cluster-record.ts';
import type { OcpResources } from '../../../src/domain/follow-up/decommission.ts';
import type { RequestSpec } from '../../../src/domain/request/events.ts';
import { createDurationHistory } from '../../../src/engine/duration-history.ts';
import { createFollowUpCache } from '../../../src/engine/follow-up/follow-up-cache.ts';
import { createRuntimeStateStore } from '../../../src/engine/runtime-state.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import type { MessageContent } from '../../../src/slack/blocks/builders.ts';
import { handleOcpStatusCommand } from '../../../src/slack/commands/ocp-status.ts';
import type { SlackContext } from '../../../src/slack/context.ts';
import { ORDERS_CLUSTER } from '../../fixtures/clusters.ts';
import { buildRequest, TRACKED_CLUSTER, UNRESTRICTED_SCHEDULE } from '../../fixtures/requests.ts';

interface Left extends Partial<OcpResources> {
  readonly clusters?: readonly ClusterSummary[];
  /** An open request. */
  readonly spec?: Partial<RequestSpec>;
  readonly kept?: Partial<TrackedCluster>;
  /** What OCP sh has. */
  readonly moved?: readonly ClusterSummary[];
}

async function answerTo({
  clusters = [],
  spec,
  kept,
  moved = [],
  ...leftovers
}: Left): Promise<MessageContent> {
  const ocp: Partial<OcpClient> = {
    name: 'hz',
    listClusters: async () => clusters,
    fetchResources: async () => ({ proxies: [], arbitration: [], hosts: [], ...leftovers }),
  };
  const open = spec === undefined ? [] : [{ request: buildRequest([], spec) }];
  const away = { ...TRACKED_CLUSTER, addresses: [], locations: { hz: false } };
  const world = {
    ocps: [{ name: 'sh', listClusters: async () => moved }],
    requestStore: { listActive: async () => open },
    clock: { now: () => new Date() },
    followUpCache: createFollowUpCache(),
    runtimeStates: createRuntimeStateStore(),
    internalErrors: { isBlocking: () => false },
    durationHistory: createDurationHistory(),
    schedulePolicy: UNRESTRICTED_SCHEDULE,
    trackedClusters: { list: () => (kept === undefined ? [] : [{ ...away, ...kept }]) },
    ocpRecords: { list: () => [] },
  };
  return handleOcpStatusCommand(
    { engine: world, fetchCardLink: async () => undefined } as unknown as SlackContext,
    ocp as OcpClient,
  );
}

const carries = (type: string) => ({
  hosts: [{ name: 'a1', address: '10.0.0.1', services: [{ type, name: 'shop:7' }] }],
});

const OWN = { ...ORDERS_CLUSTER, id: 'CL-1', isMetadataCluster: true, locations: { hz: true } } as const;

it.each<[string, Left, RegExp]>([
  ['nothing', {}, /Yes:/],
  ['one cluster, which may be its own', { clusters: [ORDERS_CLUSTER] }, /orders:1002.*Yes, if/],
  [
    'one cluster, which it has refused to let go',
    { clusters: [ORDERS_CLUSTER], kept: OWN },
    /Yes: only orders:1002/,
  ],
  ['two clusters', { clusters: [ORDERS_CLUSTER, { ...ORDERS_CLUSTER, obClusterId: 9 }] }, /Not yet/],
  ['the record of one that left', { clusters: [{ ...ORDERS_CLUSTER, status: 'MOVED_OUT' }] }, /Yes:/],
  ['an OBProxy', { proxies: [{ name: 'odp', serves: [] }] }, /Not yet/],
  ['a cluster that our user does not see', carries('OB_CLUSTER'), /Not yet/],
  ['an OBProxy that our user does not see', carries('OB_PROXY'), /Not yet/],
  ['arbitration services that it does not tell', { arbitration: undefined }, /Yes, if/],
  ['a cluster that may come back', { spec: { source: 'hz' } }, /Not yet/],
  ['one on its way into it', { spec: { source: 'sh', target: 'hz' } }, /Not yet/],
  ['one between two others', { spec: { source: 'sh', target: 'bj' } }, /Yes:/],
  ['one that left it, and that no OCP has', { kept: {} }, /Not yet/],
  ['one that left another OCP', { kept: { source: 'sh' } }, /Yes:/],
  ['one that somebody knows in another OCP', { kept: { externalOcp: { ocp: 'bj', by: 'U0ADA' } } }, /Yes:/],
])('what is left: %s', async (_, left, answer) => {
  expect((await answerTo(left)).text).toMatch(answer);
});

it.each<[string, Left]>([
  ['another OCP', { moved: [{ ...ORDERS_CLUSTER, ocp: 'sh', addresses: ['10.0.0.1'] }] }],
  ['no OCP yet', { kept: { name: 'orders', obClusterId: 1002, addresses: ['10.0.0.1'] } }],
])('a host that was down when its cluster moved still belongs to it, in %s', async (_, left) => {
  const hosts = [{ name: 'orders-a1', address: '10.0.0.1', services: [] }];
  const answer = await answerTo({ hosts, ...left });
  expect(JSON.stringify(answer.blocks)).toMatch(/orders-a1 \(of orders:1002\)/);
  expect(JSON.stringify(answer.blocks)).not.toMatch(/without a cluster/);
});

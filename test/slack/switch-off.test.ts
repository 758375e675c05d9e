/** `/moveout status hz` never says Yes wrongly: who believes it deletes an OCP. */
import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../src/request/cluster.ts';
import type { KeptCluster } from '../../src/request/cluster-record.ts';
import type { Terms } from '../../src/request/events.ts';
import type { Leftovers } from '../../src/request/switch-off.ts';
import { createDurationHistory } from '../../src/run/duration-history.ts';
import { createFollowUpCache } from '../../src/run/follow-up-cache.ts';
import type { Ocp } from '../../src/run/ocp-port.ts';
import { createRuntimeStateStore } from '../../src/run/runtime-state.ts';
import type { Bot } from '../../src/slack/bot.ts';
import { answerSwitchOff } from '../../src/slack/commands/status-of-ocp.ts';
import type { Message } from '../../src/slack/words/elements.ts';
import { ORDERS } from '../support/example-cluster.ts';
import { KEPT, requestAfter, TIMES } from '../support/example-request.ts';

interface Left extends Partial<Leftovers> {
  readonly clusters?: readonly ClusterSummary[];
  /** An open request. */
  readonly spec?: Partial<Terms>;
  readonly kept?: Partial<KeptCluster>;
  /** What OCP sh has. */
  readonly moved?: readonly ClusterSummary[];
}

async function answerTo({ clusters = [], spec, kept, moved = [], ...leftovers }: Left): Promise<Message> {
  const ocp: Partial<Ocp> = {
    name: 'hz',
    listClusters: async () => clusters,
    leftovers: async () => ({ proxies: [], arbitration: [], hosts: [], ...leftovers }),
  };
  const open = spec === undefined ? [] : [{ request: requestAfter([], spec) }];
  const away = { ...KEPT, addresses: [], locations: { hz: false } };
  const world = {
    ocps: [{ name: 'sh', listClusters: async () => moved }],
    store: { active: async () => open },
    clock: { now: () => new Date() },
    checked: createFollowUpCache(),
    seen: createRuntimeStateStore(),
    internalErrors: { isBlocking: () => false },
    pastMoves: createDurationHistory(),
    times: TIMES,
    clusters: { all: () => (kept === undefined ? [] : [{ ...away, ...kept }]) },
    ocpRecords: { all: () => [] },
  };
  return answerSwitchOff({ world, cardLink: async () => undefined } as unknown as Bot, ocp as Ocp);
}

const carries = (type: string) => ({
  hosts: [{ name: 'a1', address: '10.0.0.1', services: [{ type, name: 'shop:7' }] }],
});

const OWN = { ...ORDERS, id: 'CL-1', isMetadataCluster: true, locations: { hz: true } } as const;

it.each<[string, Left, RegExp]>([
  ['nothing', {}, /Yes:/],
  ['one cluster, which may be its own', { clusters: [ORDERS] }, /orders:1002.*Yes, if/],
  ['one cluster, which it has refused to let go', { clusters: [ORDERS], kept: OWN }, /Yes: only orders:1002/],
  ['two clusters', { clusters: [ORDERS, { ...ORDERS, obClusterId: 9 }] }, /Not yet/],
  ['the record of one that left', { clusters: [{ ...ORDERS, status: 'MOVED_OUT' }] }, /Yes:/],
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
  ['another OCP', { moved: [{ ...ORDERS, ocp: 'sh', addresses: ['10.0.0.1'] }] }],
  ['no OCP yet', { kept: { name: 'orders', obClusterId: 1002, addresses: ['10.0.0.1'] } }],
])('a host that was down when its cluster moved still belongs to it, in %s', async (_, left) => {
  const hosts = [{ name: 'orders-a1', address: '10.0.0.1', services: [] }];
  const answer = await answerTo({ hosts, ...left });
  expect(JSON.stringify(answer.blocks)).toMatch(/orders-a1 \(of orders:1002\)/);
  expect(JSON.stringify(answer.blocks)).not.toMatch(/without a cluster/);
});

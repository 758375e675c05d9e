/** The console actions that the demo's panel offers, and what each one changes. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { createDemoPanelFactory } from '../../../../src/simulators/ocp/factory.ts';
import { findHostByAddress, withCluster } from '../../../../src/simulators/ocp/state/state.ts';
import { openInProcessOcps } from '../../../support/ocp/ocp-harness.ts';

/** The IDs of the example's `payments` and of its first two hosts. */
const [PAYMENTS, FIRST_HOST, SECOND_HOST] = [2, 4_000, 4_001];
const INITIAL_ACTIONS = [
  'start-cluster/hz/archive_2024:1004',
  'finish-task/hz/search:1006',
  'correct-idc/hz/coupons:1008',
];

async function openPanel() {
  const { simulators, stop } = await openInProcessOcps();
  onTestFinished(stop);
  const checkFollowUps = vi.fn(async () => {});
  const panel = createDemoPanelFactory(
    simulators,
    undefined,
  )({ loadFollowUps: async () => [], checkFollowUps });
  const listActions = async () => {
    const { ocps, unmanaged } = await panel.loadSnapshot();
    const owners = [...ocps.flatMap(({ clusters }) => clusters), ...unmanaged];
    return owners.flatMap(({ actions }) => actions.map(({ id }) => id));
  };
  return { ...simulators, panel, listActions, checkFollowUps };
}

it('offers the fixes that the example needs, and each one only once', async () => {
  const { panel, listActions } = await openPanel();
  for (const [index, id] of INITIAL_ACTIONS.entries()) {
    expect(await listActions()).toEqual(INITIAL_ACTIONS.slice(index));
    expect([await panel.runAction(id), await panel.runAction(id)]).toEqual([true, false]);
  }
  expect(await listActions()).toEqual([]);
});

it.each([
  ['STOPPED', 'start-cluster'],
  ['OPERATING', 'finish-task'],
])('leaves other %s clusters as they are', async (status, kind) => {
  const { hz, panel, listActions } = await openPanel();
  await hz.updateState((state) => withCluster(state, PAYMENTS, { status }));
  expect(await panel.runAction(`${kind}/hz/payments:1001`)).toBe(true);
  expect(await listActions()).toEqual(INITIAL_ACTIONS);
});

it("brings only the cluster's hosts online, in whichever OCP they are offline", async () => {
  const { hz, sh, panel, listActions } = await openPanel();
  await hz.setHostStatus(FIRST_HOST, 'OFFLINE');
  await sh.setHostStatus(SECOND_HOST, 'OFFLINE');
  await hz.setHostStatus(4_400, 'OFFLINE');
  expect((await panel.loadSnapshot()).ocps[0]?.clusters[0]?.actions).toMatchObject([
    { subjects: ['payments-a1', 'payments-b1'] },
  ]);
  await panel.runAction('bring-hosts-online/hz/payments:1001');
  expect((await listActions()).filter((id) => id.startsWith('bring'))).toEqual([
    'bring-hosts-online/hz/logistics:1005',
  ]);
});

it('lists a moved-out cluster as unmanaged, and deletes its leftover record', async () => {
  const { hz, panel } = await openPanel();
  const listUnmanaged = async () => (await panel.loadSnapshot()).unmanaged.map(({ key }) => key);
  await hz.ocp.moveOut(PAYMENTS, { deleteHostIds: [], skipHostIds: [], keepClusterInfo: true });
  await expect.poll(listUnmanaged).toEqual(['payments:1001']);
  expect(await panel.runAction('delete-record/hz/payments:1001')).toBe(true);
  expect(hz.state().clusters.map(({ name }) => name)).not.toContain('payments');
  expect(await listUnmanaged()).toEqual(['payments:1001']);
});

it('has Moveout check its follow-ups once a fix has taken effect', async () => {
  const { hz, panel, checkFollowUps } = await openPanel();
  const proxyCounts: number[] = [];
  checkFollowUps.mockImplementation(async () => {
    proxyCounts.push(hz.state().proxyClusters.length);
  });

  await panel.runAction('move-proxy-out/hz/obproxy_orders');
  expect(proxyCounts).toEqual([1]);
});

it.each([{ status: 'TAKINGOVER' }, { status: 'MOVED_OUT' }])(
  'explains that an OBProxy cannot follow a cluster that is $status in the target',
  async ({ status }) => {
    const { hz, sh, panel } = await openPanel();
    const clusters = hz.state().clusters.map((cluster) => ({ ...cluster, status }));
    await sh.updateState((state) => ({ ...state, clusters }));
    await panel.runAction('move-proxy-out/hz/obproxy_orders');

    expect(await panel.runAction('take-over-proxy/sh/obproxy_orders')).toBe(false);
    expect((await panel.loadSnapshot()).unmanagedProxies).toMatchObject([
      { name: 'obproxy_orders', blockedTakeovers: [{ ocpName: 'sh', missingClusters: ['orders:1002'] }] },
    ]);
  },
);

it.each([
  { name: 'obproxy_orders', address: '10.20.99.11', isHostShared: false },
  { name: 'obproxy_history', address: '10.20.4.13', isHostShared: true },
])(
  'moves $name and its service to the OCP that has its clusters',
  async ({ name, address, isHostShared }) => {
    const { hz, sh, panel } = await openPanel();
    await sh.updateState((state) => ({ ...state, clusters: hz.state().clusters }));
    await panel.runAction(`move-proxy-out/hz/${name}`);
    await panel.runAction(`take-over-proxy/sh/${name}`);

    expect(await panel.loadSnapshot()).toMatchObject({
      ocps: [{ proxies: { length: 1 } }, { proxies: [{ name }] }],
      unmanagedProxies: [],
    });
    expect(findHostByAddress(sh.state(), address)?.services).toEqual([{ type: 'OB_PROXY', name }]);
    expect(findHostByAddress(hz.state(), address) !== undefined).toBe(isHostShared);
  },
);

it('lets the source take an OBProxy back, and lists it once after a second move-out', async () => {
  const { panel } = await openPanel();
  for (const kind of ['move-proxy-out', 'take-over-proxy', 'move-proxy-out']) {
    expect(await panel.runAction(`${kind}/hz/obproxy_orders`)).toBe(true);
  }
  expect((await panel.loadSnapshot()).unmanagedProxies).toMatchObject([{ name: 'obproxy_orders' }]);
});

it('takes an OBProxy over into an empty one of the same name', async () => {
  const { hz, sh, panel } = await openPanel();
  const proxyClusters = [{ id: 9, name: 'obproxy_orders' }];
  await sh.updateState((state) => ({ ...state, clusters: hz.state().clusters, proxyClusters }));
  await panel.runAction('move-proxy-out/hz/obproxy_orders');
  await panel.runAction('take-over-proxy/sh/obproxy_orders');

  expect(sh.state().proxyClusters).toMatchObject([{ id: 9, obproxies: [{ ip: '10.20.99.11' }] }]);
});

it.each([{ clusterName: 'ocp_meta' }, { clusterName: 'deleted' }])(
  'does not make an OBProxy wait for the cluster $clusterName, which can never move',
  async ({ clusterName }) => {
    const { hz, panel } = await openPanel();
    const proxyClusters = [{ id: 9, name: 'edge', obLinks: [{ clusterName, obClusterId: 1 }] }];
    await hz.updateState((state) => ({ ...state, proxyClusters }));
    await panel.runAction('move-proxy-out/hz/edge');

    expect(await panel.runAction('take-over-proxy/sh/edge')).toBe(true);
  },
);

/**
 * The console actions that the demo's panel offers, and what each one changes.
 *
 * OCP hz has the example clusters and two OBProxies: `obproxy_orders`, which serves `orders:1002` from a host of its
 * own, and `obproxy_history`, which shares a host with its cluster. OCP sh has only idle hosts.
 */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { FollowUp } from '../../../../src/domain/follow-up/follow-up.ts';
import { createDemoPanelFactory } from '../../../../src/simulators/ocp/factory.ts';
import { findHostByAddress, withCluster } from '../../../../src/simulators/ocp/state/state.ts';
import { openInProcessOcps } from '../../../support/ocp/ocp-harness.ts';

/** The ID of `payments:1001`, the first cluster that the panel lists for hz. */
const PAYMENTS_ID = 2;
const HOST_IDS = { 'payments-a1': 4_000, 'payments-b1': 4_001, 'logistics-a1': 4_400 };
/** The example has a stopped cluster, one with a running task, and one with a host in the wrong IDC. */
const INITIAL_ACTIONS = [
  'start-cluster/hz/archive_2024:1004',
  'finish-task/hz/search:1006',
  'correct-idc/hz/coupons:1008',
];

/** Opens both OCPs and their panel. `listActions` returns the IDs of the actions that it offers for clusters. */
async function openPanel(followUps: readonly FollowUp[] = []) {
  const { simulators, stop } = await openInProcessOcps();
  onTestFinished(stop);
  const checkFollowUps = vi.fn(async () => {});
  const panel = createDemoPanelFactory(
    simulators,
    undefined,
  )({ loadFollowUps: async () => followUps, checkFollowUps });
  const listActions = async () => {
    const { ocps, unmanaged } = await panel.loadSnapshot();
    const owners = [...ocps.flatMap(({ clusters }) => clusters), ...unmanaged];
    return owners.flatMap(({ actions }) => actions.map(({ id }) => id));
  };
  return { ...simulators, panel, listActions, checkFollowUps };
}

describe('the actions for clusters', () => {
  it('are at first the three fixes that the example needs', async () => {
    const { listActions } = await openPanel();

    expect(await listActions()).toEqual(INITIAL_ACTIONS);
  });

  it.each(INITIAL_ACTIONS)('no longer include %s once it has run, while the others remain', async (id) => {
    const { panel, listActions } = await openPanel();

    expect(await panel.runAction(id)).toBe(true);

    expect(await listActions()).toEqual(INITIAL_ACTIONS.filter((other) => other !== id));
    expect(await panel.runAction(id)).toBe(false);
  });

  it.each([
    { status: 'STOPPED', fix: 'start-cluster' },
    { status: 'OPERATING', fix: 'finish-task' },
  ])('apply $fix only to the chosen one of two clusters that are $status', async ({ status, fix }) => {
    const { hz, panel, listActions } = await openPanel();
    await hz.updateState((state) => withCluster(state, PAYMENTS_ID, { status }));

    expect(await panel.runAction(`${fix}/hz/payments:1001`)).toBe(true);

    // `payments` needs no action anymore, while the example's own cluster with that status still does.
    expect(await listActions()).toEqual(INITIAL_ACTIONS);
  });

  it("bring only the chosen cluster's hosts online, in whichever OCP they are offline", async () => {
    const { hz, sh, panel, listActions } = await openPanel();
    await hz.setHostStatus(HOST_IDS['payments-a1'], 'OFFLINE');
    await sh.setHostStatus(HOST_IDS['payments-b1'], 'OFFLINE');
    await hz.setHostStatus(HOST_IDS['logistics-a1'], 'OFFLINE');
    const payments = (await panel.loadSnapshot()).ocps[0]?.clusters[0];
    expect(payments?.actions).toMatchObject([{ subjects: ['payments-a1', 'payments-b1'] }]);

    await panel.runAction('bring-hosts-online/hz/payments:1001');

    const hostActions = (await listActions()).filter((id) => id.startsWith('bring-hosts-online'));
    expect(hostActions).toEqual(['bring-hosts-online/hz/logistics:1005']);
  });

  it('delete the retained record of a moved-out cluster, which is listed as unmanaged with or without it', async () => {
    const { hz, panel } = await openPanel();
    const listUnmanaged = async () => (await panel.loadSnapshot()).unmanaged.map(({ key }) => key);
    await hz.ocp.moveOut(PAYMENTS_ID, { deleteHostIds: [], skipHostIds: [], keepClusterInfo: true });
    await expect.poll(listUnmanaged).toEqual(['payments:1001']);

    expect(await panel.runAction('delete-record/hz/payments:1001')).toBe(true);

    expect(hz.state().clusters.map(({ name }) => name)).not.toContain('payments');
    expect(await listUnmanaged()).toEqual(['payments:1001']);
  });
});

describe('the takeover of a cluster in no OCP', () => {
  const TAKEOVER = 'take-over-cluster/sh/payments:1001';
  const awaited: FollowUp = { kind: 'unmanaged', cluster: 'payments:1001', ocps: [], awaitsTakeover: true };

  async function openAfterMoveOut(status: string, followUps: readonly FollowUp[]) {
    const opened = await openPanel(followUps);
    await opened.hz.updateState((state) => withCluster(state, PAYMENTS_ID, { status }));
    await opened.hz.ocp.moveOut(PAYMENTS_ID, { deleteHostIds: [], skipHostIds: [] });
    await expect.poll(async () => (await opened.panel.loadSnapshot()).unmanaged).toHaveLength(1);
    return opened;
  }

  it('is not offered unless Moveout has left it to its users', async () => {
    const { listActions } = await openAfterMoveOut('RUNNING', [{ ...awaited, cluster: 'billing:1010' }]);

    expect(await listActions()).not.toContain(TAKEOVER);
  });

  it.each(['STOPPED', 'UNAVAILABLE'])(
    'is offered once a cluster that was %s has been started',
    async (status) => {
      const { sh, panel } = await openAfterMoveOut(status, [awaited]);
      expect(await panel.runAction(TAKEOVER)).toBe(false);

      await panel.runAction('start-cluster/payments:1001');
      await panel.runAction(TAKEOVER);

      expect(sh.state().clusters).toMatchObject([{ name: 'payments', status: 'RUNNING' }]);
    },
  );
});

describe('an action', () => {
  it('has Moveout check its follow-ups, once, after it has taken effect', async () => {
    const { hz, panel, checkFollowUps } = await openPanel();
    let proxiesAtCheck: unknown;
    checkFollowUps.mockImplementation(async () => {
      proxiesAtCheck = hz.state().proxyClusters;
    });

    await panel.runAction('move-proxy-out/hz/obproxy_orders');

    expect(checkFollowUps).toHaveBeenCalledOnce();
    // By then, only the other OBProxy is left in hz.
    expect(proxiesAtCheck).toMatchObject([{ name: 'obproxy_history' }]);
  });
});

describe('an OBProxy', () => {
  it.each(['TAKINGOVER', 'MOVED_OUT'])(
    'cannot follow a cluster that is %s in the target, and the panel names that cluster',
    async (status) => {
      const { hz, sh, panel } = await openPanel();
      const clusters = hz.state().clusters.map((cluster) => ({ ...cluster, status }));
      await sh.updateState((state) => ({ ...state, clusters }));
      await panel.runAction('move-proxy-out/hz/obproxy_orders');

      // An OBProxy can be taken over only by an OCP that manages its clusters, which sh does not yet, or no longer.
      expect(await panel.runAction('take-over-proxy/sh/obproxy_orders')).toBe(false);

      expect((await panel.loadSnapshot()).unmanagedProxies).toMatchObject([
        { name: 'obproxy_orders', blockedTakeovers: [{ ocpName: 'sh', missingClusters: ['orders:1002'] }] },
      ]);
    },
  );

  it.each([
    {
      title: 'moves to the OCP that has its clusters, and its own host leaves the source',
      name: 'obproxy_orders',
      otherProxy: 'obproxy_history',
      address: '10.20.99.11',
      isHostInSource: false,
    },
    {
      title: 'moves to the OCP that has its clusters, and a shared host also stays in the source',
      name: 'obproxy_history',
      otherProxy: 'obproxy_orders',
      address: '10.20.4.13',
      isHostInSource: true,
    },
  ])('$title', async ({ name, otherProxy, address, isHostInSource }) => {
    const { hz, sh, panel } = await openPanel();
    await sh.updateState((state) => ({ ...state, clusters: hz.state().clusters }));

    await panel.runAction(`move-proxy-out/hz/${name}`);
    await panel.runAction(`take-over-proxy/sh/${name}`);

    const { ocps, unmanagedProxies } = await panel.loadSnapshot();
    const [source, target] = ocps;
    expect(source?.proxies).toMatchObject([{ name: otherProxy }]);
    expect(target?.proxies).toMatchObject([{ name }]);
    expect(unmanagedProxies).toEqual([]);
    expect(findHostByAddress(sh.state(), address)?.services).toEqual([{ type: 'OB_PROXY', name }]);
    expect(findHostByAddress(hz.state(), address) !== undefined).toBe(isHostInSource);
  });

  it('can return to the source, and is listed as unmanaged only once after a second move-out', async () => {
    const { panel } = await openPanel();

    expect(await panel.runAction('move-proxy-out/hz/obproxy_orders')).toBe(true);
    expect(await panel.runAction('take-over-proxy/hz/obproxy_orders')).toBe(true);
    expect(await panel.runAction('move-proxy-out/hz/obproxy_orders')).toBe(true);

    expect((await panel.loadSnapshot()).unmanagedProxies).toMatchObject([{ name: 'obproxy_orders' }]);
  });

  it('adds its server to an empty OBProxy of the same name in the target, instead of creating another', async () => {
    const { hz, sh, panel } = await openPanel();
    const proxyClusters = [{ id: 9, name: 'obproxy_orders' }];
    await sh.updateState((state) => ({ ...state, clusters: hz.state().clusters, proxyClusters }));

    await panel.runAction('move-proxy-out/hz/obproxy_orders');
    await panel.runAction('take-over-proxy/sh/obproxy_orders');

    // This is the address of the OBProxy's only server.
    expect(sh.state().proxyClusters).toMatchObject([{ id: 9, obproxies: [{ ip: '10.20.99.11' }] }]);
  });

  it.each([
    { cluster: "the source's metadata cluster", clusterName: 'ocp_meta' },
    { cluster: 'a cluster that no OCP has', clusterName: 'deleted' },
  ])('does not wait for $cluster, which can never move', async ({ clusterName }) => {
    const { hz, panel } = await openPanel();
    const proxyClusters = [{ id: 9, name: 'edge', obLinks: [{ clusterName, obClusterId: 1 }] }];
    await hz.updateState((state) => ({ ...state, proxyClusters }));
    await panel.runAction('move-proxy-out/hz/edge');

    expect(await panel.runAction('take-over-proxy/sh/edge')).toBe(true);
  });
});

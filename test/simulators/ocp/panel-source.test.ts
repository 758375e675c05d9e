/** The console actions that the demo's panel offers, and what each one changes. */
import { expect, it, onTestFinished } from 'vitest';
import { createDemoPanelFactory } from '../../../src/simulators/ocp/factory.ts';
import { withCluster } from '../../../src/simulators/ocp/state/state.ts';
import { openInProcessOcps } from '../../support/ocp-harness.ts';

/** The IDs of the example's `payments` and of its first two hosts. */
const [PAYMENTS, FIRST_HOST, SECOND_HOST] = [2, 4_000, 4_001];
const INITIAL_ACTIONS = [
  'move-proxy-out/hz/orders:1002',
  'start-cluster/hz/archive_2024:1004',
  'move-proxy-out/hz/archive_2024:1004',
  'finish-task/hz/search:1006',
  'correct-idc/hz/coupons:1008',
];

async function openPanel() {
  const { simulators, stop } = await openInProcessOcps();
  onTestFinished(stop);
  const panel = createDemoPanelFactory(simulators, undefined)(async () => []);
  const listActions = async () => {
    const { ocps, unmanaged } = await panel.loadSnapshot();
    const owners = [...ocps, ...ocps.flatMap(({ clusters }) => clusters), ...unmanaged];
    return owners.flatMap(({ actions }) => actions.map(({ id }) => id));
  };
  return { ...simulators, panel, listActions };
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

it('offers to move out an OBProxy whose cluster has left', async () => {
  const { hz, panel } = await openPanel();
  await hz.updateState((state) => ({
    ...state,
    clusters: state.clusters.filter(({ name }) => name !== 'orders'),
  }));
  expect(await panel.runAction('move-proxy-out/hz')).toBe(true);
  expect(hz.state().proxyClusters.map(({ name }) => name)).toEqual(['obproxy_history']);
});

/** Someone takes a cluster over in another OCP while it is unmanaged. A bad read of that OCP must not hide this. */
import { afterEach, describe, expect, it } from 'vitest';
import type { ClusterSummary } from '../../../src/domain/cluster/cluster.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { alterResponse, NO_RESPONSE } from '../../support/fault-injector.ts';
import { makeUnreachable, takeOverManually } from '../../support/scenarios.ts';

const EMPTY_LIST = alterResponse(() => []);

let harness: EngineHarness;
afterEach(() => harness.close());

const countCalls = (name: string) => harness.faults.calls.filter((call) => call.name === name).length;

/** Moves `payments` out, interrupts the migration at the `interruptedCall`, and takes the cluster over in a console. */
async function takeOverInConsole(
  name: 'ocp' | 'bj',
  interruptedCall = 'sh.precheckTakeover',
  wrapOcp = (ocp: OcpClient) => ocp,
): Promise<string> {
  harness = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp });
  const id = await harness.submitApprovedMigration(['payments']);
  harness.beforeNextCall('ocp.moveOut', () => harness.faults.inject(interruptedCall, NO_RESPONSE, 9_999));
  await harness.run(id, ({ migrations }) => migrations[0]?.knownLocations['payments:1001'] === 'none');
  const owner = (name === 'bj' && harness.thirdOcp) || harness.hz;
  await takeOverManually(owner);
  await expect.poll(() => harness.fetchClusterStatus(owner, 'payments:1001')).toBe('RUNNING');
  harness.faults.clear();
  harness.faults.calls.length = 0;
  return id;
}

describe.each(['bj', 'ocp'] as const)('when %s has taken the cluster over', (name) => {
  it.each([
    ['time out', NO_RESPONSE],
    ['are missing', alterResponse(() => undefined)],
  ])('no takeover is prepared while its details %s', async (_, fault) => {
    const id = await takeOverInConsole(name);
    harness.faults.inject(`${name}.fetchCluster`, fault, 9_999);
    expect([summarizeState(await harness.run(id)), countCalls('sh.precheckTakeover')]).toEqual([
      'unreachable',
      0,
    ]);
  });

  it.each([
    ['times out', NO_RESPONSE],
    ['is empty', EMPTY_LIST],
  ])('no takeover is prepared if its cluster list showed the cluster once and then %s', async (_, fault) => {
    const id = await takeOverInConsole(name);
    await harness.tick(id);
    harness.faults.inject(`${name}.listClusters`, fault, 9_999);
    expect([summarizeState(await harness.run(id)), countCalls('sh.precheckTakeover')]).toEqual([
      'unreachable',
      0,
    ]);
  });

  it('no takeover is prepared if only its host list shows the cluster', async () => {
    const id = await takeOverInConsole(name);
    harness.faults.inject(`${name}.listClusters`, EMPTY_LIST, 9_999);
    await harness.run(id);
    expect(countCalls('sh.precheckTakeover')).toBe(0);
  });
});

it('waits while a third OCP is still taking the cluster over', async () => {
  const id = await takeOverInConsole('bj');
  const asTakingOver = (clusters: ClusterSummary[]) =>
    clusters.map((cluster) => ({ ...cluster, status: 'TAKINGOVER' }));
  harness.stubResponse('bj.listClusters', asTakingOver, 9_999);
  expect([summarizeState(await harness.run(id)), countCalls('sh.precheckTakeover')]).toEqual([
    'unreachable',
    0,
  ]);
});

it('lets an operator continue without an OCP that listed the cluster and then became unreachable', async () => {
  const id = await takeOverInConsole('bj');
  await harness.tick(id);
  makeUnreachable(harness, 'bj');
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  await harness.click(id, GRACE, 'retry');
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it('deletes no hosts from a source that has taken the cluster back and returns an empty cluster list', async () => {
  const id = await takeOverInConsole('ocp', 'ocp.listHosts', (ocp) => ({
    ...ocp,
    hasMoveOutOptions: async () => false,
    moveOut: (cluster, order) => ocp.moveOut(cluster, { ...order, deleteHostIds: [] }),
  }));
  harness.faults.inject('ocp.listClusters', EMPTY_LIST, 9_999);
  await harness.run(id);
  expect([countCalls('ocp.deleteHosts'), countCalls('sh.precheckTakeover')]).toEqual([0, 0]);
});

it('does not start while a third OCP lists clusters but no hosts', async () => {
  harness = await createEngineHarness({ thirdOcpName: 'bj' });
  const id = await harness.submitApprovedMigration(['payments']);
  const [guest] = await harness.hz.ocp.listClusters();
  harness.stubResponse(
    'bj.listClusters',
    () => [{ ...guest, ocp: 'bj', name: 'guest', addresses: [] }],
    9_999,
  );
  harness.faults.inject('bj.listHosts', EMPTY_LIST, 9_999);
  expect([summarizeState(await harness.run(id)), harness.listAcceptedOperations()]).toEqual([
    'unreachable',
    [],
  ]);
});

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

const empty = alterResponse(() => []);

let world: EngineHarness;
afterEach(() => world.close());

const countCalls = (name: string) => world.faults.calls.filter((call) => call.name === name).length;

/** Moves `payments` out, interrupts the migration at the `interrupted` call, and takes the cluster over in a console. */
async function takeOverInConsole(
  name: 'ocp' | 'bj',
  interrupted = 'sh.precheckTakeover',
  wrapOcp = (ocp: OcpClient) => ocp,
): Promise<string> {
  world = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp });
  const id = await world.submitApprovedMigration(['payments']);
  world.beforeNextCall('ocp.moveOut', () => world.faults.inject(interrupted, NO_RESPONSE, 9_999));
  await world.run(id, ({ migrations }) => migrations[0]?.knownLocations['payments:1001'] === 'none');
  const owner = (name === 'bj' && world.thirdOcp) || world.hz;
  await takeOverManually(owner);
  await expect.poll(() => world.fetchClusterStatus(owner, 'payments:1001')).toBe('RUNNING');
  world.faults.clear();
  world.faults.calls.length = 0;
  return id;
}

describe.each(['bj', 'ocp'] as const)('when %s has taken the cluster over', (name) => {
  it.each([
    ['time out', NO_RESPONSE],
    ['are missing', alterResponse(() => undefined)],
  ])('no takeover is prepared while its details %s', async (_, fault) => {
    const id = await takeOverInConsole(name);
    world.faults.inject(`${name}.fetchCluster`, fault, 9_999);
    expect([summarizeState(await world.run(id)), countCalls('sh.precheckTakeover')]).toEqual([
      'unreachable',
      0,
    ]);
  });

  it.each([
    ['times out', NO_RESPONSE],
    ['is empty', empty],
  ])('no takeover is prepared if its list showed that once and then %s', async (_, fault) => {
    const id = await takeOverInConsole(name);
    await world.tick(id);
    world.faults.inject(`${name}.listClusters`, fault, 9_999);
    expect([summarizeState(await world.run(id)), countCalls('sh.precheckTakeover')]).toEqual([
      'unreachable',
      0,
    ]);
  });

  it('no takeover is prepared if only its hosts show that', async () => {
    const id = await takeOverInConsole(name);
    world.faults.inject(`${name}.listClusters`, empty, 9_999);
    await world.run(id);
    expect(countCalls('sh.precheckTakeover')).toBe(0);
  });
});

it('waits while a third OCP is still taking the cluster over', async () => {
  const id = await takeOverInConsole('bj');
  const asTakingOver = (all: ClusterSummary[]) => all.map((one) => ({ ...one, status: 'TAKINGOVER' }));
  world.stubResponse('bj.listClusters', asTakingOver, 9_999);
  expect([summarizeState(await world.run(id)), countCalls('sh.precheckTakeover')]).toEqual([
    'unreachable',
    0,
  ]);
});

it('lets an operator continue without an OCP that listed the cluster and then became unreachable', async () => {
  const id = await takeOverInConsole('bj');
  await world.tick(id);
  makeUnreachable(world, 'bj');
  expect(summarizeState(await world.run(id))).toBe('unreachable');
  await world.click(id, GRACE, 'retry');
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('deletes no hosts from a source that has taken the cluster back and returns an empty cluster list', async () => {
  const id = await takeOverInConsole('ocp', 'ocp.listHosts', (ocp) => ({
    ...ocp,
    hasMoveOutOptions: async () => false,
    moveOut: (cluster, order) => ocp.moveOut(cluster, { ...order, deleteHostIds: [] }),
  }));
  world.faults.inject('ocp.listClusters', empty, 9_999);
  await world.run(id);
  expect([countCalls('ocp.deleteHosts'), countCalls('sh.precheckTakeover')]).toEqual([0, 0]);
});

it('does not start while a third OCP lists clusters but no hosts', async () => {
  world = await createEngineHarness({ thirdOcpName: 'bj' });
  const id = await world.submitApprovedMigration(['payments']);
  const [guest] = await world.hz.ocp.listClusters();
  world.stubResponse('bj.listClusters', () => [{ ...guest, ocp: 'bj', name: 'guest', addresses: [] }], 9_999);
  world.faults.inject('bj.listHosts', empty, 9_999);
  expect([summarizeState(await world.run(id)), world.listAcceptedOperations()]).toEqual(['unreachable', []]);
});
